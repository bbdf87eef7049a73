// Checks that `npx tsc` never blames the kata's files for a right answer. One run of tsc sees all the right answers,
// each in a copy of its exercise's folder, and with the tests that the lesson and the game ask people to add.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { asTest } from '../../teaching/catch/game.ts';
import { applyMistake } from '../../teaching/mutation-testing/mistakes.ts';
import { type Exercise, isOutage } from '../../workspace/exercises/catalog.ts';
import { OUR_OUTAGES } from '../../workspace/exercises/curriculum.ts';
import { hasGame } from '../../workspace/exercises/game.ts';
import { diffsIn, outageIn } from '../../workspace/exercises/outage.ts';
import { rightAnswers } from '../../workspace/exercises/right-answers.ts';
import { unwrittenStub } from '../../workspace/exercises/stub-in-git.ts';
import { ROOT } from '../../workspace/system/paths.js';
import { save } from '../../workspace/system/save.ts';
import { makeTemporaryFolder } from '../../workspace/system/temporary-folder.ts';
import { askedOutages, ourExercises } from '../checks/asked.ts';

const asked = [...ourExercises, ...askedOutages.filter(({ id }) => OUR_OUTAGES.includes(id))];
const kata = makeTemporaryFolder();
for (const path of ['package.json', 'tsconfig.json', 'exercises/shared'])
  cpSync(join(ROOT, path), join(kata, path), { recursive: true });
for (const path of ['harness', 'node_modules'])
  symlinkSync(join(ROOT, path), join(kata, path), 'junction');

/** The copies of people's files, with forward slashes, as tsc names them. */
const answers = new Set<string>();
for (const exercise of asked)
  for (const [nth, code] of (await answersTo(exercise)).entries()) {
    const folder = `${exercise.folder}-${nth}`;
    mkdirSync(join(kata, folder), { recursive: true });
    cpSync(join(ROOT, exercise.folder), join(kata, folder), {
      recursive: true,
      filter: (path) => isGivenCode(path, exercise),
    });
    writeFileSync(join(kata, folder, exercise.file), code);
    writeFileSync(join(kata, folder, 'mine.test.ts'), invitedTests(exercise));
    answers.add(`${folder}/${exercise.file}`);
  }

async function answersTo(exercise: Exercise): Promise<readonly string[]> {
  if (isOutage(exercise)) {
    const stub = unwrittenStub(exercise);
    return diffsIn(outageIn(exercise).right).map((edit) => applyMistake(stub, { edit }));
  }
  const [solution = '', ...others] = (await rightAnswers(exercise)).map(({ code }) => code);
  return [solution, ...others, withOtherTypes(solution)];
}

/** Makes the two changes that people make most often: one more message, and a `timeout` that ignores the timer's name. */
function withOtherTypes(solution: string): string {
  const timeout = '  override timeout(): void {}\n}';
  return solution
    .replace(
      'export type Message =',
      "export type Message = Given | { type: 'own' };\ntype Given =",
    )
    .replaceAll(/override timeout\(.*?\)/g, 'override timeout()')
    .replaceAll(/^export class \w+ extends Process<[^]*?^\}/gm, (whole) =>
      whole.includes('timeout(') ? whole : whole.slice(0, -1) + timeout,
    );
}

/** Leaves out pictures, and what somebody has added in this checkout. */
function isGivenCode(path: string, { folder, test }: Exercise): boolean {
  const root = join(ROOT, folder);
  return path === root || path === test || path.startsWith(join(root, 'checks'));
}

/** A test file that imports all that people are asked to import. tsc checks each imported file, too. */
function invitedTests(exercise: Exercise): string {
  const lesson = readFileSync(exercise.readme, 'utf8');
  const imports = lesson.match(/^import .* from '\.\/checks\/.*$/gm) ?? [];
  const caught = hasGame(exercise) ? [asTest('', basename(exercise.test))] : [];
  return [...new Set(imports), ...caught].join('\n');
}

/** The lines that tsc prints in the copy. */
function tsc(...args: readonly string[]): readonly string[] {
  const all = [join(ROOT, 'node_modules/typescript/bin/tsc'), '--pretty', 'false', ...args];
  // Otherwise, the harness would have two paths, and each of its classes two types.
  const { stdout } = spawnSync(process.execPath, [...all, '--preserveSymlinks'], {
    cwd: kata,
    encoding: 'utf8',
    env: { GOGC: '400', ...process.env },
  });
  return stdout.split(/\r?\n/);
}

test('npx tsc starts from the files that people write, and from none of the given tests', () => {
  const { files } = JSON.parse(tsc('--showConfig').join('')) as { files: readonly string[] };
  const own = [...answers].flatMap((file) => [file, file.replace(/[^/]+$/, 'mine.test.ts')]);
  expect(files.filter((file) => file.startsWith('./exercises/')).toSorted()).toEqual(
    own.map((file) => `./${file}`).toSorted(),
  );
});

test("with any right answer, it finds mistakes in people's tests, and none in the kata's files", () => {
  const mistaken = 'exercises/00-majority-quorum/mistaken.test.ts';
  save(join(kata, mistaken), "export const count: number = 'one';");
  // Some right answers are quick edits of the solution, whose own types nobody has brought up to date.
  const errors = tsc('--singleThreaded').filter(
    (line) => /^\S/.test(line) && !answers.has(line.replace(/\(.*/, '')),
  );
  expect(errors).toEqual([expect.stringContaining(`${mistaken}(1,14): error`)]);
});
