import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { formatAddress } from './address.ts';
import { encodeLink } from './link.ts';
import { type Exercise, numberOf } from '../../workspace/exercises/catalog.ts';
import { type StoredFailure, versionOf } from '../../workspace/progress/last-failure.ts';
import { UserError } from '../../base/user-error.js';
import { STATE_DIR } from '../../workspace/system/paths.js';
import { readForPage } from '../../workspace/runner/read-for-worker.ts';

/**
 * A link that opens a failing run in a browser, next to the code. Nothing is sent anywhere.
 *
 * @param page Where the kata's page is on the web. Without it, the link leads to a file that has everything in it.
 * @throws UserError if that's no address, or the file can't be written
 */
export async function linkTo(
  exercise: Exercise,
  { tests, guarantee, seed, runs, failing, from }: StoredFailure,
  page: string | undefined,
): Promise<string> {
  const code = readForPage(exercise, from);
  const link = await encodeLink({ tests, code, guarantee, replay: { seed, runs, failing } });
  const hash = `#${numberOf(exercise)}=${link}`;
  if (page !== undefined) {
    if (/^(https?|file):/.test(page) && URL.canParse(page)) return new URL(hash, page).href;
    throw new UserError(
      `'${page}' isn't the address of a page. It begins with https://`,
      'npm run replay',
    );
  }
  return writeLinkedPage(exercise, hash, 'replay.html');
}

/**
 * The address of a file that opens an exercise's lab with `code` as "Link's code". The browser's own draft stays as it is.
 *
 * @throws UserError if the file can't be written
 */
export async function linkToLab(exercise: Exercise, code: string): Promise<string> {
  const name = numberOf(exercise);
  const link = await encodeLink({ tests: versionOf(exercise), code });
  return writeLinkedPage(exercise, `${formatAddress(name, 'lab')}=${link}`, `lab-${name}.html`);
}

/** The hash goes into the page, so that the address is short enough for a terminal. */
async function writeLinkedPage(exercise: Exercise, hash: string, name: string): Promise<string> {
  const file = join(STATE_DIR, name);
  const { buildPageOf } = await import('./playground-build.ts');
  await buildPageOf(exercise, hash, file);
  return pathToFileURL(file).href;
}
