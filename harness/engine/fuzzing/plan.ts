// The search behind both `fuzz` and `fuzzing`. It has several tactics (tactics.ts), each of which makes runs in its own
// way. It plays a run without faults, then single faults, and then interleaves all tactics according to their shares.
// The order doesn't depend on the budget, so a smaller budget plays the first runs of a larger one. The plan only
// chooses runs: its caller plays them, with or without `await`.
import { DURATION_MS, randomRuns } from '../guarantee/system/random-runs.ts';
import type { ChosenRuns, GeneratedLists } from '../guarantee/searching/random-search.ts';
import { StormRuns } from '../guarantee/system/storm-runs.ts';
import { type AnySystem, replicasOf } from '../guarantee/system.ts';
import type { RunSoFar } from '../guarantee/system/system-run.ts';
import { CODES, type Trace } from '../simulator/trace.ts';
import { faultFreeTrial } from './fault-free-run.ts';
import { LongTimers } from './long-timers.ts';
import { shrinkTrial } from './shrink.ts';
import { SingleFaults, type SingleFaultOptions } from './single-faults.ts';
import { steeredTrials } from './steered-runs.ts';
import {
  BUDGETS,
  hasExactCounts,
  type Replication,
  type RunLimits,
  runLimitsFor,
  type FuzzingOptions,
  SHARES,
  type Tactic,
} from './tactics.ts';
import { drawTrials, type Trial } from './trial.ts';

type PlanOptions = FuzzingOptions & {
  /** The default budget, if runs are too costly for the usual one. */
  readonly usualBudget?: number | undefined;
} & Pick<SingleFaultOptions, 'seed' | 'keepsAllCalls' | 'seedForLostBodies'>;

/** The runs of a tactic that hasn't ended yet. */
interface Stream {
  readonly tactic: Tactic;
  readonly trials: Iterator<Trial>;
  played: number;
  /** Whether any process has been active in one of these runs. A tactic whose runs stay idle is dropped. */
  hasDoneAnything: boolean;
}

export class SearchPlan {
  /** The number of runs that have begun, without those of shrinking. */
  played = 0;
  /** The latest run. After a failure, it stays the one that's being shrunk. */
  current!: Trial & { readonly tactic: Tactic };
  readonly singleFaults: SingleFaults;
  readonly longTimers: LongTimers;
  readonly #system: AnySystem;
  readonly #options: PlanOptions & { readonly durationMs: number };
  readonly #limits: RunLimits;
  /**
   * How the replicas work together, as far as the runs have shown. It decides the tactics' shares and the default
   * budget.
   */
  #replication: Replication = 'none';
  /** The run that `events` has just played to its end. */
  #passedRun: RunSoFar | undefined;
  /** Whether shrinking has to keep every call of the failing run. */
  #needsAllCalls = false;

