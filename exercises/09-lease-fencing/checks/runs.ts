// Plays what the test file's property generates, and says which situations those runs have to cover.
import {
  cover,
  type FaultPlan,
  percentsOf,
  type Process,
  simulate,
  type Situations,
  type Trace,
  type Violation,
} from '#harness';
import { leaseMs } from '../lease-fencing.ts';
import { cluster, WORKERS, works, type World } from './cluster.ts';
import { type Change, conflicts } from './store.ts';

/** A worker begins a task. If `who` is the store, it answers the next two PUTs with 409 instead. */
interface Task {
  readonly atMs: number;
  readonly who: string;
  readonly forMs: number;
}

export const inWords = ({ atMs, who, forMs }: Task) =>
  who === 'store'
    ? `from ${atMs} ms on, the store says 409 twice`
    : `at ${atMs} ms ${who} begins to work, for ${forMs} ms`;

/** Coverage: each situation, with the percentage of runs that must have it. */
const situations: Situations<Trace> = {
  'a lease was taken over': [5, (trace) => trace.all('note').some(isTakeover)],
};

/** The time at which the faults end. */
export const FAULTS_END_MS = 5_000;
/**
 * The time to finish after the faults. Each worker may have to wait for the two others, each time until a lease runs out.
 */
const CALM_MS = 23 * leaseMs;

/** Three workers, the store and the ledger get through these faults, and then have time to finish. */
export function inCluster(generated: {
  network: FaultPlan;
  machines: FaultPlan;
  tasks: readonly Task[];
}): World {
  const world = simulate<Process<never>>({
    ...cluster(),
    faults: [...generated.network, ...generated.machines],
  });
  for (const { atMs, who, forMs } of generated.tasks) {
    if (who === 'store') world.callAt(atMs, who, 'is busy', conflicts(2));
    else world.callAt(atMs, who, 'wants to work', works(forMs));
  }
  cover(situations, world.runFor(FAULTS_END_MS + CALM_MS).trace);
  return world;
}

/** Each task is done, unless its worker has crashed and forgotten it. */
export function allWorkIsDone({ trace }: World): Violation {
  for (const id of WORKERS) {
    const own = trace.events.filter(({ process }) => process === id);
    // A 'step' is the test's call that gave the worker a task.
    const began = own.findLastIndex(({ kind }) => kind === 'step');
    const ended = own.findLastIndex(
      (event) => event.kind === 'restart' || (event.kind === 'note' && event.text === 'done'),
    );
    if (began > ended) return [`${id} never finished its work.`, own.at(-1)];
  }
}

function isTakeover({ about }: { readonly about?: unknown }): boolean {
  const { lock, before } = about as Partial<Change>;
  return Boolean(lock?.holder && before?.holder) && lock?.holder !== before?.holder;
}

export const covers = percentsOf(situations);
