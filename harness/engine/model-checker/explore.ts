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
  packed,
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

/** The guarantee was violated. */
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
  const answer = new ModelChecker(system, options, false).explore();
  return answer ?? (new ModelChecker(system, options, true).explore() as Explored);
}

class ModelChecker {
  readonly #exploration: Exploration<never>;
  readonly #steps: StepRunner;
  readonly #transitions: Transitions;
  readonly #inboxes: Inboxes;
  #ignored: Ignored | undefined;
  readonly #seen: MonitorStates | undefined;
  /** A state is a row of numbers: a cell for each process, the monitor's state, and the budgets that are left. */
  #store: StateStore;
  readonly #seenAt: number;
  readonly #budgetAt: number;
  /** The state that's being expanded, and one that follows it. */
  readonly #current: Int32Array;
  readonly #next: Int32Array;
  readonly #limits: Required<Budgets>;
  readonly #firstStates: number;
  readonly #found: ExploreOptions['found'];
  readonly #onTimer: ExploreOptions['onTimer'];
  readonly #keepsIgnored: boolean;
  #generated = 0;
  /** Many states differ only in their messages, so the monitor needn't see their processes again. */
  readonly #allowed = new Set<string>();
  /** Whether states at different times differ. */
  readonly #readsClock: boolean;

  constructor(
    exploration: Exploration<never>,
    { keepsIgnored = false, found, onTimer }: ExploreOptions,
    readsClock: boolean,
  ) {
    this.#exploration = exploration;
    this.#found = found;
    this.#onTimer = onTimer;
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
    this.#seen = watch && new MonitorStates(watch, this.#steps.eventLists, this.#steps.identities);
    this.#seenAt = this.#steps.ids.length;
    this.#budgetAt = this.#seenAt + 1;
    this.#store = new StateStore(this.#budgetAt + 1);
    this.#current = new Int32Array(this.#budgetAt + 1);
    this.#next = new Int32Array(this.#budgetAt + 1);
    this.#firstStates = exploration.firstStates ?? FIRST_STATES;
  }

