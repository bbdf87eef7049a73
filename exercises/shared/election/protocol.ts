// The messages, logs and times of Raft's election, as the checks read them.
import type { ProcessId } from '#harness';
import type { Posted } from './steps.ts';

/** Any message of Raft's election, as far as the checks read it. Each exercise declares its own types. */
export interface ElectionMessage {
  readonly type: string;
  readonly term?: number;
  /** The term that a pre-vote is about. */
  readonly nextTerm?: number;
  readonly voteGranted?: boolean;
  readonly leaderId?: ProcessId;
  readonly isTransfer?: boolean;
}

export type ElectionPost = Posted<ElectionMessage>;

/** The term that the sender is in. A PreVote only names the next one. */
export function senderTerm({ term, nextTerm = 1 }: ElectionMessage): number {
  return term ?? nextTerm - 1;
}

export function grantsVote({ message }: { readonly message: unknown }): boolean {
  const { type, voteGranted } = message as ElectionMessage;
  return type === 'RequestVoteReply' && voteGranted === true;
}

export const isReply = ({ message }: ElectionPost) => message.type.endsWith('Reply');
export const isRequestForVote = ({ message }: ElectionPost) => message.type === 'RequestVote';

export function isElectionTimer(event: object): boolean {
  return 'timer' in event && event.timer === 'election';
}

/** The term of each entry of a log. */
export type LogTerms = readonly number[];

/** Servers that have lived before: their logs, and the term in which they all are. */
export interface ElectionCluster {
  readonly logs: Readonly<Record<ProcessId, LogTerms>>;
  readonly firstTerm: number;
}

/** Where a log ends, as a request says it. */
export function logEnd(log: LogTerms = []) {
  return { lastLogIndex: log.length, lastLogTerm: log.at(-1) ?? 0 };
}

/** Whether a log is less up to date than another: by the last term, then by length (§5.4.1). */
export function isLogBehind(log: LogTerms | undefined, other: LogTerms | undefined): boolean {
  const [its, others] = [logEnd(log), logEnd(other)];
  return (its.lastLogTerm - others.lastLogTerm || its.lastLogIndex - others.lastLogIndex) < 0;
}

/** The longest that a leader may be silent. */
export const LEADER_SILENCE_MS = 100;

// A schedule postpones each wait, so that a server only campaigns when a row says so.
export { POSTPONED_MS } from '#harness';
