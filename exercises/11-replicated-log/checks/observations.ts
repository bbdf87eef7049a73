// What the test file's invariants get to see, and how they become the rules of a `Protocol`.
import type { ProcessId } from '#harness';
import { when } from '../../shared/wording.ts';
import type { Entry } from '../replicated-log.ts';
import {
  firstRemoved,
  firstToApply,
  holders,
  type Log,
  noted,
  type RaftFact,
  type RaftHistory,
  type RaftRule,
  requestBehindRemoval,
  type State,
  votersFor,
} from './state.ts';
import type { Why } from './wording.ts';

/** Something that a server does. One step can be several actions: a server that removes an entry also saves its log. */
export type Action = { readonly server: ProcessId } & (
  | { readonly does: 'wins'; readonly term: number }
  /** The log on its disk changes. A server `forgets` if a crash takes what it hadn't flushed. */
  | { readonly does: 'saves' | 'forgets'; readonly oldLog: Log }
  /** It saves a log without this entry, the first of those that go. It was in `term` when it was asked to. */
  | {
      readonly does: 'removes';
      readonly index: number;
      readonly entry: Entry;
      readonly term: number;
      /** Whether its disk only catches up with the log with which it has campaigned. */
      readonly catchesUp: boolean;
    }
  /** It says yes to the leader of its term: their logs are the same up to `index`. */
  | {
      readonly does: 'confirms';
      readonly index: number;
      readonly leader: ProcessId;
      readonly term: number;
    }
  /** `previousIndex` is the one that it applied before, or 0 after a restart. */
  | {
      readonly does: 'applies';
      readonly index: number;
      readonly entry?: Entry | undefined;
      readonly previousIndex: number;
    }
  /** It's the first server to apply this index. */
  | { readonly does: 'commits'; readonly index: number }
);

/** What the servers have saved, sent and noted so far, up to and including the action. Indexes count from 1. */
export interface Past {
  readonly servers: readonly ProcessId[];
  /** For each index, the first entry that any server has applied there. No crash wipes this. */
  readonly committed: Log;
  /** The log on the server's disk. */
  logOf(server: ProcessId): Log;
  /** The servers whose disks have the committed entry with this index. */
  holdersOf(index: number): readonly ProcessId[];
  /** The servers that could vote for a candidate, because its log is at least as up to date as theirs. */
  possibleVotersFor(candidate: ProcessId): readonly ProcessId[];
  /** The term that the server believes it leads, if any. */
  termLedBy(server: ProcessId): number | undefined;
  /** The last index that the server has applied since it started, or 0. */
  lastAppliedBy(server: ProcessId): number;
  /** The servers that have won this term. The model checker doesn't know them. */
  winnersOf(term: number): readonly ProcessId[];
  /** The term of the first server that applied this index. For the model checker, it's 0. */
  termOfCommit(index: number): number;
}

/** Returns true if an action is fine, and otherwise a sentence, or the function from wording.ts that makes one. */
export type Invariant = (action: Action, past: Past) => boolean | string | Why;

/** The id that `--json` reports, where that isn't the name of the invariant's function. */
const IDS: Readonly<Record<string, string>> = { appliedEntriesStay: 'staysDone' };

/** Makes an invariant of the test file into one for a `Protocol`, whose `name` is the invariant's id. */
export function ruleOf(invariant: Invariant): RaftRule {
  const rule: RaftRule = (fact, history, next) => {
    for (const action of actionsIn(fact, history, next)) {
      const result = invariant(action, pastOf(history, next, fact));
      if (result === true) continue;
      if (typeof result === 'string') return [result];
      // Somebody may have changed the invariant, so that none of our sentences fits. It has failed all the same.
      const plain = `${invariant.name} failed${when(fact)}, on the action '${action.does}' of ${action.server}.`;
      return (result && result(fact, history, next)) || [plain];
    }
    return undefined;
  };
  return Object.defineProperty(rule, 'name', { value: IDS[invariant.name] ?? invariant.name });
}

const NO_ACTIONS: readonly Action[] = [];

function actionsIn(fact: RaftFact, history: RaftHistory, next: State): readonly Action[] {
  const server = fact.by;
  switch (fact.type) {
    case 'AppendEntriesReply': {
      const { success, matchIndex: index, peer: leader, term } = fact;
      // A yes that has waited to be sent was decided in its own term. A later leader may have replaced the entries since.
      const isCurrent = term >= next.terms[server]!;
      return success && isCurrent
        ? [{ server, does: 'confirms', index, leader, term }]
        : NO_ACTIONS;
    }
    case 'note':
      return actionsInNote(fact, history.state, next);
    case 'write':
    case 'append':
      return next.logs === history.state.logs ? NO_ACTIONS : actionsInSave(fact, history, next);
    case 'forgot': {
      const oldLog = history.state.logs[server];
      return oldLog ? [{ server, does: 'forgets', oldLog }] : NO_ACTIONS;
    }
    default:
      return NO_ACTIONS;
  }
}

function actionsInNote(note: RaftFact, before: State, next: State): readonly Action[] {
  const server = note.by;
  const { leads: term, applies: index, entry } = noted(note);
  if (term) return [{ server, does: 'wins', term }];
  if (index === undefined) return NO_ACTIONS;
  const previousIndex = before.applied[server]!;
  const applies: Action = { server, does: 'applies', index, entry, previousIndex };
  const isFirst = next.committed !== before.committed;
  return isFirst ? [applies, { server, does: 'commits', index }] : [applies];
}

function actionsInSave(write: RaftFact, history: RaftHistory, next: State): readonly Action[] {
  const server = write.by;
  const oldLog = history.state.logs[server]!;
  const saves: Action = { server, does: 'saves', oldLog };
  const index = firstRemoved(write, history.state, next);
  if (!index) return [saves];
  const removes: Action = {
    server,
    does: 'removes',
    index,
    entry: oldLog[index - 1]!,
    catchesUp: history.state.unsaved[server] !== null,
    // A getter, because only an invariant that's about to fail may search the history: the model checker has none.
    get term() {
      const request = requestBehindRemoval(write, index, history, next);
      if (!request) return Infinity;
      return Math.max(request.term, history.stateBefore(request).terms[server]!);
    },
  };
  return [saves, removes];
}

/** `latest` is the fact that's being judged. `state` includes it, but `history` doesn't yet. */
export function pastOf(history: RaftHistory, state = history.state, latest?: RaftFact): Past {
  return {
    servers: history.members,
    committed: state.committed,
    logOf: (server) => state.logs[server] ?? [],
    holdersOf: (index) => holders(index, state.committed[index - 1], state),
    possibleVotersFor: (candidate) => votersFor(candidate, state),
    termLedBy: (server) => state.leads[server] || undefined,
    lastAppliedBy: (server) => state.applied[server] ?? 0,
    winnersOf(term) {
      const notes = [...history.all('note'), ...(latest ? [latest] : [])];
      return [...new Set(notes.filter((note) => noted(note).leads === term).map(({ by }) => by))];
    },
    termOfCommit(index) {
      const first = firstToApply(index, history);
      return first ? history.stateBefore(first).terms[first.by]! : 0;
    },
  };
}
