// `npm run soak`: a soak test, which judges an exercise with many more random runs than `npm test` does. It goes
// in rounds with different seeds (see ../soaking.ts), and stops at the first round that doesn't hold.
import { randomInt } from 'node:crypto';
import { Command, Option } from 'commander';
import { print, setExitCode } from '../../base/invocation.js';
import { askedExercise } from '../../workspace/progress/asked-exercise.ts';
import { askedFolder } from '../../workspace/exercises/attempts-folder.ts';
import { type Exercise, numberOf } from '../../workspace/exercises/catalog.ts';
import { guaranteeTable } from '../../workspace/exercises/guarantee-table.ts';
import { failureIn, rememberFailure } from '../../workspace/progress/last-failure.ts';
import { exerciseArgument, fromOption, runsOption, seedOption } from '../options.ts';
import { focusOf, isRed } from '../../workspace/runner/focus.ts';
import type { ExerciseResult } from '../../workspace/runner/run.ts';
import { shareCommand } from '../screen/screen.ts';
import { wholeExplanation } from '../screen/whole-explanation.ts';
import { idleSoakOf, longSoakOf, soakRounds } from '../soaking.ts';
import { formatPath } from '../../workspace/exercises/typed-path.ts';
import { plural } from '../../engine/text/plural.ts';
import { runAskedSolution } from '../asked-solution.ts';

export const command = new Command()
  .description('Tries fresh random runs until one breaks a guarantee, or enough were tried.')
  .addArgument(exerciseArgument())
  .addOption(
    runsOption(
      'how many runs for each guarantee (default: 20,000, or 20 times the usual in a project)',
    ),
  )
  .addOption(seedOption())
  .addOption(
    new Option('--idle', 'tries exactly what a green npm start tries while it waits').conflicts([
      'runs',
      'seed',
    ]),
  )
  .addOption(fromOption())
  .hook('preAction', runAskedSolution)
  .action(async (query: string | undefined, options: SoakOptions) => {
    setExitCode((await soak(query, options)) ? 0 : 1);
  });

interface SoakOptions {
  readonly from?: string;
  readonly idle?: boolean;
  readonly runs?: number;
  readonly seed?: number;
}

/** True if nothing broke. */
async function soak(query: string | undefined, options: SoakOptions): Promise<boolean> {
  const exercise = askedExercise(query);
  const from = await askedFolder(options.from, exercise);
  const plan = options.idle
    ? idleSoakOf(exercise)
    : longSoakOf(exercise, options.seed ?? randomInt(2 ** 31), options.runs);
  const { seed, rounds, runs } = plan;
  print(
    `\n ${exercise.id}: ${plural(rounds, 'round')} of ${runs ?? 'the usual number of'} runs, from seed ${seed}\n\n`,
  );
  for await (const { round, seed: own, result } of soakRounds(exercise, plan, { from })) {
    if (round === 1) print(leftOut(exercise, result));
    print(` round ${round} of ${rounds}   seed ${own}   ${result.verdict}\n`);
    if (result.verdict === 'holds' || (options.idle && result.verdict === 'not decided')) continue;
    rememberFailure([result], { from, runs });
    const theirs = options.from === undefined ? '' : `--from ${formatPath(options.from)} `;
    const again = (id: string) =>
      `${theirs}--only ${id} --seed ${own}${runs ? ` --runs ${runs}` : ''}`;
    print(await broken(result, from, again));
    if (isRed(result)) print(`${shareCommand(failureIn(result, { runs }))}\n`);
    return false;
  }
  print(`\n ${HELD}\n`);
  return true;
}

function leftOut(exercise: Exercise, { guarantees }: ExerciseResult): string {
  const soaked = new Set(guarantees.map(({ id }) => id));
  const others = guaranteeTable(exercise).filter(({ id }) => !soaked.has(id));
  return others.map(({ id }) => ` · ${id}: left out, it's the same every time\n`).join('');
}

/** The story of a round's failure, and the command that repeats it. `options` gives that command's flags. */
async function broken(
  { exercise, guarantees, troubles }: ExerciseResult,
  from: string | undefined,
  options: (id: string) => string,
): Promise<string> {
  const test = `npm test ${numberOf(exercise)}`;
  const focus = focusOf(guarantees);
  if (focus === undefined) return `\n ${troubles.join('\n ')}\n Next: ${test}\n`;
  const again = focus.verdict === 'to do' ? test : `${test} -- ${options(focus.id)}`;
  return `\n${await wholeExplanation(exercise, focus, from)}\n\n Again: ${again}\n`;
}

const HELD = "Nothing broke, though we can't try everything.\n Next: npm start";