  constructor(system: AnySystem, options: PlanOptions, limits = runLimitsFor(system, options)) {
    this.#system = system;
    this.#options = { ...options, durationMs: options.durationMs ?? DURATION_MS };
    this.#limits = limits;
    this.singleFaults = new SingleFaults(system, this.#options);
    this.longTimers = new LongTimers(this.#options.durationMs);
  }

  /** The number of runs that the whole search will have, as far as that's known. */
  get budget(): number {
    if (!hasExactCounts(this.#options))
      return this.#options.budget ?? this.#options.usualBudget ?? BUDGETS[this.#replication];
    const limits = {
      ...this.#limits,
      'single fault': this.singleFaults.runsFor(this.#limits['single fault']),
    };
    return Object.values(limits).reduce((sum, runs) => sum + runs);
  }

  /** Yields runs until one fails, and then smaller versions of that one. Play each with `events`. */
  *runs(): ChosenRuns {
    const tactics = (Object.keys(SHARES) as Tactic[]).filter((each) => this.#limits[each] > 0);
    const streams = new Set<Stream>(
      tactics.map((tactic) => ({
        tactic,
        trials: this.#trialsOf(tactic),
        played: 0,
        hasDoneAnything: false,
      })),
    );
    for (let stream; (stream = this.#whoseTurn(streams));) {
      const { tactic } = stream;
      const { done, value: trial } = stream.trials.next();
      if (done) {
        streams.delete(stream);
        continue;
      }
      this.current = { ...trial, tactic };
      this.played++;
      const failure = yield [trial.values, trial.runSeed];
      if (failure) {
        // Without one of its calls, even right code might miss the goal of `eventually`. But an invariant has to hold
        // for any calls, so those of an unsafe run may be removed.
        this.#needsAllCalls = this.#options.keepsAllCalls || failure.how === 'stuck';
        return yield* shrinkTrial(trial, this.#needsAllCalls);
      }
      const run = this.#passedRun;
      this.#passedRun = undefined;
      // The caller has given up, as it does for code that's still to be written.
      if (run === undefined) return;
      this.#learnFrom(run, stream);
      if (this.#hasEnded(stream)) streams.delete(stream);
    }
  }

  /** Plays the current run, or a smaller version of it. */
  *events(values: GeneratedLists, unseen?: Set<string>): Iterable<RunSoFar> {
    let run;
    for (run of this.current.events(values, unseen)) yield run;
    this.#passedRun = run;
  }

  /** Sentences about what the search has left untested, to show after a pass. */
  warnings(): readonly string[] {
    return [...this.singleFaults.warnings, ...this.longTimers.warnings()];
  }

  #trialsOf(tactic: Tactic): Iterator<Trial> {
    const system = this.#system;
    const options = this.#options;
    const { seed } = options;
    if (tactic === 'run without faults') return [faultFreeTrial(system, options)].values();
    if (tactic === 'single fault') return this.singleFaults.trials(this.#limits[tactic]);
    if (tactic === 'steered run') return steeredTrials(system, options, seed);
    if (tactic === 'plain run') {
      const { values, events } = randomRuns(system, options);
      return drawTrials(values, events, seed);
    }
    const storms = new StormRuns(system, options, () => this.#needsAllCalls);
    if (tactic === 'aimed storm') storms.aim();
    if (tactic === 'quorum storm') storms.strikeQuorums();
    return drawTrials(storms, storms.events.bind(storms), seed);
  }

  /** The tactic that's furthest behind its share, and so plays next. Undefined when the search is over. */
  #whoseTurn(streams: ReadonlySet<Stream>): Stream | undefined {
    const isCounted = hasExactCounts(this.#options);
    if (!isCounted && this.played >= this.budget) return undefined;
    const roundOf = ({ tactic, played }: Stream) => {
      if (tactic === 'run without faults') return -Infinity;
      const headStart = tactic === 'single fault' ? FIRST_SINGLE_FAULTS[this.#replication] : 0;
      const share = SHARES[tactic][this.#replication];
      return share === 0 ? Infinity : (played - headStart) / share;
    };
    let next: Stream | undefined;
    for (const each of streams) {
      // A tactic without a share only plays to make up an exact count, and steered runs have none of their own.
      if (roundOf(each) === Infinity && (!isCounted || each.tactic === 'steered run')) continue;
      if (!next || roundOf(each) < roundOf(next)) next = each;
    }
    return next;
  }

  #learnFrom({ world }: RunSoFar, stream: Stream): void {
    stream.played++;
    stream.hasDoneAnything ||= hasActivity(world.trace);
    if (stream.tactic !== 'steered run') this.longTimers.add(world);
    if (this.#replication === 'none' && stream.played <= TRIAL_PERIOD)
      this.#replication = replicationIn(world.trace, replicasOf(this.#system));
  }

  #hasEnded({ tactic, played, hasDoneAnything }: Stream): boolean {
    if (played >= TRIAL_PERIOD && !hasDoneAnything) return true;
    // Single faults keep to their limit themselves, because it doesn't count their runs without a fault.
    return tactic !== 'single fault' && played >= this.#limits[tactic];
  }
}

function hasActivity(trace: Trace): boolean {
  for (let at = 0; at < trace.length; at++) if (ACTIVITIES.has(trace.codeAt(at))) return true;
  return false;
}

/** Infers from a run's messages whether replicas talk to each other, or are asked by a broadcast. */
function replicationIn(trace: Trace, replicas: readonly string[]): Replication {
  if (replicas.length === 0) return 'none';
  // Responses don't count, because a database that answers several clients in one step would look like a broadcast.
  const sends = trace
    .all('send')
    .filter(
      ({ from, to, message }) => from !== to && replicas.includes(to) && !Object(message).$response,
    );
  const hasBroadcast = sends.some(
    ({ to, cause }, i) => cause === sends[i - 1]?.cause && to !== sends[i - 1]?.to,
  );
  if (sends.some(({ from }) => replicas.includes(from))) return 'peers';
  return hasBroadcast ? 'quorums' : 'none';
}

const ACTIVITIES = new Set([
  CODES.step,
  CODES.send,
  CODES.timeout,
  CODES.write,
  CODES.append,
  CODES.note,
]);
/**
 * The number of single faults before any random run. A replicated system is built to survive one fault, so it gets few.
 */
const FIRST_SINGLE_FAULTS = { none: 100, peers: 10, quorums: 10 };
/** The number of a tactic's first runs that show whether it's of any use, and how the system is replicated. */
const TRIAL_PERIOD = 20;
