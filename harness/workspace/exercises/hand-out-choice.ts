// Chooses the files of the last commit that go into a hand-out. A file only goes if there's a reason for it: the kata
// has it for students, an exercise of the course needs it, or the course file names it.
import { posix } from 'node:path';
import { unescape } from 'node:querystring';
import {
  COURSE_FILE,
  GRADING_PAGE,
  isForInstructors,
  isForStudents,
} from '../../base/hand-out-files.js';
import { privateDataIn } from '../../base/private-data.js';
import { UserError } from '../../base/user-error.js';
import { visible } from '../terminal/visible.ts';
import {
  type Answer,
  hasExportsOf,
  hasMostOf,
  phraseFinder,
  type Phrases,
} from './answer-phrases.ts';
import { type Exercise, numberOf } from './catalog.ts';
import { RECORDED_RUN } from './places.ts';

export interface Committed {
  readonly paths: readonly string[];
  /** A file's text. For the file that people edit, that's its stub. */
  read(path: string): string;
}

export interface HandOutPlan {
  /** The exercises and outages that people get. */
  readonly taught: readonly Exercise[];
  /** The other exercises, which stay behind without a word. */
  readonly untaught: readonly Exercise[];
  /** The files and folders that the course file names. */
  readonly included: readonly string[];
  readonly answers: readonly Answer[];
}

export interface Choice {
  /** The paths that go, each with those of its phrases that may belong to an answer. */
  readonly files: ReadonlyMap<string, Phrases>;
  /** The instructor's own files that stay behind because nothing says that they're for students. */
  readonly unknown: readonly string[];
  /** The files that have an answer, or private guarantees. Those that something needs are among `files`, and the others stay behind. */
  readonly copies: readonly SolutionCopy[];
}

export interface SolutionCopy {
  readonly path: string;
  /** What it has, such as `most of the solution of 01`. */
  readonly has: string;
  readonly neededBy: string | undefined;
}

/** @throws UserError if the course file names a file that can't go, or if a file that would go has private data */
export function chooseFiles(committed: Committed, plan: HandOutPlan): Choice {
  const { paths, read } = committed;
  const { taught, untaught, included, answers } = plan;
  const ownerOf = (path: string) => taught.find(({ folder }) => liesIn(path, folder));
  const isUnwanted = (path: string) =>
    isForInstructors(path) || untaught.some(({ folder }) => liesIn(path, folder));
  const isListed = (path: string) =>
    isForStudents(path) && (!EXERCISE_PATH.test(path) || ownerOf(path) !== undefined);
  const findPhrases = phraseFinder(answers);
  const findSecret = (path: string, text: string, phrases: Phrases) => {
    const owner = ownerOf(path);
    // Some exercises begin with the answer to an earlier one, which give-aways.ts deals with.
    const isBuiltOn = (answer: Answer) =>
      owner !== undefined &&
      owner.id !== answer.exercise.id &&
      hasMostOf(answer, findPhrases(read(`${owner.folder}/${owner.file}`)));
    const copied = answers.find((answer) => hasMostOf(answer, phrases) && !isBuiltOn(answer));
    if (copied) return `most of ${copied.title}`;
    // An exercise's own code may well export the same names as its stub.
    const isIncluded = !owner && !isForStudents(path);
    const answered = isIncluded && answers.find((answer) => hasExportsOf(answer, text));
    return answered ? `an answer to ${numberOf(answered.exercise)}` : undefined;
  };

  const [files, copies] = [new Map<string, Phrases>(), new Map<string, SolutionCopy>()];
  const available = new Set(paths.filter((path) => !isUnwanted(path)));
  const take = (path: string, neededBy?: string): void => {
    if (files.has(path)) return;
    const text = read(path);
    refusePrivateData(path, text);
    const phrases = findPhrases(text);
    const has = findSecret(path, text, phrases);
    if (has) copies.set(path, { path, has, neededBy });
    if (has && neededBy === undefined) return;
    files.set(path, phrases);
    const folder = ownerOf(path)?.folder;
    if (!path.startsWith('exercises/') && isForStudents(path)) return;
    for (const imported of importsIn(path, text, available)) take(imported, path);
    for (const linked of linksIn(path, text))
      if (folder && liesIn(linked, folder) && available.has(linked)) take(linked);
  };
  for (const { id, folder, file } of taught)
    for (const name of ['README.md', file, file.replace(/ts$/, 'test.ts')])
      if (available.has(`${folder}/${name}`)) take(`${folder}/${name}`, id);
  for (const path of paths.filter(isListed)) take(path);
  for (const name of included)
    for (const path of filesNamed(name, paths, available))
      take(path, path === name ? COURSE_FILE : undefined);

  const isKnown = (path: string) => files.has(path) || copies.has(path) || isWrittenAnew(path);
  return {
    files,
    unknown: [...available].filter((path) => !isKnown(path)),
    copies: [...copies.values()],
  };
}

