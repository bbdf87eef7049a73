// The processes of the tests: workers that want a lease, the store that has the lock, and the ledger that checks tokens.
import { type Process, type ProcessId, StubPeer, type Simulation } from '#harness';
import { POSTPONED_MS } from '../../shared/election/protocol.ts';
import { Ledger, type Lock, type Message, Worker } from '../lease-fencing.ts';
import { Store } from './store.ts';

/** What each task adds to the ledger's balance. */
const AMOUNT = 10;

export type World = Simulation;

export const WORKERS: readonly ProcessId[] = ['anna', 'ben', 'cara'];

/** What a crash does to unflushed data. The last two tear an append. */
export const LOSSES = ['unflushed', 'nothing', 'torn-tail', 'last-character'] as const;

/** In an example of a message, a number below 0 means that the field may be any number. */
const lock: Lock = { holder: 'anna', token: 1, until: -1 };

/** One message of each type, with the fields that the lesson declares. */
export const messages: readonly Message[] = [
  { type: 'GET', request: -1 },
  { type: 'PUT', lock, condition: {}, request: -1 },
  { type: 'DELETE', request: -1 },
  { type: '200', etag: 'abc', request: -1 },
  { type: '404', request: -1 },
  { type: '409', request: -1 },
  { type: '412', request: -1 },
  { type: 'read', token: 1 },
  { type: 'balance', token: 1, balance: 0 },
  { type: 'write', token: 1, balance: 0 },
  { type: 'written', token: 1 },
  { type: 'refused', token: 1 },
];

/** The store, the ledger and three workers that want the same lease. */
export function cluster(latencyMs = 10) {
  return {
    latencyMs,
    processes: { store: Store, ledger: Ledger },
    clients: Object.fromEntries(WORKERS.map((id) => [id, Worker])),
    messages,
    maxEvents: MAX_EVENTS,
  };
}

/** The ledger, and workers that say what the script tells them to. */
export function ledgerAlone() {
  return {
    processes: { ledger: Ledger },
    clients: Object.fromEntries(WORKERS.map((id) => [id, StubPeer])),
  };
}

/** The action of a call that gives a worker a task of so many ms. */
export function works(ms: number) {
  return (process: Process<never>): void => {
    if (process instanceof Worker) process.work(AMOUNT, ms);
  };
}

/** The timers of the given worker that may be short, although they put off no reaction. */
export const GIVEN_TIMERS = ['get', 'work'];

/** Enough for workers that poll the lock very often. */
const MAX_EVENTS = 50_000;
/** Work that only ends when a script says so. */
export const FOREVER_MS = POSTPONED_MS;
export const HOUR_MS = 3_600_000;
export const ROUND_TRIP_MS = 20;
