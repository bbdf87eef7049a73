// People point at a solution by typing its path, or by typing a command in its folder. Commands that run code then run
// that solution, and those that only work on the attendee's file say so.
import type { Command } from 'commander';
import { printError } from '../base/invocation.js';
import { realPath } from '../base/platform/real-path.js';
import { UserError } from '../base/user-error.js';
import { matchExercises, numberOf, placeNamed, SOLUTIONS } from '../workspace/exercises/catalog.ts';
import { isInSolutions } from '../workspace/exercises/foreign-code.ts';
import { needSolutions } from '../workspace/exercises/solution.ts';
import { typedPath, workingDirectory } from '../workspace/exercises/typed-path.ts';
import { askedExercise } from '../workspace/progress/asked-exercise.ts';
import { ROOT } from '../workspace/system/paths.js';
import { paragraph } from '../workspace/terminal/paragraph.ts';

/**
 * A hook for commands whose first argument is an exercise: pointing at a solution counts as `--from solutions`.
 *
 * @throws UserError if this kata was handed out without the solutions
 */
export function runAskedSolution(command: Command): void {
  const { from, good } = command.opts();
  const [query] = command.args;
  // `trace --good` chooses the code itself.
  if (from !== undefined || good || !pointsAtSolution(query)) return;
  needSolutions();
  // An instructor may keep another version beside the solution.
  const place = query === undefined ? undefined : placeNamed(query);
  command.setOptionValue('from', place?.folder ?? place?.path ?? SOLUTIONS);
  if (query !== undefined && pathIn(query) === realPath(SOLUTIONS))
    command.processedArgs[0] = undefined;
  printError(`\n${paragraph('This runs the code in solutions/, and not yours in exercises/.')}\n`);
}

/**
 * For a command that only works on the attendee's file. An exercise's number or name is accepted in any folder.
 *
 * @throws UserError if the command points at a solution
 */
export function refuseSolution(query: string | undefined, npm: string): void {
  const isName =
    query !== undefined && pathIn(query) === undefined && !BEGINS_WITH_SOLUTIONS.test(query);
  if (isName || !pointsAtSolution(query)) return;
  throw new UserError(
    `${npm} only works on your own file in exercises/, not on a solution.`,
    `${npm} ${numberOf(askedExercise(query))}`,
  );
}

/** A path decides by where it leads, and anything else by the folder in which it's typed. */
function pointsAtSolution(query: string | undefined): boolean {
  const path = query === undefined ? undefined : pathIn(query);
  if (path !== undefined) return isInSolutions(path);
  return BEGINS_WITH_SOLUTIONS.test(query ?? '') || isInSolutions(workingDirectory());
}

/** The existing file or folder that an argument names, unless it fits an exercise's name. */
function pathIn(query: string): string | undefined {
  if (matchExercises(query).length > 0) return undefined;
  const path = typedPath(query, workingDirectory()) ?? typedPath(query, ROOT);
  return path === undefined ? undefined : realPath(path);
}

/** Such a path needn't exist: `solutions/01` is short for a folder, and a hand-out has no solutions. */
const BEGINS_WITH_SOLUTIONS = /^(\.[\\/])?solutions([\\/]|$)/i;
