// The data that passes between the processes of a live cluster: the events that they report to the command, and the
// messages that they send each other. It also has the clock that they share.
import type { Writes } from './journal.ts';
import type { ProcessId, TraceKind } from '../../engine/simulator/trace.ts';

/** An event as a real process, or the command, reports it. */
export interface NodeEvent {
  readonly kind: TraceKind;
  readonly process: ProcessId;
  /** The machine's own clock in ms, the same for all processes. */
  readonly at: number;
  /** A unique name, if other events may refer to this one: a step, a message or a timer. */
  readonly key?: string;
  /** The key of the event that caused it. */
  readonly cause?: string | undefined;
  /** For a message: where it goes. */
  readonly to?: ProcessId;
  /** For an arrival: the message. Its sender may have died before it could report that. */
  readonly sent?: LiveMessage;
  /** For a timer: its time in ms. */
  readonly ms?: number;
  /** For a start: the gateway's port. */
  readonly gateway?: number | undefined;
  /** For a start: what's on disk. A process may be killed before it can report its last flushes. */
  readonly saved?: { readonly flushes: number; readonly last: readonly Writes[] } | undefined;
  /** Everything else that the trace says about it. */
  readonly data?: unknown;
}

/** A message in flight. */
export interface LiveMessage {
  readonly key: string;
  readonly from: ProcessId;
  /** The server that forwards it for an external client. */
  readonly by?: ProcessId;
  readonly at: number;
  readonly message: unknown;
  /** The log that its sender is in, if logs are compacted. With `aboutCompaction`, there's no message. */
  readonly log?: number | undefined;
  readonly aboutCompaction?: CompactionMessage;
}

/** What servers tell each other about their logs. The attendee's code never sees it. */
export type CompactionMessage =
  | { readonly kind: 'i am further' }
  | { readonly kind: 'i am behind' }
  | { readonly kind: 'snapshot'; readonly bytes: Uint8Array };

/** Whether an event ends the recording: the invariants know only one log, and large entries don't fit. */
export function endsJudging({ kind, data }: NodeEvent): boolean {
  return kind === 'log' && 'endsJudging' in (data as object);
}

/** The time in ms on a clock that all processes of this machine share. */
export function machineMs(): number {
  return Number(process.hrtime.bigint()) / 1e6;
}

/**
 * How long to wait before events are judged, which is longer than a report takes from any process. Without that wait, a
 * leader may seem to act before it was elected.
 */
export const ON_THEIR_WAY_MS = 250;
