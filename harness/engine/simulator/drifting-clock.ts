/** A process's own clock, in whole ms. It may be wrong, run fast or slow, or jump. */
export class DriftingClock {
  #offsetMs = 0;
  #driftPpm = 0;

  /** The time on this clock at a virtual time, in ms. */
  read(virtualMs: number): number {
    return Math.floor(virtualMs + (virtualMs * this.#driftPpm) / 1e6 + this.#offsetMs);
  }

  /**
   * The virtual time (in ms) that passes while this clock counts `ms`. It's rounded up, so that a timer never
   * runs out early by its own clock. Jumps of the clock don't affect timers.
   */
  virtual(ms: number): number {
    return this.#driftPpm === 0 ? ms : Math.ceil((ms * 1e6) / (1e6 + this.#driftPpm));
  }

  /** The sum of its jumps, which a monotonic clock leaves out. */
  get offsetMs(): number {
    return this.#offsetMs;
  }

  /** Makes the clock jump by some ms, forward or back. */
  step(byMs: number): void {
    this.#offsetMs += byMs;
  }

  /** Makes the clock run fast (positive) or slow (negative) from the start, in parts per million. */
  drift(ppm: number): void {
    this.#driftPpm = ppm;
  }
}
