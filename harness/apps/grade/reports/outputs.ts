// Looks at the output files of `npm run grade` before any code is judged, so that none overwrites a hand-in or another
// input, and so that a path that can't be written is reported early.
import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join, resolve, sep } from 'node:path';
import { realPath } from '../../../base/platform/real-path.js';
import { UserError } from '../../../base/user-error.js';
import { typedPath, workingDirectory } from '../../../workspace/exercises/typed-path.ts';
import { save } from '../../../workspace/system/save.ts';
import { tryToGet } from '../../../workspace/system/try-to-get.ts';
import { CLASS_PAGE } from '../feedback/return-address.ts';
import { uploadNamed } from '../hand-ins/platforms.ts';
import type { GradeOptions } from '../job.ts';

/** @throws UserError if an output would overwrite an input, or another output */
export function checkOutputs(typed: readonly string[], files: GradeOptions): void {
  const taken = new Map(typed.map((each) => [realPathOfHandIns(each), GRADED]));
  if (files.roster) taken.set(realPathOf(files.roster), 'has your class list');
  const isInside = (path: string) => typed.some((each) => liesIn(path, realPathOfHandIns(each)));
  for (const option of ['csv', 'junit', 'gradescope'] as const) {
    const file = files[option];
    if (!file) continue;
    const path = realPathOf(file);
    // The report of an earlier run may lie among the hand-ins.
    const isReport =
      /\.(csv|xml)$|\bresults\.json$/i.test(path) && !path.split(sep).some(uploadNamed);
    const why =
      whoseMarks(path) ??
      taken.get(path) ??
      (!isReport && isInside(path) && existsSync(path) && GRADED);
    if (why) throw new UserError(`${file} ${why}, so write to another file.`, NEXT);
    taken.set(path, `is the file of --${option}`);
  }
  const pages = files.feedback && realPathOf(files.feedback);
  const names = (pages && isInside(pages) && tryToGet(() => readdirSync(pages))) || [];
  if (names.some((name) => name.endsWith('.html')) && !names.includes(CLASS_PAGE))
    throw new UserError(
      `${files.feedback} has pages that were handed in, so write to another folder.`,
      NEXT,
    );
}

/** If a file has the lecturer's decisions or scores, the end of a sentence that says so. */
function whoseMarks(path: string): string | undefined {
  const isBeside = (name: string) =>
    basename(path) === 'marks.csv' && existsSync(join(dirname(path), name));
  if (isBeside('assignment.txt')) return 'belongs to an assignment';
  return isBeside('quiz.json') ? 'belongs to a quiz' : undefined;
}

/** Whether a file is this folder, or lies below it. */
export function liesIn(file: string, folder: string): boolean {
  return join(realPathOf(file), sep).startsWith(join(realPathOf(folder), sep));
}

function realPathOfHandIns(typed: string): string {
  return realPathOf(typedPath(typed, workingDirectory()) ?? typed);
}

export function realPathOf(file: string): string {
  return realPath(resolve(workingDirectory(), file));
}

/** Makes the output files, because nobody should wait ten minutes to hear that one can't be written. */
export function reserveOutputs({ junit, csv, feedback }: GradeOptions): void {
  for (const file of [junit, csv, feedback && join(feedback, CLASS_PAGE)])
    if (file) save(resolve(workingDirectory(), file), '', 'a');
}

const GRADED = 'is among what you grade';
const NEXT = 'npm run grade -- --help';
