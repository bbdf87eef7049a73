import { ticks } from '../stand-ins.ts';

/**
 * Calls functions when the running process has neither microtasks nor ticks left. A run may have only one of these,
 * because two would wait for each other.
 */
export class StepEnd {
  readonly #calls = new Set<() => void>();
  #isWaiting = false;
  #tick: (typeof ticks)[number] | undefined;

  add(call: () => void): void {
    this.#calls.add(call);
    if (!this.#isWaiting) this.#wait();
  }

  delete(call: () => void): void {
    this.#calls.delete(call);
    if (this.#calls.size > 0 || this.#tick === undefined) return;
    // This saves each ordinary response a turn of the ticks.
    ticks.splice(ticks.indexOf(this.#tick), 1);
    this.#tick = undefined;
    this.#isWaiting = false;
  }

  /** Ticks run when no microtask is left. So nothing follows a tick that is alone in its turn. */
  #wait(): void {
    this.#isWaiting = true;
    const promise = Promise.resolve();
    void promise.then(() => {
      this.#tick = { promise, run: this.#run.bind(this, ticks.length === 0) };
      ticks.push(this.#tick);
    });
  }

  /** It's async so that an error becomes a rejection of the running process. */
  async #run(wasFirst: boolean): Promise<void> {
    this.#tick = undefined;
    if (!wasFirst || ticks.length > 0) return this.#wait();
    this.#isWaiting = false;
    for (const call of this.#calls) call();
    this.#calls.clear();
  }
}
