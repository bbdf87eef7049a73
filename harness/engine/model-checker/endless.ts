/** Livelock detection: keeps the edges of the state graph, to find states from which no run can end. */
export class Endless {
  /** The predecessors of each state. */
  readonly #before: number[][] = [];

  add(from: number, to: number): void {
    (this.#before[to] ??= []).push(from);
  }

  /** The first state from which no run can reach a state that `mayEnd` accepts. It searches backwards from those. */
  doomed(states: number, mayEnd: (state: number) => boolean): number | undefined {
    const all = Array.from({ length: states }, (_, state) => state);
    const saved = new Set(all.filter(mayEnd));
    // Iterating a Set also visits what is added meanwhile.
    for (const state of saved) for (const from of this.#before[state] ?? []) saved.add(from);
    return all.find((state) => !saved.has(state));
  }
}
