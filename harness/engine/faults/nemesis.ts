// A nemesis (Jepsen's word) injects faults while a run goes on, so it can react to what the code under test does.
// storm.ts shows it every message, step and effect (a send or a disk operation). For each, it asks a `FaultStrategy`
// whether to strike, and turns a yes into the concrete faults of plan.ts. The strategies are in habits.ts,
// aimed-faults.ts and bare-majorities.ts.
import { faultNameOf, symptomsFor } from '../simulator/connection-faults.ts';
import type { Machine } from '../simulator/machine.ts';
import type { ProcessId } from '../simulator/process.ts';
import type { Simulation } from '../simulator/simulation.ts';
import { drawGroups } from './fault-plans.ts';
import type { Limits } from './limits.ts';
import type { Draw } from './lists.ts';
import type { DrawnKind, Fault, FaultPlan } from './plan.ts';

/**
 * What a fault can hit: a message that's being sent, a step that has just ended, or an effect in the middle of a step.
 */
export type Target = 'message' | 'step' | 'effect';

/** A fault that a strategy asks for. The nemesis fills in the details. */
export interface Strike {
  readonly kind: DrawnKind;
  /** How long the fault lasts, or by how much it delays a message or moves a clock. */
  readonly ms: number;
  /** The process that a fault after a step hits. Default: usually the one that made the step. */
  readonly process?: ProcessId | undefined;
  /** The processes that a partition or a cut may separate. Default: all. */
  readonly among?: readonly ProcessId[] | undefined;
}

/** Decides when a nemesis strikes. `first` is the index in the trace at which the step or the target begins. */
export interface FaultStrategy {
  /** Whether the run needn't wait for more faults. */
  readonly isOver: boolean;
  /** Hears the length of each timer that the code sets, so that faults can be made to outlast it. */
  onTimer(ms: number): void;
  onStep(first: number): void;
  /**
   * Returns the fault for this target, if any. `mayStrike` has to agree, and tells whether the limit on outages allows
   * a fault now. Ask it last, because a yes begins an outage.
   */
  strike(target: Target, first: number, mayStrike: () => boolean): Strike | undefined;
}

interface NemesisOptions extends Limits {
  readonly draw: Draw;
}

/**
 * Makes up faults where its strategy says, within the test's limits. Each `on…` method returns the faults to inject.
 */
export class Nemesis {
  readonly tactic: FaultStrategy;
  readonly #world: Simulation;
  readonly #options: NemesisOptions;
  #outageFromMs: number | undefined;

  constructor(world: Simulation, options: NemesisOptions, tactic: FaultStrategy) {
    this.tactic = tactic;
    this.#world = world;
    this.#options = options;
  }

  /** `sent` is the index of the send in the trace, and `nth` the message's number on its link. */
  onSend(sent: number, nth: number): FaultPlan {
    const { trace, ids } = this.#world;
    const hit = this.#strike('message', sent);
    if (hit === undefined) return NONE;
    const message = {
      from: ids[trace.whereAt(sent)] as ProcessId,
      to: ids[trace.numberAt(sent)] as ProcessId,
      nth,
    };
    if (hit.kind === 'delay') return [{ kind: 'delay', ...message, byMs: hit.ms }];
    if (hit.kind === 'duplicate') return [{ kind: 'duplicate', ...message, afterMs: hit.ms }];
    if (hit.kind === 'lose') return [{ kind: 'lose', ...message }];
    const symptoms = symptomsFor(trace.dataAt(sent)).filter((it) => faultNameOf(it) === hit.kind);
    if (symptoms.length === 0) return NONE;
    return [{ kind: 'lose', ...message, symptom: this.#options.draw.pick(symptoms) }];
  }

  onEffect({ id: process, effects }: Machine): FaultPlan {
    const hit = this.#strike('effect', this.#world.trace.length - 1);
    return hit
      ? this.#crash({ kind: 'crash-mid-step', process, afterEffect: effects, downMs: hit.ms })
      : NONE;
  }

  /** Called after a step. `first` is the step's first entry in the trace. */
  onStep(first: number): FaultPlan {
    const { trace, ids, nowMs } = this.#world;
    const { draw } = this.#options;
    const actor = ids[trace.whereAt(first)];
    if (actor === undefined) return NONE;
    const { up, paused } = this.#world.machine(actor);
    this.tactic.onStep(first);
    const hit = up && !paused && this.#strike('step', first);
    if (!hit) return NONE;
    const { kind, ms, among = ids } = hit;
    const atMs = Math.ceil(nowMs);
    if (kind === 'database-restart') {
      const database = draw.pick(this.#options.databases);
      return [{ kind: 'crash', process: database, atMs, downMs: ms, isOrderly: true }];
    }
    const process = hit.process ?? (draw.chance(8) ? draw.pick(ids) : actor);
    if (kind === 'pause') return [{ kind, process, atMs, forMs: ms }];
    if (kind === 'clock-step') return [{ kind, process, atMs, byMs: draw.chance(2) ? ms : -ms }];
    if (kind === 'crash') return this.#crash({ kind, process, atMs, downMs: ms });
    const others = among.filter((id) => id !== process);
    const other = draw.pick(others);
    const link = draw.chance(2) ? { from: process, to: other } : { from: other, to: process };
    if (kind === 'cut') return [{ kind, ...link, atMs, forMs: ms }];
    const groups = draw.chance(3) ? drawGroups(among, link, draw) : [[process], others];
    return [{ kind: 'partition', groups, atMs, forMs: ms }];
  }

  /**
   * Completes a crash with a restart: it may become permanent, and may lose data. Empty if the process mustn't crash.
   */
  #crash(passing: Extract<Fault, { kind: `crash${string}` }>): FaultPlan {
    const { draw, mayCrash, mayStayDown } = this.#options;
    const { process } = passing;
    if (!mayCrash.includes(process)) return NONE;
    const { downMs: _, ...lasting } = passing;
    const fault = mayStayDown.includes(process) && draw.chance(2) ? lasting : passing;
    const crash = this.#world.machine(process).crashes + 1;
    const loss = draw.pick(['unflushed', 'unflushed', 'torn-tail', undefined] as const);
    return loss ? [fault, { kind: 'disk-loss', process, crash, loss }] : [fault];
  }

  #strike(target: Target, first: number): Strike | undefined {
    const hit = this.tactic.strike(target, first, this.#mayStrike);
    return hit && { ...hit, ms: Math.min(hit.ms, this.#leftOfOutage()) };
  }

  readonly #mayStrike = () => this.#leftOfOutage() > 0;

  /**
   * The ms for which the current outage may still last. Begins another outage if the calm after the last one is over.
   */
  #leftOfOutage(): number {
    const { maxFaultMs } = this.#options;
    const nowMs = Math.ceil(this.#world.nowMs);
    if (this.#outageFromMs === undefined || nowMs > this.#outageFromMs + 2 * maxFaultMs)
      this.#outageFromMs = nowMs;
    return this.#outageFromMs + maxFaultMs - nowMs;
  }
}

/** The kinds of faults that can hit each target. Delays are listed three times, because they alone reorder messages. */
export const KINDS: Readonly<Record<Target, readonly DrawnKind[]>> = {
  message: ['lose', 'duplicate', 'delay', 'delay', 'delay', 'hang', 'gateway'],
  step: ['crash', 'partition', 'cut', 'pause', 'clock-step', 'database-restart'],
  effect: ['crash-mid-step'],
};
const NONE: FaultPlan = [];
