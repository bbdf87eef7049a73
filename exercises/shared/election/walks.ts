// Where a random walk of one server begins: its cluster, the logs and the first term.
import type { Draw } from '#harness';
import { LARGE } from '../variants.ts';
import { walk, type WalkMoves } from '../walk-moves.ts';
import { ELECTORS } from './cluster.ts';
import type { LogTerms } from './protocol.ts';
import type { RivalsSetting } from './rivals.ts';

type Seat = Omit<RivalsSetting, 'duties'>;

const logOf = (length: number, lastTerm: number) =>
  Array<number>(length).fill(1).with(-1, lastTerm);

/** Lengths and last terms on both sides of 10, and a log that's longer than any term is high. */
export const SAMPLE_LOGS: readonly LogTerms[] = [
  [],
  ...[1, 2, LARGE.many].map((length) => logOf(length, 1)),
  ...[1, 9, 10].map((length) => logOf(length, 2)),
  logOf(2, 3),
  logOf(11, 9),
  ...[2, 3].map((length) => logOf(length, 10)),
];

/** Draws a cluster of three to five, and the server to judge. The others have any logs, or such that it can mostly win. */
export function anySeat(draw: Draw, others: 'any logs' | 'it can win'): Seat {
  const ids = ELECTORS.slice(0, draw.integer(3, 5));
  const id = draw.pick(ids);
  const firstTerm = draw.pick([0, 3, 7, 8, 97]);
  const possible = SAMPLE_LOGS.filter((log) => (log.at(-1) ?? 0) <= firstTerm);
  const own = draw.pick(possible);
  const [shorter, longer] = [own.slice(0, -1), [...own, ...own.slice(-1)]];
  const choices = [
    own,
    own,
    ...(others === 'any logs' ? possible : [own, own, shorter, shorter, longer]),
  ];
  const logs = ids.map((each) => [each, each === id ? own : draw.pick(choices)] as const);
  return { id, logs: Object.fromEntries(logs), firstTerm };
}

/** The first of so many servers. Only the last one's log is behind. */
export function firstSeatOf(size: number): Seat {
  const logs = ELECTORS.slice(0, size).map(
    (id, i) => [id, logOf(i < size - 1 ? 10 : 9, 1)] as const,
  );
  return { id: 's1', logs: Object.fromEntries(logs), firstTerm: 7 };
}

/** Plays the phases of a long life: in each, the same moves so many times. */
export function walkInPhases<Name extends string>(
  moves: WalkMoves<Name>,
  phases: readonly (readonly [times: number, ...moves: NoInfer<Name>[]])[],
): void {
  const names = phases.flatMap(([times, ...phase]) => Array<Name[]>(times).fill(phase).flat());
  walk(
    moves,
    names.map((does, seed) => ({ does, seed })),
  );
}
