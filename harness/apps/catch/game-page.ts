import type { Exercise } from '../../workspace/exercises/catalog.ts';
import { packPage } from '../playground/page-file.ts';
import { caseOf } from './case.ts';

/**
 * The game "Catch the bugs" as one page. If it has several exercises, `?05` in its address chooses one.
 *
 * @throws UserError if one of them has no game
 */
export async function gamePage(exercises: readonly Exercise[], isInSite = false): Promise<string> {
  if (exercises.length === 0) return NO_GAME;
  return packPage('catch', { data: await Promise.all(exercises.map(caseOf)) }, isInSite);
}

const NO_GAME = `<!doctype html><title>Catch the bugs</title><p>This course has no game. <a href="playground.html">Back to the exercises</a>`;
