import type { Trace, TraceEvent } from '#harness';

/**
 * Lamport's *happened before* for the entries of a trace. It uses its own vector clocks (Mattern 1989), so tests
 * can judge a process's clock without trusting it.
 *
 * The entries of one process are ordered as in the trace, and a delivery comes after its send. A lost message
 * comes after its send, too, but nothing comes after it.
 *
 * ```ts
 * class City extends Process<string> {
 *   override start(): void {
 *     if (this.id === 'athens') this.send('byzantium', 'greetings');
 *   }
 *   receive(): void {}
 * }
 * const { trace } = simulate({ processes: { athens: City, byzantium: City } }).run();
 * const [sent, received] = [trace.all('send')[0]!, trace.all('deliver')[0]!];
 * new HappensBefore(trace).before(sent, received); // → true
 * ```
 */
export class HappensBefore {
  readonly #vectors: readonly Int32Array[];
  readonly #columns: ReadonlyMap<string, number>;

  constructor(trace: Trace) {
    this.#columns = new Map(trace.processes.map((id, column) => [id, column]));
    const latest = trace.processes.map(() => new Int32Array(trace.processes.length));
    const vectors: Int32Array[] = [];
    for (const event of trace.events) {
      const column = this.#columns.get(event.process);
      const cause = event.cause === undefined ? undefined : vectors[event.cause];
      if (column === undefined) {
        vectors.push(cause ?? new Int32Array(trace.processes.length));
        continue;
      }
      const vector = Int32Array.from(latest[column] as Int32Array);
      cause?.forEach((count, i) => {
        if (count > (vector[i] as number)) vector[i] = count;
      });
      (vector[column] as number) += 1;
      latest[column] = vector;
      vectors.push(vector);
    }
    this.#vectors = vectors;
  }

  /** Whether `a` happened before `b`, and so may have influenced it. No entry happened before itself. */
  before(a: TraceEvent, b: TraceEvent): boolean {
    const column = this.#columns.get(a.process);
    if (column === undefined || a.index === b.index) return false;
    const own = (this.#vectors[a.index] as Int32Array)[column] as number;
    return own <= ((this.#vectors[b.index] as Int32Array)[column] as number);
  }

  /** Whether neither happened before the other. */
  concurrent(a: TraceEvent, b: TraceEvent): boolean {
    return a.index !== b.index && !this.before(a, b) && !this.before(b, a);
  }
}
