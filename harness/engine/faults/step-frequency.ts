import type { Trace } from '../simulator/trace.ts';
import { shapeOfEntries } from './shape.ts';

/** Counts in how many runs each shape of step occurs, to tell rare steps from routine. */
export class StepFrequency {
  readonly #runsWith = new Map<number, number>();
  #runs = 0;

  /** Returns a function to call with the first entry of each step. Only a run's first step of a shape can be rare. */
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

/** A step that more of the runs have needs no fault to provoke it. */
const ROUTINE_SHARE = 0.9;
