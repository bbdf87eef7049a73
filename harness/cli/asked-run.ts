// The command line that `npm test` and `npm run trace` share: which exercises and guarantees to judge, and whose code.
// This file declares those arguments, resolves them, and passes them to the runner.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { UserError } from '../base/user-error.js';
import { askedExercise, impliedExercise } from '../workspace/progress/asked-exercise.ts';
import { askedFolder, refuseOtherExercise } from '../workspace/exercises/attempts-folder.ts';
import { type Exercise, exercises, numberOf, placeNamed } from '../workspace/exercises/catalog.ts';
import { resolveLevel } from '../workspace/exercises/level-number.ts';
import { workingDirectory, typedPath } from '../workspace/exercises/typed-path.ts';
import {
  exerciseArgument,
  fromOption,
  guaranteeArgument,
  onlyOption,
  runsOption,
  seedOption,
} from './options.ts';
import type { Outcome } from '../teaching/guarantee/judge.ts';
import { type ExerciseResult, run, type RunOptions } from '../workspace/runner/run.ts';
import { checkOnly } from '../workspace/runner/check-only.ts';
import { completeGuaranteeName } from './asked-guarantee.ts';
import { runAskedSolution } from './asked-solution.ts';
import { judgeShownFailure } from './shown-failure.ts';
import { describeTakenId, listScenarios } from '../workspace/exercises/own-scenarios.ts';
import { testFilesBeside } from '../workspace/exercises/own-test-files.ts';
import { listedGuarantees } from '../workspace/exercises/listed-guarantees.ts';

/** The options that say what to judge, and how. */
export interface AskedOptions {
  readonly from?: string;
  readonly only?: string | undefined;
  readonly seed?: number;
  readonly runs?: number;
}

/** Gives a command the arguments and options that say what to judge. */
export function takesWhatToJudge(command: Command): Command {
  return command
    .addArgument(exerciseArgument())
    .addArgument(guaranteeArgument())
    .addOption(fromOption())
    .hook('preAction', runAskedSolution)
    .hook('preAction', (self) => {
      const { from, all } = self.opts();
      return completeGuaranteeName(self, from !== undefined || all === true);
    })
    .addOption(onlyOption())
    .addOption(seedOption())
    .addOption(runsOption('how many random runs for each guarantee'));
}

/** What was judged. */
export interface AskedRun {
  readonly results: readonly ExerciseResult[];
  /** The folder that the code came from, if it isn't `exercises/`. */
  readonly from: string | undefined;
  /** The folder or file that the user named as the code's source. The commands that we suggest name it again. */
  readonly source: string | undefined;
  /** The exercises that somebody's folder lacks, if all that it has were judged. */
  readonly missing: readonly Exercise[];
}

/**
 * Judges what was asked for. A path to somebody else's code counts as `--from`.
 *
 * @throws UserError if there's no such exercise, guarantee or folder
 */
export async function runAsked(
  query: string | undefined,
  options: AskedOptions,
  { onFirstFailure, prefersShown, ...more }: ReportingOptions = {},
): Promise<AskedRun> {
  const place = query === undefined || query === 'all' ? undefined : placeNamed(query);
  const typed = options.from ?? (place?.isOurs === false ? place.path : undefined);
  const from = await askedFolder(typed);
  const source = typed === undefined ? undefined : typedPath(typed, workingDirectory());
  const { chosen, missing = [] } = choose(place?.exercise.id ?? query, from);
  if (typed !== undefined) for (const each of chosen) refuseOtherExercise(typed, each);
  const id = chosen.length === 1 ? await resolveLevel(chosen[0]!, options.only) : options.only;
  if (id !== undefined && chosen.length === 1) await refuseTakenId(id, chosen[0]!);
  const isUsual = chosen.length === 1 && (id ?? options.seed ?? options.runs) === undefined;
  const shown = prefersShown && isUsual && (await judgeShownFailure(chosen[0]!, { ...more, from }));
  if (shown) return { results: [shown], from, source, missing };
  const results = await run(chosen, {
    ...options,
    ...more,
    only: id,
    from,
    onFirstFailure: onFirstFailure && ((failure) => onFirstFailure(failure, chosen[0]!, from)),
  });
  if (id !== undefined) await checkOnly(id, results);
  return { results, from, source, missing };
}

/** The given guarantee would run in place of the scenario, and its tick would look like the scenario's. */
async function refuseTakenId(id: string, exercise: Exercise): Promise<void> {
  const files = testFilesBeside(exercise);
  const scenario = listScenarios(files).find((each) => each.id === id);
  if (scenario && (await listedGuarantees(exercise)).some((each) => each.id === id))
    throw new UserError(describeTakenId(scenario), `npm test ${numberOf(exercise)}`);
}

interface ReportingOptions extends Pick<RunOptions, 'trace'> {
  /** If the guarantee that was shown last is still violated, the others aren't judged. */
  readonly prefersShown?: boolean;
  /** As for `run`, which only reports a failure early if it judges a single exercise. */
  readonly onFirstFailure?: (failure: Outcome, exercise: Exercise, from?: string) => Promise<void>;
}

/**
 * Chooses the exercise that was named, or else the implied one, or else the next. For somebody else's folder and no
 * name, it chooses all the exercises in that folder.
 */
function choose(
  query: string | undefined,
  from: string | undefined,
): { readonly chosen: readonly Exercise[]; readonly missing?: readonly Exercise[] } {
  const all = exercises();
  if (query === 'all') return { chosen: all };
  if (from !== undefined && query === undefined && impliedExercise() === undefined) {
    const chosen = all.filter(({ id }) => existsSync(join(from, id)));
    if (chosen.length > 0) return { chosen, missing: all.filter((each) => !chosen.includes(each)) };
    throw new UserError(`${from} holds none of the exercises.`, 'npm test -- --from solutions');
  }
  return { chosen: [askedExercise(query)] };
}
