import type { Fault, FaultPlan } from '../../harness/engine/faults/plan.ts';
import { type TraceData, traceData } from '../../harness/engine/counterexample/trace-data.ts';
import type { ProcessId } from '../../harness/engine/simulator/process.ts';
import { RuleBroken } from '../../harness/engine/simulator/rule-broken.ts';
import { withSettings } from '../../harness/engine/simulator/run-settings.ts';
import { RunStopped } from '../../harness/engine/simulator/event-loop.ts';
import type { Trace, TraceEvent } from '../../harness/engine/simulator/trace.ts';
import { lossesOf } from './losses.ts';
import type { Storyboard } from '../../harness/web/stage/storyboard.ts';

/** A run on a slide. The presenter can change it. Every exercise has its own `Code`. */
export interface Scene<Code = unknown> {
  readonly title: string;
  /** Whose code runs here: the name of its folder in exercises/ and solutions/. */
  readonly exercise: string;
  /** The solution's code. The attendee's may replace it. */
  readonly code: Code;
  /** Where the slider for the latency begins, in ms one way. */
  readonly latencyMs: number;
  /** How long a run is watched, in ms of virtual time. */
  readonly untilMs: number;
  /** Faults at the start. The presenter can remove them. */
  readonly faults: FaultPlan;
  /** The fields of a process that are worth a look while it runs; `disk x` is what the disk has under x. */
  readonly fields: readonly string[];
  /** Makes the text of such a field short enough for its column. */
  readonly short?: (text: string) => string;
  /** Types of messages that would hide the others. */
  readonly hidden: readonly string[];
  /** Sets up the world; it has not run. */
  start(code: Code, setting: WorldSetting): World;
  /** How a run is told on a slide. */
  readonly storyboard: Storyboard;
}

/** The part of a simulation's interface that a scene needs. */
export interface World {
  readonly trace: Trace;
  readonly ids: readonly ProcessId[];
  runFor(ms: number): unknown;
}

/** The settings that a scene passes to `simulate`. */
export interface WorldSetting {
  readonly latencyMs: number;
  readonly faults: FaultPlan;
}

/** The presenter's settings. The same ones give the same run. */
export interface Setting {
  readonly latencyMs: number;
  readonly lossPercent: number;
  /** All faults, except the lost messages. */
  readonly faults: FaultPlan;
}

/** A finished run as plain data, so that it can come from a worker. */
export interface SceneRun {
  readonly data: TraceData;
  /** There are none if the world could not even be set up. */
  readonly events: readonly TraceEvent[];
  /** Why the run ended early, if it did: a step is to do, a rule is broken, a handler threw. */
  readonly trouble: string | undefined;
}

/** The settings of a scene before anybody changes them. */
export function untouched({ latencyMs, faults }: Scene): Setting {
  return { latencyMs, lossPercent: 0, faults };
}

/** Runs a scene from the start. It always returns, even if the code throws or loops. */
export function runScene(scene: Omit<Scene, 'code'>, code: unknown, setting: Setting): SceneRun {
  let trace: Trace | undefined;
  let trouble: string | undefined;
  try {
    const world = build(scene, code, setting);
    trace = world.trace;
    world.runFor(scene.untilMs);
  } catch (error) {
    const isStopped = error instanceof RunStopped;
    if (isStopped) trace = error.trace;
    // A broken rule says by itself who broke it, and where.
    trouble = sentenceOf(isStopped && error.cause instanceof RuleBroken ? error.cause : error);
  }
  if (trace === undefined) return failedRun(trouble);
  return { data: traceData(trace, []), events: trace.events, trouble };
}

/** A run that couldn't begin. */
export function failedRun(trouble: string | undefined): SceneRun {
  return { data: { processes: [], entries: [], marks: [] }, events: [], trouble };
}

function build(
  scene: Omit<Scene, 'code'>,
  code: unknown,
  { latencyMs, lossPercent, faults }: Setting,
): World {
  return withSettings({ remembers: true }, () => {
    const start = (losses: FaultPlan) =>
      scene.start(code, { latencyMs, faults: [...faults, ...losses] });
    const world = start([]);
    return lossPercent === 0 ? world : start(lossesOf(lossPercent, world.ids));
  });
}

/** One sentence is enough for a slide. The terminal says more. */
export function sentenceOf(error: unknown): string {
  const text = error instanceof Error ? error.message : String(error);
  return text.split('\n')[0] as string;
}

/** The first whole ms after a time. A fault that's added there leaves the run up to that time unchanged. */
export function justAfter(ms: number): number {
  return Math.floor(ms) + 1;
}

/** A copy of a crash, a pause or a partition that ends at `atMs`. Undefined if the fault isn't active then. */
export function ended(fault: Fault, atMs: number): Fault | undefined {
  if (!('atMs' in fault) || fault.atMs >= atMs) return undefined;
  const lasts = atMs - fault.atMs;
  switch (fault.kind) {
    case 'crash':
      return (fault.downMs ?? Infinity) > lasts ? { ...fault, downMs: lasts } : undefined;
    case 'pause':
      return fault.forMs > lasts ? { ...fault, forMs: lasts } : undefined;
    case 'partition':
    case 'cut':
      return (fault.forMs ?? Infinity) > lasts ? { ...fault, forMs: lasts } : undefined;
    default:
      return undefined;
  }
}

/** Whether a fault keeps one process down or still, or cuts it off. */
export function concerns(fault: Fault, id: ProcessId, what: 'life' | 'links'): boolean {
  if (what === 'life') {
    return (fault.kind === 'crash' || fault.kind === 'pause') && fault.process === id;
  }
  if (fault.kind === 'cut') return fault.from === id || fault.to === id;
  return fault.kind === 'partition' && fault.groups.some((group) => group.includes(id));
}
