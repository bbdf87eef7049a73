import { beforeEach, describe, expect, test } from 'vitest';
import * as v from 'valibot';
import type { Verdict } from '../../engine/checks/verdict.ts';
import { fingerprint, type RoomReport } from './report.ts';
import { exercises, findExercise } from '../../workspace/exercises/catalog.ts';
import { guaranteeTable } from '../../workspace/exercises/guarantee-table.ts';
import { knownFailures } from '../../workspace/exercises/known-failures.ts';
import { knownMistakes } from '../../workspace/exercises/known-mistakes.ts';
import { digestOfKey, type GivenName, Names } from './names.ts';
import { StoredProgress } from './progress.ts';
import { Room } from './room.ts';
import { shareOfGreen } from './seat.ts';
import { stuckTogether } from './stuck-together.ts';

const paxos = findExercise('05');
const guarantees = guaranteeTable(paxos).map(({ id }) => id);
const MINUTE = 60_000;

/** Somebody whose first guarantees are green, and the next one isn't. */
function report(name: string, green: number, more: Partial<RoomReport> = {}): RoomReport {
  const verdicts = guarantees.map((id, i): [string, Verdict] => [
    id,
    i < green ? 'holds' : i === green ? 'violated' : 'to do',
  ]);
  return {
    key: name,
    name,
    needsHelp: false,
    exercise: paxos.id,
    verdicts: Object.fromEntries(verdicts),
    told: '',
    ...more,
  };
}

let nowMs: number;
let breakMs: number;
let room: Room;
let file: string;
let names: readonly GivenName[];
beforeEach(() => {
  nowMs = 0;
  breakMs = 0;
  file = '[]';
  names = [];
  startRoom();
});

/** Starts a room with what the last one has stored. */
function startRoom(): void {
  const day = {
    now: () => nowMs,
    get workingMs() {
      return nowMs - breakMs;
    },
    exercise: paxos.id,
    taught: [],
  };
  room = new Room(exercises(), day, new Names(names, (all) => (names = all)), {
    stored: v.parse(v.array(StoredProgress), JSON.parse(file)),
    store: (all) => (file = JSON.stringify(all)),
  });
}

/** Everybody's laptop says every half minute that nothing has changed. */
function wait(minutes: number): void {
  for (let i = 0; i < minutes * 2; i++) {
    nowMs += MINUTE / 2;
    for (const each of room.people) room.take(each.report);
  }
}

test('a laptop that slept is away, and was not stuck meanwhile', () => {
  room.take(report('ada', 2));
  wait(3);
  nowMs += 60 * MINUTE;
  expect(room.seats()[0]).toMatchObject({ isAway: true });
  expect(room.tally().here).toBe(0);
  room.take(report('ada', 2));
  expect(room.seats()[0]).toMatchObject({ isAway: false, isStuck: false, at: { seconds: 180 } });
});

test('who asked for help comes first, and nobody can take a name', () => {
  room.take(report('ada', 2));
  wait(9);
  room.take(report('bob', 2, { needsHelp: true }));
  room.take(report('another ada', 2, { name: 'ada' }));
  expect(room.seats().map(({ name }) => name)).toEqual(['bob', 'ada', 'ada 2']);
});

test('a number goes once the plain name is free', () => {
  const second = report('another ada', 2, { name: 'ada' });
  room.take(report('ada', 2));
  room.take(second);
  room.take(report('ada', 2, { name: 'ada b' }));
  room.take(second);
  expect(room.seats().map(({ name }) => name)).toEqual(['ada', 'ada b']);
});

test('the id on a seat outlasts a new name, and is no key', () => {
  room.take(report('secret', 2, { name: 'rob', needsHelp: true }));
  const { who } = room.seats()[0]!;
  room.take(report('secret', 2, { name: 'robert', needsHelp: true }));
  room.helped(who);
  expect(room.seats()).toMatchObject([{ who, name: 'robert', waits: undefined }]);
  expect(JSON.stringify(room.seats())).not.toContain('secret');
  expect(room.person(who)).toBeUndefined();
});

