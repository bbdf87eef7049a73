import { faultNameOf, symptomsFor } from '../simulator/connection-faults.ts';
import type { Machine } from '../simulator/machine.ts';
import type { ProcessId } from '../simulator/process.ts';
import type { Simulation } from '../simulator/simulation.ts';
import { drawGroups } from './fault-plans.ts';
import type { Limits } from './limits.ts';
import type { Draw } from './lists.ts';
import type { DrawnKind, Fault, FaultPlan } from './plan.ts';

export type Target = 'message' | 'step' | 'effect';

/** A fault that a tactic asks for. */
export interface Strike {
  readonly kind: DrawnKind;
  readonly ms: number;
  /** Whom a fault after a step hits. Default: mostly the process that made the step. */
  readonly process?: ProcessId | undefined;
  /** The processes that a partition or a cut may separate. Default: all. */
  readonly among?: readonly ProcessId[] | undefined;
}

/** Decides when a nemesis strikes. `first` is the first entry of a step or a target in the trace. */
export interface FaultStrategy {
  /** Whether the run needn't wait for more faults. */
  readonly isOver: boolean;
  onTimer(ms: number): void;
  onStep(first: number): void;
  /** `mayStrike` has to agree. Ask it last, because a yes begins an outage. */
  strike(target: Target, first: number, mayStrike: () => boolean): Strike | undefined;
}

interface NemesisOptions extends Limits {
  readonly draw: Draw;
}

/** Makes up faults while a run goes on: where its tactic says, and within the test's limits. */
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

  /** `first` is the step's first entry in the trace. */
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

  /** In ms. It begins another outage if the calm after the last one is over. */
  #leftOfOutage(): number {
    const { maxFaultMs } = this.#options;
    const nowMs = Math.ceil(this.#world.nowMs);
    if (this.#outageFromMs === undefined || nowMs > this.#outageFromMs + 2 * maxFaultMs)
      this.#outageFromMs = nowMs;
    return this.#outageFromMs + maxFaultMs - nowMs;
  }
}

/** Delays count thrice, because they alone reorder messages. */
export const KINDS: Readonly<Record<Target, readonly DrawnKind[]>> = {
  message: ['lose', 'duplicate', 'delay', 'delay', 'delay', 'hang', 'gateway'],
  step: ['crash', 'partition', 'cut', 'pause', 'clock-step'],
  effect: ['crash-mid-step'],
};
const NONE: FaultPlan = [];
