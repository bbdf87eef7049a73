import type { ProcessId } from '../simulator/process.ts';
import type { Simulation } from '../simulator/simulation.ts';
import { CODES, type Trace } from '../simulator/trace.ts';
import { drawLength, type Limits, USUAL_TIMER_MS } from './limits.ts';
import type { Draw } from './lists.ts';
import { KINDS, type Strike, type FaultStrategy, type Target } from './nemesis.ts';
import type { DrawnKind } from './plan.ts';

/**
 * Which of the waiting calls are made. A caller that sits a change out, or only reads while another writes, keeps its
 * stale knowledge.
 */
export type CallSelection = 'all' | 'one caller' | 'one method each';

interface AmbushOptions extends Limits {
  readonly draw: Draw;
  /** The processes that are no clients. */
  readonly cluster: readonly ProcessId[];
  /** The steps of an average run. A fault that waits for too many would never come. */
  readonly usualSteps: number;
  /** Judges the step that begins with this entry of the trace. */
  readonly isRare: (first: number) => boolean;
  /** Asks for calls in a stretch of time in which processes may disagree. */
  readonly aim: (selection: CallSelection, fromMs: number, forMs: number) => void;
}

/** A fault that's still to come. */
interface PendingFault extends Omit<Strike, 'ms'> {
  /** Its length, in multiples of the longest timer. */
  readonly scale: number;
  /** It lets so many of its targets pass. */
  skips: number;
}

/**
 * The tactic of a few faults: it provokes a rare step, asks for calls just then, and stops so that they get through.
 * Each run follows one pattern:
 *
 * - `outage`: one fault that outlasts the timers, with calls around its end.
 * - `relapse`: an outage, and a short fault right after a rare step of the recovery.
 * - `overlap`: one process is cut off, and meanwhile others restart or their clocks jump.
 * - `flurry`: short faults of processes and of the network, until there's a rare step.
 */
export class AimedFaults implements FaultStrategy {
  readonly isOver = true;
  readonly #world: Simulation;
  readonly #options: AmbushOptions;
  readonly #pattern: (typeof PATTERNS)[number];
  readonly #blows: PendingFault[];
  /** Whether calls wait for a step that writes to a disk (a decision), and a relapse for one that replies (a promise). */
  readonly #isChoosy: boolean;
  /** A relapse lets so many rare steps pass. Negative if none is to come. */
  #relapseIn: number;
  /** The end of the latest fault. */
  #endMs: number | undefined;
  /** Until then, rare steps are probably those of the aimed calls. */
  #busyMs = -1;
  #longestTimerMs = USUAL_TIMER_MS;

  constructor(world: Simulation, options: AmbushOptions) {
    const { draw } = options;
    this.#world = world;
    this.#options = options;
    this.#pattern = draw.pick(PATTERNS);
    this.#isChoosy = !draw.chance(5);
    this.#relapseIn =
      this.#pattern === 'relapse' ? draw.pick(this.#isChoosy ? [0, 0, 1] : [0, 1, 2, 3, 4]) : -1;
    this.#blows = this.#firstBlows();
  }

  onTimer(ms: number): void {
    this.#longestTimerMs = Math.max(this.#longestTimerMs, ms);
  }

