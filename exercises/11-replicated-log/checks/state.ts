// The variables that the rules speak about. They follow from what servers save, send and note. In a fact, `by` is the
// process that acts and `peer` the other end of its message. `got X` is the arrival of an X.
import type { Fact, History, ProcessId, Protocol, Rule, Run } from '#harness';
import { deferredWork } from '../../shared/deferred-work.ts';
import { willingVoters } from '../../shared/raft-log/elections.ts';
import type { AppendEntries, Entry, Message } from '../replicated-log.ts';
import { writtenTerm } from '../../shared/election/written-term.ts';

export type Log = readonly Entry[];
export type PerServer<T> = Readonly<Record<ProcessId, T>>;
export type RaftFact<Type = string> = Fact<Message, Type>;
export type RaftHistory = History<Message, State>;
export type RaftProtocol = Protocol<Message, string, State, Context>;
export type RaftRun = Run<Message, State, Context>;
export type RaftRule = Rule<Message, State>;

/** What a run of a schedule remembers from row to row. */
export interface Context {
  /** The last entry of the trace to which the servers have had time to react. */
  settledUpTo: number;
}

export interface State {
  /** The log on each disk. */
  readonly logs: PerServer<Log>;
  /** The incomplete last line that a crash has left in each log file. */
  readonly torn: PerServer<string>;
  /** Everything that any server has applied, in order. */
  readonly committed: Log;
  /** The highest term that each server may be in. A crash can hide whether it has saved that. */
  readonly maxTerms: PerServer<number>;
  /** How many entries each server has applied since its last crash. */
  readonly applied: PerServer<number>;
  /** The highest term that each server has sent or received since its last crash. */
  readonly terms: PerServer<number>;
  /** The term that each server believes it leads, or 0. */
  readonly leads: PerServer<number>;
  /** The last entry of the log with which a server has campaigned, for as long as its disk lacks that entry. */
  readonly unsaved: PerServer<{ readonly index: number; readonly term: number } | null>;
  /** Whether any server has left work to a short timer. */
  readonly defers: boolean;
}

export function initial(members: readonly ProcessId[]): State {
  const all = <T>(value: T) => Object.fromEntries(members.map((id) => [id, value]));
  return {
    logs: all([]),
    torn: all(''),
    committed: [],
    maxTerms: all(0),
    applied: all(0),
    terms: all(0),
    leads: all(0),
    unsaved: all(null),
    defers: false,
  };
}

/** The kinds of trace entries that the state and the rules look at. */
// prettier-ignore
export const OBSERVED = [
  'send', 'deliver', 'step', 'note', 'timer-set', 'timeout', 'write', 'append', 'forgot', 'crash',
] as const;

/** The state after a fact. What doesn't change stays the same object, so rules can compare with `===`. */
export function next(state: State, fact: RaftFact): State {
  const { logs, torn, maxTerms, applied, terms, leads } = state;
  const { by } = fact;
  if (logs[by] === undefined) return state;
  switch (fact.type) {
    case 'append':
      if (fact.key !== 'log' || !fact.text) return state;
      return afterSaving(state, by, logs[by], torn[by] + fact.text);
    case 'write': {
      if (fact.key === 'log') return afterSaving(state, by, [], String(fact.value));
      // Most terms follow from timeouts and messages. The disk shows the first one, and one that a leader steps down into.
      const term = writtenTerm(fact) ?? 0;
      return term > maxTerms[by]! ? { ...state, maxTerms: updated(maxTerms, by, term) } : state;
    }
    // A crash has taken unflushed data. `left` is what the disk still has.
    case 'forgot': {
      const left = fact.left.find(([key]) => key === 'log');
      return left ? afterSaving(state, by, [], String(left[1])) : state;
    }
    case 'crash':
      return {
        ...state,
        applied: updated(applied, by, 0),
        terms: updated(terms, by, 0),
        leads: updated(leads, by, 0),
        unsaved: updated(state.unsaved, by, null),
      };
    case 'timeout':
      if (fact.timer !== 'election') return state;
      return { ...state, maxTerms: updated(maxTerms, by, maxTerms[by]! + 1) };
    case 'timer-set':
      if (!state.defers && isDeferred(fact)) return { ...state, defers: true };
      return resigns(fact, state) ? { ...state, leads: updated(leads, by, 0) } : state;
    case 'note':
      return afterNote(state, fact);
    case 'RequestVote': {
      const last = { index: fact.lastLogIndex, term: fact.lastLogTerm };
      return afterTerm(afterCampaign(state, by, last), by, fact.term);
    }
    default:
      return 'term' in fact ? afterTerm(state, by, fact.term) : state;
  }
}

/** A server has sent or received a message of this term. */
function afterTerm(state: State, id: ProcessId, term: number): State {
  const { maxTerms, terms, leads } = state;
  if (!(term > terms[id]!)) return state;
  return {
    ...state,
    maxTerms: updated(maxTerms, id, Math.max(maxTerms[id]!, term)),
    terms: updated(terms, id, term),
    leads: updated(leads, id, 0),
  };
}

/** A server's last campaign named this entry as the end of its log. */
function afterCampaign(state: State, id: ProcessId, last: State['unsaved'][ProcessId]): State {
  const isSaved = !last || (state.logs[id]![last.index - 1]?.term ?? 0) === last.term;
  const unsaved = updated(state.unsaved, id, isSaved ? null : last);
  return unsaved === state.unsaved ? state : { ...state, unsaved };
}

