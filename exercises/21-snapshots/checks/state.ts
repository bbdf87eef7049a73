// The variables that the invariants speak about: what is committed, and what each disk holds. `next` derives them from
// the servers' notes, messages and writes.
import type { Fact, History, ProcessId, Rule, Run } from '#harness';
import { execute, type Log, type Message, type Snapshot, termIn } from '../snapshots.ts';
import { EMPTY_LOG, messages, NO_SNAPSHOT, type Noted } from './cluster.ts';

export type SnapshotRun = Run<Message, State>;
export type SnapshotRule = Rule<Message, State>;

export interface Disk {
  readonly log: Log;
  readonly snapshot: Snapshot;
}

/** A committed entry, as the right snapshot of it, and who committed it in which term. */
export interface Commit extends Snapshot {
  readonly note: Pick<Fact<Message>, 'by' | 'index'>;
  readonly inTerm: number;
}

export interface State {
  /** By index. Entry 0 stands for the empty store. */
  readonly committed: readonly Commit[];
  /** By term: the log with which its leader began. */
  readonly leaders: Readonly<Record<number, Log>>;
  /** Each disk with all its writes, including those that a crash could still lose. */
  readonly written: Readonly<Record<ProcessId, Disk>>;
  readonly flushed: Readonly<Record<ProcessId, Disk>>;
  readonly applied: Readonly<Record<ProcessId, number>>;
  /** The term of each server's last message or note. It has flushed that term by then. */
  readonly terms: Readonly<Record<ProcessId, number>>;
}

const BLANK: Disk = { log: EMPTY_LOG, snapshot: NO_SNAPSHOT };

export function initial(members: readonly ProcessId[]): State {
  const disks = Object.fromEntries(members.map((id) => [id, BLANK]));
  return {
    committed: [{ ...NO_SNAPSHOT, note: { by: 's1', index: -1 }, inTerm: 0 }],
    leaders: {},
    written: disks,
    flushed: disks,
    applied: Object.fromEntries(members.map((id) => [id, 0])),
    terms: Object.fromEntries(members.map((id) => [id, 1])),
  };
}

/** The kinds of trace entries that the state, the rules and the verbs look at. */
export const OBSERVED = [
  'send',
  'deliver',
  'step',
  'note',
  'write',
  'flush',
  'crash',
  'forgot',
] as const;

export function next(state: State, fact: Fact<Message>): State {
  const { by } = fact;
  const disk = state.written[by]!;
  switch (fact.type) {
    case 'write':
      if (!(fact.key in BLANK)) return state;
      return { ...state, written: { ...state.written, [by]: { ...disk, [fact.key]: fact.value } } };
    // If a crash loses something, `forgot` follows.
    case 'crash':
    case 'flush':
      if (state.flushed[by] === disk) return state;
      return { ...state, flushed: { ...state.flushed, [by]: disk } };
    // A crash has lost unflushed writes under `keys`, and `left` has what remains under them.
    case 'forgot': {
      const left = new Map(fact.left);
      const under = <Key extends keyof Disk>(key: Key) =>
        fact.keys.includes(key) ? ((left.get(key) ?? BLANK[key]) as Disk[Key]) : disk[key];
      const found = { [by]: { log: under('log'), snapshot: under('snapshot') } };
      const { written, flushed } = state;
      return { ...state, written: { ...written, ...found }, flushed: { ...flushed, ...found } };
    }
    default: {
      const noted = notedIn(fact);
      const term = termShownBy(fact) ?? 0;
      const now =
        term > state.terms[by]! ? { ...state, terms: { ...state.terms, [by]: term } } : state;
      return noted ? afterNote(now, { by, index: fact.index }, noted) : now;
    }
  }
}

/** Records a new leader's log, or how far a server has applied. What a leader commits is replayed here. */
function afterNote(state: State, note: Commit['note'], { does, term, log, applied }: Noted): State {
  if (does === 'leads') return { ...state, leaders: { ...state.leaders, [term]: log } };
  const now = { ...state, applied: { ...state.applied, [note.by]: applied } };
  if (does !== 'commits' || applied < state.committed.length) return now;
  const committed = [...state.committed];
  for (let index = committed.length; index <= applied; index++) {
    const entry = log.entries[index - log.offset - 1]!;
    const store = execute(committed[index - 1]!, entry.command);
    committed.push({ index, term: entry.term, ...store, note, inTerm: term });
  }
  return { ...now, committed };
}

/** The state that a server of cluster.ts reports with this fact, if any. An attempt's own notes don't count. */
export function notedIn(fact: Fact<Message>): Noted | undefined {
  const about = fact.type === 'note' ? (fact.about as Noted | undefined) : undefined;
  return about?.does && about.log && 'applied' in about ? about : undefined;
}

/** A server's current term, if this fact is one of its messages or notes. */
function termShownBy(fact: Fact<Message>): number | undefined {
  const isSent = 'term' in fact && messages.some(({ type }) => type === fact.type);
  return isSent ? fact.term : notedIn(fact)?.term;
}

/** The term that a server has saved last. */
export const termOf = (history: History<Message, State>, by: ProcessId) =>
  Number(history.last('write', { by, key: 'term' })?.value);

/** The term that a server takes itself to lead. */
export function termLedBy(history: History<Message, State>, by: ProcessId): number | undefined {
  const term = termOf(history, by);
  return history.sinceCrashOf(by).last('note', { by, text: `leads term ${term}` }) && term;
}

/** The index of a log's last entry. */
export const endOf = ({ offset, entries }: Log) => offset + entries.length;

/** Whether a disk has an entry, in its snapshot or in its log. */
export function holds({ log, snapshot }: Disk, { index, term }: Pick<Commit, 'index' | 'term'>) {
  return index <= snapshot.index || termIn(log, index) === term;
}
