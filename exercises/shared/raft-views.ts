// Describes a Raft server for a formatter: its role, its votes and its log.
import { heldFields, type ProcessView, type Seen, tally, type Token } from './process-views.ts';

/** A Raft server, by the fields that every stub gives, or else by its messages. Undefined for any other process. */
export function raftRole(seen: Seen<unknown>): ProcessView | undefined {
  const { state, currentTerm } = seen.fields;
  if (typeof state !== 'string' || currentTerm === undefined) return roleInMessages(seen);
  return { is: `${state} in term ${currentTerm}`, leads: state === 'leader' };
}

/** What a Raft server saves. A crash wipes the rest, including its role. */
export const RAFT_SAVED = ['currentTerm', 'votedFor', 'log'];

/** How many votes a candidate has collected, or '' for any other server. */
export function raftTally({ fields, isDown }: Seen<unknown>): string {
  return fields['state'] === 'candidate' && !isDown ? tally(fields['votes'], 'vote') : '';
}

/** A formatter remembers nothing but a process's last view, so an earlier term has to be read from there. */
function termOf({ is }: ProcessView): string | undefined {
  return / term (\S+)$/.exec(is)?.[1];
}

type RaftMessage = Partial<{
  type: string;
  term: number;
  voteGranted: boolean;
  candidateId: string;
}>;

/** The role that a server's own messages and notes show. */
function roleInMessages({ sent, noted, before }: Seen<unknown>): ProcessView | undefined {
  const { type = '', term = noted['leads'] } = (sent ?? {}) as RaftMessage;
  if (term === undefined) return undefined;
  const leads = 'leads' in noted || type === 'AppendEntries';
  if (leads || type === 'RequestVote')
    return { is: `${leads ? 'leader' : 'candidate'} in term ${term}`, leads };
  // Candidates and leaders refuse requests, too, and stay what they are.
  const follows = type === 'AppendEntriesReply' && !before.leads;
  if (!follows && termOf(before) === String(term))
    return { is: before.is, leads: before.leads ?? false };
  return { is: `follower in term ${term}`, leads: false };
}

/** A voter whose fields have other names than the stub's. A request for votes is a vote for its sender. */
function voterInMessages(seen: Seen<unknown>): ProcessView | undefined {
  const role = raftRole(seen);
  const { has = [] } = seen.before;
  const { term: place = 0, voteGranted, candidateId } = (seen.sent ?? {}) as RaftMessage;
  const value = voteGranted ? seen.to : candidateId;
  const others = has.filter((each) => each.place !== place);
  return role && { ...role, has: value === undefined ? has : [...others, { place, value }] };
}

function hasVoterFields({ fields }: Seen<unknown>): boolean {
  return typeof fields['state'] === 'string' && RAFT_SAVED.every((name) => name in fields);
}

/** With a column for each term, in which it has its vote. */
export function raftVoter(seen: Seen<unknown>): ProcessView | undefined {
  const { fields } = seen;
  if (!hasVoterFields(seen)) return voterInMessages(seen);
  const role = raftRole(seen);
  const { currentTerm: place = 0, votedFor, log = [] } = fields;
  const votes = seen.before.has?.filter((each) => Number(each.place) < place) ?? [];
  const also = log.length === 0 ? '' : `last entry ${log.length}, term ${log.at(-1)}`;
  return role && { ...role, also, has: votedFor ? [...votes, { place, value: votedFor }] : votes };
}

/** A Raft server with its vote of the current term: `voted for s1`. */
export function raftCurrentVote(seen: Seen<unknown>): ProcessView | undefined {
  const voter = raftVoter(seen);
  if (voter === undefined) return undefined;
  if (seen.isDown && hasVoterFields(seen)) {
    const { currentTerm = 0, votedFor } = heldFields(seen, RAFT_SAVED);
    const has = votedFor ? [{ value: `voted for ${votedFor}` }] : [];
    return { ...voter, is: `in term ${currentTerm}`, leads: false, has };
  }
  const vote = voter.has?.find(({ place }) => String(place) === termOf(voter));
  if (vote) return { ...voter, has: [{ value: `voted for ${vote.value}` }] };
  // Only fields can show that a vote is forgotten. One that was seen in a message stands until the term ends.
  const stillStands = !hasVoterFields(seen) && termOf(seen.before) === termOf(voter);
  return { ...voter, has: stillStands ? (seen.before.has ?? []) : [] };
}

/** A Raft server's log, with a column for each index. */
export function raftLog<Entry extends { readonly term: number }>(
  { fields }: Seen<unknown>,
  valueOf: (entry: Entry) => string,
): readonly Token[] {
  const { log = [], commitIndex = 0 } = fields;
  return log.map((entry: Entry, i) => {
    return { place: i + 1, value: valueOf(entry), small: entry.term, isSure: i < commitIndex };
  });
}
