import { RuleBroken } from '../../../engine/simulator/rule-broken.ts';
import type { ParticipantConfig } from '../control-messages.ts';

/** Stops a process that sends messages without end, before it takes the whole machine. */
export class FloodLimit {
  readonly #role: ParticipantConfig;
  /** The messages of the current second. */
  #window = { sinceMs: 0, count: 0 };

  constructor(role: ParticipantConfig) {
    this.#role = role;
  }

  /** @throws RuleBroken if the process has sent too many messages within a second */
  countMessage(nowMs: number): void {
    const { id, isAlone } = this.#role;
    if (nowMs - this.#window.sinceMs > 1_000) this.#window = { sinceMs: nowMs, count: 0 };
    const limit = isAlone ? MAX_PER_SECOND_FOR_EXTERNAL_CLIENTS : MAX_PER_SECOND;
    if (++this.#window.count <= limit) return;
    throw new RuleBroken(
      `${id} floods the network: it sent ${limit.toLocaleString('en')} messages within a second. Reply only to requests, and let some time pass before you repeat anything.`,
    );
  }
}

/** Many times what any exercise needs. */
const MAX_PER_SECOND = 10_000;
/** External clients can keep a server on a fast machine much busier. */
const MAX_PER_SECOND_FOR_EXTERNAL_CLIENTS = 100_000;
