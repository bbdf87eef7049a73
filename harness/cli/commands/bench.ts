import { Argument, Command } from 'commander';
import { bench } from '../../dev/bench/index.ts';
import { firstReds, wholeTests } from '../../dev/bench/waiting.ts';
import { exercises, findExercise } from '../../workspace/exercises/catalog.ts';

export const command = new Command()
  .description('Measures how fast the harness is, in ratios that any machine can compare.')
  .addArgument(
    new Argument(
      '[wait]',
      'measures instead how long people wait: for a whole run, or from a save to a counterexample',
    ).choices(['tests', 'saves']),
  )
  .argument('[exercise]', 'only for this one')
  .action(async (wait?: 'tests' | 'saves', query?: string) => {
    if (wait === undefined) return bench(print);
    const chosen = query === undefined ? exercises() : [findExercise(query)];
    await (wait === 'tests' ? wholeTests : firstReds)(print, chosen);
  });

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
