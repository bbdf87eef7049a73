// Adapts the attendee's server to `npm run live`. It passes curl's requests on to the store's clients, so the design
// only gets the messages that it knows, and tells the screen who leads.
import type { ProcessId } from '#harness';
import { Server } from '../key-value-store.ts';
import { type CurlAnswer, type CurlRequest, OUR_TIMER } from './live-clients.ts';

/** A message to or from the clients may be lost, so a request of curl is passed on again after this time. */
const REPEAT_MS = 100;
/** By then, curl has been told that there's no answer. */
const GIVE_UP_MS = 2_000;

export class LiveServer extends Server {
  /** By id: the requests that curl has sent here, and that have no answer yet. */
  readonly #open = new Map<number, { request: CurlRequest; from: ProcessId; atMs: number }>();

  override receive(message: unknown, from: ProcessId): void {
    const ours = message as CurlRequest | CurlAnswer | undefined;
    if (ours?.type === 'curl asks') {
      this.#open.set(ours.id, { request: ours, from, atMs: this.now() });
      this.#passOn();
    } else if (ours?.type === 'curl hears') {
      const open = this.#open.get(ours.id);
      this.#open.delete(ours.id);
      if (open) super.send(open.from, ours as never);
    } else super.receive(message as never, from);
  }

  override timeout(timer: string): void {
    if (timer === `${OUR_TIMER} of curl`) this.#passOn();
    else super.timeout(timer);
  }

  /**
   * Only lets a note such as 'leads term 2' through, with its number. The screen prints every note, and many designs
   * write some for each request.
   */
  protected override note(text: string, about?: unknown): void {
    const leads = Number(Object(about).leads ?? /^leads\b\D*(\d+(?:\.\d+)?)/.exec(text)?.[1]);
    if (Number.isNaN(leads)) return;
    super.note(text, { leads, skipsNumbers: !/\bterm\b/.test(text) });
  }

  #passOn(): void {
    for (const [id, { request, atMs }] of this.#open) {
      if (this.now() - atMs > GIVE_UP_MS) this.#open.delete(id);
      else super.send('clients', request as never);
    }
    if (this.#open.size > 0) super.setTimer(`${OUR_TIMER} of curl`, REPEAT_MS);
  }
}
