// How diagrams show the election's messages, and each server's role and vote.
import type { Formatter } from '#harness';
import { FORMER_LABELS, LABELS } from '../../shared/election/labels.ts';
import { raftCurrentVote } from '../../shared/formatters.ts';
import type { Message } from '../raft-leader-election.ts';

export const election: Formatter<Message> = {
  says: LABELS,
  formerlySaid: FORMER_LABELS,
  stands: raftCurrentVote,
};
