// Systematic fault injection: plays small workloads without faults, and then again with each fault that could strike them.
import { isDeepStrictEqual } from 'node:util';
import fc from 'fast-check';
import type { FaultPlan } from '../engine/faults/plan.ts';
import { workloads } from '../engine/guarantee/random-runs.ts';
import type { Values } from '../engine/guarantee/random-search.ts';
import { allowsRejection } from '../engine/guarantee/rejections.ts';
import { StormRuns } from '../engine/guarantee/storm-runs.ts';
import { type AnySystem, refuse } from '../engine/guarantee/system.ts';
import type { Run, TimedCall } from '../engine/guarantee/system-run.ts';
import { count, messageOf } from '../engine/simulator/show.ts';
import { bodyLosses, type FaultPoint, faultPoints } from './fault-points.ts';
import type { FuzzOptions } from './fuzz-options.ts';
import { seedForLostBodies } from './http/connections.ts';
import { warnings } from './test-lifecycle.ts';

type Calls = readonly TimedCall[];

interface Trial {
  readonly values: readonly [Calls, FaultPlan];
  readonly runSeed: number;
  /** Whether it has all calls of the system's lists. `eventually` may count on each, so it only judges such a run. */
  readonly hasAllCalls: boolean;
}

interface Options {
  readonly seed: number;
  readonly durationMs: number;
  readonly maxFaultMs: number | undefined;
}

/** The most single faults that a search tries. @throws RuleBroken if some are asked for, and the system allows none */
export function singleFaultsFor({ faults = [] }: AnySystem, asked: FuzzOptions, runs: number) {
  const fits = faults.some((name) => ['lose', 'partition', 'crash'].includes(name));
  // These options ask for a single run, or for the search of an older version.
  const isOff = runs === 1 || [asked.storms, asked.aimedStorms, asked.quorumStorms].includes(0);
  const { singleFaults = fits && !isOff ? Math.min(runs, USUAL_MAX_FAULTS) : 0 } = asked;
  if (singleFaults > 0 && !fits)
    refuse("singleFaults needs 'lose', 'partition' or 'crash' among the faults.");
  return singleFaults;
}

/**
 * Plans and plays one trial for each fault. `StormRuns`, which plays the random runs with many faults, plays these too,
 * with a fixed plan. So trials wait for long timeouts, and can be shrunk and replayed.
 */
export class SingleFaults {
  readonly #system: AnySystem;
  readonly #options: Options;
  /**
   * A trial's rank counts the earlier trials that strike the same kind of message or step. Low ranks run first, so that
   * heartbeats can't use up the budget.
   */
  readonly #planned: { readonly trial: Trial; readonly rank: number }[] = [];
  readonly #timesSeen = new Map<string, number>();
  readonly #workloads: Calls[] = [];
  #storms!: StormRuns;
  #latestRun!: Run;
  #tried = 0;
  /** The message of a rejection that has ended the latest run without failing it. */
  #excusedRejection: string | undefined;

  constructor(system: AnySystem, options: Options) {
    this.#system = system;
    this.#options = options;
  }

