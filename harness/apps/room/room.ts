// The server's view of the people in a workshop. It keeps each person's latest report, and works out who is stuck, who
// is away, and who should get help first. Somebody is stuck if the same guarantee has kept them for some minutes of
// working time, which is the clock of day.ts that stands still during breaks.
import { createHash } from 'node:crypto';
import { stepsNamed } from '../../teaching/marking/mark.ts';
import type { ClassTally, Seat } from './seat.ts';
import type { RoomReport } from './report.ts';
import { compareNames } from './typed-name.ts';
import type { Exercise } from '../../workspace/exercises/catalog.ts';
import { type GuaranteeRow, guaranteeTable } from '../../workspace/exercises/guarantee-table.ts';
import { focusOf, isRed } from '../../workspace/runner/focus.ts';
import { Laptops } from './laptops.ts';
import { digestOfKey, Names } from './names.ts';
import type { AttendeeProgress, LeftPoints, ProgressStore } from './progress.ts';
import { NIGHT_MS } from './day/morning.ts';
import type { Day } from './day/day.ts';
import { LIMITS } from '../../teaching/attempt/limits.ts';

/** An exercise with its guarantees. */
export interface CheckedExercise extends Exercise {
  readonly guarantees: readonly GuaranteeRow[];
}

/** Somebody in the room, or a pair at one laptop. */
export interface Person extends AttendeeProgress {
  readonly report: RoomReport;
}

/** Somebody who hasn't been back since a restart has no report. */
type Attendee = AttendeeProgress & Partial<Person>;

type RoomDay = Pick<Day, 'now' | 'workingMs' | 'exercise' | 'taught'>;

/** Everybody who's in the room. Their names and progress outlast the command, and their laptops report the rest again. */
export class Room {
  /** The exercises that people may report on, by id. */
  readonly tasks: ReadonlyMap<string, CheckedExercise>;
  /** By their ids. */
  readonly #people = new Map<string, Person>();
  readonly #laptops: Laptops;
  readonly day: RoomDay;
  readonly #names: Names;
  readonly #disk: ProgressStore;
  /** The people of the last room who haven't reported to this one yet, by their ids. */
  readonly #expected = new Map<string, AttendeeProgress>();
  /** The points of those who have left, the latest last. */
  #left: readonly LeftPoints[];
  #storedAt = -Infinity;

  constructor(
    exercises: readonly Exercise[],
    day: RoomDay,
    names = new Names(),
    disk: ProgressStore = { store() {} },
  ) {
    this.tasks = new Map(
      exercises.map((each) => [each.id, { ...each, guarantees: guaranteeTable(each) }]),
    );
    this.day = day;
    this.#names = names;
    this.#disk = disk;
    const { stored = [] } = disk;
    for (const each of stored) if ('name' in each) this.#expected.set(each.who, each);
    this.#left = stored.flatMap((each) => ('name' in each || 'laptop' in each ? [] : each));
    this.#laptops = new Laptops(stored.filter((each) => 'laptop' in each));
  }