/** Whether the hand-out makes this file itself. */
function isWrittenAnew(path: string): boolean {
  return [COURSE_FILE, GRADING_PAGE].includes(path) || path.endsWith(`/${RECORDED_RUN}`);
}

function refusePrivateData(path: string, text: string): void {
  const what = privateDataIn(path, () => text);
  if (what === undefined) return;
  throw new UserError(
    visible(`${path} seems to have ${what}, so nothing was handed out.`),
    `don't include it in ${COURSE_FILE}, or move it elsewhere and commit. Then run this again`,
  );
}

/** The files that a line `include=` means. What's for instructors only goes if the line names that very file. */
function filesNamed(
  name: string,
  paths: readonly string[],
  available: ReadonlySet<string>,
): readonly string[] {
  const wrong = (why: string, next: string) =>
    new UserError(visible(`${COURSE_FILE} includes ${name}, ${why}.`), `${next} run this again`);
  if (liesIn(name, 'solutions'))
    throw wrong('but a hand-out never has solutions/', 'remove that line, and');
  if (paths.includes(name)) return [name];
  const inside = paths.filter((path) => liesIn(path, name));
  if (inside.length === 0)
    throw wrong(
      "which isn't in your last commit",
      'commit it, or give each path its own line, without wildcards. Then',
    );
  if (!inside.some((path) => available.has(path)))
    throw wrong("whose files aren't for your students", 'name each file that is, and');
  return inside.filter((path) => available.has(path));
}

/** The files that a script imports by a relative path. People also write `./a` and `./a.js` for `./a.ts`. */
function importsIn(path: string, text: string, paths: ReadonlySet<string>): readonly string[] {
  if (!/\.[cm]?[jt]s$/.test(path)) return [];
  return [...text.matchAll(IMPORT)].flatMap(([, source = '']) => {
    const file = posix.join(posix.dirname(path), source);
    const spellings = [file, `${file.replace(/\.js$/, '')}.ts`, `${file}.js`, `${file}/index.ts`];
    return spellings.find((each) => paths.has(each)) ?? [];
  });
}

/** The paths that a page links to, or shows as pictures. */
function linksIn(path: string, text: string): readonly string[] {
  if (!path.endsWith('.md')) return [];
  return [...text.matchAll(LINK)].map(([, bracketed, bare = '']) =>
    posix.join(posix.dirname(path), unescape(bracketed ?? bare)),
  );
}

function liesIn(path: string, folder: string): boolean {
  return path === folder || path.startsWith(`${folder}/`);
}

const EXERCISE_PATH = /^exercises\/(\d\d-|outages\/)[^/]+\//;
const IMPORT = /(?:\bfrom|\bimport|\bnew URL)\s*\(?\s*['"](\.[^'"?]*)/g;
/** `[words](path)`, `[name]: path` or `src="path"`. A path with a space stands in angle brackets. */
const LINK = /(?:\]\(|\]: |\b(?:src|href)=")(?:<([^>#]+)|([^\s)"#?]+))/g;
