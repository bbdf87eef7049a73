// What can happen to three or four gossiping servers, as plain data. Replays store these events.
import { describeFault, type Fault, type ProcessId, within } from '#harness';
import { serverIds } from './cluster.ts';

export const SIZES = [3, 4];
const IDS = serverIds(Math.max(...SIZES));

export type Event = Size | Tell | Stream | Audit | Restart | Late | Fault;

/** Plays the run with one size of cluster, and not with each. That leaves time for twice as many different runs. */
interface Size {
  readonly kind: 'size';
  readonly servers: number;
}

export interface Tell {
  readonly kind: 'tell';
  readonly process: ProcessId;
  readonly atMs: number;
  readonly n: number;
}

/** Load: a client tells a server one number after the other. They have nine digits, which follow from `seed`. */
export interface Stream {
  readonly kind: 'stream';
  readonly process: ProcessId;
  readonly atMs: number;
  readonly forMs: number;
  readonly perSecond: number;
  readonly seed: number;
}

/** One more number, once the faults are over and all servers agree. It shows damage that hasn't cost a number yet. */
interface Audit {
  readonly kind: 'audit';
  readonly process: ProcessId;
  readonly n: number;
}

/** A crash and a restart. With `n`, a client tells the server that number before any message can reach it. */
export interface Restart {
  readonly kind: 'restart';
  readonly process: ProcessId;
  readonly atMs: number;
  readonly downMs: number;
  readonly n?: number;
}

/** A link holds back its messages from `atMs` on, up to the `nth` of them, and sends them on their way at `untilMs`. */
export interface Late {
  readonly kind: 'late';
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly atMs: number;
  readonly nth: number;
  readonly untilMs: number;
  /** Whether the messages arrive in time, too. */
  readonly isCopy: boolean;
}

export function sizesOf({ events }: { readonly events: readonly Event[] }): readonly number[] {
  const size = events.find((event) => event.kind === 'size');
  return size === undefined ? SIZES : [size.servers];
}

export function numbersIn({ forMs, perSecond }: Stream): number {
  return 1 + Math.floor((forMs * perSecond) / 1_000);
}

export function describe(event: Event, ids: readonly ProcessId[] = IDS): string {
  switch (event.kind) {
    case 'size':
      return `there are ${event.servers} servers`;
    case 'tell':
      return `${event.process} is told ${event.n} at ${event.atMs} ms`;
    case 'stream':
      return numbersIn(event) === 1
        ? `${event.process} is told a number at ${event.atMs} ms`
        : `${event.process} is told ${numbersIn(event)} numbers, from ${event.atMs} to ${event.atMs + event.forMs} ms`;
    case 'audit':
      return `${event.process} is told ${event.n} in the end, when all servers agree`;
    case 'restart': {
      const told = event.n === undefined ? '' : `, and is told ${event.n} at once`;
      return describeFault({ ...event, kind: 'crash' }) + told;
    }
    case 'late': {
      const which = event.nth === 1 ? 'message' : `${event.nth} messages`;
      const fate = event.isCopy ? 'repeated at' : 'held until';
      return `next ${which} ${event.from}→${event.to} from ${event.atMs} ms on: ${fate} ${event.untilMs} ms`;
    }
    default:
      return describeFault(within(ids, [event])[0] ?? event);
  }
}