  get people(): readonly Person[] {
    return [...this.#people.values()];
  }

  /** Everybody in the room, and those who were here earlier today but haven't been back since a restart. */
  get attendance(): readonly Attendee[] {
    const isOfToday = ({ seenAt }: AttendeeProgress) => this.day.now() - seenAt < NIGHT_MS;
    return [...this.people, ...[...this.#expected.values()].filter(isOfToday)];
  }

  /** Everybody who has a name in this room, including those of an earlier day. */
  get everybody(): readonly Attendee[] {
    return [...this.people, ...this.#expected.values()];
  }

  /** The owner of a key, with the report that came with this key. */
  person(key: string): Person | undefined {
    const laptop = digestOfKey(key);
    const [person, report] = [this.#people.get(this.idOf(laptop)), this.#laptops.reportOf(laptop)];
    return person && report && { ...person, report };
  }

  /** The id that somebody has now. It's only another one if they have been merged. */
  idOf(who: string): string {
    return this.#laptops.ownerOf(who);
  }

  isMerged(who: string): boolean {
    return this.#laptops.merged.some((each) => each.who === who);
  }

  /** The latest report of each of somebody's laptops that's awake. */
  reportsOf(who: string): readonly RoomReport[] {
    return this.#laptops.reportsOf(who, this.day.now() - AWAY_MS);
  }

  /** Forgets everything about somebody except their points, unless they're still here with another laptop. */
  forget(key: string): void {
    const laptop = digestOfKey(key);
    const who = this.idOf(laptop);
    this.#laptops.forget(laptop);
    if (this.reportsOf(who).length > 0) return this.#follow(who);
    const known = this.#find(who);
    this.#names.release(who);
    if (known === undefined) return;
    this.#people.delete(who);
    this.#expected.delete(who);
    if (Object.keys(known.points).length > 0)
      this.#left = [...this.#left, { who, points: known.points }].slice(-LIMITS.roomPeople);
    this.#store();
  }

  /** Lowers somebody's hand, and gives them time before they count as stuck again. */
  helped(who: string): void {
    const person = this.#find(this.idOf(who));
    if (person === undefined) return;
    const at = person.at && { ...person.at, since: this.day.workingMs };
    const isHelped = person.askedAt !== undefined || person.isHelped === true;
    this.#put({ ...person, at, askedAt: undefined, isHelped });
    this.#store();
  }

  /**
   * Makes one person of two, who has the id and the name of the first, and the better points of each exercise. Both
   * have to be ids that people have now. Either may have left, and so only be known to the collection, which is
   * why the first comes with their name.
   */
  merge({ who, name: listedName }: Pick<Seat, 'who' | 'name'>, other: string): void {
    const both = [who, other];
    const wanted = (this.#names.wantedBy(who) ?? listedName) || (this.#names.wantedBy(other) ?? '');
    const known = both.flatMap((id) => this.#find(id) ?? []);
    const left = this.#left.filter((each) => both.includes(each.who));
    const points = bestPoints([...known, ...left].map((each) => each.points));
    this.#laptops.merge(who, other, (id) => this.#names.wantedBy(id) ?? '');
    this.#names.release(other);
    this.#left = this.#left.filter((each) => !left.includes(each));
    for (const all of [this.#people, this.#expected]) for (const id of both) all.delete(id);
    const latest = known.toSorted((a, b) => a.seenAt - b.seenAt).at(-1);
    if (latest === undefined) this.#left = [...this.#left, { who, points }];
    else {
      const name = this.#names.give(who, wanted);
      this.#put({ ...latest, who, name, isAnonymous: wanted === '', points });
    }
    this.#store();
  }

  /** Records somebody's latest report. @returns false if they're new, and the room is full */
  take(report: RoomReport): boolean {
    const who = this.idOf(digestOfKey(report.key));
    if (!this.#people.has(who) && this.#people.size >= LIMITS.roomPeople && !this.#forgetOne())
      return false;
    const isNameWanted = this.#laptops.hear(report, this.day.now());
    this.#follow(who, isNameWanted ? report.name : undefined);
    return true;
  }

  /** Works out how somebody is doing, from the report that speaks for them. Without `typedName`, they keep their name. */
  #follow(who: string, typedName?: string): void {
    const report = this.reportsOf(who).at(-1) as RoomReport;
    const wanted = typedName ?? this.#names.wantedBy(who) ?? report.name;
    const before = this.#find(who);
    const left = this.#left.find((each) => each.who === who);
    const now = this.day.workingMs;
    // The time for which a laptop was away, or showed something other than the code, doesn't count as being stuck.
    const wasPaused = before !== undefined && (this.#isAway(before) || !before.isWriting);
    const gap = wasPaused ? now - before.workedAt : 0;
    const task = this.tasks.get(report.exercise ?? '');
    const focus = focusOf(reportedVerdicts(task, report));
    const isSame =
      before !== undefined &&
      before.exercise === report.exercise &&
      before.at?.id === focus?.id &&
      // Somebody who has just written a step isn't stuck at it yet.
      (before.at?.verdict === 'to do') === (focus?.verdict === 'to do');
    const since = isSame && before.at !== undefined ? Math.min(now, before.at.since + gap) : now;
    const isHelped = report.needsHelp && before?.isHelped === true;
    const person: Person = {
      who,
      name: this.#names.give(who, wanted),
      isAnonymous: wanted === '',
      report,
      exercise: report.exercise,
      isWriting: (report.stage ?? 'build') === 'build',
      seenAt: this.day.now(),
      workedAt: now,
      at: focus && { id: focus.id, verdict: focus.verdict, since },
      askedAt: report.needsHelp && !isHelped ? (before?.askedAt ?? now) : undefined,
      isHelped,
      points: { ...(before ?? left)?.points, ...(task && countPoints(task, report)) },
    };
    this.#people.set(who, person);
    this.#expected.delete(who);
    if (left !== undefined) this.#left = this.#left.filter((each) => each !== left);
    const isNews = before === undefined || describeNews(before) !== describeNews(person);
    if (isNews || person.seenAt - this.#storedAt >= STORE_EVERY_MS) this.#store();
  }

  /** The exercise that everybody does, or else the one where most people are. */
  get task(): CheckedExercise {
    const count = ({ id }: CheckedExercise) => this.#present(id).length;
    return (
      this.tasks.get(this.day.exercise ?? '') ??
      ([...this.tasks.values()].toSorted((a, b) => count(b) - count(a))[0] as CheckedExercise)
    );
  }

  /** The people who haven't got past a guarantee for a while. */
  stuckAt(task: CheckedExercise, guarantee: string): readonly Person[] {
    return this.#present(task.id).filter(
      (each) => each.at?.id === guarantee && this.#isStuck(each),
    );
  }

  /** The people who are working on a guarantee that fails. */
  failingAt(task: CheckedExercise, guarantee: string): readonly Person[] {
    return this.#present(task.id).filter(
      ({ at, isWriting }) => at?.id === guarantee && isRed(at) && isWriting,
    );
  }

  tally(): ClassTally {
    const { task } = this;
    const here = this.#present(task.id);
    return {
      exercise: { id: task.id, title: task.title },
      here: here.length,
      done: here.filter(({ at }) => at === undefined).length,
      elsewhere: this.#present().length - here.length,
      guarantees: task.guarantees.map(({ id, promise, steps }) => ({
        id,
        promise,
        lastStep: stepsNamed(steps, task.steps.length).at(-1) ?? 0,
        green: here.filter(({ report }) => report.verdicts[id] === 'holds').length,
      })),
      stuck: task.guarantees
        .map(({ id, promise }) => ({ id, promise, count: this.stuckAt(task, id).length }))
        .toSorted((a, b) => b.count - a.count)
        .find(({ count }) => count >= ANONYMOUS_GROUP),
    };
  }

  /** Everybody, for the instructor's page. People who asked for help come first, then those who are stuck longest. */
  seats(): readonly Seat[] {
    const secondsSince = (ms: number) => Math.round((this.day.workingMs - ms) / 1000);
    const seats = this.attendance.map((person): Seat => {
      const { who, name, isAnonymous = false, exercise, report, at, askedAt } = person;
      return {
        who,
        name,
        isAnonymous,
        stage: report?.shown?.outage === undefined ? report?.stage : 'outage',
        exercise,
        at: at && { id: at.id, isRed: isRed(at), seconds: secondsSince(at.since) },
        waits: askedAt === undefined ? undefined : secondsSince(askedAt),
        isStuck: this.#isStuck(person),
        isAway: report === undefined || this.#isAway(person),
        shownVersion: report && codeVersionOf(report),
      };
    });
    const urgency = ({ waits, isStuck, at }: Seat) =>
      waits === undefined ? (isStuck ? (at?.seconds ?? 0) : 0) : A_DAY + waits;
    return seats.toSorted((a, b) => urgency(b) - urgency(a) || compareNames(a.name, b.name));
  }

  #find(who: string): Attendee | undefined {
    return this.#people.get(who) ?? this.#expected.get(who);
  }

  #put(attendee: Attendee): void {
    const { who, report } = attendee;
    if (report === undefined) this.#expected.set(who, attendee);
    else this.#people.set(who, { ...attendee, report });
  }

  /** Everybody whose laptop is awake, at one exercise or at any. */
  #present(id?: string): readonly Person[] {
    return this.people.filter(
      (person) => !this.#isAway(person) && (id === undefined || person.report.exercise === id),
    );
  }

  /** Reports are left out, because they have people's keys and code. */
  #store(): void {
    const present = this.people.map(({ report: _, ...progress }) => progress);
    this.#disk.store([
      ...this.#laptops.merged,
      ...this.#left,
      ...[...this.#expected.values(), ...present].slice(-LIMITS.roomPeople),
    ]);
    this.#storedAt = this.day.now();
  }

  #isAway({ seenAt }: AttendeeProgress): boolean {
    return this.day.now() - seenAt > AWAY_MS;
  }

  /** A step that's still to do gets more time than a failure, because people first have to read the lesson and think. */
  #isStuck({ at, isWriting }: AttendeeProgress): boolean {
    if (at === undefined || !isWriting) return false;
    const timeout = at.verdict === 'to do' ? THINKING_TIMEOUT_MS : RED_TIMEOUT_MS;
    return this.day.workingMs - at.since >= timeout;
  }

  /**
   * Frees a place in a full room by forgetting the person who has been away longest. Returns false if nobody is away.
   */
  #forgetOne(): boolean {
    const [last] = this.people.toSorted((a, b) => a.seenAt - b.seenAt);
    if (last === undefined || !this.#isAway(last)) return false;
    this.forget(last.report.key);
    return true;
  }
}

/** A verdict for each guarantee, in the exercise's order. A guarantee that the report lacks counts as to do. */
export function reportedVerdicts(task: CheckedExercise | undefined, { verdicts }: RoomReport) {
  return (task?.guarantees ?? []).map(({ id }) => ({
    id,
    verdict: verdicts[id] ?? ('to do' as const),
  }));
}

export function codeVersionOf({ shown }: RoomReport): string | undefined {
  return shown && createHash('sha256').update(shown.code).update(shown.story).digest('base64url');
}

/** The highest points for each exercise. */
export function bestPoints(all: readonly Person['points'][]): Person['points'] {
  return Object.fromEntries(all.flatMap(Object.entries).toSorted((a, b) => a[1] - b[1]));
}

/** The part of somebody's progress that's stored as soon as it changes. */
function describeNews({ name, points, askedAt, isHelped, at }: AttendeeProgress): string {
  return JSON.stringify([name, points, askedAt, isHelped, at?.id]);
}

/** A report's points under its exercise's id, or nothing if no test has run. Older releases only send verdicts. */
export function countPoints(
  task: CheckedExercise,
  { verdicts, points }: RoomReport,
): Person['points'] {
  if (points !== undefined) return { [task.id]: points };
  if (Object.keys(verdicts).length === 0) return {};
  const held = task.guarantees.filter(({ id }) => verdicts[id] === 'holds');
  return { [task.id]: held.reduce((sum, each) => sum + each.points, 0) };
}

/** The projector counts no fewer stuck people than this, because the class could guess who they are. */
const ANONYMOUS_GROUP = 3;
/** Every report moves somebody's times on, and a full room gets fifty a second, so those are only stored this often. */
const STORE_EVERY_MS = 10_000;
/** After this much silence, a person counts as away. Browsers only let a background page report once a minute. */
const AWAY_MS = 90_000;
/** How long somebody may spend on a failing guarantee, or on one that's still to do, before they count as stuck. */
const RED_TIMEOUT_MS = 4 * 60_000;
const THINKING_TIMEOUT_MS = 10 * 60_000;
/** In seconds: who asked for help comes before everybody who's only stuck. */
const A_DAY = 86_400;
