// Model checking: every order of events, in clusters that are small enough for that.
import { smallElection } from '../../shared/election/cluster.ts';
import { isDeferred, withShortTimersAtOnce } from '../../shared/election/short-timers.ts';
import { RaftServer } from '../election-stall-lab.ts';
import type { Raft } from './protocols.ts';
import { initial } from './state.ts';

/**
 * Only the election timer and deferred work run here, because further heartbeats bring nothing new and use up the budget.
 * The clock stands still, so a server that has heard its leader goes on ignoring candidates.
 */
class ElectionOnlyServer extends RaftServer {
  protected override now(): number {
    return 0;
  }

  protected override setTimer(timer: string, ms: number): void {
    if (timer === 'election' || isDeferred(timer, ms)) super.setTimer(timer, ms);
  }
}

/**
 * A cluster with these logs, for model checking. It begins in term 3, and some run has to reach a win in `lastTerm`. The
 * search stops after `firstStates` states, but not before it has tried all runs of `deepEnough` steps.
 */
export function small(raft: Raft, logs: Readonly<Record<string, readonly number[]>>) {
  // `nothing` is the invariants' first state. `after` judges an event, and returns their next state.
  const invariants = { nothing: initial(), after: raft.stateMonitor(Object.keys(logs)) };
  const of = (Server: typeof RaftServer) =>
    smallElection(Server, logs, invariants, { lastTerm: 4 });
  return {
    ...of(withShortTimersAtOnce(ElectionOnlyServer)),
    deferredWork: { isDeferred, processes: of(ElectionOnlyServer).processes },
    deepEnough: 8,
    firstStates: 700_000,
  };
}
