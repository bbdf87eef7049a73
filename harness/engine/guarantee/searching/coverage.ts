// Whether a search got into the situations that its guarantee `covers`.
import { type RunFailure, withoutRun } from '../failure.ts';

/** The error for a situation that a check reports, and that its guarantee doesn't list. */
export function undeclared(
  id: string,
  covers: object,
  covered: ReadonlySet<string>,
): RunFailure | undefined {
  const name = [...covered].find((each) => !Object.hasOwn(covers, each));
  if (name === undefined) return undefined;
  return withoutRun('error', `The check covers '${name}', but ${id} doesn't declare that.`);
}

/** Every run passed, but the coverage is too low. That isn't a pass. */
export function notCovered(
  covers: Readonly<Record<string, number>>,
  counts: Readonly<Record<string, number>>,
  runs: number,
): RunFailure | undefined {
  if (runs === 0) return withoutRun('not decided', 'there was no run at all.');
  for (const [name, percent] of Object.entries(covers)) {
    const times = counts[name] ?? 0;
    if (times * 100 >= percent * runs) continue;
    const few = times === 0 ? 'none' : `only ${times}`;
    return withoutRun(
      'not decided',
      `nothing broke, but the runs hardly tested this guarantee. In ${few} of ${runs} runs ${name}, and at least ${percent}% are needed.`,
    );
  }
  return undefined;
}
