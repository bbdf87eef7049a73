// Remembers where promises were made, to tell people which line a hung call waits at, and where an unhandled rejection
// came from. A stack for each promise is far too slow for a search, so `fuzz` plays the one run again that needs it.
import { relativePath, whereIn } from '../engine/simulator/stack.ts';
import { type CallSite, captureCallSite } from './outside.ts';

/** What `Awaits` knows about a new promise. */
export interface PromiseBirth {
  /** The trace index of the step in which it was made. */
  readonly step: number;
  /** The trace index of the call, message or timer with which its chain of awaits began. */
  readonly chain: number;
  /** Whether an `await` or a `then` has made it. */
  readonly isAwait: boolean;
}

export class PromiseOrigins {
  readonly #isWanted: (birth: PromiseBirth) => boolean;
  readonly #sites = new WeakMap<Promise<unknown>, CallSite>();
  readonly #unsettled = new Map<Promise<unknown>, PromiseBirth>();

  constructor(isWanted: (birth: PromiseBirth) => boolean) {
    this.#isWanted = isWanted;
  }

  /** Call it while the code that makes the promise is on the stack. */
  add(promise: Promise<unknown>, birth: PromiseBirth): void {
    if (!this.#isWanted(birth)) return;
    this.#sites.set(promise, captureCallSite());
    this.#unsettled.set(promise, birth);
  }

  settle(promise: Promise<unknown>): void {
    this.#unsettled.delete(promise);
  }

  stackOf(promise: Promise<unknown>): string | undefined {
    return this.#sites.get(promise)?.stack;
  }

  /**
   * The line of people's own code at which a `chain` still waits. That's in the latest step that has left any.
   * Within a step, an inner function reaches its `await` before the functions that await it, so the first one counts.
   */
  findWaitingLine(chain: number): string | undefined {
    const [line] = [...this.#unsettled]
      .filter(([, birth]) => birth.chain === chain)
      .toSorted(([, a], [, b]) => b.step - a.step || Number(b.isAwait) - Number(a.isAwait))
      .flatMap(([promise]) => whereIn(this.stackOf(promise)) ?? []);
    return relativePath(line);
  }
}
