import { LIMITS } from '../../teaching/attempt/limits.ts';

/** Counts each address's requests, so that one laptop with a runaway script can't keep the room from the others. */
export class RequestRate {
  readonly #counts = new Map<string, number>();
  #period = 0;

  /** Counts a request, and says whether it's within the limit. `now` is in ms. */
  admit(address: string, now: number): boolean {
    const period = Math.floor(now / 10_000);
    if (period !== this.#period) this.#counts.clear();
    this.#period = period;
    const count = (this.#counts.get(address) ?? 0) + 1;
    this.#counts.set(address, count);
    return count <= LIMITS.requestsPerTenSeconds;
  }
}
