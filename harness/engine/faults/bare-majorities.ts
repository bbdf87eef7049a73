// Chooses the faults of a "quorum storm": a random run that tests whether a replicated system is right when its quorums
// overlap as little as they can. nemesis.ts asks this strategy about every step, message and effect. A broadcast, here,
// is whatever one step sends to the replicas.
import type { ProcessId } from '../simulator/process.ts';
import type { Simulation } from '../simulator/simulation.ts';
import { type Limits, USUAL_TIMER_MS } from './limits.ts';
import type { Draw } from './lists.ts';
import type { Strike, FaultStrategy, Target } from './nemesis.ts';
import type { FaultKind } from './plan.ts';

interface BareMajorityOptions extends Limits {
  readonly draw: Draw;
  readonly replicas: readonly ProcessId[];
}

/**
 * Lets each broadcast reach only a bare majority of the replicas in time, and sometimes even fewer.
 *
 * A replicated system hides one replica's mistake as long as the others hear everything, so a few scattered faults
 * rarely show it. Bare majorities often share just one replica, and then all depends on what that replica knows.
 */
export class BareMajorities implements FaultStrategy {
  readonly #world: Simulation;
  readonly #options: BareMajorityOptions;
  /**
   * Whether a sender tends to keep its majority, as in a network partition. Otherwise each broadcast gets a new one.
   */
  readonly #keepsMajorities: boolean;
  /**
   * One more kind of fault that this run has, if any. Too many kinds at once would keep the run from getting anywhere.
   */
  readonly #extra: FaultKind | undefined;
  /** For each sender: the replicas in its latest majority, apart from itself. */
  readonly #majorities = new Map<ProcessId, readonly ProcessId[]>();
  /** The latest broadcast: the index of its step in the trace, and the replicas that it reaches in time. */
  #broadcast = { step: -1, reached: [] as readonly ProcessId[] };
  #longestTimerMs = USUAL_TIMER_MS;
  #steps = 0;

  constructor(world: Simulation, options: BareMajorityOptions) {
    this.#world = world;
    this.#options = options;
    this.#keepsMajorities = options.draw.chance(3);
    this.#extra = options.draw.pick([undefined, 'duplicate', 'delay', 'crash']);
  }

  get isOver(): boolean {
    return this.#steps > MAX_STEPS;
  }

  onTimer(ms: number): void {
    this.#longestTimerMs = Math.max(this.#longestTimerMs, ms);
  }

  onStep(): void {
    this.#steps++;
  }

  strike(target: Target, first: number, mayStrike: () => boolean): Strike | undefined {
    const wanted = this.isOver ? undefined : this.#chooseFault(target, first);
    return wanted && this.#options.kinds.includes(wanted.kind) && mayStrike() ? wanted : undefined;
  }

  #chooseFault(target: Target, first: number): Strike | undefined {
    const { draw, kinds } = this.#options;
    const extra = this.#extra;
    if (target !== 'message') {
      // A restart that takes no time shows what a process has failed to store.
      const kind = target === 'step' ? 'crash' : 'crash-mid-step';
      return extra === 'crash' && draw.chance(ONE_CRASH_IN[target]) ? { kind, ms: 0 } : undefined;
    }
    if (this.#isLeftOut(first)) {
      const isLate = !kinds.includes('lose') || (!this.#keepsMajorities && draw.chance(2));
      return isLate && kinds.includes('delay') ? this.#late('delay') : { kind: 'lose', ms: 0 };
    }
    return extra && extra !== 'crash' && draw.chance(3) ? this.#late(extra) : undefined;
  }

  /**
   * A delay or a duplicate, timed so that the message may arrive in the protocol's next round, or the one after that.
   */
  #late(kind: FaultKind): Strike {
    const { draw } = this.#options;
    return { kind, ms: draw.integer(1, Math.ceil(this.#longestTimerMs * draw.pick([0.5, 1, 2]))) };
  }

  /**
   * Whether the message that was sent at this index of the trace goes to a replica that its broadcast doesn't reach.
   */
  #isLeftOut(sent: number): boolean {
    const { trace, ids } = this.#world;
    const to = ids[trace.numberAt(sent)] as ProcessId;
    if (!this.#options.replicas.includes(to)) return false;
    const step = trace.causeAt(sent);
    if (step !== this.#broadcast.step)
      this.#broadcast = { step, reached: this.#drawReached(ids[trace.whereAt(sent)] as ProcessId) };
    return !this.#broadcast.reached.includes(to);
  }

  /** Draws the replicas that a broadcast reaches: a bare majority, or one time in four, one replica less. */
  #drawReached(sender: ProcessId): readonly ProcessId[] {
    const { draw, replicas } = this.#options;
    const kept = this.#keepsMajorities && !draw.chance(8) && this.#majorities.get(sender);
    // A sender that is a replica always belongs to its own majority.
    const majority = [...(kept || replicas.filter((id) => id !== sender))];
    const size = Math.floor(replicas.length / 2) + (replicas.includes(sender) ? 0 : 1);
    while (majority.length > size) majority.splice(draw.integer(0, majority.length - 1), 1);
    this.#majorities.set(sender, majority);
    return draw.chance(4) ? majority.toSpliced(draw.integer(0, size - 1), 1) : majority;
  }
}

/** The faults end after this many steps, which is about eight rounds of a consensus protocol with five replicas. */
const MAX_STEPS = 100;
/** A crash hits one in this many steps or effects. It's rarer for effects, because each step has several. */
const ONE_CRASH_IN = { step: 6, effect: 30 };
