import { existsSync, mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { git, gitKnows, linesOf } from '../../base/git.js';
import { withProgress } from '../../base/progress.js';
import { ANSWERS, COURSE_FILE, HAND_OUT } from '../../base/hand-out-files.js';
import { UserError } from '../../base/user-error.js';
import { ROOT } from '../system/paths.js';
import { makeTemporaryFolder } from '../system/temporary-folder.ts';
import { copy, removeFile } from '../../base/platform/files.js';
import { remember, readStateFile } from '../system/state-dir.ts';
import { giveAways } from './give-aways.ts';
import { formatPath } from './typed-path.ts';
import { paragraph } from '../terminal/paragraph.ts';
import { needBlank } from './blank.ts';
import { type Exercise, EXERCISE_FOLDER } from './catalog.ts';
import { course } from './course.ts';
import { stubInGit } from './stub-in-git.ts';
import { refuseCommittedLeaks, refuseLeaks } from './private-leaks.ts';

/**
 * Makes a repository with this checkout's last commit, but only with the course's exercises, and without the answers.
 * It has a history of its own, so git can't bring them back, and neither can an update. In a hand-out that exists,
 * this adds a commit.
 *
 * @returns whether anything has changed, and what the hand-out was before, if there was one
 * @throws UserError if the folder has other files or changes that aren't committed, an exercise isn't committed, or
 *   private guarantees would get out. So would an answer that's in another exercise, unless `reveal` allows that
 */
export async function handOut(
  folder: string,
  { reveal = false } = {},
): Promise<{
  readonly isNew: boolean;
  readonly before: Earlier | undefined;
}> {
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
    modules.map((each) => [each, each.isBlank ? needBlank(each) : stubInGit(each, AGAIN)]),
  );
  const before = existsSync(folder) && !isEmpty(folder) ? earlierIn(folder) : undefined;
  // This comes before anything is written, because git would keep the answer in the hand-out's history.
  const leaks = reveal ? [] : giveAways(stubs, before?.exercises ?? []);
  if (leaks.length > 0)
    throw new UserError(
      paragraph(
        `${leaks.join(' ')} So nothing was handed out. Leave such an exercise out of ${COURSE_FILE} until the other one has been handed in.`,
      ).trim(),
      `if the answers needn't be secret any more, npm run update -- --hand-out ${formatPath(folder)} --reveal`,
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
  const isLeftOut = (path: string) =>
    taught.isCustom &&
    /^exercises\/\d\d-/.test(path) &&
    !modules.some((each) => path.startsWith(`${each.folder}/`));
  if (before === undefined) {
    mkdirSync(folder, { recursive: true });
    git(folder, ['init', '--quiet']);
  } else {
    // Its history keeps the earlier files.
    git(folder, ['rm', '-r', '--quiet', '.']);
  }
  const env = { GIT_INDEX_FILE: join(makeTemporaryFolder(), 'index') };
  git(ROOT, ['read-tree', 'HEAD'], { env });
  const paths = git(ROOT, ['ls-files', '-z'], { env }).split('\0');
  const input = paths
    .filter((path) => path !== '' && !ANSWERS.test(path) && !isLeftOut(path))
    .join('\0');
  git(ROOT, ['checkout-index', '--force', '-z', '--stdin', `--prefix=${folder}/`], { env, input });
  for (const [each, stub] of stubs) writeFileSync(join(folder, each.folder, each.file), stub);
  for (const [each, run] of goodRuns) if (run) saveGoodRun(folder, each, run);
  // The file that chose the exercises, even if it isn't committed.
  removeFile(join(folder, COURSE_FILE));
  if (existsSync(join(ROOT, COURSE_FILE))) copy(join(ROOT, COURSE_FILE), join(folder, COURSE_FILE));
  writeHandOutPages(folder, { ...taught, modules });
  remember(LAST, folder);
  git(folder, ['add', '--all']);
  if (git(folder, ['status', '--porcelain']) === '') return { isNew: false, before };
  const author = gitKnows(folder, 'var', 'GIT_COMMITTER_IDENT') ? [] : NOBODY;
  git(folder, [...author, 'commit', '--quiet', '--no-gpg-sign', '--no-verify', '-m', HAND_OUT]);
  return { isNew: true, before };
}

export interface Earlier {
  readonly commit: string;
  /** Their ids. */
  readonly exercises: readonly string[];
}

/** The folder of the hand-out that was made last from this checkout. */
export function lastHandOut(): string | undefined {
  return readStateFile(LAST);
}

export function isHandOut(folder: string): boolean {
  if (!existsSync(join(folder, '.git'))) return false;
  return linesOf(gitKnows(folder, 'log', '--max-parents=0', '--format=%s')).includes(HAND_OUT);
}

function isCommitted({ folder }: Exercise): boolean {
  return gitKnows(ROOT, 'ls-tree', 'HEAD', `${folder}/`) !== '';
}

function isEmpty(folder: string): boolean {
  return statSync(folder).isDirectory() && readdirSync(folder).length === 0;
}

/** The hand-out in a folder. @throws UserError if the folder has other files, or changes that aren't committed */
function earlierIn(folder: string): Earlier {
  if (!isHandOut(folder))
    throw new UserError(`${folder} has other files, so nothing was done.`, AGAIN);
  if (git(folder, ['status', '--porcelain']) !== '')
    throw new UserError(
      `${folder} has changes that aren't committed.`,
      'git status, in that folder',
    );
  const exercises = readdirSync(join(folder, 'exercises')).filter((name) =>
    EXERCISE_FOLDER.test(name),
  );
  return { commit: git(folder, ['rev-parse', '--short', 'HEAD']), exercises };
}

const LAST = 'hand-out.txt';
const NOBODY = ['-c', 'user.name=The kata', '-c', 'user.email=kata@example.com'];
const AGAIN = 'npm run update -- --hand-out ../a-new-folder';
