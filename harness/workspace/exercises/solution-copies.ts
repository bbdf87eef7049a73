// A file with most of a solution usually just stays behind. If an exercise needs it, that would break the exercise, so
// the hand-out and its pages stop instead.
import { readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { COURSE_FILE } from '../../base/hand-out-files.js';
import { UserError } from '../../base/user-error.js';
import { savedText } from '../../teaching/attempt/saved-text.ts';
import { filesIn, isLocalState } from '../build/file-stamps.js';
import { ROOT } from '../system/paths.js';
import { tryToGet } from '../system/try-to-get.ts';
import { paragraph } from '../terminal/paragraph.ts';
import { visible } from '../terminal/visible.ts';
import { readSecrets } from './answer-phrases.ts';
import { needBlank } from './blank.ts';
import { exercises, outages } from './catalog.ts';
import { course } from './course.ts';
import { chooseFiles, type Committed, type SolutionCopy } from './hand-out-choice.ts';
import { unwrittenStub } from './stub-in-git.ts';
import { formatPath } from './typed-path.ts';

/** @throws UserError if one of these copies is needed, unless the hand-out has it already */
export function refuseCopies(
  handOut: string,
  copies: readonly SolutionCopy[],
  read: Committed['read'],
): void {
  const copy = copies.find(
    ({ path, neededBy }) => neededBy !== undefined && readTextIn(handOut, path) !== read(path),
  );
  if (copy === undefined) return;
  const { path, has, neededBy } = copy;
  const again = `npm run update -- --hand-out ${formatPath(handOut)}`;
  const [why, next] =
    neededBy === COURSE_FILE
      ? [`${COURSE_FILE} includes it, so students would get it.`, `if they may, ${again} --reveal`]
      : [
          `${neededBy} needs that file, so students would get it. If they may, name it with include= in ${COURSE_FILE}, and hand out with --reveal.`,
          `take that code out, commit, then ${again}`,
        ];
  throw new UserError(paragraph(visible(`${path} has ${has}, and ${why}`), undefined, ''), next);
}

/**
 * A hand-out's pages are built from this checkout's files, which may have changed since the hand-out was made.
 *
 * @throws UserError like `refuseCopies`
 */
export function refuseCopiesOnPages(handOut: string): void {
  const { modules } = course(handOut);
  const stubs = new Map(
    modules.map((each) => [
      `${each.folder}/${each.file}`,
      each.isBlank ? needBlank(each) : unwrittenStub(each),
    ]),
  );
  const paths = filesIn(join(ROOT, 'exercises'), isLocalState).map(
    (path) => `exercises/${path.replaceAll(sep, '/')}`,
  );
  const read = (path: string) => stubs.get(path) ?? readTextIn(ROOT, path);
  const answers = exercises().flatMap((each) => readSecrets(each, unwrittenStub(each)));
  const plan = { taught: [...modules, ...outages()], untaught: [], included: [], answers };
  refuseCopies(handOut, chooseFiles({ paths, read }, plan).copies, read);
}

/** A missing file has no text, and neither has a submodule or a link that leads nowhere. */
export function readTextIn(folder: string, path: string): string {
  return tryToGet(() => savedText(readFileSync(join(folder, path)))) ?? '';
}
