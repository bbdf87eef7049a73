// The steps of a test of one replica, r1: requests from scripted clients, and crashes. The test file generates them.
import { type Crash, GRACE_MS, type ProcessId } from '#harness';
import { nameOf } from '../../../shared/versions.ts';
import type { Fetch, Store, Value } from '../../quorum-reads.ts';

export type Step =
  /** The replica may crash `again` while it starts. */
  | { readonly does: 'restart'; readonly again?: Crash }
  | Crash
  /** A year passes without a request. */
  | { readonly does: 'idle' }
  | Burst
  /** The message arrives so many `times`, each followed by a pause. Without a pause, the next step may come before the reply. */
  | {
      readonly does: 'ask';
      readonly client: ProcessId;
      readonly message: Fetch | Store;
      readonly pauseMs: number;
      readonly times: number;
    };

/**
 * Alice stores so many new `keys` at once, and `afterMs` later she writes the last few of them `again`. Then there's a
 * pause. A replica that moves its values in the background has several moves under way then, and one may overtake another.
 */
export interface Burst {
  readonly does: 'burst';
  readonly keys: number;
  readonly again: number;
  readonly afterMs: number;
}

/** Careless code takes these for "no value". */
export const FALSY: readonly Value[] = [0, '', false, null];

export const RESTART: Step = { does: 'restart' };

/** The words for a step in a counterexample. */
export function stepInWords(step: Step): string {
  if (step.does === 'idle') return 'a year passes';
  if (step.does === 'burst')
    return `alice stores ${step.keys} keys, and ${step.afterMs} ms later the last ${Math.min(step.again, step.keys)} again`;
  if (step.does !== 'ask') return 'r1 restarts';
  const { client, message } = step;
  return `${client} ${message.type === 'store' ? `stores version ${nameOf(message.version)} under` : 'fetches'} ${message.key}${step.times > 1 ? ' twice' : ''}`;
}

/** Alice stores a value, in her nth request from 0. */
export function storeStep(nth: number, key: string, value: Value, counter = nth + 1) {
  const version = { counter, writer: 'alice' };
  const message = { type: 'store', request: nth + 1, key, version, value } as const;
  return { does: 'ask', client: 'alice', message, pauseMs: GRACE_MS, times: 1 } as const;
}

/** Long enough for a replica to finish what it does in the background. */
const AFTER_BURST_MS = 500;

/** The stores of a burst, if so many requests came before it. That number makes its keys new ones. */
export function storesOf({ keys, again, afterMs }: Burst, before: number): readonly Step[] {
  const names = Array.from({ length: keys }, (_, i) => `k${before + i + 1}`);
  const old = names.map((key, i) => storeStep(before + i, key, 'old', 1));
  const newer = names
    .toReversed()
    .slice(0, again)
    .map((key, i) => storeStep(before + keys + i, key, 'new', 2));
  const together = (stores: typeof old, pauseMs: number) =>
    stores.map((store) => ({ ...store, pauseMs: store === stores.at(-1) ? pauseMs : 0 }));
  return [...together(old, afterMs), ...together(newer, AFTER_BURST_MS)];
}

/** Bob fetches x, in his nth request from 0. */
export function fetchStep(nth: number): Step {
  const message = { type: 'fetch', request: nth + 1, key: 'x' } as const;
  return { does: 'ask', client: 'bob', message, pauseMs: GRACE_MS, times: 1 };
}
