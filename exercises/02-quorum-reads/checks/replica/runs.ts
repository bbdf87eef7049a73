// The generated runs of one replica, and the situations that they have to reach so that a pass means something.
import { cover, percentsOf, type Situations, type Trace } from '#harness';
import { isAbove } from '../../../shared/versions.ts';
import { playSteps, type ReplicaRun } from './one-replica.ts';
import { storesTo } from './obligations.ts';
import { FALSY, type Step } from './step.ts';

/** The `run` of a property: plays the steps, and counts the situations that they reach. */
export function onOneReplica({ steps }: { readonly steps: readonly Step[] }): ReplicaRun {
  const run = playSteps(steps);
  cover(situations, run.trace);
  return run;
}

/** Each has the least percentage of runs that must reach it, and its test. */
const situations: Situations<Trace> = {
  'an older version arrived after a newer one': [
    30,
    (trace) => {
      const sent = storesTo(trace);
      return sent.some((a, i) =>
        sent.slice(i).some((b) => a.key === b.key && isAbove(a.version, b.version)),
      );
    },
  ],
  'a replica was sent 0, the empty text, false or null': [
    30,
    (trace) => storesTo(trace).some(({ value }) => FALSY.includes(value)),
  ],
  'many different keys arrived at once': [
    10,
    (trace) => new Set(storesTo(trace).map(({ key }) => key)).size > 10,
  ],
};

export const replicaCovers = percentsOf(situations);
