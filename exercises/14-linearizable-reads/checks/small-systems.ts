// Model checking: every order of events, in three clusters that are small enough for that. In each state, what the
// clients have seen has to be linearizable.
import {
  type Call,
  type ClientEvent,
  covered,
  endingIn,
  type Exploration,
  type Happened,
  type ProcessId,
  type Trace,
} from '#harness';
import { historyAfter } from '../../shared/linearizable-history.ts';
import type { Message } from '../linearizable-reads.ts';
import { Client } from './client.ts';
import { COLLECT_MS } from './conditions.ts';
import type { AnyMessage } from './messages.ts';
import { ScriptedServer, type Server, TIMERS } from './server.ts';

type Small = Exploration<Server | Client, readonly ClientEvent[], 'note'>;
/** Judges a counterexample again, and throws a failure in this exercise's words. */
type Explain = (run: { readonly trace: Trace }) => void;

/** s1 leads term 1. s2 may be elected at any moment. Then only s3 talks to both. */
export const smallSystems = (explain: Explain): readonly Small[] => [
  // The old leader gets two reads, and the new one a write.
  threeServers(explain, {
    s2: [campaigns],
    alice: [writes('s2')],
    bob: [reads('s1'), reads('s1')],
  }),
  // The old leader gets a write, and the new one a read.
  threeServers(explain, { s2: [campaigns], alice: [writes('s1')], bob: [reads('s2')] }),
  // One leader, which applies when it likes.
  {
    ...threeServers(explain, {
      s1: [applies],
      alice: [writes('s1')],
      bob: [reads('s1'), reads('s1')],
    }),
    about: 'Here, s1 stays the leader, and takes its time to apply.',
    processes: { s1: ManualApplyServer, s2: InstantApplyServer, s3: InstantApplyServer },
  },
];

/** Three servers and two clients. Each process's calls come in their order, at any moment. */
function threeServers(explain: Explain, calls: NonNullable<Small['calls']>): Small {
  return {
    processes: { s1: InstantApplyServer, s2: InstantApplyServer, s3: InstantApplyServer },
    clients: { alice: RetryOnceClient, bob: RetryOnceClient },
    calls,
    timeouts: 1,
    deferredWork: { isDeferred: (_timer, ms) => ms <= COLLECT_MS },
    // The search stops after `firstStates` states, but not before it has tried all runs of `deepEnough` steps.
    deepEnough: 18,
    firstStates: 100_000,
    watch: {
      kinds: ['note'],
      start: [],
      next: (history, event: Happened, trace) => {
        if (endingIn(event)?.value !== undefined) covered('a read got a value');
        try {
          return historyAfter(history, event);
        } catch (error) {
          if (trace !== undefined) explain({ trace });
          throw error;
        }
      },
    },
  };
}

const campaigns: Call<Server | Client> = {
  label: 'campaigns',
  act: (server) => server.timeout(TIMERS.election),
};

const applies: Call<Server | Client> = {
  label: 'gets round to applying',
  act: (server) => server.timeout(TIMERS.apply),
  again: true,
};

function reads(at: ProcessId): Call<Server | Client> {
  return { label: `turns to ${at}`, act: (it) => it instanceof Client && it.reads(at) };
}

function writes(at: ProcessId): Call<Server | Client> {
  return { label: `turns to ${at}`, act: (it) => it instanceof Client && it.writes('x', at) };
}

/** A server that applies entries at once, and sends nothing that would only multiply the states. */
class InstantApplyServer extends ScriptedServer {
  /** All three begin right after s1's election. */
  override start(): void {
    super.start();
    if (this.id !== 's1') {
      this.receive({ type: 'RequestVote', term: 1, lastIndex: 0, lastTerm: 0 }, 's1');
      return;
    }
    this.timeout(TIMERS.election);
    this.receive({ type: 'RequestVoteReply', term: 1, voteGranted: true }, 's3');
  }

  override receive(message: AnyMessage, from: ProcessId): void {
    super.receive(message, from);
    this.raftAfterMessage();
  }

  protected raftAfterMessage(): void {
    this.timeout(TIMERS.apply);
  }

  protected override send(to: ProcessId, message: Message): void {
    if (this.raftSends(to, message)) super.send(to, message);
  }

  protected override raftPost(to: ProcessId, message: AnyMessage): void {
    if (this.raftSends(to, message)) super.raftPost(to, message);
  }

  protected raftSends(to: ProcessId, sent: AnyMessage): boolean {
    // Not sent: the votes of term 1, which `start` has played, all between s1 and s2 except the entries of term 1, and
    // the refusals of servers that don't lead.
    const isFirstVote = sent.type.startsWith('RequestVote') && this.currentTerm === 1;
    const isBetweenLeaders = [this.id, to].toSorted().join() === 's1,s2';
    const isLeftOut = isBetweenLeaders && (this.currentTerm > 1 || sent.type !== 'AppendEntries');
    const isNoLeader = sent.type === 'Refused' && this.state !== 'leader';
    return !isFirstVote && !isNoLeader && !isLeftOut;
  }
}

/** A leader that talks only to s3, and applies only when it's told to. */
class ManualApplyServer extends InstantApplyServer {
  protected override raftAfterMessage(): void {}

  protected override raftSends(to: ProcessId, sent: AnyMessage): boolean {
    return to !== 's2' && super.raftSends(to, sent);
  }
}

/** A client that only asks again when a leader has refused it, and only once for each read. */
class RetryOnceClient extends Client {
  /** The number of the last request that it has repeated. */
  repeated = 0;

  protected override setTimer(timer: string): void {
    if (timer !== 'refused' || this.repeated === this.number) return;
    this.repeated = this.number;
    this.timeout(timer);
  }
}
