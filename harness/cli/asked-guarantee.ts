// Lets people name a guarantee without its exercise, as in `npm test -- -t failed-at-once` or `npm test failed-at-once`.
import type { Command } from 'commander';
import { findExercise } from '../workspace/exercises/catalog.ts';
import { tryToGet } from '../workspace/system/try-to-get.ts';

/**
 * A hook for commands whose arguments are an exercise and a guarantee. If only the guarantee is named, it fills in the
 * exercise, unless the command is about to go through several anyway.
 *
 * @throws UserError if the guarantee belongs to an exercise that nobody has worked on
 */
export async function completeGuaranteeName(command: Command, isForSeveral = false): Promise<void> {
  const [query, second] = command.processedArgs as (string | undefined)[];
  const named: string | undefined = command.opts()['only'] ?? second;
  const name = query === undefined ? named : named === undefined && isNoExercise(query) && query;
  if (!name) return;
  // Most commands name an exercise, and needn't wait for this file to load.
  const { exerciseOfGuarantee, isGuaranteeName } =
    await import('../workspace/progress/exercise-of-guarantee.ts');
  if (name === query && !isGuaranteeName(name)) return;
  command.processedArgs[0] = isForSeveral
    ? undefined
    : exerciseOfGuarantee(name, command.name()).id;
  command.processedArgs[1] = name;
}

function isNoExercise(word: string): boolean {
  return word !== 'all' && !/[\\/]/.test(word) && tryToGet(() => findExercise(word)) === undefined;
}
