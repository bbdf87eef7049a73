// The processes of a run, their messages, and their quorum.
import type { Process, ProcessId } from '#harness';
import { majorityOf, type Quorum } from '../../shared/quorum-invariants.ts';
import { Author } from '../../shared/register/author.ts';
import {
  AbdRegister,
  type Message,
  operationTimeoutMs,
  neverWritten,
  Replica,
  type Value,
} from '../linearizable-register.ts';

export const CLIENTS: readonly ProcessId[] = ['alice', 'bob', 'carol'];
export const REPLICAS: readonly ProcessId[] = ['r1', 'r2', 'r3', 'r4', 'r5'];

/** One message of each type, with the fields that the lesson declares. */
export const messages: readonly Message[] = [
  { type: 'fetch', request: -1 },
  { type: 'fetched', request: -1, ...neverWritten },
  { type: 'store', request: -1, ...neverWritten },
  { type: 'stored', request: -1 },
];

/** `n` replicas, three clients, and dora, who writes the values that replicas have at first. */
export function cluster(n: number) {
  return {
    processes: Object.fromEntries(REPLICAS.slice(0, n).map((id) => [id, Replica])),
    clients: { alice: AbdRegister, bob: AbdRegister, carol: AbdRegister, dora: Author },
    messages,
    // Enough for timers that tick every few ms. A client that floods the network fails early.
    maxEvents: 10_000,
  };
}

/** Returns the function that makes a client begin a read, or a write of this value. */
export function beginRequest(op: 'read' | 'write', value: Value) {
  return (process: Process<never>): void => {
    if (!(process instanceof AbdRegister)) return;
    if (op === 'read') process.read();
    else process.write(value);
  };
}

/** Reads and writes wait for a majority of `n` replicas. */
export const quorumOf = (n: number): Quorum => majorityOf(REPLICAS.slice(0, n));

/** Only `ends-in-time` holds a client to its timeout. Other guarantees let it take as long again, such as for a second phase. */
export const OVERTIME_MS = operationTimeoutMs;
