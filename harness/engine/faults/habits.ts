import type { Simulation } from '../simulator/simulation.ts';
import { drawLength, type Limits, USUAL_TIMER_MS } from './limits.ts';
import type { Draw } from './lists.ts';
import { KINDS, type Strike, type FaultStrategy, type Target } from './nemesis.ts';
import type { DrawnKind } from './plan.ts';
import { mixed, shapeOf, shapeOfEntries } from './shape.ts';

interface HabitOptions extends Limits {
  readonly draw: Draw;
  /** It strikes from this time on. */
  readonly fromMs: number;
  /** And for so many steps. */
  readonly steps: number;
  /** Whether half of its faults are as long as they may be. That's for deadlines which the code compares with its clock, so no timer shows them. */
  readonly isDeep: boolean;
}

/** What happens to events of one shape. */
interface Habit {
  readonly kind: DrawnKind;
  readonly oneIn: number;
  /** The length of its faults, in multiples of a timer. */
  readonly scale: number;
  timesLeft: number;
}

/**
 * The tactic of many faults. It sorts steps, messages and effects by their shape, and some shapes get
 * a habit, such as "whoever does this crashes for two timeouts". So a rare step is as likely a target as a heartbeat,
 * and the same bad luck strikes again.
 */
export class Habits implements FaultStrategy {
  readonly #world: Simulation;
  readonly #options: HabitOptions;
  /** The kinds of faults for each kind of target. A run has only some (swarm testing). */
  readonly #kinds: Readonly<Record<Target, readonly DrawnKind[]>>;
  readonly #rarity: number;
  readonly #scales: readonly number[];
  readonly #habits = new Map<number, Habit | undefined>();
  /** The lengths of the code's timers, one for each order of magnitude. */
  readonly #timers = new Map<number, number>();
  #steps = 0;
  #faults = 0;

  constructor(world: Simulation, options: HabitOptions) {
    const { draw, kinds } = options;
    const allowed = Object.values(KINDS)
      .flat()
      .filter((kind) => kinds.includes(kind));
    const length = allowed.length === 0 ? 0 : draw.pick([1, 2, 2, 3, 6]);
    const chosen = Array.from({ length }, () => draw.pick(allowed));
    const some = (target: Target) => chosen.filter((kind) => KINDS[target].includes(kind));
    this.#world = world;
    this.#options = options;
    this.#kinds = { message: some('message'), step: some('step'), effect: some('effect') };
    this.#rarity = draw.pick([1, 2, 2, 4]);
    this.#scales = options.isDeep ? [2, Infinity] : SCALES.slice(0, draw.integer(3, SCALES.length));
  }

  get isOver(): boolean {
    return this.#faults >= MAX_FAULTS || this.#steps > this.#options.steps;
  }

  onTimer(ms: number): void {
    if (ms >= MIN_TIMER_MS) this.#timers.set(Math.floor(Math.clz32(ms) / 3), ms);
  }

  onStep(): void {
    if (this.#world.nowMs >= this.#options.fromMs) this.#steps++;
  }

  strike(target: Target, first: number, mayStrike: () => boolean): Strike | undefined {
    const { draw, fromMs } = this.#options;
    const kinds = this.#kinds[target];
    if (kinds.length === 0 || this.isOver || this.#world.nowMs < fromMs) return undefined;
    const shape = mixed(shapeOf(target), shapeOfEntries(this.#world.trace, first));
    if (!this.#habits.has(shape))
      this.#habits.set(shape, draw.chance(this.#rarity) ? this.#newHabit(kinds) : undefined);
    const habit = this.#habits.get(shape);
    if (!habit?.timesLeft || !draw.chance(habit.oneIn) || !mayStrike()) return undefined;
    habit.timesLeft--;
    this.#faults++;
    const timers = [USUAL_TIMER_MS, ...this.#timers.values()];
    const timerMs = draw.chance(3) ? draw.pick(timers) : Math.max(...timers);
    return { kind: habit.kind, ms: drawLength(draw, this.#options, habit.scale, timerMs) };
  }

  #newHabit(kinds: readonly DrawnKind[]): Habit {
    const { draw } = this.#options;
    return {
      kind: draw.pick(kinds),
      oneIn: draw.pick([1, 1, 2, 4, 16]),
      scale: draw.pick(this.#scales),
      timesLeft: draw.pick([1, 2, 3, 3, 6, 10]),
    };
  }
}

const SCALES = [0.1, 2, 2, 4, 0.02, 0.3, 8, 32, 128];
/** A shorter one is no timeout, because a round trip takes that long. */
const MIN_TIMER_MS = 20;
const MAX_FAULTS = 50;
