// The processes of a run, their messages, and the quorums that clients are given.
import type { ClientOperation, Process, ProcessId } from '#harness';
import type { Quorum } from '../../shared/quorum-invariants.ts';
import { Author } from '../../shared/register/author.ts';
import {
  Client,
  type Message,
  neverWritten,
  type Operation,
  operationTimeoutMs,
  Replica,
  type Value,
} from '../quorum-reads.ts';

export const CLIENTS: readonly ProcessId[] = ['alice', 'bob', 'carol'];
export const REPLICAS: readonly ProcessId[] = ['r1', 'r2', 'r3', 'r4', 'r5'];

/** One message of each type, with the fields that the lesson declares. */
export const messages: readonly Message[] = [
  { type: 'fetch', request: -1, key: 'x' },
  { type: 'fetched', request: -1, key: 'x', ...neverWritten },
  { type: 'store', request: -1, key: 'x', ...neverWritten },
  { type: 'stored', request: -1, key: 'x' },
];

/** Replicas, three clients, and dora, who writes the values that replicas have at first. */
export function cluster(ids = REPLICAS) {
  return {
    processes: Object.fromEntries(ids.map((id) => [id, Replica])),
    clients: { alice: Client, bob: Client, carol: Client, dora: Author },
    messages,
    // Enough for timers that tick every few ms. A client that floods the network fails early.
    maxEvents: 20_000,
  };
}

type Request = Pick<Operation, 'op' | 'key'> & { readonly value?: Value };

/** Returns the function that makes a client begin this read or write. */
export function beginRequest({ op, key, value = null }: Request, quorum: Quorum) {
  return (process: Process<never>): void => {
    if (!(process instanceof Client)) return;
    if (op === 'read') process.read(key, quorum);
    else process.write(key, value, quorum);
  };
}

/** Every R and W such that R + W > N. The smallest come first. */
export function quorumsOf(N: number): readonly Quorum[] {
  const replicas = REPLICAS.slice(0, N);
  const sizes = replicas.map((_, i) => i + 1);
  const all = sizes.flatMap((R) => sizes.map((W) => ({ replicas, R, W })));
  return all.filter(({ R, W }) => R + W > N).toSorted((a, b) => a.R + a.W - b.R - b.W);
}

/** Each operation says which replicas it may ask, and what R and W are. */
export function quorumOf({ quorum }: ClientOperation & { readonly quorum?: Quorum }): Quorum {
  return quorum ?? { replicas: REPLICAS, R: 1, W: 1 };
}

/** Only `ends-in-time` holds a client to its timeout. Other guarantees let it take as long again, such as for a second phase. */
export const OVERTIME_MS = operationTimeoutMs;
