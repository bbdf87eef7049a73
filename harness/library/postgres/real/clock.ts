// Gives a real PostgreSQL server the simulation's time. Our replacements for `now()` and its like read the settings
// `kata.*`, and this file makes the SQL that sets them.
import type { PgClient } from '../driver.ts';

/**
 * The simulation counts milliseconds, and this clock adds a microsecond for each reading. So, as in production, a
 * timestamp that went through a JavaScript `Date` no longer equals its column.
 */
export class DatabaseClock {
  readonly #admin: PgClient;
  #tickUs = 1;
  #nowMs = 0;
  #latestUs = 0;
  #publishedUs = 0;

  constructor(admin: PgClient) {
    this.#admin = admin;
  }

  /** Begins a run. Unless it's precise, the clock has whole milliseconds, and stands still within a statement. */
  async reset(isPrecise: boolean): Promise<void> {
    this.#tickUs = isPrecise ? 1 : 0;
    this.#latestUs = 0;
    await this.advance(0, false);
  }

  /**
   * Moves the clock on, and resolves with the time in microseconds. A session that waits for a lock can't be sent a
   * SET, so for such waiters the time is also published in a sequence, which all transactions see at once.
   */
  async advance(nowMs: number, hasWaiters: boolean): Promise<number> {
    const wasSetBack = nowMs < this.#nowMs;
    this.#nowMs = nowMs;
    this.#latestUs = Math.max(toUs(nowMs), wasSetBack ? 0 : this.#latestUs) + this.#tickUs;
    if ((hasWaiters && this.#tickUs > 0) || this.#publishedUs > this.#latestUs) {
      this.#publishedUs = this.#latestUs;
      await this.#admin.query(`select setval('kata.published_us', ${this.#publishedUs})`);
    }
    return this.#latestUs;
  }

  /** Takes note of a time that `clock_timestamp()` has returned. */
  observe(us: number): void {
    this.#latestUs = Math.max(this.#latestUs, us);
  }

  /** The SQL that sets a session's clock. `now()` is the beginning of the transaction. */
  sqlForStatement(nowUs: number, beganUs: number): string {
    const latest = this.#tickUs > 0 ? `; set kata.latest = ${this.#latestUs}` : '';
    return `set kata.now = ${nowUs}; set kata.began = ${beganUs}${latest}`;
  }

  /** The SQL that sets an invariant's clock: to the end of the millisecond, so that no row comes from the future. */
  sqlForInvariant(nowMs: number): string {
    const us = Math.max(toUs(nowMs) + 999 * this.#tickUs, nowMs < this.#nowMs ? 0 : this.#latestUs);
    return `set kata.now = ${us}; set kata.began = ${us}`;
  }
}

const toUs = (ms: number) => Math.round(ms * 1_000);
