// Who runs: the attempt's stores, each with the uncertainty of its clock, and stub clients.
import { type ProcessId, StubPeer } from '#harness';
import { type Message, Store } from '../commit-wait.ts';

/** How far a clock may be off in most examples. A counterexample mentions any other uncertainty. */
export const USUAL_UNCERTAINTY_MS = 4;

/** One message of each type, with the fields that the lesson declares. A read may ask for a time below 0. */
export const messages: readonly Message[] = [
  { type: 'commit', value: 'x' },
  { type: 'committed', value: 'x', timestamp: 1 },
  { type: 'read', at: -1 },
  { type: 'answer', at: -1, value: 'x' },
];

/**
 * Stores, and clients that sit right next to them: a message takes no time. Otherwise the way to the next store
 * would hide that a store didn't wait for long enough.
 */
export function stores(uncertainties: Readonly<Record<ProcessId, number>>) {
  const processes = Object.fromEntries(
    Object.entries(uncertainties).map(([id, ms]) => [id, (storeClasses[ms] ??= storeWith(ms))]),
  );
  const clients = { alice: StubPeer, bob: StubPeer, carol: StubPeer, dave: StubPeer };
  return { processes, clients, latencyMs: 0, maxEvents: MAX_EVENTS };
}

/** Enough for a store in which each of hundreds of requests looks at the clock in every ms. */
const MAX_EVENTS = 250_000;

/** By uncertainty. A new class for each run would keep V8 from optimising it. */
const storeClasses: Record<number, typeof Store> = {};

/** A store that notes what TrueTime says whenever it gets a request or replies to one. */
function storeWith(uncertaintyMs: number): typeof Store {
  return class extends Store {
    #noted = '';

    override get uncertaintyMs(): number {
      return uncertaintyMs;
    }

    override receive(message: Message, from: ProcessId): void {
      this.#noteTrueTime();
      super.receive(message, from);
    }

    protected override send(to: ProcessId, message: Message): void {
      this.#noteTrueTime();
      super.send(to, message);
    }

    #noteTrueTime(): void {
      const { earliest, latest } = this.trueTime();
      const text = `it's ${earliest} to ${latest}`;
      if (text !== this.#noted) this.note(text, { earliest, latest, uncertaintyMs });
      this.#noted = text;
    }
  };
}
