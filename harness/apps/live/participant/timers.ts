/** The named timers of a real process. Setting a name again replaces its timer. */
export class RealTimers {
  readonly #running = new Map<string, NodeJS.Timeout>();

  set(name: string, ms: number, onTimeout: () => void): void {
    this.cancel(name);
    const fire = () => {
      if (this.#running.get(name) !== timeout) return;
      this.#running.delete(name);
      onTimeout();
    };
    // On a busy machine, messages that arrived in time may still be unread. They go first, and may set the timer again.
    const timeout = setTimeout(() => setImmediate(fire), ms);
    this.#running.set(name, timeout);
  }

  cancel(name: string): void {
    clearTimeout(this.#running.get(name));
    this.#running.delete(name);
  }

  cancelAll(): void {
    for (const name of this.#running.keys()) this.cancel(name);
  }
}
