// Stands in for checks/lab/missed-writes.ts of 0.14.0, whose lab played four seconds of requests.
// Follows each written value to the nodes, to find out why a stale read missed it.
import type { Operation } from '#harness';
import { CUT } from '../../../../../../exercises/shared/register-lab/network.ts';
import type { Version, Versioned } from '../../../../../../exercises/08-cap-lab/cap-lab.ts';

/** The first time that a node was asked to keep a value. A value's earliest arrival is at its writer. */
export interface Arrival extends Versioned {
  readonly node: string;
  readonly atMs: number;
  readonly isKept: boolean;
}

/** Why a read didn't return the value of a write. */
export interface MissedWrite {
  readonly cause: 'lost' | 'late' | 'outranked';
  readonly read: Operation;
  readonly sent: Arrival;
  /** When the value reached the reader's node, or would have without the cut. */
  readonly dueMs: number;
  /** The cause in a few words, and in a sentence. */
  readonly callout: string;
  readonly says: string;
}

interface Line {
  readonly west: readonly string[];
  readonly isCut: boolean;
  crossingMs(from: string): number;
}

/** Explains why a read missed the value of its witness. Faulty code may have other reasons, and then gets no explanation. */
export function explainStaleRead(
  read: Operation,
  witness: Operation,
  arrivals: readonly Arrival[],
  { west, isCut, crossingMs }: Line,
): MissedWrite | undefined {
  const { client, invokedAt, result } = read;
  const missed = witness.op === 'write' ? witness.argument : witness.result;
  const sent = arrivals.find(({ value }) => value === missed);
  if (sent === undefined) return undefined;
  const arrived = arrivals.find(({ node, value }) => node === client && value === missed);
  if (arrived && arrived.atMs < invokedAt) {
    const rival = arrivals.find(({ value }) => value === result);
    const versions = rival && describeLower(sent.version, rival.version);
    if (versions === undefined) return undefined;
    const callout = `${missed} has a lower version than ${result}`;
    const says = `${missed} arrived, but has a lower version (${versions}).`;
    return { cause: 'outranked', read, sent, dueMs: arrived.atMs, callout, says };
  }
  const crosses = west.includes(sent.node) !== west.includes(client);
  const dueMs = sent.atMs + crossingMs(sent.node);
  if (arrived && arrived.atMs <= dueMs) {
    const callout = 'still on its way';
    const says = `${missed} was still on its way to ${client}.`;
    return { cause: 'late', read, sent, dueMs: arrived.atMs, callout, says };
  }
  if (!isCut || !crosses || dueMs < CUT.from || sent.atMs >= CUT.to) return undefined;
  const says = `The cut lost ${missed} on its way to ${client}.`;
  return { cause: 'lost', read, sent, dueMs, callout: 'the cut loses writes', says };
}

/** Such as `6 < 8`, if the first version is the lower one. The writers are only named if they decide. */
function describeLower(a: Version, b: Version): string | undefined {
  if (a.counter < b.counter) return `${a.counter} < ${b.counter}`;
  if (a.counter > b.counter || a.writer >= b.writer) return undefined;
  return `${a.counter}/${a.writer} < ${b.counter}/${b.writer}`;
}
