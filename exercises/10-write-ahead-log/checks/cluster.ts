// The processes of the tests: the store `db` and its two clients. And the ways in which a crash can hit the store's disk.
import { type Crash, type Protocol, type Run, StubPeer, type TraceEvent } from '#harness';
import { POSTPONED_MS } from '../../shared/election/protocol.ts';
import { type Message, Store } from '../write-ahead-log.ts';
import type { Past } from './state.ts';
import { abridged, visible } from './visible.ts';

export type LogRun<Context = unknown> = Run<Message, Past, Context>;
export type LogProtocol = Protocol<Message, string, Past>;

/** One message of each type, with the fields that the store uses. */
export const messages: readonly Message[] = [
  { type: 'set', key: 'a', value: 'blue' },
  { type: 'draw', key: 'a' },
  { type: 'saved', key: 'a', value: 'blue' },
  { type: 'get', key: 'a' },
  { type: 'value', key: 'a', value: 'blue' },
  { type: 'rewind', to: 0 },
  { type: 'rewound', to: 0 },
];

/**
 * What a crash does to unflushed data. 'zeros' is like 'garbage', and 'hole of zeros' like 'hole', with \0 as the noise.
 */
export type DiskLoss = Crash['loss'];
export type Loss = DiskLoss | 'zeros' | 'hole of zeros';

/** The losses after which the store has to start again. */
export const LOSSES: readonly Loss[] = [
  'unflushed',
  'nothing',
  'torn-tail',
  'garbage',
  'last-character',
  'zeros',
];
/** These losses leave noise before a whole append. That looks like damage, so the store may stop. */
export const HOLES: readonly Loss[] = ['hole', 'hole of zeros'];

export const clients = { alice: StubPeer, bob: StubPeer };

export const cluster = (db = LegibleStore) => ({ processes: { db }, clients, maxEvents: 50_000 });

/** Plans what the store's nth crash takes, counted from 1. By default, that's its next crash. */
export function planLoss(run: LogRun, loss: Loss, crash = run.trace.all('crash').length + 1): void {
  if (loss === 'zeros') run.loseAtCrash('db', crash, 'garbage', '\0');
  else if (loss === 'hole of zeros') run.loseAtCrash('db', crash, 'hole', '\0');
  else run.loseAtCrash('db', crash, loss);
}

/** A store whose notes show every character of its entries. */
class LegibleStore extends Store {
  protected override note(
    text: string,
    about?: { readonly recovered: readonly string[] | null },
  ): void {
    const found = about?.recovered ?? [];
    const all = abridged(found).join(', ');
    super.note(all === '' ? visible(text) : `recovers ${all}`, about);
  }
}

/** A store that flushes only when the script says so. */
export class ManualFlushStore extends LegibleStore {
  protected override setTimer(timer: string, ms: number): void {
    super.setTimer(timer, timer === 'flush' ? POSTPONED_MS : ms);
  }
}

/** The store's sends, writes and flushes so far. A crash in the middle of a handler comes after one of those. */
export function effectsIn({ trace }: LogRun): readonly TraceEvent[] {
  return trace.events.filter(({ process, kind }) => process === 'db' && EFFECTS.has(kind));
}

const EFFECTS: ReadonlySet<string> = new Set(['send', 'write', 'append', 'flush']);
