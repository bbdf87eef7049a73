// What a quorum walk has seen in its trace: the client's operations, and the versions that each replica has.
import type { ClientOperation, ProcessId, TraceEvent } from '#harness';
import type { Ending } from '../../../harness/teaching/scripted/client-notes.ts';
import { isAbove, isSame, NEVER, type Version, type Versioned } from '../versions.ts';
import type { Task } from './moves.ts';

/** A message, when it's sent or when it arrives. Only `fetched` and `store` have a value and a version. */
export type TracedMessage = Extract<TraceEvent, { kind: 'send' | 'deliver' }> & {
  readonly message: Versioned & {
    readonly type: string;
    readonly request: number;
    readonly key?: string;
  };
};

/** A value, and the event that shows it. */
export interface Shown extends Versioned {
  readonly event?: TracedMessage;
}

/** An operation of the client, as far as it has got. */
export interface TrackedOperation extends ClientOperation {
  readonly task: Task;
  readonly at: number;
  readonly index: number;
  /** The numbers of its `fetch` messages. */
  readonly requests: Set<number>;
  /** The oldest reply of each replica, in the order in which they first replied. */
  readonly heard: Map<ProcessId, Shown>;
  readonly replies: Shown[];
  readonly stores: TracedMessage[];
  /** Repairs for earlier reads that went out during this operation. */
  readonly repairs: TracedMessage[];
  /** The version that it chose. */
  made: Shown | undefined;
  end: Ending | undefined;
}

const NOTHING: Shown = { version: NEVER, value: null };

/** The versions of one key, and which of them each replica has. */
export class KeyVersions {
  readonly written: Shown[] = [NOTHING];
  readonly #held = new Map<ProcessId, Shown>();
  /** The highest counter that has reached a replica. */
  highest = 0;

  find(version: Version): Shown | undefined {
    return this.written.findLast((each) => isSame(each.version, version));
  }

  heldBy(id: ProcessId): Shown {
    return this.#held.get(id) ?? NOTHING;
  }

  /** Whether a replica has this version, or a newer one. */
  has(id: ProcessId, { version }: Versioned): boolean {
    return !isAbove(version, this.heldBy(id).version);
  }

  keep(id: ProcessId, copy: Shown): void {
    if (!this.has(id, copy)) this.#held.set(id, copy);
    this.highest = Math.max(this.highest, copy.version.counter);
  }
}

export function shownBy(event: TracedMessage): Shown {
  return { version: event.message.version, value: event.message.value, event };
}

export function newestOf(copies: readonly Shown[]): Shown {
  return copies.reduce((a, b) => (isAbove(b.version, a.version) ? b : a), copies[0] ?? NOTHING);
}