describe('somebody who has been merged', () => {
  const old = report('old', 1, { name: 'carl diaz' });
  const fresh = report('fresh', 3, { name: 'carl' });
  beforeEach(() => {
    for (const each of [old, fresh]) room.take(each);
    room.merge(room.person('old')!, digestOfKey('fresh'));
  });

  test('is one person with one name, whichever laptop reports, also after a restart', () => {
    for (const each of [old, fresh, old]) room.take(each);
    expect(room.seats()).toMatchObject([{ name: 'carl diaz', at: { id: guarantees[3] } }]);
    startRoom();
    for (const each of [old, fresh]) room.take(each);
    expect(room.seats()).toMatchObject([{ name: 'carl diaz' }]);
  });

  test('can change their name on either laptop', () => {
    for (const each of [{ ...fresh, name: 'carlos' }, old]) room.take(each);
    expect(room.seats()).toMatchObject([{ name: 'carlos' }]);
  });

  test('keeps a hand up that one laptop has raised, while they work on the other', () => {
    room.take({ ...old, needsHelp: true });
    room.take({ ...fresh, told: 'other' });
    expect(room.seats()).toMatchObject([{ waits: 0 }]);
    room.helped(digestOfKey('fresh'));
    expect(room.person('old')?.isHelped).toBe(true);
  });

  test('has only left once both laptops have', () => {
    room.forget('fresh');
    expect(room.seats()).toMatchObject([{ name: 'carl diaz', at: { id: guarantees[1] } }]);
    room.forget('old');
    expect(room.seats()).toEqual([]);
  });

  test('takes both laptops into a further merge', () => {
    room.take(report('third', 0));
    room.merge(room.person('third')!, digestOfKey('old'));
    for (const each of [old, fresh]) room.take(each);
    expect(room.seats()).toMatchObject([{ name: 'third' }]);
  });
});

test('it has room for 500 people, and for others when some have gone', () => {
  for (let i = 0; i < 500; i++) expect(room.take(report(`p${i}`, 1))).toBe(true);
  expect(room.take(report('late', 1))).toBe(false);
  nowMs += 2 * MINUTE;
  expect(room.take(report('late', 1))).toBe(true);
  expect(room.people).toHaveLength(500);
});

test('who asked first comes first, until the instructor has been there', () => {
  room.take(report('abe', 2));
  room.take(report('zed', 99, { needsHelp: true }));
  wait(9);
  room.take(report('abe', 2, { needsHelp: true }));
  expect(room.seats().map(({ name }) => name)).toEqual(['zed', 'abe']);
  room.helped(digestOfKey('zed'));
  wait(1);
  expect(room.seats().map(({ waits }) => waits)).toEqual([60, undefined]);
});

test('after a restart, people have waited and been stuck for as long as before', () => {
  const reports = [
    report('zed', 2, { needsHelp: true }),
    report('abe', 2, { needsHelp: true }),
    report('kim', 2, { needsHelp: true }),
  ];
  for (const each of reports) {
    room.take(each);
    wait(2);
  }
  room.helped(digestOfKey('kim'));
  const seats = room.seats();
  startRoom();
  for (const each of reports.toReversed()) room.take(each);
  expect(room.seats()).toEqual(seats);
  expect(seats.map(({ waits }) => waits)).toEqual([360, 240, undefined]);
});

test('a restart keeps the raised hand of a sleeping laptop, until the instructor has been there', () => {
  const asking = report('ada', 2, { needsHelp: true });
  room.take(asking);
  nowMs += 5 * MINUTE;
  startRoom();
  expect(room.seats()).toMatchObject([{ name: 'ada', waits: 300, isAway: true }]);
  expect(room.tally().here).toBe(0);
  room.helped(digestOfKey('ada'));
  startRoom();
  room.take(asking);
  expect(room.seats()).toMatchObject([{ waits: undefined, isAway: false }]);
});

