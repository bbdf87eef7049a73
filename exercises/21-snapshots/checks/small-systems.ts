// Model checking: every order of events, in systems that are small enough for that.
import { covered, numbered } from '#harness';
import type { Call, Exploration, Happened, ProcessId, Trace } from '#harness';
import { deferredWork } from '../../shared/deferred-work.ts';
import type { Message, RaftServer } from '../snapshots.ts';
import { heartbeat, servers, serverWith, write } from './cluster.ts';
import { initial, type State } from './state.ts';

type Monitor = (state: State, event: Happened, trace?: Trace) => State;
type Step = Call<RaftServer>;

/** A situation that the search has to reach. Otherwise a green result wouldn't mean much. */
export const SNAPSHOT_SENT = 'a leader sent a snapshot';

/** A leader appends so many entries, and sends a heartbeat to these followers. */
export const writes = (count: number, ...to: ProcessId[]): Step => ({
  label: `writes ${count}`,
  act(server) {
    write(server, count);
    heartbeat(server, to);
  },
});
export const sendsTo = (...to: ProcessId[]): Step => ({ ...writes(0, ...to), label: 'heartbeat' });
export const compacts: Step = { label: 'compacts', act: (server) => server.compact() };
export const timesOut: Step = { label: 'times out', act: (server) => server.campaign() };

/** The kinds of trace entries that the invariants need here. */
const KINDS = ['note', 'send', 'write', 'flush', 'crash', 'forgot'] as const;
type Small = Exploration<RaftServer, number, (typeof KINDS)[number]>;

/** The exercise's number of steps. So these servers run all of the attendee's code. */
const ALL_STEPS = 4;

/** Three servers, of which s1 leads. Each server's calls come in their order, at any moment. */
export function threeServers(monitor: Monitor, system: Partial<Small>): Small {
  const next: Monitor = (state, event, trace) => {
    if ((event.message as Message | undefined)?.type === 'InstallSnapshot') covered(SNAPSHOT_SENT);
    return monitor(state, event, trace);
  };
  return {
    processes: Object.fromEntries(servers.map((id) => [id, serverWith(ALL_STEPS)])),
    timeouts: 1,
    deferredWork,
    // The search stops after `firstStates` states, but not before it has tried all runs of `deepEnough` steps.
    firstStates: 50_000,
    deepEnough: 14,
    ...system,
    watch: { kinds: KINDS, ...numbered(initial(servers), next) },
  };
}
