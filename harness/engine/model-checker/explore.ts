// The model checker's main loop: a breadth-first search of a model's states (README.md has the overview). For speed,
// everything is interned as an integer. A state is a row of them: a cell for each process (its local state and inbox,
// see cells.ts), the state of the monitor that checks the property, and the fault budgets that are left. The search
// rarely runs a handler. It looks a cell's steps up in the `pool` of transitions.ts, and writes the rows that they lead
// to. Begin reading at `#search`, and then `#expand`.
import type { Process } from '../simulator/process.ts';
import { RuleBroken } from '../simulator/rule-broken.ts';
import { forgetBroken } from '../simulator/running.ts';
import type { Trace } from '../simulator/trace.ts';
import { checkOptions, limitsOf } from './budgets.ts';
import { InternedCells, END } from './cells.ts';
import { Endless } from './endless.ts';
import type {
  Budgets,
  Exploration,
  MonitoredMoment,
  UntimedEvent,
  StateMonitor,
} from './exploration.ts';
import { DroppedTooEarly, Ignored } from './ignored.ts';
import { Inboxes } from './inboxes.ts';
import {
  COST,
  ENVELOPE,
  FAILED,
  GUARDS,
  HEAD,
  isSent,
  LETTER,
  type Transition,
  Transitions,
  NO_OP,
  packBudgets,
  PROCESS,
  RECEIVER,
  SENDS,
  WATCHED,
} from './transitions.ts';
import { checkPurity } from './purity.ts';
import { BROKEN, MonitorStates } from './monitor-states.ts';
import { StateStore } from './state-store.ts';
import { StepRunner } from './steps.ts';
import { type Thrown, PathReplay } from './path-replay.ts';

export interface ExploreOptions {
  /**
   * Turns off both reductions (ignored messages, partial order), to count as other model checkers do. The verdict is
   * the same. Default: false.
   */
  readonly keepsIgnored?: boolean;
  /** Gets a function that replays only the counterexample. */
  readonly found?: (play: () => Pick<PathReplay, 'trace'>) => void;
  /** Gets the name of each timer that was set, and whether it could ever run out. Only if nothing was violated. */
  readonly onTimer?: (name: string, hasFired: boolean) => void;
  /** Is called if the code has set a timer for the model's `deferredWork`. Only if nothing was violated. */
  readonly onDeferredWork?: () => void;
  /** Gets the number of states once the search could stop, and may ask it to go on. `MAX_STATES` still ends it. */
  readonly goesOn?: (states: number) => boolean;
}

/** The extent of a search. */
export interface Covered {
  /** The number of different states. */
  readonly states: number;
  /** The number of steps tried, including those that led to a known state. */
  readonly generated: number;
  /** The distance of the farthest state from the start, in steps. */
  readonly depth: number;
  /** The number of handlers that were run. All other steps were memoized. */
  readonly handlersRun: number;
  /** The memory that the states take, in bytes. */
  readonly bytes: number;
}

/** The property was violated. */
export interface ViolatedExploration extends Covered, Thrown {
  readonly verdict: 'violated';
  readonly steps: number;
  /** The shortest counterexample. */
  readonly trace: Trace;
}

export type Explored =
  /** `all`: there are no other states. */
  | ({ readonly verdict: 'holds'; readonly all: boolean } & Covered)
  /** Too many states. All runs of `steps` were tried, and the `field` has the most different values. */
  | ({
      readonly verdict: 'not decided';
      readonly steps: number;
      readonly field: string | undefined;
    } & Covered)
  | ViolatedExploration;

/**
 * An explicit-state model checker: tries every order of a small system's messages, calls, timers and faults, under a
 * monitor. The search is breadth-first, so the counterexample is the shortest.
 *
 * A handler depends only on its fields, its disk and the event. So the effect of a step is memoized, and the state of
 * the system is a short row of numbers.
 *
 * Time doesn't pass here: `this.now()` only moves when a timer of the process runs out, and
 * `this.random()` is always 0.5. A timer runs out before another one of the same process if it was set
 * earlier and for a shorter time. Timers of two processes run out in any order.
 *
 * ```ts
 * class Greeter extends Process<string> {
 *   greeted = 0;
 *   override start(): void {
 *     for (const peer of this.peers) this.send(peer, 'hello');
 *   }
 *   receive(): void {
 *     this.greeted++;
 *   }
 * }
 * explore({ processes: { a: Greeter, b: Greeter } }).states; // → 4
 * explore({ processes: { a: Greeter, b: Greeter }, copies: 1 }).states; // → 12
 * ```
 *
 * @throws RunStopped if a handler throws, with the shortest run up to it; RuleBroken if a handler
 * depends on what the world cannot see.
 */
