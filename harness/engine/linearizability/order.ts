// The data structure behind the backtracking search in search.ts: an order of some operations, to which the search adds
// one or from which it takes the last back. The remaining operations are in a doubly linked list, so both are cheap.
import { show } from '../simulator/show.ts';
import type { Operation } from './history.ts';
import { isReadOnly, type Model } from './models.ts';
import { same } from '../simulator/same.ts';

/**
 * A linearization in progress: some operations of a history, one after the other, each with the result that the model
 * gives. Operations are numbers here: their indexes in the history.
 */
export class PartialLinearization {
  /** For each operation: the time of its invocation. */
  readonly calls: readonly number[];
  /** For each operation: the time of its response, or Infinity if it's pending. */
  readonly returns: readonly number[];
  readonly readOnly: readonly boolean[];
  /**
   * The head of a circular list, linked by `next`, of the operations that aren't in the order yet, in order of
   * invocation.
   */
  readonly end: number;
  readonly next: number[];
  readonly #previous: number[];
  readonly #history: readonly Operation[];
  readonly #model: Model;
  readonly #order: number[] = [];
  /** The model's state at the start, and after each operation in the order. */
  readonly #states: unknown[];

  constructor(history: readonly Operation[], model: Model) {
    this.calls = history.map(({ invokedAt }) => invokedAt);
    this.returns = history.map(({ respondedAt }) => respondedAt ?? Infinity);
    this.readOnly = history.map((operation) => isReadOnly(operation, model));
    this.end = history.length;
    this.next = history.map((_, i) => i + 1);
    this.#previous = history.map((_, i) => (i === 0 ? this.end : i - 1));
    this.next.push(0);
    this.#previous.push(Math.max(0, this.end - 1));
    this.#history = history;
    this.#model = model;
    this.#states = [model.initial];
  }

  get length(): number {
    return this.#order.length;
  }

  /**
   * A key for the model's state and the `open` operations, which could come next. If two orders of the same length have
   * the same key, they can continue in the same ways.
   */
  keyWith(open: readonly number[]): string {
    const state = this.#states[this.#order.length];
    // Digits would take several times as long as two characters for each number.
    const codes = [open.length];
    for (const one of open) codes.push(one >>> 16, one & 0xffff);
    return String.fromCharCode(...codes) + show(state);
  }

  /** Adds an operation at the end; false if it can't be there. */
  add(one: number): boolean {
    const { op, argument, result } = this.#history[one] as Operation;
    const { length } = this.#order;
    const after = this.#model.apply(this.#states[length], op, argument);
    const isPending = this.returns[one] === Infinity;
    if (!isPending && after[1] !== undefined && !same(after[1], result)) return false;
    // A pending operation needn't have happened, so it's only worth placing if it makes a difference to the next one.
    const last = this.#order[length - 1];
    if (last !== undefined && this.returns[last] === Infinity && !this.readOnly[last]) {
      const without = this.#model.apply(this.#states[length - 1], op, argument);
      if (same(without[0], after[0]) && same(without[1], after[1])) return false;
    }
    this.#order.push(one);
    this.#states.push(after[0]);
    // The operation leaves the list, but keeps its own links, so that `takeBack` can put it back (Knuth's dancing
    // links).
    this.next[this.#previous[one] as number] = this.next[one] as number;
    this.#previous[this.next[one] as number] = this.#previous[one] as number;
    return true;
  }

  /** Removes the last operation. */
  takeBack(): number {
    const one = this.#order.pop() as number;
    this.#states.pop();
    this.next[this.#previous[one] as number] = one;
    this.#previous[this.next[one] as number] = one;
    return one;
  }
}
