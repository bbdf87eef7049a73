// `npm run bench`, for maintainers: chooses one of the benchmarks in dev/bench/ and runs it.
import { Argument, Command } from 'commander';
import { editorErrors } from '../../dev/bench/editor.ts';
import { bench } from '../../dev/bench/index.ts';
import { timeLabRedraws } from '../../dev/bench/labs.ts';
import { measureOpenings } from '../../dev/bench/openings.ts';
import { plantedBugs } from '../../dev/bench/planted/index.ts';
import { compareTactics } from '../../dev/bench/planted/tactics.ts';
import { timeProjector } from '../../dev/bench/room.ts';
import { measureSeeds } from '../../dev/bench/seeds.ts';
import { suspects } from '../../dev/bench/suspects.ts';
import { timeVersions } from '../../dev/bench/versions.ts';
import { firstReds, wholeTests } from '../../dev/bench/waiting.ts';
import { environment, print, setExitCode } from '../../base/invocation.js';
import { UserError } from '../../base/user-error.js';
import { exercises, findExercise } from '../../workspace/exercises/catalog.ts';

const BENCHMARKS = [
  'tests',
  'saves',
  'editor',
  'versions',
  'labs',
  'room',
  'suspects',
  'bugs',
  'openings',
  'seeds',
] as const;

export const command = new Command()
  .description('Measures how fast the harness is, in ratios that any machine can compare.')
  .addArgument(
    new Argument(
      '[what]',
      "measures instead the wait for a whole run, the wait from a save to a counterexample, the wait for a type error in the browser, what many versions cost there, the wait for a lab to redraw, the wait for a room's projector, how often a failure shows the faulty line, how many planted bugs fuzz finds, how reliably the test files' opening properties find classic mistakes, or whether the solutions pass with any seed",
    ).choices(BENCHMARKS),
  )
  .argument('[which]', 'only this exercise. For bugs: a seed')
  .action(async (what?: (typeof BENCHMARKS)[number], query?: string) => {
    // A stored verdict would only measure the disk. The commands that a benchmark starts inherit this.
    environment()['KATA_VERDICTS'] = 'off';
    if (what === undefined) return bench(printLine);
    if (what === 'bugs') return findBugs(query);
    if (what === 'room') return timeProjector(printLine, findExercise(query ?? '02'));
    if (what === 'editor') return editorErrors(printLine, findExercise(query ?? '22'));
    if (what === 'versions') return timeVersions(printLine);
    const chosen = query === undefined ? exercises() : [findExercise(query)];
    if (what !== 'openings' && what !== 'seeds')
      return { tests: wholeTests, saves: firstReds, labs: timeLabRedraws, suspects }[what](
        printLine,
        chosen,
      );
    const measure = { openings: measureOpenings, seeds: measureSeeds }[what];
    if (!(await measure(printLine, chosen))) setExitCode(1);
  });

async function findBugs(seed: string | undefined): Promise<void> {
  if (seed !== undefined && !/^-?\d+$/.test(seed))
    throw new UserError(`A seed is a whole number, and "${seed}" isn't.`, 'npm run bench bugs 2');
  const options = seed === undefined ? {} : { seed: Number(seed) };
  const isSound = await plantedBugs(printLine, options);
  printLine('');
  await compareTactics(printLine, options);
  if (!isSound) setExitCode(1);
}

function printLine(line: string): void {
  print(`${line}\n`);
}
