// Runs with real timers, in which clients make requests before, during and after a network partition (the cut).
import {
  cover,
  type Fault,
  type FaultPlan,
  percentsOf,
  type ProcessId,
  simulate,
  type Situations,
  within,
} from '#harness';
import type { Mode } from '../cap-lab.ts';
import { type AnyProcess, cluster, NODES, request } from './cluster.ts';
import { historyIn } from './history.ts';
import { hasMajority, type PlayedRun } from './observations.ts';
import { report, type Report, type Run } from './report.ts';

export interface TimedRequest {
  readonly atMs: number;
  readonly node: ProcessId;
  readonly op: 'read' | 'write';
  /** What it writes. Default: any value, and most of them twice. */
  readonly value?: string;
}

/** Plays these requests in one mode, with the partition that `run` describes, and any further faults. */
export function playRequests(
  run: Omit<Run, 'failed'>,
  asked: readonly TimedRequest[],
  latencyMs: number | readonly [number, number] = 10,
  faults: FaultPlan = [],
): PlayedRun {
  const { mode, sides, cutAtMs: atMs, healedAtMs } = run;
  const nodes = NODES.filter((id) => sides.flat().includes(id));
  const cut: Fault = { kind: 'partition', groups: sides, atMs, forMs: healedAtMs - atMs };
  const world = simulate<AnyProcess>({
    ...cluster(nodes, latencyMs),
    faults: [...(sides.length > 1 ? [cut] : []), ...faults],
  });
  for (const [i, { atMs, node, op, value = VALUES[i % VALUES.length] }] of asked.entries()) {
    const { label, act } = request(mode, op === 'read' ? undefined : value);
    // Two operations of a node at the same time would have no order.
    const first = asked.findIndex((each) => each.node === node && each.atMs === atMs);
    if (first === i && nodes.includes(node)) world.callAt(atMs, node, label, act);
  }
  const lastMs = Math.max(0, ...asked.map((each) => each.atMs));
  const { trace } = world.runFor(Math.max(UNTIL_MS, lastMs + APART_MS));
  const failed = [...new Set(trace.all('crash').map(({ process }) => process))];
  return { trace, run: { ...run, failed } };
}

/** How long a run lasts, unless its requests go on for longer. */
export const UNTIL_MS = 2_600;
/** What requests write, by their place in the list: falsy values, and values that come twice. */
const VALUES = [0, 'a', '', 'a', false, 'b', null, 'b'] as const;

// ── Random runs ──────────────────────────────────────────────────────────────────────────────────

const CUT_MS = 500;
/** From here to the end of the cut, there are no generated requests, so that `duringCut` can add two of its own. */
const QUIET_FROM_MS = 1_000;
const HEALED_MS = 1_700;
export const USUAL_CUT = { sides: [['n1'], ['n2', 'n3']] };

/** Maps a generated time to one that skips the quiet part of the cut. */
export const outsideQuiet = (ms: number): number =>
  ms < QUIET_FROM_MS ? ms : ms + HEALED_MS - QUIET_FROM_MS;

interface Generated {
  readonly faults?: FaultPlan;
  readonly cut: readonly Pick<Run, 'sides'>[];
  readonly requests: readonly TimedRequest[];
}

/** More than an operation may take, so the one before has ended. */
export const APART_MS = 220;

/**
 * The network is cut from 500 to 1,700 ms. When it's quiet, a node on one side writes a new value, and then one on
 * another side reads. No mode can both answer these two and be linearizable.
 */
export function duringCut(generated: Generated, mode: Mode): PlayedRun {
  const {
    faults = [],
    cut: [{ sides } = USUAL_CUT],
    requests,
  } = generated;
  const plan = within(sides.flat(), faults);
  const down = plan.flatMap((fault) => (fault.kind === 'crash' ? [fault.process] : []));
  // From each side, one node that doesn't crash.
  const up = sides.flatMap((side) => side.find((id) => !down.includes(id)) ?? []);
  const last = up.slice(0, 2).map((node, i): TimedRequest => {
    return {
      atMs: QUIET_FROM_MS + APART_MS * (i + 1),
      node,
      op: i === 0 ? 'write' : 'read',
      value: 'new',
    };
  });
  const run = { mode, sides, cutAtMs: CUT_MS, healedAtMs: HEALED_MS };
  return playRequests(run, [...requests, ...last], [1, 15], plan);
}

/** Plays `duringCut` without further faults, and counts the run towards the coverage of `answers-again`. */
export function duringCutWithoutFaults(
  { cut, requests }: Omit<Generated, 'faults'>,
  mode: Mode,
): PlayedRun {
  const played = duringCut({ cut, requests }, mode);
  cover(RESPONSE_SITUATIONS, played);
  return played;
}

/** Measures a run, and counts it towards the coverage of `cap`. */
export function reportOn({ trace, run }: PlayedRun): Report {
  const told = report(historyIn(trace), run);
  cover(CAP_SITUATIONS, told);
  return told;
}

// Each situation has the least percentage of runs that must reach it, so that a pass means something.

export const RESPONSE_SITUATIONS: Situations<PlayedRun> = {
  'a majority responded while another node was cut off': [
    10,
    ({ run }) => run.sides.some(([id = '']) => hasMajority(id, run)),
  ],
};

const CAP_SITUATIONS: Situations<Report> = {
  'a run was available, and not linearizable': [40, (it) => it.available && !it.linearizable],
  'a run was linearizable, and not available': [40, (it) => it.linearizable && !it.available],
};

/** For the `covers` of each guarantee. */
export const covers = {
  responses: percentsOf(RESPONSE_SITUATIONS),
  cap: percentsOf(CAP_SITUATIONS),
};