  /** Yields the runs to try. Play each with `events` before you ask for the next, which depends on what happened. */
  *trials(maxFaults: number): Iterable<Trial> {
    const { seed, durationMs } = this.#options;
    const pauseMs = Math.ceil(durationMs / 20);
    const drawn = smallWorkload(this.#system, seed, pauseMs);
    const lists = byMethod(drawn);
    // A later call of a list may count on those before it, so only the first comes alone.
    if (this.#system.invariant && drawn.length > 1)
      for (const list of lists) yield* this.#runBaseline(spaceCalls(list.slice(0, 1), 0), 'alone');
    const firstMs = Math.min(...drawn.map(({ atMs }) => atMs));
    const overlapping = drawn.map((call) => ({ ...call, atMs: call.atMs - firstMs }));
    yield* this.#runBaseline(overlapping, 'overlapping');
    const gapMs = longestCallMs(this.#latestRun) + pauseMs;
    for (const order of [lists, lists.toReversed()])
      yield* this.#runBaseline(spaceCalls(order.flat(), gapMs), 'apart');
    for (const { trial } of this.#planned.toSorted((a, b) => a.rank - b.rank).slice(0, maxFaults)) {
      this.#tried++;
      yield this.#prepare(trial);
    }
  }

  /** Plays the latest trial, or a shrunk version of it. */
  *events(values: Values, unseen?: Set<string>): Iterable<Run> {
    this.#excusedRejection = undefined;
    for (const run of this.#storms.events(values, unseen)) {
      this.#latestRun = run;
      yield run;
      if (this.#excusedRejection !== undefined) return;
    }
  }

  /** Says how much was covered. */
  summarize(): string {
    const { length } = this.#planned;
    const share = this.#tried === length ? 'all' : `${count(this.#tried)} of`;
    const some = (n: number, noun: string) => `${count(n)} ${noun}${n === 1 ? '' : 's'}`;
    return `${share} ${some(length, 'single fault')} of ${some(this.#workloads.length, 'workload')}.`;
  }

  /** Yields a workload without faults, and plans a trial for each of that run's fault points. */
  *#runBaseline(calls: Calls, timing: 'alone' | 'overlapping' | 'apart'): Iterable<Trial> {
    if (this.#workloads.some((each) => isDeepStrictEqual(each, calls))) return;
    const hasAllCalls = timing !== 'alone';
    const { seed, maxFaultMs = Infinity } = this.#options;
    const baseline: Trial = {
      values: [calls, []],
      runSeed: seedForLostBodies('none', seed),
      hasAllCalls,
    };
    // A right call may give up unless another comes soon, as it does in random runs.
    yield this.#prepare(baseline, timing !== 'overlapping');
    if (this.#excusedRejection !== undefined) {
      warnings.add(
        `Warning: a call fails without faults if it comes alone or apart from the others (${this.#excusedRejection}), so single faults left that workload out.`,
      );
      return;
    }
    this.#workloads.push(calls);
    const { trace } = this.#latestRun.world;
    this.#planTrials(baseline, faultPoints(trace, this.#system, maxFaultMs));
    if (bodyLosses(trace, this.#system).length === 0) return;
    // A lost HTTP response can also break halfway through its body. The run's seed decides that, and another seed may
    // send other messages, so these trials need their own baseline.
    const halfBodyBaseline = { ...baseline, runSeed: seedForLostBodies('half', seed) };
    yield this.#prepare(halfBodyBaseline);
    this.#planTrials(halfBodyBaseline, bodyLosses(this.#latestRun.world.trace, this.#system));
  }

  #planTrials(baseline: Trial, points: readonly FaultPoint[]): void {
    for (const { plan, shape } of points) {
      const key = `${baseline.hasAllCalls} ${baseline.runSeed} ${shape}`;
      const rank = this.#timesSeen.get(key) ?? 0;
      this.#timesSeen.set(key, rank + 1);
      this.#planned.push({ trial: { ...baseline, values: [baseline.values[0], plan] }, rank });
    }
  }

  #prepare(trial: Trial, excusesRejections = false): Trial {
    const system = { ...this.#system };
    if (!trial.hasAllCalls) system.eventually = () => true;
    if (excusesRejections)
      system.mayReject = (error) => {
        if (!allowsRejection(this.#system, error)) this.#excusedRejection = messageOf(error);
        return true;
      };
    this.#storms = new StormRuns(system, this.#options, () => true);
    return trial;
  }
}

/** Of some generated workloads, the shortest of those that call the most methods, with two calls if possible. */
function smallWorkload(system: AnySystem, seed: number, untilMs: number): Calls {
  const variety = (calls: Calls) => byMethod(calls).length + Math.min(calls.length, 2);
  const [best = []] = fc
    .sample(workloads(system, untilMs), { seed, numRuns: SAMPLES })
    .toSorted((a, b) => variety(b) - variety(a) || a.length - b.length);
  return best;
}

function byMethod(calls: Calls): readonly Calls[] {
  const nameOf = ({ id, method }: TimedCall) => `${id}.${method}`;
  const names = [...new Set(calls.map(nameOf))];
  return names.map((name) => calls.filter((call) => nameOf(call) === name));
}

function spaceCalls(calls: Calls, gapMs: number): Calls {
  return calls.map((call, i) => ({ ...call, atMs: i * gapMs }));
}

/** The longest time that a call of this run took to return. */
function longestCallMs({ world: { trace }, history }: Run): number {
  const times = history.map(
    ({ invokedAt, respondedAt = invokedAt }) => trace.timeAt(respondedAt) - trace.timeAt(invokedAt),
  );
  return Math.ceil(Math.max(0, ...times));
}

/** Among so many workloads, there's nearly always one that calls every method. */
const SAMPLES = 20;
/** Beyond so many, most faults hit one more heartbeat or poll. */
const USUAL_MAX_FAULTS = 250;