  /**
   * Returns undefined if a handler turned out to read its clock: then states at different times differ.
   */
  explore(): Explored | undefined {
    try {
      const answer = this.#answer();
      if (this.#steps.readsClock !== this.#readsClock) return undefined;
      if (answer.verdict === 'violated') return answer;
      checkPurity(this.#steps);
      for (const [name, hasFired] of this.#transitions.timers()) this.#onTimer?.(name, hasFired);
      return answer;
    } catch (error) {
      if (this.#steps.readsClock === this.#readsClock) throw error;
      // Its steps before and after that can't be compared, so whatever it found impure may be pure.
      forgetBroken();
      return undefined;
    }
  }

  /** Searches until no message was dropped too early. */
  #answer(): Explored {
    for (let wasted = 0; ; wasted += this.#store.size) {
      // Finding out what can be dropped mustn't cost more than it can save.
      if (wasted > this.#firstStates) this.#ignored = undefined;
      this.#store = new StateStore(this.#budgetAt + 1);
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
    if (!this.#begin(cells, current)) return this.#violated([]);
    store.add(current, -1, -1);

    // All runs of `steps` steps have been tried, and the states after one more begin at `deeper`.
    for (let state = 0, steps = 0, deeper = 1; state < store.size; state++) {
      if (state === deeper) [steps, deeper] = [steps + 1, store.size];
      const cut = store.size > this.#firstStates ? this.#cutShort(steps) : undefined;
      if (cut !== undefined) return cut;
      if (this.#steps.readsClock !== this.#readsClock) throw new Error('a handler read its clock');
      const violation = this.#expand(state, cells, endless);
      if (violation !== undefined) return violation;
    }
    const doomed = endless?.doomed(store.size, (state) => {
      store.read(state, current);
      return this.#mayEnd(cells, 'goal');
    });
    if (doomed !== undefined) return this.#violated(this.#path(doomed), true);
    return { verdict: 'holds', all: true, ...this.#covered() };
  }

  /**
   * Adds the successors of a state, unless a step breaks the guarantee.
   *
   * Partial-order reduction: most steps of two processes commute, so only the order with the lower process first is
   * tried. That doesn't go for two steps that the monitor sees, or for a message and its delivery. And liveness
   * checking needs every step.
   */
  #expand(
    state: number,
    cells: InternedCells,
    endless: Endless | undefined,
  ): ViolatedExploration | undefined {
    const store = this.#store;
    const transitions = this.#transitions;
    const seen = this.#seen;
    const seenAt = this.#seenAt;
    const budgetAt = this.#budgetAt;
    const current = this.#current;
    const row = this.#next;
    store.read(state, current);
    if (!this.#allows(cells, 'any')) return this.#violated(this.#path(state));
    for (let i = 0; i < seenAt; i++) row[i] = current[i] as number;
    const seenNow = current[seenAt] as number;
    const last = store.how(state);
    const skips = last >= 0 && endless === undefined && !this.#keepsIgnored;
    const lastProcess = skips ? (transitions.pool[last + PROCESS] as number) : 0;
    const wasWatched = skips && transitions.pool[last + WATCHED] !== 0;
    let isEnd = true;
    for (let process = 0; process < seenAt; process++) {
      const wasTried = process < lastProcess;
      if (wasTried && !wasWatched && !isSent(transitions.pool, last, RECEIVER, process)) continue;
      const cell = current[process] as number;
      const start = cells.expand(cell);
      const { next } = cells;
      const { pool } = transitions;
      for (let at = start; next[at] !== END; at += 2) {
        const transition = next[at] as number;
        const target = next[at + 1] as number;
        const cost = pool[transition + COST] as number;
        const watched = pool[transition + WATCHED] as number;
        const commutes = wasTried && (!wasWatched || watched === 0);
        if (commutes && !isSent(pool, last, LETTER, pool[transition + ENVELOPE] as number))
          continue;
        let budget = current[budgetAt] as number;
        if (cost > 0) {
          budget = (budget | GUARDS) - cost;
          if ((budget & GUARDS) !== GUARDS) continue;
          budget &= ~GUARDS;
        }
        if (target === FAILED) this.#failed([...this.#path(state), pool[transition] as number]);
        const seenNext = watched === 0 ? seenNow : (seen as MonitorStates).after(seenNow, watched);
        if (seenNext === BROKEN)
          return this.#violated([...this.#path(state), pool[transition] as number]);
        if (cost === NO_OP && seenNext === seenNow) continue;
        this.#generated++;
        isEnd = false;
        row[process] = target;
        row[budgetAt] = budget;
        row[seenAt] = seenNext;
        const firstSend = transition + HEAD;
        const lastSend = firstSend + 2 * (pool[transition + SENDS] as number);
        for (let send = firstSend; send < lastSend; send += 2) {
          const to = pool[send] as number;
          row[to] = cells.add(row[to] as number, pool[send + 1] as number);
        }
        const after = store.add(row, state, transition);
        endless?.add(state, after);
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
    const seen = this.#current[this.#seenAt] as number;
    return (this.#seen?.mayEnd(seen) ?? true) && this.#allows(cells, moment);
  }

  /** Whether the monitor has nothing against the processes of the current state. */
  #allows(cells: InternedCells, moment: MonitoredMoment): boolean {
    const { watch } = this.#exploration;
    if (watch?.state === undefined) return true;
    const locals = this.#steps.ids.map((_, i) => cells.localOf(this.#current[i] as number));
    const key = `${locals.join()} ${moment}`;
    try {
      if (!this.#allowed.has(key)) this.#steps.showTo(watch, locals, moment);
    } catch {
      // The run that led here is told later, and then the monitor throws once more.
      forgetBroken();
      return false;
    }
    this.#allowed.add(key);
    return true;
  }

  /** The answer of a search that's past its first states. Undefined if it has to go on. */
  #cutShort(steps: number): Explored | undefined {
    const { firstStates, deepEnough = firstStates === undefined ? undefined : 0 } =
      this.#exploration;
    if (deepEnough !== undefined) {
      if (steps >= deepEnough) return { verdict: 'holds', all: false, ...this.#covered() };
      if (this.#store.size < MAX_STATES && this.#steps.runs < MAX_HANDLERS) return undefined;
    }
    return { verdict: 'not decided', steps, field: this.#steps.mostVaried(), ...this.#covered() };
  }

  /** Starts every process and writes the first state. Returns false if that breaks the guarantee. */
  #begin(cells: InternedCells, row: Int32Array): boolean {
    const rans = this.#steps.ids.map((_, process) => this.#steps.boot(process));
    rans.forEach(({ local }, process) => {
      row[process] = cells.of(local, 0);
    });
    row[this.#budgetAt] = packed(this.#limits);
    for (const { sends, watched } of rans) {
      for (const envelope of sends) {
        const { to } = this.#steps.envelopes[envelope] as { to: number };
        row[to] = cells.add(row[to] as number, envelope);
      }
      if (this.#seen === undefined) continue;
      row[this.#seenAt] = this.#seen.after(row[this.#seenAt] as number, watched);
      if (row[this.#seenAt] === BROKEN) return false;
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

  #violated(path: readonly number[], isEnd = false): ViolatedExploration {
    const covered = this.#covered();
    checkPurity(this.#steps);
    const walk = this.#retell(path);
    const violation = walk.judge(this.#exploration.watch as StateMonitor<unknown>, isEnd);
    if (violation === undefined) throw new RuleBroken(NOT_AGAIN, 'nowhere');
    return { verdict: 'violated', steps: path.length, trace: walk.trace, ...violation, ...covered };
  }

  /** A handler threw. Running the whole path again throws the same error, with a trace. */
  #failed(path: readonly number[]): never {
    checkPurity(this.#steps);
    this.#retell(path);
    throw this.#transitions.errors.get(path.at(-1) as number);
  }

  #retell(path: readonly number[]): PathReplay {
    const play = () => {
      const walk = new PathReplay(this.#steps);
      for (const transition of path) walk.apply(this.#transitions.all[transition] as Transition);
      return walk;
    };
    this.#found?.(play);
    return play();
  }
}

const FIRST_STATES = 500_000;
/** On the way to `deepEnough`. Each of the two takes up to ten seconds and 400 MB. */
const MAX_STATES = 5_000_000;
const MAX_HANDLERS = 300_000;
const NOT_AGAIN =
  'A run broke the guarantee, but not when we repeated it. So a handler depends on something other than its fields, its disk and the event, such as a variable outside the class.';
