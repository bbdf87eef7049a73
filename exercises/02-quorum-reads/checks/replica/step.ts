// The steps of a test of one replica, r1: requests from scripted clients, and crashes. The test file generates them.
import type { Crash, ProcessId } from '#harness';
import { nameOf } from '../../../shared/versions.ts';
import type { Fetch, Store, Value } from '../../quorum-reads.ts';

export type Step =
  /** The replica may crash `again` while it starts. */
  | { readonly does: 'restart'; readonly again?: Crash }
  | Crash
  /** A year passes without a request. */
  | { readonly does: 'idle' }
  /** The message arrives so many `times`, each followed by a pause. Without a pause, the next step may come before the reply. */
  | {
      readonly does: 'ask';
      readonly client: ProcessId;
      readonly message: Fetch | Store;
      readonly pauseMs: number;
      readonly times: number;
    };

/** Careless code takes these for "no value". */
export const FALSY: readonly Value[] = [0, '', false, null];
/** The time that a reply may take because of a slow disk. */
export const DISK_MS = 50;

export const RESTART: Step = { does: 'restart' };

/** The words for a step in a counterexample. */
export function stepInWords(step: Step): string {
  if (step.does === 'idle') return 'a year passes';
  if (step.does !== 'ask') return 'r1 restarts';
  const { client, message } = step;
  return `${client} ${message.type === 'store' ? `stores version ${nameOf(message.version)} under` : 'fetches'} ${message.key}${step.times > 1 ? ' twice' : ''}`;
}

/** Alice stores a value, in her nth request from 0. */
export function storeStep(nth: number, key: string, value: Value, counter = nth + 1): Step {
  const version = { counter, writer: 'alice' };
  const message = { type: 'store', request: nth + 1, key, version, value } as const;
  return { does: 'ask', client: 'alice', message, pauseMs: DISK_MS, times: 1 };
}

/** Bob fetches x, in his nth request from 0. */
export function fetchStep(nth: number): Step {
  const message = { type: 'fetch', request: nth + 1, key: 'x' } as const;
  return { does: 'ask', client: 'bob', message, pauseMs: DISK_MS, times: 1 };
}
