// Works out which steps a process can take from a local state, with and without faults, and what each leads to. Each is
// run once (steps.ts), and its outcome is then stored as integers, which the search's inner loop (explore.ts) reads
// directly. `local` is the number of a local state, and `envelope` that of a message.
import type { DiskLoss } from '../simulator/disk.ts';
import { forgetBroken } from '../simulator/running.ts';
import { checkMemory } from '../simulator/runaway.ts';
import type { Budgets, Exploration, UntimedEvent } from './exploration.ts';
import { PairMap } from './pair-map.ts';
import type { MessageInFlight, StepResult, StepRunner, Stimulus } from './steps.ts';
import { doubleCapacity } from '../simulator/event-queue.ts';
import { LOST } from '../simulator/network.ts';
import { NETWORK } from '../simulator/trace.ts';

/** Something that may happen next at one process. */
export type Transition = { readonly process: number } & WithoutProcess;

type WithoutProcess =
  | Stimulus
  | { readonly kind: 'lose'; readonly envelope: number }
  /** A copy of the message arrives, and the message itself is still on its way. */
  | { readonly kind: 'repeat'; readonly envelope: number };

/** The outcome of a transition: local state, messages and watched events by their numbers, or an error. */
type Outcome = Pick<StepResult, 'local' | 'sends' | 'watched'> & { readonly error?: unknown };

export const USUAL_LOSSES: readonly DiskLoss[] = ['nothing', 'unflushed'];
export const BUDGETS = ['loses', 'copies', 'crashes', 'timeouts'] as const;

/**
 * The enabled transitions of each local state, memoized. They're stored as lists in one large array of integers, the
 * `pool`. A list begins with its number of transitions. Each of those takes HEAD integers (its index in `all`, then the
 * fields from TARGET to ENVELOPE below), and two more for each message that it sends: the receiver and the envelope.
 */
export class Transitions {
  readonly all: Transition[] = [];
  /** The errors that transitions threw, by the number of the transition. */
  readonly errors = new Map<number, unknown>();
  pool = new Int32Array(FIRST_CAPACITY);
  readonly #steps: StepRunner;
  readonly #limits: Required<Budgets>;
  readonly #losses: readonly DiskLoss[];
  /**
   * Whether the monitor judges how runs end. If so, even a delivery that changes nothing counts as a transition,
   * because it uses up a message that might have helped later.
   */
  readonly #judgesEnds: boolean;
  /** For each process: whether it may crash. */
  readonly #mayCrash: readonly boolean[];
  /** The memoized results of `on` and `own`. */
  readonly #on = new PairMap();
  readonly #own: number[] = [];
  #top = 0;

  constructor(
    steps: StepRunner,
    limits: Required<Budgets>,
    { losses = USUAL_LOSSES, watch, mayCrash }: Partial<Exploration<never>> = {},
  ) {
    this.#judgesEnds = watch?.end !== undefined;
    this.#steps = steps;
    this.#limits = limits;
    this.#losses = losses;
    this.#mayCrash = steps.ids.map((id) => limits.crashes > 0 && (mayCrash?.includes(id) ?? true));
  }

