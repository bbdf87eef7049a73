// Who runs: the attempt's servers, their messages, and the monitor that judges each step of a server.
import { declareRules, type ProcessId, type Row, type Run } from '#harness';
import type { Election } from '../../shared/election/cluster.ts';
import { POSTPONED_MS } from '../../shared/election/protocol.ts';
import {
  ELECTION_OBLIGATIONS,
  ELECTION_SAFETY,
  ElectionMonitor,
} from '../../shared/election/monitor.ts';
import { LESSON_RULES } from '../../shared/election/obligations.ts';
import { electionTimeoutMs, type Message, RaftServer } from '../raft-leader-election.ts';
import type { State } from './state.ts';

/** One message of each type, with the fields that the lesson declares. */
export const messages: readonly Message[] = [
  { type: 'RequestVote', term: 4, candidateId: 's1', lastLogIndex: 3, lastLogTerm: 2 },
  { type: 'RequestVoteReply', term: 4, voteGranted: true },
  { type: 'AppendEntries', term: 4, leaderId: 's1' },
  { type: 'AppendEntriesReply', term: 4 },
];

// The names that the monitor reports.
declareRules({
  invariants: ELECTION_SAFETY,
  rules: [...ELECTION_OBLIGATIONS, ...Object.keys(LESSON_RULES)],
});

/** The attempt and its monitor, for the checks in exercises/shared/election/. */
export const attempt: Election = {
  Server: RaftServer,
  messages,
  refereeOf: (setting) => new ElectionMonitor(setting, electionTimeoutMs),
};

/** A server that campaigns only when a row says so. The trace still tells how long it meant to wait. */
export class ManualElectionServer extends RaftServer {
  protected override setTimer(timer: string, ms: number): void {
    super.setTimer(timer, timer === 'election' ? POSTPONED_MS + ms : ms);
  }
}

/** The time that a message takes in a table. */
export const LATENCY_MS = 1;

/** What the run of a table keeps from row to row. */
export interface Context {
  readonly monitors: ReadonlyMap<ProcessId, ElectionMonitor>;
  readonly rows: readonly Row[];
  /** Only in the game: where in the trace each row so far begins. */
  readonly rowStarts: number[];
}

export type RaftRun = Run<Message, State, Context>;
