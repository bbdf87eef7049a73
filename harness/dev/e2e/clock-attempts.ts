import { join } from 'node:path';
import { expect } from 'vitest';
import { findExercise } from '../../workspace/exercises/catalog.ts';
import { solutionOf } from '../../workspace/exercises/solution.ts';
import { command } from './command.ts';
import { save } from '../../workspace/system/save.ts';
import { makeTemporaryFolder } from '../../workspace/system/temporary-folder.ts';

// Attempts live in a folder whose name has spaces, as some home folders do.
export const folder = makeTemporaryFolder('an attempt of mine ');
export const clock = '01-lamport-clock';
export const solution = solutionOf(findExercise('01'));

/** An attempt at the clock, written to a folder of its own. */
export function attempt(name: string, source: string): string {
  const from = join(folder, name);
  save(join(from, clock, 'lamport-clock.ts'), source);
  return from;
}

export function edited(name: string, from: string, to: string): string {
  expect(solution).toContain(from);
  return attempt(
    name,
    solution.replace(from, () => to),
  );
}

export interface JsonReport {
  readonly exercises: readonly {
    readonly id: string;
    readonly verdict: string;
    readonly points: number;
    readonly of: number;
    readonly guarantees: readonly { id: string; verdict: string; story: string; runs: number }[];
  }[];
}

export function json(
  args: readonly string[],
  env = {},
): { exitCode: number | null; report: JsonReport } {
  const { exitCode, stdout } = command([...args, '--json'], { env });
  return { exitCode, report: JSON.parse(stdout) as JsonReport };
}