  /** The place in the pool of the list of what can happen with a message: it arrives, a copy arrives, or it's lost. */
  on(local: number, envelope: number): number {
    const known = this.#on.get(local, envelope);
    if (known >= 0) return known;
    const start = this.#begin();
    const { loses, copies } = this.#limits;
    const outcome = this.#step(local, { kind: 'deliver', envelope }, FREE);
    if (copies > 0 && copies !== Infinity && outcome.local !== FAILED) {
      this.#push(local, { kind: 'repeat', envelope }, outcome, this.price('copies'));
    }
    if (loses > 0) {
      const lost = { local, sends: [], watched: this.#steps.watched([this.#lost(envelope)]) };
      this.#push(local, { kind: 'lose', envelope }, lost, this.price('loses'));
    }
    this.#on.set(local, envelope, start);
    return start;
  }

  /** Tells whether a message changes nothing in a local state, and does nothing that is watched. */
  isIgnored(local: number, envelope: number): boolean {
    // In this order, because working out the list may replace the pool by a larger one.
    const list = this.on(local, envelope);
    return this.pool[list] === 0;
  }

  /** The place in the pool of the list of transitions that need no message: calls, timeouts and crashes. */
  own(local: number): number {
    const known = this.#own[local];
    if (known !== undefined) return known;
    const start = this.#begin();
    for (const call of this.#steps.nextCalls(local))
      this.#step(local, { kind: 'call', call }, FREE);
    for (const timeout of this.#steps.dueTimeouts(local)) {
      if (timeout.isFree) this.#step(local, timeout, FREE);
      else if (this.#limits.timeouts > 0) this.#step(local, timeout, this.price('timeouts'));
    }
    if (this.#crashesIn(local)) {
      // Without unflushed data, all kinds of loss have the same outcome.
      const losses = this.#steps.hasUnflushed(local) ? this.#losses : this.#losses.slice(0, 1);
      for (const loss of losses) this.#step(local, { kind: 'crash', loss }, this.price('crashes'));
    }
    this.#own[local] = start;
    return start;
  }

  /** The timers that were running in some state, and whether each has run out in one. */
  timers(): ReadonlyMap<string, boolean> {
    const all = new Map<string, boolean>();
    for (const { timers } of this.#steps.locals)
      for (const { name } of timers) all.set(name, false);
    for (const each of this.all) if (each.kind === 'timeout') all.set(each.timer, true);
    return all;
  }

  #crashesIn(local: number): boolean {
    return this.#mayCrash[this.#steps.locals[local]?.process as number] === true;
  }

  /** Begins an empty list in the pool, and returns its place. */
  #begin(): number {
    this.#reserve(1);
    this.#list = this.#top++;
    this.pool[this.#list] = 0;
    return this.#list;
  }

  /** Adds a step to the list, and the same step with a crash in the middle if there may be one. */
  #step(local: number, stimulus: Stimulus, cost: number): Outcome {
    const outcome = this.#run(local, stimulus);
    this.#push(local, stimulus, outcome, cost);
    if (!this.#crashesIn(local) || stimulus.kind === 'crash') return outcome;
    const known = new Set<string>();
    for (let after = 1; after < outcome.effects; after++) {
      for (const loss of this.#losses) {
        const crashing = { ...stimulus, crash: { after, loss } };
        const crashed = this.#run(local, crashing);
        const text = `${crashed.local} ${crashed.sends.join()} ${crashed.watched}`;
        if (known.has(text)) continue;
        known.add(text);
        this.#push(local, crashing, crashed, cost + this.price('crashes'));
      }
    }
    return outcome;
  }

  #run(local: number, stimulus: Stimulus): Outcome & { readonly effects: number } {
    checkMemory();
    try {
      return this.#steps.run(local, stimulus);
    } catch (error) {
      forgetBroken();
      return { local: FAILED, sends: [], watched: 0, effects: 0, error };
    }
  }

  #lost(envelope: number): UntimedEvent {
    const { from, to, message } = this.#steps.envelopes[envelope] as MessageInFlight;
    const [sender, receiver] = [this.#steps.ids[from], this.#steps.ids[to]] as [string, string];
    return { kind: 'lose', process: NETWORK, from: sender, to: receiver, message, why: LOST };
  }

  /** What using up one unit of this budget subtracts from the packed budgets. */
  price(budget: keyof Budgets): number {
    return this.#limits[budget] === Infinity ? FREE : 1 << (BUDGET_BITS * BUDGETS.indexOf(budget));
  }

  /** The place of the list that is being written. */
  #list = 0;

  /** Adds a transition to the list, unless it changes nothing: then it needn't happen. */
  #push(from: number, transition: WithoutProcess, outcome: Outcome, cost: number): void {
    const { local, sends, watched, error } = outcome;
    const isUsedUp =
      this.#judgesEnds && (transition.kind === 'deliver' || transition.kind === 'lose');
    const changes = local !== from || sends.length > 0 || isUsedUp;
    if (!changes && watched === 0) return;
    this.#reserve(HEAD + 2 * sends.length);
    const process = this.#steps.processOf(from);
    const number = this.all.push({ process, ...transition }) - 1;
    if (local === FAILED) this.errors.set(number, error);
    const { pool } = this;
    const at = this.#top;
    pool[at] = number;
    pool[at + TARGET] = local;
    pool[at + WATCHED] = watched;
    pool[at + COST] = changes || cost > 0 ? cost : NO_OP;
    pool[at + SENDS] = sends.length;
    pool[at + PROCESS] = process;
    pool[at + ENVELOPE] = 'envelope' in transition ? transition.envelope : -1;
    this.#top += HEAD;
    for (const envelope of sends) {
      pool[this.#top++] = (this.#steps.envelopes[envelope] as MessageInFlight).to;
      pool[this.#top++] = envelope;
    }
    (this.pool[this.#list] as number)++;
  }

  #reserve(size: number): void {
    while (this.#top + size > this.pool.length) this.pool = doubleCapacity(this.pool);
  }
}

/** The fields of a transition, as offsets from its place in the pool. TARGET is the local state after it. */
export const TARGET = 1;
/** The number of the list of events that the monitor sees; 0 if there are none. */
export const WATCHED = 2;
/** What the transition subtracts from the packed budgets, or NO_OP. */
export const COST = 3;
/** How many messages the transition sends. */
export const SENDS = 4;
export const PROCESS = 5;
/** The message that arrives or gets lost; -1 if there's none. */
export const ENVELOPE = 6;
/** The offset at which the sent messages begin. */
export const HEAD = 7;

/** Whether a transition sends something to a process (RECEIVER), or sends a certain message (LETTER). */
export function isSent(
  pool: Int32Array,
  transition: number,
  column: number,
  wanted: number,
): boolean {
  const end = transition + HEAD + 2 * (pool[transition + SENDS] as number);
  for (let at = transition + HEAD + column; at < end; at += 2) if (pool[at] === wanted) return true;
  return false;
}

export const RECEIVER = 0;
export const LETTER = 1;
/** The target of a transition that throws. */
export const FAILED = -1;

/**
 * The budgets are side by side in one number, so that a transition's cost can be subtracted from all at once.
 */
const BUDGET_BITS = 7;
export const MAX_BUDGET = 2 ** (BUDGET_BITS - 1) - 1;
const FREE = 0;
/** The cost of a transition that only the monitor notices. */
export const NO_OP = -1;
/**
 * The bit above each budget. It's set before a subtraction, and gone afterwards if the budget was too
 * small.
 */
export const GUARDS = BUDGETS.reduce(
  (bits, _, i) => bits | (1 << (BUDGET_BITS * i + BUDGET_BITS - 1)),
  0,
);

/** Packs all budgets into one number. An unlimited one is stored as 0, since nothing is ever subtracted from it. */
export function packBudgets(limits: Required<Budgets>): number {
  return BUDGETS.reduce((bits, budget, i) => {
    const limit = limits[budget] === Infinity ? 0 : limits[budget];
    return bits | (limit << (BUDGET_BITS * i));
  }, 0);
}

const FIRST_CAPACITY = 1 << 12;