test('a night without a room makes nobody stuck or missing', () => {
  room.take(report('ada', 2));
  wait(3);
  nowMs += 17 * 60 * MINUTE;
  startRoom();
  expect(room.attendance).toEqual([]);
  room.take(report('ada', 2));
  expect(room.seats()[0]).toMatchObject({ isStuck: false, at: { seconds: 180 } });
});

test("the room stores nobody's key or code, and only the points of somebody who has left", () => {
  room.take(
    report('ada', 2, { key: 'secret', points: 20, shown: { code: 'secret', story: 'secret' } }),
  );
  expect(file).toContain('ada');
  expect(file).not.toContain('secret');
  startRoom();
  room.forget('secret');
  expect(JSON.parse(file)).toEqual([{ who: digestOfKey('secret'), points: { [paxos.id]: 20 } }]);
});

test('who leaves and comes back under another name has their points, also after a restart', () => {
  room.take(report('bbo', 2, { points: 20 }));
  room.forget('bbo');
  startRoom();
  expect(room.seats()).toEqual([]);
  room.take(report('bbo', 0, { name: 'bob', exercise: undefined }));
  expect(room.people).toMatchObject([{ name: 'bob', points: { [paxos.id]: 20 } }]);
});

test('reading the lesson makes nobody stuck, and costs no points', () => {
  room.take(report('ada', 2, { points: 20 }));
  room.take(report('ada', 0, { stage: 'learn', verdicts: {} }));
  wait(20);
  room.take(report('ada', 0, { stage: 'build', verdicts: {} }));
  expect(room.seats()[0]).toMatchObject({ isStuck: false, at: { seconds: 0 } });
  expect(room.person('ada')?.points).toEqual({ [paxos.id]: 20 });
});

test('nobody gets stuck in a break', () => {
  room.take(report('ada', 2));
  wait(13);
  breakMs = 10 * MINUTE;
  expect(room.seats()[0]).toMatchObject({ isStuck: false, at: { seconds: 180 } });
  wait(2);
  expect(room.seats()[0]).toMatchObject({ isStuck: true });
});

test('the projector learns no name, and counts stuck people from three on', () => {
  for (const name of ['ada', 'bob', 'kim']) room.take(report(name, 2));
  wait(5);
  expect(room.tally().stuck).toMatchObject({ id: guarantees[2], count: 3 });
  expect(JSON.stringify(room.tally())).not.toMatch(/ada|bob|kim/);
  room.helped(digestOfKey('kim'));
  expect(room.tally().stuck).toBeUndefined();
});

test("a part's share of green counts the guarantees whose last step lies in it", () => {
  expect(shareOfGreen(room.tally())).toBe(0);
  room.take(report('ada', 1));
  room.take(report('zoe', guarantees.length));
  const tally = room.tally();
  expect(shareOfGreen(tally, 1, 2)).toBeGreaterThan(0.5);
  expect(shareOfGreen(tally, 3, paxos.steps.length)).toBe(0.5);
  expect(shareOfGreen(tally, paxos.steps.length + 1)).toBeUndefined();
});

test('the commonest failure shows at once, and is for everybody when five are stuck at it', async () => {
  const id = guarantees[2];
  const { title, lesson } = (await knownMistakes(paxos)).find(({ breaks }) => breaks === id)!;
  const told = fingerprint(knownFailures(paxos)[title]!);
  room.take(report('ada', 2));
  expect(await stuckTogether(room)).toBeUndefined();
  for (const name of ['bob', 'kim']) room.take(report(name, 1));
  for (const name of ['lea', 'max', 'sam', 'zoe']) room.take(report(name, 2, { told }));
  expect(await stuckTogether(room)).toMatchObject({
    id,
    red: 5,
    isForAll: false,
    mistake: { title, lesson, alike: 4 },
  });
  wait(5);
  expect(await stuckTogether(room)).toMatchObject({ id, stuck: 5, isForAll: true });
});
