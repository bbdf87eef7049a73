// Guides the author of a new exercise or outage. `npm run verify` lists the files and the facts that it still lacks,
// and `npm run verify NN -- --fix` starts the missing files from a working example.
import { mkdirSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import {
  type Exercise,
  findMisplacement,
  isOutage,
  numberOf,
  digitsOf,
} from '../../workspace/exercises/catalog.ts';
import { listMissingFacts } from '../../workspace/exercises/facts.ts';
import { askGitHere } from '../../workspace/exercises/git.ts';
import { findLabFault } from '../../workspace/exercises/lab-file.ts';
import { isTaught } from './agendas.ts';
import { filesOf, read } from './files.ts';
import { fixCommand } from './fix-command.ts';
import { ROOT } from '../../workspace/system/paths.js';

/** Everything that somebody has to write before the tests of an exercise mean anything, a sentence each. */
export function listMissingParts(exercise: Exercise): readonly string[] {
  const misplacement = findMisplacement(exercise);
  if (misplacement !== undefined) return [misplacement];
  const { lesson, notes, deck } = filesOf(exercise);
  const said = neededBy(exercise).flatMap(({ file, what }) => {
    if (!lacks(file)) return [];
    return isDeleted(file) ? `${file} was deleted: git restore ${file}` : `${file}: ${what}.`;
  });
  if (said.length > 0) return said;
  said.push(
    ...listMissingFacts(exercise).map(
      (name) => `${lesson}: a line "${name}: …" between the dashes at the top.`,
    ),
  );
  if (exercise.question === '')
    said.push(`${lesson}: a first sentence in **bold**, right below the heading.`);
  const labFault = findLabFault(exercise);
  if (labFault !== undefined) said.push(labFault);
  if (isOutage(exercise)) return said;
  if (!isTaught(exercise) && lacks(deck)) return said;
  const reason = isTaught(exercise) ? 'the exercise is in an agenda' : `there's a deck, ${deck}`;
  const forInstructors = [
    [deck, 'the deck, as docs/teaching/slides.md describes it'],
    [notes, "the instructor's notes, for which you can copy another exercise's"],
  ] as const;
  return said.concat(
    forInstructors.flatMap(([file, what]) =>
      lacks(file) ? `${file}: ${what}. It's needed because ${reason}.` : [],
    ),
  );
}

/** What to do about the missing parts. `--fix` only starts the files that have an example. */
export function adviseOnMissingParts(exercise: Exercise): string {
  const command = fixCommand(exercise);
  if (findMisplacement(exercise) !== undefined) return `move it, then ${command}`;
  return listUnwritten(exercise).length > 0 ? command : `add that yourself, then ${command}`;
}

function listUnwritten(exercise: Exercise) {
  return neededBy(exercise).filter(({ file }) => lacks(file) && !isDeleted(file));
}

/**
 * Fills the files that a new exercise or outage lacks with a small example that works.
 *
 * @returns those files
 */
export function scaffoldExercise(exercise: Exercise): readonly string[] {
  if (findMisplacement(exercise) !== undefined) return [];
  const name = basename(exercise.file, '.ts');
  const parts = listUnwritten(exercise);
  // An exercise needn't have this file, but the example's test file imports it.
  const grading = { file: `${exercise.folder}/${GRADING}`, example: `${EXERCISE}/${GRADING}` };
  const needsGrading =
    parts.some(({ example }) => example === EXAMPLE_TESTS) && lacks(grading.file);
  return [...parts, ...(needsGrading ? [grading] : [])].map(({ file, example }) => {
    const text = read(example)
      .replaceAll(isOutage(exercise) ? /chatgpt(?=\.ts|`)/g : 'its-name', name)
      .replaceAll(/(?<=npm [a-z ]+)NN/g, numberOf(exercise))
      .replaceAll('NN', digitsOf(exercise))
      .replace(/^rank: .*\n/m, '');
    mkdirSync(dirname(join(ROOT, file)), { recursive: true });
    writeFileSync(join(ROOT, file), text);
    return file;
  });
}

/** The files that an exercise or an outage has to have, each with a description and the example to start it from. */
function neededBy(exercise: Exercise): readonly { file: string; what: string; example: string }[] {
  const { lesson, stub, test, solution, mistakes } = filesOf(exercise);
  if (isOutage(exercise)) {
    return [
      { file: lesson, what: 'what people saw, and the answers', example: `${OUTAGE}/README.md` },
      { file: stub, what: 'the code, with one wrong expression', example: `${OUTAGE}/chatgpt.ts` },
      { file: test, what: 'the rest of the system', example: `${OUTAGE}/chatgpt.test.ts` },
    ];
  }
  return [
    { file: lesson, what: 'the lesson', example: `${EXERCISE}/README.md` },
    { file: solution, what: 'the solution', example: `${EXERCISE}/its-name.ts` },
    { file: test, what: 'the guarantees', example: EXAMPLE_TESTS },
    { file: mistakes, what: 'a mistake for each guarantee', example: `${EXERCISE}/mistakes.ts` },
  ];
}

/** Whether a file is missing or empty. */
function lacks(file: string): boolean {
  return read(file) === '';
}

function isDeleted(file: string): boolean {
  return askGitHere(['ls-files', '--deleted', '--', file], 'npm run verify').stdout !== '';
}

const EXERCISE = '.github/new-exercise';
const EXAMPLE_TESTS = `${EXERCISE}/its-name.test.ts`;
const GRADING = 'checks/grading.ts';
const OUTAGE = 'exercises/outages/chatgpt';
