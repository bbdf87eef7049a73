import { existsSync, mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { git, gitKnows } from '../../base/git.js';
import { withProgress } from '../../base/progress.js';
import { COURSE_FILE, HAND_OUT, isForStudents } from '../../base/hand-out-files.js';
import { findPrivateHistory } from '../../base/private-data.js';
import { UserError } from '../../base/user-error.js';
import { ROOT } from '../system/paths.js';
import { makeTemporaryFolder } from '../system/temporary-folder.ts';
import { copy } from '../../base/platform/files.js';
import { readSecrets, type Phrases } from './answer-phrases.ts';
import { giveAways } from './give-aways.ts';
import { type Choice, chooseFiles, type Committed } from './hand-out-choice.ts';
import { isHandOut, rememberHandOut } from './last-hand-out.ts';
import { formatPath } from './typed-path.ts';
import { paragraph } from '../terminal/paragraph.ts';
import { visible } from '../terminal/visible.ts';
import { needBlank } from './blank.ts';
import { type Exercise, EXERCISE_FOLDER, exercises, outages } from './catalog.ts';
import { course, type Module } from './course.ts';
import { readTextIn, refuseCopies } from './solution-copies.ts';
import { stubInGit, unwrittenStub } from './stub-in-git.ts';
import { refuseCommittedLeaks, refuseLeaks } from './private-leaks.ts';

export interface MadeHandOut {
  /** Whether anything has changed. */
  readonly isNew: boolean;
  /** What the hand-out was before, if there was one. */
  readonly before: Earlier | undefined;
  readonly choice: Choice;
  /** The files that come with an included folder, and that the hand-out lacked until now. */
  readonly added: readonly string[];
}

/**
 * Makes a repository with those files of this checkout's last commit that are for students. It has a history of its own,
 * so git can't bring the others back, and neither can an update. In a hand-out that exists, this adds a commit.
 *
 * @throws UserError if the folder has other files or changes that aren't committed, an exercise isn't committed, or
 *   private guarantees or a class's data would get out. So would an answer, unless `reveal` allows that
 */
export async function handOut(folder: string, { reveal = false } = {}): Promise<MadeHandOut> {
  // An update loads this file, too, and shouldn't wait for the engine.
  const { goodRunOf, saveGoodRun, withoutSolution } = await import('./good-run.ts');
  const { writeHandOutPages } = await import('./hand-out-pages.ts');
  refuseCommittedLeaks();
  refuseLeaks();
  const taught = course();
  const [unsaved] = taught.modules.filter((each) => !isCommitted(each));
  if (unsaved !== undefined && taught.isCustom)
    throw new UserError(
      `${unsaved.id} is in your course, but not in your last commit.`,
      'commit it with its solution, and run this again',
    );
  const modules = taught.modules.filter(isCommitted);
  const stubs = new Map(
    modules.map((each) => [fileOf(each), each.isBlank ? needBlank(each) : stubInGit(each, AGAIN)]),
  );
  const before = existsSync(folder) && !isEmpty(folder) ? earlierIn(folder) : undefined;
  const { included = [] } = taught;
  const committed = readLastCommit(stubs);
  const answers = exercises().flatMap((each) =>
    readSecrets(each, stubs.get(fileOf(each)) ?? unwrittenStub(each)),
  );
  const choice = chooseFiles(committed, {
    taught: [...modules, ...outages()],
    untaught: exercises().filter((each) => !stubs.has(fileOf(each))),
    included,
    answers,
  });
  // This comes before anything is written, because git would keep the answer in the hand-out's history.
  const secret = choice.copies.filter(({ path }) => !(reveal && included.includes(path)));
  refuseCopies(folder, secret, committed.read);
  if (!reveal) {
    const given = new Map(modules.map((each) => [each, phrasesOfCode(each, choice)]));
    refuseGiveAways(folder, giveAways(given, answers, before?.exercises ?? []));
  }
  const isInFolder = (path: string) => included.some((name) => path.startsWith(`${name}/`));
  const added = [...choice.files.keys()].filter(
    (path) => isInFolder(path) && !isForStudents(path) && !existsSync(join(folder, path)),
  );
  const goodRuns = await withProgress('Recording the runs to watch', async (update) => {
    const runs = [];
    for (const [nth, each] of modules.entries()) {
      update(`Recording the run to watch in exercise ${nth + 1} of ${modules.length}`);
      const run = await goodRunOf(each);
      runs.push([each, run && (await withoutSolution(run))] as const);
    }
    return runs;
  });
  if (before === undefined) {
    mkdirSync(folder, { recursive: true });
    git(folder, ['init', '--quiet']);
  } else {
    // Its history keeps the earlier files.
    git(folder, ['rm', '-r', '--quiet', '.']);
  }
  committed.checkOut([...choice.files.keys()], folder);
  for (const [path, stub] of stubs) writeFileSync(join(folder, path), stub);
  for (const [each, run] of goodRuns) if (run) saveGoodRun(folder, each, run);
  // The file that chose the exercises, even if it isn't committed.
  if (existsSync(join(ROOT, COURSE_FILE))) copy(join(ROOT, COURSE_FILE), join(folder, COURSE_FILE));
  writeHandOutPages(folder, { ...taught, modules });
  rememberHandOut(folder);
  git(folder, ['add', '--all']);
  // A file that the course file includes may be one that git ignores.
  git(folder, ['update-index', '--add', '-z', '--stdin'], {
    input: [...choice.files.keys()].join('\0'),
  });
  if (git(folder, ['status', '--porcelain']) === '') return { isNew: false, before, choice, added };
  const author = gitKnows(folder, 'var', 'GIT_COMMITTER_IDENT') ? [] : NOBODY;
  git(folder, [...author, 'commit', '--quiet', '--no-gpg-sign', '--no-verify', '-m', HAND_OUT]);
  return { isNew: true, before, choice, added };
}

export interface Earlier {
  readonly commit: string;
  /** Their ids. */
  readonly exercises: readonly string[];
}

/** The files of the last commit, with these stubs in place of what an instructor may have written into them. */
function readLastCommit(
  stubs: ReadonlyMap<string, string>,
): Committed & { checkOut(paths: readonly string[], into: string): void } {
  const env = { GIT_INDEX_FILE: join(makeTemporaryFolder(), 'index') };
  git(ROOT, ['read-tree', 'HEAD'], { env });
  const paths = git(ROOT, ['ls-files', '-z'], { env }).split('\0').filter(Boolean);
  const checkOut = (some: readonly string[], into: string) => {
    const args = ['checkout-index', '--force', '-z', '--stdin', `--prefix=${into}/`];
    git(ROOT, args, { env, input: some.join('\0') });
  };
  const all = makeTemporaryFolder();
  checkOut(paths, all);
  const read = (path: string) => stubs.get(path) ?? readTextIn(all, path);
  return { paths, read, checkOut };
}

function refuseGiveAways(folder: string, leaks: readonly string[]): void {
  if (leaks.length === 0) return;
  throw new UserError(
    inLines(
      `${leaks.join(' ')} So nothing was handed out. Leave such an exercise out of ${COURSE_FILE} until the other one has been handed in.`,
    ),
    `if the answers needn't be secret any more, npm run update -- --hand-out ${formatPath(folder)} --reveal`,
  );
}

function inLines(sentences: string): string {
  return paragraph(visible(sentences), undefined, '');
}

function phrasesOfCode({ folder }: Module, { files }: Choice): Phrases {
  const own = [...files].filter(([path]) => path.startsWith(`${folder}/`) && path.endsWith('.ts'));
  return new Set(own.flatMap(([, phrases]) => [...phrases]));
}

function fileOf({ folder, file }: Exercise): string {
  return `${folder}/${file}`;
}

function isCommitted({ folder }: Exercise): boolean {
  return gitKnows(ROOT, 'ls-tree', 'HEAD', `${folder}/`) !== '';
}

function isEmpty(folder: string): boolean {
  return statSync(folder).isDirectory() && readdirSync(folder).length === 0;
}

/**
 * The hand-out in a folder.
 *
 * @throws UserError if the folder has other files, changes that aren't committed, or private data in its history
 */
function earlierIn(folder: string): Earlier {
  if (!isHandOut(folder))
    throw new UserError(`${folder} has other files, so nothing was done.`, AGAIN);
  const found = findPrivateHistory(folder);
  if (found)
    throw new UserError(
      inLines(
        `The history of ${formatPath(folder)} has ${found}. Each clone gets that history, with any other file of yours that an earlier hand-out had, so nothing was handed out. Delete the repository on the web, and push a new hand-out to the same address. Students' clones keep what they have, so replace the seed and any exam, and tell whoever looks after personal data where you teach.`,
      ),
      AGAIN,
    );
  if (git(folder, ['status', '--porcelain']) !== '')
    throw new UserError(
      `${folder} has changes that aren't committed.`,
      'git status, in that folder',
    );
  const ids = readdirSync(join(folder, 'exercises')).filter((name) => EXERCISE_FOLDER.test(name));
  return { commit: git(folder, ['rev-parse', '--short', 'HEAD']), exercises: ids };
}

const NOBODY = ['-c', 'user.name=The kata', '-c', 'user.email=kata@example.com'];
const AGAIN = 'npm run update -- --hand-out ../a-new-folder';
