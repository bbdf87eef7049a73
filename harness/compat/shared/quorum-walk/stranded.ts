// Builds test scenarios in which a value is "stranded": a write has reached one replica, but no quorum. Other things
// happen in between (the interludes), and the client must still handle that value correctly afterwards. The deprecated
// `strandValues` in walk.ts plays these scenarios for exercises of older releases.
import type { ProcessId } from '../../../engine/simulator/process.ts';
import type { Task } from '../../../../exercises/shared/quorum-walk/moves.ts';
import type { Move } from './play.ts';

/** What can happen while r1 has a value that no quorum has. After each of these, the value is still stranded. */
export const INTERLUDES = [
  'a read finds it, and times out',
  'a write finds it, and times out',
  'a read misses it',
  'a write misses it, and times out',
  'a write hears too few',
  'all replies come again',
] as const;

export type Interlude =
  | (typeof INTERLUDES)[number]
  | 'a write to another key times out'
  | { readonly quietMs: number };

/** Makes a read or a write for a scenario, optionally of another key. R and W have to be a majority. */
export type TaskOf<T extends Task> = (op: Task['op'], otherKey?: number) => T;

/**
 * A write gets only as far as the first replica. After the interludes, a read that finds it must still spread it,
 * and a write that misses it must not take its version. Random walks seldom keep a value stranded for that long.
 *
 * @param writer another client, or undefined for the one under test
 */
export function stranded<T extends Task>(
  taskOf: TaskOf<T>,
  writer: ProcessId | undefined,
  interludes: readonly Interlude[],
): Move<T>[] {
  const { key, quorum } = taskOf('read');
  const { replicas, R, W } = quorum;
  // A read quorum that includes r1, one that doesn't, and too few replicas for a write quorum.
  const [finding, missing, few] = [
    replicas.slice(0, R),
    replicas.slice(-R),
    replicas.slice(0, W - 1),
  ];
  let writes = 0;
  const begin = (task: T): Move<T> => ({
    does: 'begin',
    task,
    value: `v${task.op === 'write' ? ++writes : 0}`,
  });
  const reach = (type: 'fetch' | 'store', ids: readonly ProcessId[]) =>
    ids.map((to): Move<T> => ({ does: 'reach', to, type, isHeard: true }));
  const timesOut = (
    task: T,
    asked: readonly ProcessId[],
    told: readonly ProcessId[],
  ): Move<T>[] => [
    begin(task),
    ...reach('fetch', asked),
    ...reach('store', told),
    { does: 'close' },
  ];
  const succeeds = (op: Task['op'], ids: readonly ProcessId[]): Move<T>[] => [
    begin(taskOf(op)),
    { does: 'finish', first: ids, second: ids },
  ];
  const movesOf = (interlude: Interlude, nth: number): Move<T>[] => {
    switch (interlude) {
      case 'a read finds it, and times out':
        return timesOut(taskOf('read'), finding, few);
      case 'a write finds it, and times out':
        return timesOut(taskOf('write'), finding, few);
      case 'a read misses it':
        return succeeds('read', missing);
      case 'a write misses it, and times out':
        return timesOut(taskOf('write'), missing, few);
      case 'a write hears too few':
        return timesOut(taskOf('write'), replicas.slice(0, R - 1), []);
      case 'all replies come again':
        return replicas.map((at) => ({ does: 'all replies again', at }));
      case 'a write to another key times out': {
        const task = taskOf('write', nth + 1);
        return timesOut(task, task.quorum.replicas, []);
      }
      default:
        return [{ does: 'wait', ms: interlude.quietMs }];
    }
  };
  return [
    ...succeeds('write', missing),
    ...(writer === undefined
      ? timesOut(taskOf('write'), missing, replicas.slice(0, 1))
      : [
          {
            does: 'give',
            to: replicas[0] as ProcessId,
            key,
            writer,
            ahead: 1,
            value: 'x',
          } as const,
        ]),
    ...interludes.flatMap(movesOf),
    ...(writer === undefined ? succeeds('write', missing) : []),
    ...succeeds('read', finding),
  ];
}