export function explore<P extends Process<never>, Seen, Kind extends UntimedEvent['kind']>(
  exploration: Exploration<P, Seen, Kind>,
  options: ExploreOptions = {},
): Explored {
  const system = exploration as unknown as Exploration<never>;
  checkOptions(system);
  // The first search leaves the time out of its states. If a handler reads its clock, a second one includes it.
  const answer = new ModelChecker(system, options, false).explore();
  return answer ?? (new ModelChecker(system, options, true).explore() as Explored);
}

class ModelChecker {
  readonly #exploration: Exploration<never>;
  readonly #steps: StepRunner;
  readonly #transitions: Transitions;
  readonly #inboxes: Inboxes;
  #ignored: Ignored | undefined;
  readonly #monitor: MonitorStates | undefined;
  /** The visited states. They're numbered in the order of their discovery, so this is also the search's queue. */
  #store: StateStore;
  /** The last two places in a row. The cells come before them, so `#monitorColumn` is also the number of processes. */
  readonly #monitorColumn: number;
  readonly #budgetColumn: number;
  /** The rows of the state that's being expanded, and of the successor that's being built. */
  readonly #current: Int32Array;
  readonly #next: Int32Array;
  readonly #limits: Required<Budgets>;
  readonly #firstStates: number;
  readonly #options: ExploreOptions;
  readonly #keepsIgnored: boolean;
  #generated = 0;
  /** The combinations of local states that `watch.state` has accepted. Many states differ only in their messages. */
  readonly #allowed = new Set<string>();
  /** Whether the time is a part of each local state, which makes many more states. */
  readonly #readsClock: boolean;

  constructor(exploration: Exploration<never>, options: ExploreOptions, readsClock: boolean) {
    const { keepsIgnored = false } = options;
    this.#exploration = exploration;
    this.#options = options;
    this.#keepsIgnored = keepsIgnored;
    this.#limits = limitsOf(exploration);
    const { watch } = exploration as { watch?: StateMonitor<unknown> };
    this.#steps = new StepRunner(
      exploration,
      (kind) => watch !== undefined && (watch.kinds?.includes(kind) ?? true),
    );
    this.#steps.readsClock = readsClock;
    this.#readsClock = readsClock;
    this.#transitions = new Transitions(this.#steps, this.#limits, exploration);
    this.#inboxes = new Inboxes({ keeps: this.#limits.copies === Infinity });
    this.#ignored = keepsIgnored ? undefined : new Ignored(this.#transitions, this.#inboxes);
    this.#monitor =
      watch && new MonitorStates(watch, this.#steps.eventLists, this.#steps.identities);
    this.#monitorColumn = this.#steps.ids.length;
    this.#budgetColumn = this.#monitorColumn + 1;
    this.#store = new StateStore(this.#budgetColumn + 1);
    this.#current = new Int32Array(this.#budgetColumn + 1);
    this.#next = new Int32Array(this.#budgetColumn + 1);
    this.#firstStates = exploration.firstStates ?? FIRST_STATES;
  }

