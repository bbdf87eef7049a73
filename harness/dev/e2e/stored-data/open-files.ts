// Opens what the commands have left on a disk. Their readers look in their own checkout, so the files go into a copy
// of this one, whose commands run in the test's thread.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { afterAll, onTestFinished } from 'vitest';
import { readRecord } from '../../../apps/grade/record/uploads.ts';
import { readCollection } from '../../../apps/room/collection.ts';
import { resumeDay } from '../../../apps/room/day/resume.ts';
import type * as Place from '../../../apps/room/place.ts';
import { planDay } from '../../../apps/room/plan/timetable.ts';
import { remove } from '../../../base/platform/files.js';
import { findExercise } from '../../../workspace/exercises/catalog.ts';
import type * as Kept from '../../../workspace/progress/kept-attempts.ts';
import type * as Progress from '../../../workspace/progress/progress.ts';
import type * as Shown from '../../../workspace/progress/shown.ts';
import { copyCheckout, importFrom } from '../copied-checkout.ts';
import { digestFixtureCode, readTexts } from './fixtures.ts';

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
  const current = progress.currentExercise();
  return {
    current: current?.id,
    green: [...progress.greenExercises()],
    hintsShown: current && shown.countShown(current, 'true-outcome'),
    kept: kept
      .keptAttempts([findExercise('00')])
      .map(({ number, path }) => [number, digestFixtureCode(readFileSync(path))]),
  };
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
  unpack(readTexts(fixture));
  const { marks, lastRun } = readRecord(join(checkout.root, folder, 'results/record.json'));
  // Otherwise, a run that writes no upload would go unnoticed.
  remove(join(checkout.root, folder, 'results/upload.csv'));
  const { exitCode } = await checkout.told('grade', `${folder}/assignment.txt`);
  return {
    exitCode,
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
    upload: readColumns(`${folder}/results/upload.csv`, ['Student', lastRun?.column ?? '']),
  };
}

/** Makes an assignment of a folder with a questions file, by naming its exercise, and grades that. */
export async function takeOverQuestions(fixture: string, folder: string, exercise: string) {
  const stored = readTexts(fixture);
  unpack({ ...stored, [`${folder}/assignment.txt`]: exercise });
  const { exitCode } = await checkout.told('grade', `${folder}/assignment.txt`);
  return {
    exitCode,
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
    upload: readColumns(`${folder}/results/upload.csv`, ['Student', 'Week 1 (501)']),
  };
}

function readColumns(file: string, titles: readonly string[]) {
  return parse<Record<string, string>>(checkout.read(file), { bom: true, columns: true }).map(
    (row) => titles.map((title) => row[title]),
  );
}
