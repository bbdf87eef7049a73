import { describe, expect, test } from 'vitest';
import { command, spawnCommand } from '../command.ts';
import { longSoakOf, recheckFailure, soakRounds } from '../../../cli/soaking.ts';
import { findExercise, SOLUTIONS } from '../../../workspace/exercises/catalog.ts';
import { failureIn } from '../../../workspace/progress/last-failure.ts';
import { run } from '../../../workspace/runner/run.ts';
import { editSolution } from '../clock-attempts.ts';

function seedsOf(stdout: string): readonly string[] {
  return [...stdout.matchAll(/^ round .* seed (\d+) /gm)].map(([, seed = '']) => seed);
}

describe('npm run soak', () => {
  test('runs one round after another, each with its own seed, and repeats them from the same seed', async () => {
    const exercise = findExercise('01');
    expect(longSoakOf(exercise, 5, 2_000)).toEqual({ seed: 5, rounds: 2, runs: 1_000 });
    const rounds = soakRounds(exercise, { seed: 5, rounds: 2, runs: 1 }, { from: SOLUTIONS });
    const seeds: string[] = [];
    for await (const { seed } of rounds) seeds.push(String(seed));
    expect(new Set(seeds).size).toBe(2);
    const args = ['soak', '01', '--from', 'solutions', '--seed', '5', '--runs', '1'];
    const { exitCode, stdout } = await command(args);
    expect([seedsOf(stdout), exitCode]).toEqual([seeds.slice(0, 1), 0]);
  });

  test('leaves out only model checking, because examples draw from the seed, too', () => {
    const { stdout, exitCode } = spawnCommand(['soak', '00', '--from', 'solutions', '--idle']);
    expect(stdout.match(/\S+(?=: left out)/g)).toEqual(['never-two-winners']);
    expect([new Set(seedsOf(stdout)).size, exitCode]).toEqual([10, 0]);
  });

  test("keeps the proportions of a project's levels, unless it gets a number of runs", () => {
    expect(longSoakOf(findExercise('22'), 1)).toEqual({ seed: 1, rounds: 20, runs: undefined });
    expect(longSoakOf(findExercise('22'), 1, 50)).toEqual({ seed: 1, rounds: 1, runs: 50 });
    expect(longSoakOf(findExercise('05'), 1)).toEqual({ seed: 1, rounds: 20, runs: 1_000 });
  });

  test('draws fresh seeds by default', async () => {
    const args = ['soak', '01', '--from', 'solutions', '--runs', '1'];
    expect(seedsOf((await command(args)).stdout)).not.toEqual(
      seedsOf((await command(args)).stdout),
    );
  });

  test('stops at the first failure, and prints the command that shows it again', async () => {
    const folder = editSolution('a long night', 'remote.time) + 1', 'remote.time)');
    const { exitCode, stdout } = await command(['soak', '01', '--from', folder]);
    expect(exitCode).toBe(1);
    const story = / ✗ letters-move-clocks[^]*(?=\n\n Again)/.exec(stdout)?.[0] ?? '';
    const [, seed = '', runs = ''] =
      /^ Again: npm test 01 -- --from '.*' --only letters-move-clocks --seed (\d+) --runs (\d+)$/m.exec(
        stdout.replaceAll('"', "'"),
      ) ?? [];
    const only = ['--only', 'letters-move-clocks', '--seed', seed, '--runs', runs];
    const again = await command(['test', '01', '--from', folder, ...only]);
    expect(stdout).toMatch(/ Share: npm run replay -- --token \S+\n$/);
    expect(story).not.toBe('');
    expect(again.stdout).toContain(story);

    // A green `npm start` plays a stored run, too, even one of other tests and of the usual seed.
    const exercise = findExercise('01');
    const red = (await run([exercise], { from: folder, only: 'clock-condition' }))[0]!;
    const stored = { ...failureIn(red, {})!, tests: 'older' };
    const found = await recheckFailure({ ...red, verdict: 'holds' }, { from: folder }, stored);
    expect(found?.guarantees).toMatchObject([
      { verdict: 'violated', runs: 1, failing: stored.failing },
    ]);
  });

  test('says that a stub is still to do', async () => {
    const { exitCode, stdout } = await command(['soak', '01']);
    expect(stdout).toMatch(/to do[^]*Again: npm test 01\n/);
    expect(exitCode).toBe(1);
  });

  test.each([
    ['a mistyped exercise', ['lampert'], /There is no exercise/],
    ['no runs', ['01', '--runs', '0'], /1 or more/],
  ])('%s gets one sentence', async (_, args, sentence) => {
    const { exitCode, stdout, stderr } = await command(['soak', ...args]);
    expect(stderr).toMatch(sentence);
    expect(stderr).toContain('Next: ');
    expect([exitCode, stdout]).toEqual([2, '']);
  });
});