/** The timers that belong to Raft itself. A server sets any other short one to put off some work. */
export const RAFT_TIMERS = ['election', 'heartbeat'];

export const isDeferred = ({ timer, ms }: RaftFact<'timer-set'>) =>
  !RAFT_TIMERS.includes(timer) && deferredWork.isDeferred(timer, ms);

const updated = <T>(all: PerServer<T>, id: ProcessId, value: T) =>
  all[id] === value ? all : { ...all, [id]: value };

/** A server's disk now has the `kept` entries, followed by this text. */
function afterSaving(state: State, id: ProcessId, kept: Log, text: string): State {
  const logs = updated(state.logs, id, kept.concat(entriesIn(text)));
  const torn = updated(state.torn, id, text.slice(text.lastIndexOf('\n') + 1));
  return afterCampaign({ ...state, logs, torn }, id, state.unsaved[id]!);
}

function afterNote(state: State, note: RaftFact): State {
  const { committed } = state;
  const { leads, applies, entry } = noted(note);
  if (leads) return { ...state, leads: updated(state.leads, note.by, leads) };
  if (applies === undefined) return state;
  const more = entry && applies === committed.length + 1 ? [...committed, entry] : committed;
  return { ...state, applied: updated(state.applied, note.by, applies), committed: more };
}

/** On disk, an entry is a line: `4 x`. A torn line is none. */
function entriesIn(text: string): Log {
  const lines = [...text.matchAll(/(\d+) (.*)\n/g)];
  return lines.map(([, term, command = '']) => ({ term: Number(term), command }));
}

/** What the given code notes when a server wins a term, or applies an entry. */
export const noted = (fact: RaftFact): { leads?: number; applies?: number; entry?: Entry } =>
  (fact.type === 'note' && fact.about) || {};

/** Whether a leader steps down with this fact: it starts its election timer, although it knows no higher term. */
export const resigns = (fact: RaftFact, { leads }: State) =>
  fact.type === 'timer-set' && fact.timer === 'election' && leads[fact.by]! > 0;

export const isSameEntry = (a?: Entry, b?: Entry) =>
  a?.term === b?.term && a?.command === b?.command;

/** The length of the prefix that two logs share. */
export function sharedPrefixLength(a: Log, b: Log): number {
  let length = 0;
  while (length < a.length && (a[length] === b[length] || isSameEntry(a[length], b[length])))
    length++;
  return length;
}

export const withoutNoOps = (log: Log) => log.filter(({ command }) => command !== '');

/** The index of the last entry that an AppendEntries covers. */
export const lastIndexIn = (request: Omit<AppendEntries, 'type'>) =>
  request.prevLogIndex + request.entries.length;

export const isMajority = (ids: readonly ProcessId[], { logs }: State) =>
  2 * ids.length > Object.keys(logs).length;

/** The servers whose disks have this entry at this index. */
export const holders = (index: number, entry: Entry | undefined, { logs }: State) =>
  Object.keys(logs).filter((id) => isSameEntry(logs[id]![index - 1], entry));

export const votersFor = (id: ProcessId, { logs }: State) =>
  willingVoters(id, logs, Object.keys(logs));

export const canWin = (id: ProcessId, state: State) => isMajority(votersFor(id, state), state);

/** The index of the first entry that a server deletes or overwrites with this fact, or 0. */
export function firstRemoved({ type, by }: RaftFact, before: State, after: State): number {
  if (type !== 'write' || after.logs === before.logs) return 0;
  const kept = sharedPrefixLength(before.logs[by]!, after.logs[by]!);
  return kept < before.logs[by]!.length ? kept + 1 : 0;
}

/**
 * The request for which a server removes the entry at `index` from its disk. That's usually the one that it's handling. But a
 * server that saves a moment later may by then have got others, so it's the first unanswered one with the new entry.
 * One that works through a queue answers in between, so there it's the last one with the new entry, or else the last of all.
 */
export function requestBehindRemoval(
  write: RaftFact,
  index: number,
  history: RaftHistory,
  after: State,
) {
  const { by } = write;
  const newEntry = after.logs[by]![index - 1];
  const requests = history.sinceCrashOf(by).all('got AppendEntries', { by });
  const answeredAt = history.last('AppendEntriesReply', { by })?.index ?? -1;
  const bringsIt = ({ entries, prevLogIndex }: Omit<AppendEntries, 'type'>) =>
    newEntry && isSameEntry(entries[index - 1 - prevLogIndex], newEntry);
  return (
    requests.find((each) => each.index > answeredAt && bringsIt(each)) ??
    requests.findLast(bringsIt) ??
    requests.at(-1)
  );
}

/** The note of the server that applied an entry first. The model checker keeps none. */
export const firstToApply = (index: number, history: RaftHistory) =>
  history.all('note').find((note) => noted(note).applies === index);

/** Whether a message that arrives is a duplicate, or was overtaken by a newer one. A server may ignore those. */
export function isCopyOrOvertaken(
  { type, by, peer, index, cause }: RaftFact,
  history: RaftHistory,
): boolean {
  // An arrival's `cause` is the index of its sending.
  const sinceSent = history.since({ index: cause }).all(type, { by, peer });
  return sinceSent.some((each) => each.index < index && each.cause >= cause);
}
