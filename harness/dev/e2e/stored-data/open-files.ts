// Opens what the commands have left on a disk. Their readers look in their own checkout, so the files go into a copy
// of this one, whose commands run in the test's thread.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { stringify } from 'csv-stringify/sync';
import { afterAll, onTestFinished } from 'vitest';
import { readRecord } from '../../../apps/grade/record/uploads.ts';
import { readCollection } from '../../../apps/room/collection.ts';
import { Day } from '../../../apps/room/day/day.ts';
import { resumeDay, type StoredDay } from '../../../apps/room/day/resume.ts';
import type { Desk } from '../../../apps/room/overview.ts';
import type * as Place from '../../../apps/room/place.ts';
import { planDay } from '../../../apps/room/plan/timetable.ts';
import type { RoomAnswer } from '../../../apps/room/report.ts';
import { serveRoom } from '../../../apps/room/room-server.ts';
import { remove } from '../../../base/platform/files.js';
import { findExercise } from '../../../workspace/exercises/catalog.ts';
import type * as HandOut from '../../../workspace/exercises/last-hand-out.ts';
import type * as Kept from '../../../workspace/progress/kept-attempts.ts';
import type * as Progress from '../../../workspace/progress/progress.ts';
import type * as Shown from '../../../workspace/progress/shown.ts';
import type * as Whose from '../../../workspace/progress/whose-code.ts';
import { HERE } from '../../../workspace/system/localhost.ts';
import { copyCheckout, importFrom } from '../copied-checkout.ts';
import { type BrowserData, digestFixtureCode, readTexts } from './fixtures.ts';

// `importFrom` can't load from a folder with a % in its name.
const checkout = copyCheckout({ name: 'stored-data-' });
afterAll(checkout.remove);

/** Puts a folder's files into the checkout until the test ends. */
function unpack(files: Readonly<Record<string, string>>): void {
  for (const [path, text] of Object.entries(files)) {
    const file = join(checkout.root, path);
    if (existsSync(file)) checkout.writeForTest(path, text);
    else {
      checkout.write(path, text);
      onTestFinished(() => remove(file));
    }
  }
}

/** An attendee's progress, and the attempts that commands have replaced. */
export async function openProgress(fixture: string) {
  unpack(readTexts(fixture));
  const progress = await importFrom<typeof Progress>(checkout, 'workspace/progress/progress.js');
  const shown = await importFrom<typeof Shown>(checkout, 'workspace/progress/shown.js');
  const kept = await importFrom<typeof Kept>(checkout, 'workspace/progress/kept-attempts.js');
  const { whoseCode } = await importFrom<typeof Whose>(
    checkout,
    'workspace/progress/whose-code.js',
  );
  const current = progress.currentExercise();
  return {
    current: current?.id,
    green: [...progress.greenExercises()],
    hintsShown: current && shown.countShown(current, 'true-outcome'),
    kept: kept
      .keptAttempts([findExercise('00'), findExercise('01')])
      .map((copy) => [copy.number, digestFixtureCode(readFileSync(copy.path)), whoseCode(copy)]),
  };
}

/** The folder of the hand-out that an instructor has made last. */
export async function openLastHandOut(fixture: string) {
  unpack(readTexts(fixture));
  return (
    await importFrom<typeof HandOut>(checkout, 'workspace/exercises/last-hand-out.js')
  ).lastHandOut();
}

/** What `npm run replay` shows in a checkout that has these files. */
export async function replayFailure(
  files: Readonly<Record<string, string>>,
  ...args: readonly string[]
) {
  // A row mustn't pass because of the failure that an earlier one has replayed.
  remove(join(checkout.root, '.kata/last-failure.json'));
  unpack(files);
  // With an address for its link, it builds no page.
  const { said, exitCode } = await checkout.told('replay', ...args, '--page', 'file:///kata.html');
  return {
    exitCode,
    story: /✗ (\S+) .*? (\w+ counted .*? majority)\./.exec(said)?.slice(1) ?? said,
    hasItsRun: !said.includes('stored without its run'),
  };
}

/** What a room takes over from the last one, if it starts again at `now`. */
export async function openRoom(fixture: string, now: Date) {
  unpack(readTexts(fixture));
  const place = await importFrom<typeof Place>(checkout, 'apps/room/place.js');
  const stored = place.storedDay();
  const day = resumeDay(planDay({ agenda: stored?.decided.agenda }), stored, now.getTime());
  const { stop, timer, taught } = day?.position.at ?? {};
  return {
    address: place.nextPlace(),
    agenda: day?.agenda,
    stop,
    taught,
    timerMs: timer && timer.endsAt - timer.startedAt,
    collectsIn: day?.collectsIn,
    names: day?.names?.map(({ name }) => name),
    progress: day?.progress?.map((person) => {
      if (!('name' in person)) return person;
      const { name, points, at, askedAt } = person;
      return { name, points, stuckAt: at?.id, needsHelp: askedAt !== undefined };
    }),
    bestRuns: day?.bestRuns?.map(({ exercise, caught }) => [exercise, caught?.bugs]),
  };
}

