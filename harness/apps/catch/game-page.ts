import type { Exercise } from '../../workspace/exercises/catalog.ts';
import { writePages } from '../playground/page-file.ts';
import { caseOf } from './case.ts';
import { save } from '../../workspace/system/save.ts';

/**
 * Writes the game "Catch the bugs" as one page. If it has several exercises, `?05` in its address chooses one.
 *
 * @throws UserError if one of them has no game
 */
export async function buildGame(
  file: string,
  exercises: readonly Exercise[],
  isInSite = false,
): Promise<void> {
  if (exercises.length === 0) return save(file, NO_GAME);
  const data = await Promise.all(exercises.map(caseOf));
  await writePages('catch', [{ file, data }], isInSite);
}

const NO_GAME = `<!doctype html><title>Catch the bugs</title><p>This course has no game. <a href="playground.html">Back to the exercises</a>`;
