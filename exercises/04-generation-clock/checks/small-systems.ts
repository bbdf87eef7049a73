// Model checking: every order of events, in systems that are small enough for that.
import { covered, GRACE_MS, numbered, simulate } from '#harness';
import type { Exploration, Happened, Process, Protocol, Trace } from '#harness';
import { deferredWork } from '../../shared/deferred-work.ts';
import type { Message } from '../generation-clock.ts';
import { calls, cluster, labels, replicas } from './cluster.ts';
import { initial, type State } from './state.ts';

type Judge = Pick<Protocol<Message, string, State>, 'modelChecked' | 'stateMonitor' | 'check'>;
type System = Exploration<Process<Message>, number, 'note' | 'send' | 'deliver' | 'crash'>;

const runs = { label: 'runs', act: calls.runs };
const writes = { label: labels.writes, act: calls.writes };

/** Each search may visit `firstStates` states, which is more than our solution has. */
export const smallSystems = (judge: Judge): readonly System[] => [
  systemOf(judge, 3, { calls: { east: [runs, writes], west: [runs] }, firstStates: 50_000 }),
  systemOf(judge, 3, { calls: { east: [runs], west: [runs] }, crashes: 1, firstStates: 40_000 }),
  systemOf(judge, 2, { calls: { east: [runs, runs] }, crashes: 1, copies: 2, firstStates: 80_000 }),
];

/**
 * `size` replicas and two coordinators. `budgets` has their calls, and how many crashes and copies of messages may
 * happen.
 */
function systemOf(judge: Judge, size: number, budgets: Partial<System>): System {
  const members = replicas.slice(0, size);
  const monitor = judge.stateMonitor(members);
  const next = (state: State, event: Happened, trace?: Trace) => {
    if (event.kind === 'note') covered('a generation had a leader');
    // A counterexample has a whole history, which says what a leader has miscounted.
    if (trace) judge.check(trace, members, judge.modelChecked);
    return monitor(state, event, trace);
  };
  // Only an answer that's held back needs the arrival of its request, and watching arrivals makes more states.
  const arrivals = hasReplicaTimer() ? (['deliver'] as const) : [];
  return {
    ...cluster(size, ['east', 'west']),
    // The search stops after `firstStates` states, but not before it has tried all runs of `deepEnough` steps.
    deepEnough: 9,
    deferredWork,
    ...budgets,
    // `numbered` shows the model checker a number in place of each state.
    watch: { kinds: ['note', 'send', 'crash', ...arrivals], ...numbered(initial(), next) },
  };
}

/** Whether a replica sets a timer in a trial run, in which east campaigns and hands out a value. */
function hasReplicaTimer(): boolean {
  const world = simulate({ ...cluster(1, ['east']), latencyMs: 0 });
  for (const { label, act } of [runs, writes]) world.call('east', label, act).runFor(3 * GRACE_MS);
  return world.trace.all('timer-set').some(({ process }) => process === 'r1');
}
