// Three coordinators at once, on a network with timed faults.
import { cover, GRACE_MS, percentsOf, simulate, within } from '#harness';
import type { FaultPlan, ProcessId, Simulation, Situations, Trace, Violation } from '#harness';
import type { Message } from '../generation-clock.ts';
import { calls, cluster, coordinators, labels, messages, replicas } from './cluster.ts';
import type { GenerationHistory } from './state.ts';

interface Step {
  readonly atMs: number;
  readonly who: ProcessId;
  readonly does: keyof typeof calls;
}

export const inWords = ({ atMs, who, does }: Step) => `at ${atMs} ms ${who} ${does}`;

interface Generated {
  readonly faults: FaultPlan;
  readonly steps: readonly Step[];
}

/** How long the generated part of a run lasts. */
const END_MS = 1_000;
/** The time that east gets for one try to become leader: two round trips, and three steps that may be left to a timer. */
const CAMPAIGN_MS = 40 + 3 * GRACE_MS;

/** Plays the steps with `n` replicas, until the faults are over. */
export function inCluster({ faults, steps }: Generated, n: number): Simulation {
  const ids = [...coordinators, ...replicas.slice(0, n)];
  const world = simulate({ ...cluster(n), messages, faults: within(ids, faults) });
  for (const { atMs, who, does } of steps) world.callAt(atMs, who, labels[does], calls[does]);
  cover(situations, world.runFor(END_MS).trace);
  return world;
}

/** Plays the generated run. Then a minority goes down for good, and east runs twice. */
export function thenEastAlone(generated: Generated, n: number): Simulation {
  const world = inCluster(generated, n);
  for (const id of replicas.slice(Math.floor(n / 2) + 1, n)) world.crash(id);
  // The first try may fail, but its rejects tell east which generation to beat.
  for (let tries = 0; tries < 2; tries++)
    world.call('east', 'runs', calls.runs).runFor(CAMPAIGN_MS);
  return world;
}

/** Liveness: east leads at the end of the run. */
export function eastLeads(trace: Trace, { state }: GenerationHistory): Violation {
  if (state.leaders.some(({ by, isOver }) => by === 'east' && !isOver)) return undefined;
  return [
    "east ran twice and still doesn't lead, although a majority is up and nobody else runs.",
    trace.events.findLast(({ process }) => process === 'east'),
  ];
}

/** Coverage: what has to happen, in at least so many percent of the runs. */
const situations: Situations<Trace> = {
  'a generation had a leader': [60, (trace) => trace.all('note').length > 0],
  'a replica restarted after it had promised': [10, restartedAfterPromise],
};

function restartedAfterPromise(trace: Trace): boolean {
  const promises = trace
    .all('send')
    .filter(({ message }) => (message as Message).type === 'promise');
  return trace
    .all('restart')
    .some(({ process, index }) =>
      promises.some((sent) => sent.process === process && sent.index < index),
    );
}

/** For the `covers` of each guarantee. */
export const covers = percentsOf(situations);
