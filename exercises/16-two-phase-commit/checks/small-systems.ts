// Model checking: every order of events, in a cluster that's small enough for that.
import { covered, type Exploration } from '#harness';
import { deferredWork } from '../../shared/deferred-work.ts';
import { cluster, participants, type Server } from './cluster.ts';
import { type CommitProtocol, initial, type State } from './state.ts';

type Small = Exploration<Server, State, 'send' | 'note'>;

/** A model with two participants. The calls happen at any moment, in their order. */
export function small(
  protocol: CommitProtocol,
  calls: Small['calls'],
  budgets: Partial<Small>,
): Small {
  const ids = participants.slice(0, 2);
  const judge = protocol.stateMonitor(ids);
  return {
    ...cluster(ids),
    calls: calls ?? {},
    // The search stops after `firstStates` states, but not before it has tried all runs of `deepEnough` steps.
    firstStates: 30_000,
    deepEnough: 8,
    deferredWork,
    ...budgets,
    watch: {
      kinds: ['send', 'note'],
      start: initial(),
      next: (state, event, trace) => {
        const now = judge(state, event, trace);
        // Only a note can show a call of `finish`.
        for (const { does, what } of event.kind === 'note' ? Object.values(now).flat() : [])
          if (does === 'finishes') covered(`a participant ${what}s`);
        return now;
      },
    },
  };
}