  /** Returns undefined if a handler turned out to read its clock. The search then has to start over, with times. */
  explore(): Explored | undefined {
    try {
      const answer = this.#searchWithRestarts();
      if (this.#steps.readsClock !== this.#readsClock) return undefined;
      if (answer.verdict === 'violated') return answer;
      checkPurity(this.#steps);
      for (const [name, hasFired] of this.#transitions.timers())
        this.#options.onTimer?.(name, hasFired);
      if (this.#steps.defersWork) this.#options.onDeferredWork?.();
      return answer;
    } catch (error) {
      if (this.#steps.readsClock === this.#readsClock) throw error;
      // Steps from before and after the first reading of the clock can't be compared, so this error may be spurious.
      forgetBroken();
      return undefined;
    }
  }

  /** Starts the search again each time it turns out to have dropped a message that matters (see ignored.ts). */
  #searchWithRestarts(): Explored {
    for (let wasted = 0; ; wasted += this.#store.size) {
      // Finding out what can be dropped mustn't cost more than it can save.
      if (wasted > this.#firstStates) this.#ignored = undefined;
      this.#store = new StateStore(this.#budgetColumn + 1);
      this.#generated = 0;
      try {
        return this.#search();
      } catch (error) {
        if (!(error instanceof DroppedTooEarly)) throw error;
        this.#ignored?.beginAgain();
      }
    }
  }

  #search(): Explored {
    const store = this.#store;
    const cells = new InternedCells(this.#transitions, this.#inboxes, this.#ignored);
    const endless = this.#exploration.watch?.end && new Endless();
    const current = this.#current.fill(0);
    if (!this.#writeInitialState(cells, current)) return this.#violated([]);
    store.add(current, -1, -1);

    // All runs of `steps` steps have been tried, and the states that need one step more begin at `nextLevel`.
    for (let state = 0, steps = 0, nextLevel = 1; state < store.size; state++) {
      if (state === nextLevel) [steps, nextLevel] = [steps + 1, store.size];
      const cut = store.size > this.#firstStates ? this.#cutShort(steps) : undefined;
      if (cut !== undefined) return cut;
      if (this.#steps.readsClock !== this.#readsClock) throw new Error('a handler read its clock');
      const violation = this.#expand(state, cells, endless);
      if (violation !== undefined) return violation;
    }
    // A livelock is a state from which no run gets to an acceptable end.
    const doomed = endless?.doomed(store.size, (state) => {
      store.read(state, current);
      return this.#mayEnd(cells, 'goal');
    });
    if (doomed !== undefined) return this.#violated(this.#path(doomed), true);
    return { verdict: 'holds', all: true, ...this.#covered() };
  }

  /**
   * Adds the successors of a state to the store. Returns the violation if a step breaks the property.
   *
   * Partial-order reduction: steps of two processes usually commute, so only the order with the lower process first is
   * tried. After a step of `lastProcess`, lower processes are therefore skipped. The exceptions are the delivery of a
   * message that this step sent, and pairs of steps that the monitor watches. Liveness checking needs every step.
   */
  #expand(
    state: number,
    cells: InternedCells,
    endless: Endless | undefined,
  ): ViolatedExploration | undefined {
    const store = this.#store;
    const transitions = this.#transitions;
    const monitor = this.#monitor as MonitorStates;
    const monitorColumn = this.#monitorColumn;
    const budgetColumn = this.#budgetColumn;
    const current = this.#current;
    const row = this.#next;
    store.read(state, current);
    if (!this.#allows(cells, 'any')) return this.#violated(this.#path(state));
    for (let i = 0; i < monitorColumn; i++) row[i] = current[i] as number;
    const monitorNow = current[monitorColumn] as number;
    // The transition that led to this state. It's a place in the pool, and its fields are at offsets from there.
    const last = store.how(state);
    const reduces = last >= 0 && endless === undefined && !this.#keepsIgnored;
    const lastProcess = reduces ? (transitions.pool[last + PROCESS] as number) : 0;
    const wasWatched = reduces && transitions.pool[last + WATCHED] !== 0;
    let isEnd = true;
    for (let process = 0; process < monitorColumn; process++) {
      const isBeforeLast = process < lastProcess;
      if (isBeforeLast && !wasWatched && !isSent(transitions.pool, last, RECEIVER, process))
        continue;
      const cell = current[process] as number;
      const start = cells.expand(cell);
      const { next } = cells;
      const { pool } = transitions;
      // `next` has a pair for each step that this cell can take: the transition, and the cell after it.
      for (let at = start; next[at] !== END; at += 2) {
        const transition = next[at] as number;
        const target = next[at + 1] as number;
        const cost = pool[transition + COST] as number;
        const watched = pool[transition + WATCHED] as number;
        const commutes = isBeforeLast && (!wasWatched || watched === 0);
        if (commutes && !isSent(pool, last, LETTER, pool[transition + ENVELOPE] as number))
          continue;
        let budget = current[budgetColumn] as number;
        if (cost > 0) {
          // Subtracts from all packed budgets at once. One that's too small borrows its guard bit, so the step is out.
          budget = (budget | GUARDS) - cost;
          if ((budget & GUARDS) !== GUARDS) continue;
          budget &= ~GUARDS;
        }
        if (target === FAILED) this.#rethrow([...this.#path(state), pool[transition] as number]);
        const monitorNext = watched === 0 ? monitorNow : monitor.after(monitorNow, watched);
        if (monitorNext === BROKEN)
          return this.#violated([...this.#path(state), pool[transition] as number]);
        if (cost === NO_OP && monitorNext === monitorNow) continue;
        this.#generated++;
        isEnd = false;
        // Builds the successor: this process moves on, and each message that it sends joins its receiver's cell.
        row[process] = target;
        row[budgetColumn] = budget;
        row[monitorColumn] = monitorNext;
        const firstSend = transition + HEAD;
        const lastSend = firstSend + 2 * (pool[transition + SENDS] as number);
        for (let send = firstSend; send < lastSend; send += 2) {
          const to = pool[send] as number;
          row[to] = cells.add(row[to] as number, pool[send + 1] as number);
        }
        const after = store.add(row, state, transition);
        endless?.add(state, after);
        // Restores the receivers' cells, because the next transition reuses the row.
        for (let send = firstSend; send < lastSend; send += 2) {
          const to = pool[send] as number;
          row[to] = current[to] as number;
        }
      }
      row[process] = cell;
    }
    const isStuck = isEnd && endless !== undefined && !this.#mayEnd(cells, 'last');
    return isStuck ? this.#violated(this.#path(state), true) : undefined;
  }

  /** Whether a run may end in the current state. */
  #mayEnd(cells: InternedCells, moment: MonitoredMoment): boolean {
    const seen = this.#current[this.#monitorColumn] as number;
    return (this.#monitor?.mayEnd(seen) ?? true) && this.#allows(cells, moment);
  }

  /** Whether the monitor's `state` function accepts the processes as they are in the current state. */
  #allows(cells: InternedCells, moment: MonitoredMoment): boolean {
    const { watch } = this.#exploration;
    if (watch?.state === undefined) return true;
    const locals = this.#steps.ids.map((_, i) => cells.localOf(this.#current[i] as number));
    const key = `${locals.join()} ${moment}`;
    try {
      if (!this.#allowed.has(key)) this.#steps.showTo(watch, locals, moment);
    } catch {
      // The error isn't lost: the monitor throws it again when the counterexample is replayed.
      forgetBroken();
      return false;
    }
    this.#allowed.add(key);
    return true;
  }

  /** The verdict of a search that has more than `firstStates` states. Undefined if it has to go deeper. */
  #cutShort(steps: number): Explored | undefined {
    const { firstStates, deepEnough = firstStates === undefined ? undefined : 0 } =
      this.#exploration;
    if (deepEnough !== undefined) {
      const { size } = this.#store;
      const hasRoom = size < MAX_STATES && this.#steps.runs < MAX_HANDLERS;
      if (hasRoom && (steps < deepEnough || this.#options.goesOn?.(size))) return undefined;
      if (steps >= deepEnough) return { verdict: 'holds', all: false, ...this.#covered() };
    }
    return { verdict: 'not decided', steps, field: this.#steps.mostVaried(), ...this.#covered() };
  }

  /** Starts every process and writes the first state. Returns false if that breaks the property. */
  #writeInitialState(cells: InternedCells, row: Int32Array): boolean {
    const starts = this.#steps.ids.map((_, process) => this.#steps.boot(process));
    starts.forEach(({ local }, process) => {
      row[process] = cells.of(local, 0);
    });
    row[this.#budgetColumn] = packBudgets(this.#limits);
    for (const { sends, watched } of starts) {
      for (const envelope of sends) {
        const { to } = this.#steps.envelopes[envelope] as { to: number };
        row[to] = cells.add(row[to] as number, envelope);
      }
      if (this.#monitor === undefined) continue;
      row[this.#monitorColumn] = this.#monitor.after(row[this.#monitorColumn] as number, watched);
      if (row[this.#monitorColumn] === BROKEN) return false;
    }
    return true;
  }

  #covered(): Covered {
    return {
      states: this.#store.size,
      generated: this.#generated,
      depth: this.#path(this.#store.size - 1).length,
      handlersRun: this.#steps.runs,
      bytes: this.#store.bytes,
    };
  }

  /** The transitions that led to a state. */
  #path(state: number): readonly number[] {
    const path: number[] = [];
    for (let at = state; at > 0; at = this.#store.from(at))
      path.push(this.#transitions.pool[this.#store.how(at)] as number);
    return path.toReversed();
  }

  /** Makes a counterexample by replaying a path. With `isEnd`, the violation is that the run ends or loops there. */
  #violated(path: readonly number[], isEnd = false): ViolatedExploration {
    const covered = this.#covered();
    checkPurity(this.#steps);
    const replay = this.#replay(path);
    const violation = replay.judge(this.#exploration.watch as StateMonitor<unknown>, isEnd);
    if (violation === undefined) throw new RuleBroken(NOT_AGAIN, 'nowhere');
    return {
      verdict: 'violated',
      steps: path.length,
      trace: replay.trace,
      ...violation,
      ...covered,
    };
  }

  /** A handler threw. Running the whole path again throws the same error, with a trace. */
  #rethrow(path: readonly number[]): never {
    checkPurity(this.#steps);
    this.#replay(path);
    throw this.#transitions.errors.get(path.at(-1) as number);
  }

  #replay(path: readonly number[]): PathReplay {
    const play = () => {
      const replay = new PathReplay(this.#steps);
      for (const transition of path) replay.apply(this.#transitions.all[transition] as Transition);
      return replay;
    };
    this.#options.found?.(play);
    return play();
  }
}

const FIRST_STATES = 500_000;
/** These two limit a search on its way to `deepEnough`. Reaching either takes up to ten seconds and 400 MB. */
const MAX_STATES = 5_000_000;
const MAX_HANDLERS = 300_000;
const NOT_AGAIN =
  'A run broke the guarantee, but not when we repeated it. So a handler depends on something other than its fields, its disk and the event, such as a variable outside the class.';
