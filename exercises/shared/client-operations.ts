// The reads and writes of a run, as the clients' notes show them, and the words for them.
import {
  beginningIn,
  type ClientOperation,
  endingIn,
  show,
  type Trace,
  type TraceEvent,
} from '#harness';
import type { Ending } from '../../harness/teaching/scripted/client-notes.ts';
import { when } from './wording.ts';

/**
 * The operations of a run, in the order in which they began.
 *
 * ```ts
 * class Client extends Process {
 *   writes(value: number): void {
 *     this.note(`writes ${value}`, { invoked: { op: 'write', key: 'x', value } });
 *   }
 *   receive(): void {}
 * }
 * const world = simulate({ processes: { alice: Client } });
 * world.call('alice', 'writes', (alice) => alice.writes(1));
 * operations(world.trace).map(did); // → ['alice wrote x = 1 at 0 ms']
 * ```
 */
export function operations<More = object>(trace: Trace): readonly (ClientOperation & More)[] {
  const all: (ClientOperation & More)[] = [];
  for (const event of trace.events) {
    if (event.kind !== 'note' && event.kind !== 'crash') continue;
    const begun = beginningIn<More>(event);
    if (begun !== undefined) all.push(begun);
    const end = endingIn(event);
    if (end === undefined) continue;
    const at = all.findLastIndex(({ by }) => by === end.by);
    const one = all[at];
    if (one !== undefined && one.end === undefined) all[at] = { ...one, end };
  }
  return all;
}

/** A client's last operation. */
export function lastOf({ events }: Trace, id: string): ClientOperation | undefined {
  let end: Ending | undefined;
  for (let at = events.length - 1; at >= 0; at--) {
    const event = events[at] as TraceEvent;
    if (event.process !== id || event.kind !== 'note') continue;
    const begun = beginningIn(event);
    if (begun !== undefined) return end === undefined ? begun : { ...begun, end };
    end = endingIn(event) ?? end;
  }
  return undefined;
}

/** Whether a write was acknowledged to its client. */
export function isDone({ op, end }: ClientOperation): boolean {
  return op === 'write' && end?.how === 'responded';
}

/** Whether one operation ended before the other began. */
export function precedes(a: ClientOperation, b: ClientOperation): boolean {
  return (a.end?.index ?? Infinity) < (b.index ?? 0);
}

export function overlaps(a: ClientOperation, b: ClientOperation): boolean {
  return a !== b && !precedes(a, b) && !precedes(b, a);
}

/** Whether any two operations on the same key fit a condition. */
export function anyTwo<Operation extends ClientOperation>(
  all: readonly Operation[],
  isTrue: (a: Operation, b: Operation) => boolean,
): boolean {
  return all.some((a) => all.some((b) => a.key === b.key && isTrue(a, b)));
}

// ── Words ────────────────────────────────────────────────────────────────────────────────────────

/** `alice wrote x = 'new' at 20 ms`. */
export function did(operation: ClientOperation): string {
  const { by, op, key, value } = operation;
  const what = [key, op === 'write' ? show(value) : undefined].filter((word) => word !== undefined);
  return `${[by, op === 'read' ? 'read' : 'wrote', what.join(' = ')].join(' ').trim()}${when(operation)}`;
}

/** `alice's write of 'new'`, or `bob's read`. */
export function named({ by, op, value }: ClientOperation): string {
  return op === 'read' ? `${by}'s read` : `${by}'s write of ${show(value)}`;
}

/** `returned 'old' at 40 ms`, or `was given up as pending at 240 ms`. */
export function came({ op, end }: ClientOperation): string {
  if (end === undefined) return "hasn't ended";
  const { how, value } = end;
  if (how === 'crashed') return `ended in a crash${when(end)}`;
  if (how !== 'responded') return `was given up as ${how}${when(end)}`;
  // What the invariants remember of an operation lacks its result.
  if (op === 'read' && 'value' in end) return `returned ${show(value)}${when(end)}`;
  return `was done${when(end)}`;
}

/** The sentence for an operation that took longer than it may. */
export function overdue(operation: ClientOperation, trace: Trace, patienceMs: number): string {
  const { by, at = 0 } = operation;
  const again = trace.all('timer-set').find((each) => {
    return (
      each.process === by &&
      each.timer === 'operation' &&
      each.at > at &&
      each.at <= at + patienceMs
    );
  });
  const why = again ? ` ${by} set the timer 'operation' again${when(again)}.` : '';
  const time = patienceMs === Infinity ? 'time was' : `${patienceMs} ms were`;
  return `${named(operation)} was still open after its ${time} up.${why}`;
}
