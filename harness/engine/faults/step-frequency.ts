import type { Trace } from '../simulator/trace.ts';
import { shapeOfEntries } from './shape.ts';

/**
 * Counts in how many runs each shape of step (shape.ts) occurs, so that aimed-faults.ts can tell rare steps from
 * routine.
 */
export class StepFrequency {
  readonly #runsWith = new Map<number, number>();
  #runs = 0;

  /**
   * Begins counting a run. Call the result after each step, with the index of its first entry in the trace: it returns
   * whether the step is rare. Only a run's first step of each shape can be.
   */
  addRun(trace: Trace): (first: number) => boolean {
    const seen = new Set<number>();
    this.#runs++;
    return (first) => {
      const shape = shapeOfEntries(trace, first);
      if (seen.has(shape)) return false;
      seen.add(shape);
      const runs = (this.#runsWith.get(shape) ?? 0) + 1;
      this.#runsWith.set(shape, runs);
      return runs <= ROUTINE_SHARE * this.#runs;
    };
  }
}

/** A step that occurs in more than this share of the runs is routine: it needs no fault to provoke it. */
const ROUTINE_SHARE = 0.9;
