// What the invariants remember of a run: the servers' logs, votes and wins, and the highest terms that they know.
import type { Fact, ProcessId, Rule } from '#harness';
import { type Elections, keep } from '../../shared/election-invariants.ts';
import {
  actionAt,
  messageTermIn,
  type StampedAction,
  withVoteOrWin,
} from '../../shared/election/facts.ts';
import type { LogTerms } from '../../shared/election/protocol.ts';
import type { Message } from '../raft-leader-election.ts';

/** Actions by key: `voteOf(id, term)`, `leaderOf(term)`, and the keys below. */
export type State = Elections<StampedAction>;
export type RaftRule = Rule<Message, State>;

/** The key of the action with a server's log. */
export const logOf = (id: ProcessId) => `${id} joins`;
/** The key of the highest term that a server has ever sent. */
export const highestSent = (id: ProcessId) => `${id} says`;
/** The key of the highest term that a server had sent before its last crash. */
export const sentBeforeCrash = (id: ProcessId) => `${id} said`;
/** The key of the highest term that a server has received since its last crash. */
export const highestHeard = (id: ProcessId) => `${id} hears`;

export const initial = (): State => ({});

export function next(state: State, fact: Fact<Message>): State {
  const { by } = fact;
  if (fact.type === 'write' && fact.key === 'log' && !state[logOf(by)])
    return keep(state, logOf(by), { ...actionAt(fact, 'joins', 0), log: fact.value as LogTerms });
  if (fact.type === 'crash') {
    // A server may forget a term that it has only heard of.
    const { [highestHeard(by)]: _, ...others } = state;
    const sent = state[highestSent(by)];
    return sent ? keep(others, sentBeforeCrash(by), sent) : others;
  }
  const now = withVoteOrWin(state, fact);
  const message = messageTermIn(fact);
  if (message === undefined) return now;
  const key = message.does === 'says' ? highestSent(by) : highestHeard(by);
  return message.term > (now[key]?.term ?? -1) ? keep(now, key, message) : now;
}
