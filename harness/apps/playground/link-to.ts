import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { encodeLink } from './link.ts';
import { type Exercise, numberOf } from '../../workspace/exercises/catalog.ts';
import type { StoredFailure } from '../../workspace/progress/last-failure.ts';
import { attemptText } from '../../workspace/exercises/attempt-file.ts';
import { UserError } from '../../base/user-error.js';
import { STATE_DIR } from '../../workspace/system/paths.js';
import { attemptIn } from '../../workspace/exercises/attempts-folder.ts';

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
  const code = attemptText(attemptIn(from, exercise));
  const link = await encodeLink({ tests, code, guarantee, replay: { seed, runs, failing } });
  const hash = `#${numberOf(exercise)}=${link}`;
  if (page !== undefined) {
    if (/^(https?|file):/.test(page) && URL.canParse(page)) return new URL(hash, page).href;
    throw new UserError(
      `'${page}' isn't the address of a page. It begins with https://`,
      'npm run replay',
    );
  }
  const file = join(STATE_DIR, 'replay.html');
  const { buildPageOf } = await import('./playground-build.ts');
  await buildPageOf(exercise, hash, file);
  return pathToFileURL(file).href;
}