  onStep(first: number): void {
    const { trace, nowMs } = this.#world;
    const { draw, isRare } = this.#options;
    if (!isRare(first) || this.#endMs === undefined) return;
    if (this.#relapseIn >= 0) {
      if (this.#isChoosy && !replies(trace, first)) return;
      if (nowMs <= this.#endMs || this.#relapseIn-- > 0) return;
      // A restart that takes no time shows what the step has failed to store.
      this.#blows.push(
        draw.chance(3) ? this.#blow(KINDS.step, SHORT, 0) : this.#blow(['crash'], [0], 0),
      );
    } else {
      if (this.#pattern === 'outage' && nowMs <= this.#endMs) return;
      if (nowMs <= this.#busyMs) return;
      if (this.#isChoosy ? !writes(trace, first) : !draw.chance(3)) return;
      this.#blows.length = 0;
    }
    const forMs = this.#drawWindow();
    this.#busyMs = nowMs + forMs + this.#longestTimerMs / 4;
    this.#options.aim(draw.pick(CALL_SELECTIONS), nowMs + (draw.chance(3) ? forMs : 0), forMs);
  }

  strike(target: Target, _: number, mayStrike: () => boolean): Strike | undefined {
    const [blow] = this.#blows;
    if (!blow || !KINDS[target].includes(blow.kind) || blow.skips-- > 0) return undefined;
    this.#blows.shift();
    if (!mayStrike()) return undefined;
    const { draw, aim } = this.#options;
    const { nowMs } = this.#world;
    const ms = drawLength(draw, this.#options, blow.scale, this.#longestTimerMs);
    this.#endMs = nowMs + ms;
    if (this.#pattern === 'outage') {
      const forMs = this.#drawWindow();
      if (draw.chance(2)) aim('one caller', nowMs + draw.integer(0, ms >> 1), forMs);
      aim(draw.pick(CALL_SELECTIONS), this.#endMs - forMs / 2, forMs);
    }
    return { ...blow, ms };
  }

  #firstBlows(): PendingFault[] {
    const { draw, cluster, kinds } = this.#options;
    if (this.#pattern === 'flurry') {
      const pair = [this.#kindOf(ON_PROCESS), this.#kindOf(ON_NETWORK)];
      return Array.from({ length: FLURRY }, (_, i) => this.#blow(pair, SHORT, i === 0 ? 12 : 4));
    }
    if (this.#pattern !== 'overlap') return [this.#blow(OUTAGES, LONG, FIRST_TARGETS)];
    const process = draw.pick(cluster);
    // Each of the others may be hit, since any of them could be the one that watches the first.
    const hitOthers = (kind: DrawnKind, scales: readonly number[]) =>
      cluster
        .filter((id) => id !== process && !draw.chance(6))
        .map((id) => ({ ...this.#blow([kind], scales, 0), process: id }));
    const has = (kind: DrawnKind) => kinds.includes(kind) && !draw.chance(4);
    return [
      { ...this.#blow(['partition'], [2, 4], FIRST_TARGETS), process },
      ...(has('crash') ? hitOthers('crash', [0, 0, 0.1]) : []),
      ...(has('clock-step') ? hitOthers('clock-step', LONG) : []),
    ];
  }

  #blow(kinds: readonly DrawnKind[], scales: readonly number[], mostSkips: number): PendingFault {
    const { draw, cluster, usualSteps } = this.#options;
    return {
      kind: this.#kindOf(kinds),
      scale: draw.pick(scales),
      skips: draw.integer(0, Math.min(mostSkips, Math.ceil(usualSteps / 3))),
      // Clients only notice that two sides disagree if they reach both.
      among: cluster.length > 1 && !draw.chance(4) ? cluster : undefined,
    };
  }

  /** One of the wanted kinds, or another if the test allows none of them. */
  #kindOf(wanted: readonly DrawnKind[]): DrawnKind {
    const { draw, kinds } = this.#options;
    const isAllowed = (kind: DrawnKind) => kinds.includes(kind);
    return draw.pick(
      (wanted.some(isAllowed) ? wanted : Object.values(KINDS).flat()).filter(isAllowed),
    );
  }

  #drawWindow(): number {
    const { draw, affordableMs } = this.#options;
    return Math.min(this.#longestTimerMs, affordableMs) * draw.pick(WINDOWS);
  }
}

function writes(trace: Trace, first: number): boolean {
  for (let at = first; at < trace.length; at++)
    if (trace.codeAt(at) === CODES.write || trace.codeAt(at) === CODES.append) return true;
  return false;
}

function replies(trace: Trace, first: number): boolean {
  if (trace.codeAt(first) !== CODES.deliver) return false;
  const sender = trace.whereAt(trace.causeAt(first));
  for (let at = first; at < trace.length; at++)
    if (trace.codeAt(at) === CODES.send && trace.numberAt(at) === sender) return true;
  return false;
}

const PATTERNS = [
  'outage',
  'outage',
  'outage',
  'relapse',
  'relapse',
  'overlap',
  'overlap',
  'overlap',
  'flurry',
] as const;
const CALL_SELECTIONS: readonly CallSelection[] = ['all', 'one method each', 'one method each'];
const OUTAGES: readonly DrawnKind[] = [
  'pause',
  'pause',
  'pause',
  'partition',
  'partition',
  'crash',
  'cut',
];
const ON_PROCESS: readonly DrawnKind[] = ['crash', 'crash-mid-step', 'pause', 'clock-step'];
const ON_NETWORK: readonly DrawnKind[] = [
  'lose',
  'delay',
  'duplicate',
  'cut',
  'partition',
  'hang',
  'gateway',
];
/** An outage begins at one of so many first targets. */
const FIRST_TARGETS = 30;
/** The most faults of a flurry. */
const FLURRY = 30;
// The lengths of faults, and of the windows for calls, in multiples of the longest timer.
const LONG = [4, 6, 8];
const SHORT = [0, 0.1, 0.5, 1, 2];
const WINDOWS = [0.1, 0.2, 0.5];
