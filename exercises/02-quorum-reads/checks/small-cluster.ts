// For model checking: clusters that are small enough to try every order of events.
import {
  type Call,
  covered,
  endingIn,
  type Exploration,
  type Happened,
  type Trace,
} from '#harness';
import { deferredWork } from '../../shared/deferred-work.ts';
import { isDone } from '../../shared/client-operations.ts';
import type { Quorum, QuorumPast } from '../../shared/quorum-invariants.ts';
import { Client, Replica } from '../quorum-reads.ts';
import { beginRequest } from './cluster.ts';
import type { ClientMonitor } from './observations.ts';

type System = Exploration<Replica | Client, QuorumPast | undefined, 'note' | 'send' | 'crash'>;

/**
 * The replicas of a quorum, and clients with these scripts: `wr` is a write, and then a read. Only the test file's
 * invariants judge it.
 */
export function smallCluster(
  invariants: ClientMonitor,
  quorum: Quorum,
  scripts: Readonly<Record<string, string>>,
  limits: Partial<System> = {},
): System {
  const ids = Object.keys(scripts);
  return {
    processes: Object.fromEntries(quorum.replicas.map((id) => [id, Replica])),
    clients: Object.fromEntries(ids.map((id) => [id, observedClient()])),
    calls: Object.fromEntries(
      ids.map((id) => [id, [nextOperationCall(id, scripts[id] ?? '', quorum)]]),
    ),
    // The search stops after `firstStates` states, but not before it has tried all runs of `deepEnough` steps. An attempt
    // that keeps or sends more than our solution has more states.
    deepEnough: 8,
    firstStates: 100_000,
    deferredWork,
    ...limits,
    watch: {
      kinds: ['note', 'send', 'crash'],
      start: invariants.nothing,
      next: (past, event: Happened, trace) => {
        const isCrash = event.kind === 'crash';
        // Clients don't crash in this exercise. If one does, the past becomes undefined, and the run isn't judged.
        if (past === undefined || (isCrash && ids.includes(event.process))) return undefined;
        if (isCrash) covered('a replica crashed');
        // The search leaves out the replies, because they multiply the states. The run that we show has them.
        const known = trace === undefined ? past : withReplies(invariants, past, event, trace);
        const now = invariants.after(known, event, trace, ['versions', 'pending', 'fresh']);
        const open = now.operations.filter(({ end }) => end === undefined);
        if (new Set(open.map(({ op }) => op)).size > 1) covered('a read overlapped a write');
        if (now.operations.some(isDone)) covered('a write was done');
        return now;
      },
    },
  };
}

/** The past with the replies that arrived since this process last did something that we watch. */
function withReplies(
  invariants: ClientMonitor,
  past: QuorumPast,
  { process, index = 0 }: Happened,
  trace: Trace,
): QuorumPast {
  const own = trace.events.slice(0, index).filter((each) => each.process === process);
  return own
    .slice(own.findLastIndex(({ kind }) => kind === 'note' || kind === 'send') + 1)
    .filter(({ kind }) => kind === 'deliver')
    .reduce((now, reply) => invariants.after(now, reply, trace, ['versions']), past);
}

/** The attempt's client with ghost variables, so that the search needs none of its fields to know how far it has got. */
function observedClient() {
  return class extends Client {
    'ghost begun' = 0;
    'ghost isBusy' = false;

    override note(text: string, about?: unknown): void {
      if (endingIn({ kind: 'note', process: this.id, text, about })) this['ghost isBusy'] = false;
      super.note(text, about);
    }
  };
}

/** Begins the next operation whenever the one before has ended. */
function nextOperationCall(id: string, script: string, quorum: Quorum): Call<Replica | Client> {
  return {
    label: 'goes on',
    again: true,
    act: (process) => {
      const client = process as InstanceType<ReturnType<typeof observedClient>>;
      const next = script[client['ghost begun']];
      if (client['ghost isBusy'] || next === undefined) return;
      client['ghost begun'] += 1;
      client['ghost isBusy'] = true;
      const value = `${id[0]}${client['ghost begun']}`;
      beginRequest({ op: next === 'r' ? 'read' : 'write', key: 'x', value }, quorum)(process);
    },
  };
}