/** Starts a room again at `now`, and reports to it with the key in an attendee's browser. Returns the trainer's list. */
export async function rejoinRoom(fixture: string, { localStorage }: BrowserData, now: Date) {
  const files = readTexts(fixture);
  const stored: StoredDay = JSON.parse(files['.kata/own-day.json']!);
  const place: Place.RoomAddress = JSON.parse(files['.kata/own-room.json']!);
  const plan = planDay({ agenda: stored.decided.agenda });
  const day = new Day(plan, () => now.getTime(), resumeDay(plan, stored, now.getTime()));
  const room = await serveRoom({ ...place, address: HERE, ports: [0, 0], day });
  onTestFinished(() => room.close());
  const [name, key] = JSON.parse(localStorage[`room:/${place.word}`]!);
  const reply = await fetch(room.room, {
    method: 'POST',
    body: JSON.stringify({ name, key, verdicts: {} }),
  });
  const desk = (await (await fetch(`${room.desk}/overview`)).json()) as Desk;
  return {
    knownAs: ((await reply.json()) as RoomAnswer).name,
    people: desk.people.map((seat) => seat.name).toSorted(),
  };
}

/** A room's collection, as the room goes on with it and as `grade` marks it. */
export async function openCollection(fixture: string, folder: string) {
  unpack(readTexts(fixture));
  const {
    taught,
    people = [],
    absent = [],
  } = readCollection(join(checkout.root, folder))?.value ?? {};
  const { stdout } = await checkout.told('grade', folder, '--json');
  const graded: readonly { name: string; points: number; trouble?: string }[] =
    JSON.parse(stdout).checkouts;
  return {
    taught,
    handedIn: people.map(({ name, folder, points }) => [name, folder, points]),
    absent: absent.map(({ name, points }) => [name, points]),
    graded: graded.map(({ name, points, trouble }) => [name, trouble ?? points]),
  };
}

/** Grades an assignment again. `recorded` has the marks that its record knew before that. */
export async function regradeAssignment(fixture: string, folder: string) {
  const stored = readTexts(fixture);
  unpack(stored);
  onTestFinished(() => remove(join(checkout.root, folder)));
  const { marks, lastRun } = readRecord(join(checkout.root, folder, 'results/record.json'));
  // Otherwise, a run that writes no upload would go unnoticed.
  const upload = `${folder}/results/upload.csv`;
  remove(join(checkout.root, upload));
  const { named, ...outcome } = await gradeByTodaysTests(folder);
  return {
    ...outcome,
    recorded: marks.flatMap(({ output, student, mark }) =>
      output === 'gradebook' ? [[student, mark]] : [],
    ),
    column: lastRun?.column,
    decisions: readColumns(`${folder}/marks.csv`, [
      'person',
      'mark',
      'penalty',
      'score',
      'comment',
    ]),
    upload: readColumns(named, ['Student', lastRun?.column ?? '']),
    isSameUpload: checkout.read(named) === stored[upload],
  };
}

/** Grades a class for the first time: it has an assignment's hand-ins and its list, but nothing that `grade` has written. */
export async function gradeAfresh(fixture: string, folder: string) {
  const fresh = `new-${folder}`;
  const given = Object.entries(readTexts(fixture)).filter(
    ([path]) => path.startsWith(`${folder}/`) && !/\/(?:results|marks)\b/.test(path),
  );
  unpack(Object.fromEntries(given.map(([path, text]) => [`new-${path}`, text])));
  const { exitCode } = await checkout.told('grade', `${fresh}/assignment.txt`);
  return {
    exitCode,
    questions: readColumns(`${fresh}/marks.csv`, ['question']).flat().filter(Boolean),
    uploadText: checkout.read(fresh, 'results/upload.csv'),
  };
}

/** Makes an assignment of a folder with a questions file, by naming its exercise, and grades that. */
export async function takeOverQuestions(fixture: string, folder: string, exercise: string) {
  const stored = readTexts(fixture);
  unpack({ ...stored, [`${folder}/assignment.txt`]: exercise });
  const { named, ...outcome } = await gradeByTodaysTests(folder);
  return {
    ...outcome,
    changedFiles: Object.keys(stored).filter((path) => checkout.read(path) !== stored[path]),
    settings: checkout.read(folder, 'assignment.txt'),
    decisions: readColumns(`${folder}/marks.csv`, ['person', 'mark', 'score', 'comment']),
    keptPapers: ['sheets.html', 'key.html'].filter(
      (page) =>
        checkout.read(folder, `quiz-${exercise}`, page) === stored[`${folder}/quiz/${page}`],
    ),
    recorded: readRecord(join(checkout.root, folder, 'results/record.json')).marks.flatMap(
      ({ output, student, mark }) => (output === 'gradebook' ? [[student, mark]] : []),
    ),
    upload: readColumns(named, ['Student', 'Week 1 (501)']),
  };
}

/** Grades an assignment. If today's tests give somebody other points than its last run did, `grade` asks, and this agrees. */
async function gradeByTodaysTests(folder: string) {
  const grade = async () => (await checkout.told('grade', `${folder}/assignment.txt`)).exitCode;
  const exitCode = await grade();
  const rows = readRows(`${folder}/marks.csv`);
  const asked = rows.find(isAboutEverybody);
  if (asked === undefined) return { exitCode, named: `${folder}/results/upload.csv` };
  asked['mark'] = 'A';
  checkout.write(`${folder}/marks.csv`, stringify(rows, { header: true }));
  // After a second run, only this file has the students whose marks have stayed the same.
  const named = `${folder}/results/full-upload.csv`;
  return { exitCode: await grade(), question: asked['question'], named };
}

const isAboutEverybody = (row: Record<string, string>) => row['person'] === 'Everybody';

function readRows(file: string) {
  return parse<Record<string, string>>(checkout.read(file), { bom: true, columns: true });
}

function readColumns(file: string, titles: readonly string[]) {
  return readRows(file)
    .filter((row) => !isAboutEverybody(row))
    .map((row) => titles.map((title) => row[title]));
}
