// Notices the timers that runs are too short for, because the code behind them passes without being tested.
import { count } from '../simulator/show.ts';
import type { Simulation } from '../simulator/simulation.ts';
import { checkLineIn, relativePath, whereIn } from '../simulator/stack.ts';
import { CODES } from '../simulator/trace.ts';

/** The timers that are running. Names may have ids and lengths have jitter, so a `kind` is a process and a rough length. */
export function runningTimers(world: Simulation) {
  const { trace } = world;
  return world.ids.flatMap((id) =>
    world
      .machine(id)
      .timers.running()
      .map(({ setBy }) => {
        const ms = trace.numberAt(setBy);
        return { kind: kindOf(id, ms), ms, dueMs: trace.timeAt(setBy) + ms };
      }),
  );
}

function kindOf(process: string | undefined, ms: number): string {
  return `${process} ${Math.round(Math.log2(ms))}`;
}

interface LongTimer {
  readonly process: string;
  readonly ms: number;
  readonly line: string | undefined;
  /** The number of runs in which it ran out, and of those that ended first. */
  reached: number;
  missed: number;
}

export class LongTimers {
  readonly #durationMs: number;
  readonly #byKind = new Map<string, LongTimer>();

  constructor(durationMs: number) {
    this.#durationMs = durationMs;
  }

  /** For the run setting of that name. It's called while the code that sets the timer is on the stack. */
  readonly onTimer = (process: string, ms: number): void => {
    if (ms < this.#durationMs || this.#byKind.has(kindOf(process, ms))) return;
    const { stack } = new Error('timer');
    const line = relativePath(whereIn(stack)) ?? checkLineIn(stack);
    this.#byKind.set(kindOf(process, ms), { process, ms, line, reached: 0, missed: 0 });
  };

  /** Counts a run that has ended. */
  add(world: Simulation): void {
    if (this.#byKind.size === 0) return;
    const { trace, ids, nowMs } = world;
    const reached = new Set<string>();
    for (let at = 0; at < trace.length; at++)
      if (trace.codeAt(at) === CODES.timeout)
        reached.add(kindOf(ids[trace.whereAt(at)], trace.numberAt(trace.causeAt(at))));
    // A timer that was set late in the run may be one that each heartbeat postpones. No longer run would reach that.
    const waiting = runningTimers(world).filter(
      ({ ms, dueMs }) => dueMs - ms <= Math.max(nowMs, this.#durationMs) / 2,
    );
    for (const [kind, timer] of this.#byKind) {
      if (reached.has(kind)) timer.reached++;
      else if (waiting.some((each) => each.kind === kind)) timer.missed++;
    }
  }

  /** One sentence for each line whose timer was never or hardly reached. */
  warnings(): readonly string[] {
    const byLine = new Map<string, LongTimer[]>();
    for (const [kind, timer] of this.#byKind)
      byLine.set(timer.line ?? kind, [...(byLine.get(timer.line ?? kind) ?? []), timer]);
    return [...byLine.values()].flatMap((timers) => {
      const { process, ms, line, reached, missed } = timers.reduce((a, b) =>
        b.reached > a.reached ? b : a,
      );
      if (reached * RARELY >= missed) return [];
      const timer = `${process}'s timer of ${count(Math.round(ms))} ms${line ? ` (${line})` : ''}`;
      const how =
        reached === 0
          ? 'never ran out'
          : `ran out in only ${reached} of ${count(reached + missed)} runs`;
      const durationMs = count(Math.ceil((ms + ms / 10) / 1_000) * 1_000).replaceAll(',', '_');
      return `${timer} ${how}. To test what it does, shorten it for the test, or add a slow search with { durationMs: ${durationMs}, budget: 100 }.`;
    });
  }
}

/** A timer is hardly reached if so many runs miss it for each that gets to it. */
const RARELY = 20;
