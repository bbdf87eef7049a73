// How diagrams show the election's messages, and each server's role and vote.
import type { Formatter } from '#harness';
import { FORMER_ELECTION_LABELS, ELECTION_LABELS } from '../../shared/election/labels.ts';
import { raftCurrentVote } from '../../shared/formatters.ts';
import type { Message } from '../raft-leader-election.ts';

export const election: Formatter<Message> = {
  says: ELECTION_LABELS,
  formerlySaid: FORMER_ELECTION_LABELS,
  stands: raftCurrentVote,
};
