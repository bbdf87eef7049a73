import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { askedExercise } from '../workspace/progress/asked-exercise.ts';
import { exercises } from '../workspace/exercises/catalog.ts';
import { command, spawnCommand } from '../dev/e2e/command.ts';
import { ROOT } from '../workspace/system/paths.js';
import { copy } from '../base/platform/files.js';
import { clock, editSolution, folder, parseReport } from '../dev/e2e/clock-attempts.ts';

const json = async (args: readonly string[]) => parseReport(await command([...args, '--json']));

describe('npm test', () => {
  test('gives the solutions in a whole checkout full points, and exits with 0', async () => {
    const checkout = join(folder, 'their checkout');
    for (const { id } of exercises().slice(0, 2))
      copy(join(ROOT, 'solutions', id), join(checkout, 'exercises', id));
    const { exitCode, report } = await json(['test', '--from', checkout]);
    expect(exitCode).toBe(0);
    expect(report.exercises).toHaveLength(2);
    for (const { verdict, points, of } of report.exercises) {
      expect([verdict, points, of]).toEqual(['holds', 100, 100]);
    }
  });

  test('says where the stub is still to do and what to run next, and exits with 1', () => {
    const { exitCode, stdout } = spawnCommand(['test', '01']);
    expect(exitCode).toBe(1);
    expect(stdout).toMatch(
      /You haven't written step 1 yet.*\n +at exercises[\\/]01-lamport-clock[\\/]lamport-clock.ts:\d+/,
    );
    expect(stdout).toMatch(/Next: .*npm test 01\n Hint: npm run hint 01\n/);
  });

  test('finds an exercise by its number, its name or the current folder, and a guarantee by --only', async () => {
    for (const query of ['1', 'lamport', 'exercises/01-lamport-clock/'])
      expect(askedExercise(query).id).toBe(clock);
    const standing = join(ROOT, 'exercises', clock);
    const { stdout } = await command(['test', '--json', '--only', 'own-events'], { standing });
    expect(JSON.parse(stdout).exercises).toMatchObject([
      { id: clock, guarantees: [{ id: 'own-events' }] },
    ]);
  });

  test('uses --runs and --seed: another seed tells another story', async () => {
    const from = editSolution('off by one', 'remote.time) + 1', 'remote.time)');
    const only = ['test', '01', '--from', from, '--only', 'clock-condition'];
    const storyOf = async (seed: string) =>
      (await json([...only, '--seed', seed, '--runs', '50'])).report.exercises[0]?.guarantees[0]
        ?.story;
    expect(await storyOf('7')).not.toBe(await storyOf('8'));
  });
});
