import type { Seen, ProcessView, Token } from '../../harness/engine/story/formatter.ts';
import { show } from '../../harness/engine/simulator/show.ts';
import { nameOf, type Version } from './versions.ts';

// How the processes of several exercises look at a formatter.

/** A Raft server, by the fields that every stub gives, or else by its messages. Undefined for any other process. */
export function raftRole(seen: Seen<unknown>): ProcessView | undefined {
  const { state, currentTerm } = seen.fields;
  if (typeof state !== 'string' || currentTerm === undefined) return roleInMessages(seen);
  return { is: `${state} in term ${currentTerm}`, leads: state === 'leader' };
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
  if (!follows && before.is.endsWith(` term ${term}`))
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
  return (
    typeof fields['state'] === 'string' &&
    ['currentTerm', 'votedFor', 'log'].every((name) => name in fields)
  );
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

export const VOTES = 'its vote in each term';

/** A Raft server with its vote of the current term: `voted for s1`. */
export function raftCurrentVote(seen: Seen<unknown>): ProcessView | undefined {
  const voter = raftVoter(seen);
  if (voter === undefined) return undefined;
  const termOf = ({ is }: ProcessView) => is.split(' ').at(-1);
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

export const ENTRIES = 'entries, with their terms. ✓ committed';

interface Stored {
  readonly type: string;
  readonly key?: string;
  readonly value?: unknown;
  readonly version?: Version;
}

/** A replica, by the newest value of each key that it has got, or else by what it says it has. */
export function replicaOf({ got, sent, before }: Seen<Stored>): ProcessView | undefined {
  const {
    key: place,
    value,
    version,
  } = (got?.type === 'store' ? got : sent?.type === 'fetched' ? sent : undefined) ?? {};
  if (version === undefined) return undefined;
  const old = before.has?.find((each) => each.place === place);
  const small = nameOf(version);
  const isOlder = String(old?.small ?? '').localeCompare(small, 'en', { numeric: true }) > 0;
  if (got !== undefined && isOlder) return undefined;
  const others = before.has?.filter((each) => each !== old) ?? [];
  const token = { ...(place !== undefined && { place }), value: show(value), small };
  return { is: '', has: version.counter === 0 ? others : [...others, token] };
}

export const VERSIONS = 'the newest value that it got or reported, with its version';
