// What the test file's invariants get to see, and how they become the rules of a `Protocol`.
import { type Fact, needsHistory, type ProcessId, show } from '#harness';
import type { Ballot, Message, Proposal, Value } from '../single-value-paxos.ts';
import { request } from './cluster.ts';
import {
  isAbove,
  learnedIn,
  type PaxosHistory,
  type PaxosRule,
  peersOf,
  reportIn,
  type Signed,
  type State,
  votesFor,
} from './state.ts';
import { ballotName } from './wording.ts';

/**
 * Something that a process does. A promise that carries a vote is two actions: it promises, and it reports that vote.
 * Sending a proposal again, or telling of a known vote again, is no new action.
 */
export type Action = { readonly by: ProcessId } & (
  | { readonly does: 'promises'; readonly ballot: Ballot; readonly report: Proposal | undefined }
  | ({ readonly does: 'proposes' | 'votes' | 'reports' } & Proposal)
  | { readonly does: 'learns'; readonly value: Value }
);

/** What the processes have shown in their messages, up to and including an action. No crash wipes this. */
export interface Past {
  /** Each smallest group that has more than half of the acceptors. */
  readonly majorities: readonly (readonly ProcessId[])[];
  readonly acceptors: readonly ProcessId[];
  /** All proposals, from the lowest ballot to the highest. */
  readonly proposals: readonly Signed[];
  /** All votes, in the same order. A reported vote counts, because a crash may have cut off its `accepted`. */
  readonly votes: readonly Signed[];
  /** The acceptors that have voted for this value in this ballot. */
  votersFor(proposal: Proposal): readonly ProcessId[];
  /** The acceptor's highest vote in a lower ballot than this one. */
  highestVoteBelow(ballot: Ballot, acceptor: ProcessId): Signed | undefined;
  /** The highest promise that the acceptor has sent. */
  highestPromiseOf(acceptor: ProcessId): { readonly ballot: Ballot } | undefined;
  /** Whether any client has asked for this value. */
  isWanted(value: Value): boolean;
  /** Whether the proposer has asked for promises in this ballot. Model checking doesn't know this. */
  hasPrepared(proposer: ProcessId, ballot: Ballot): boolean;
  /** The acceptors whose promise of this ballot has reached the proposer. Model checking doesn't know this either. */
  promisesHeardBy(proposer: ProcessId, ballot: Ballot): readonly ProcessId[];
}

/** Returns true if an action is fine, and otherwise a sentence, or the function from why.ts that makes one. */
export type Invariant = (action: Action, past: Past) => boolean | string | Why;

/** Words what's wrong with the message or note in a fact. The `history` ends before that fact. */
export type Why = (fact: Fact<Message>, history: PaxosHistory, past: Past) => ReturnType<PaxosRule>;

/** The invariants that ask what model checking doesn't know, so that it has to leave them out. */
const NEEDING_HISTORY: ReadonlySet<string> = new Set(['waitsForMajority']);

/** The id that `--json` reports for an invariant. It's the function's name, except for that of agreement. */
export const idOf = ({ name }: { readonly name: string }) =>
  name === 'chosenValuesAgree' ? 'agreement' : name;

/** The `invariants` of a `Protocol`, by their ids. */
export function rulesOf(invariants: readonly Invariant[]): Readonly<Record<string, PaxosRule>> {
  return Object.fromEntries(invariants.map((each) => [idOf(each), ruleOf(each)]));
}

export function ruleOf(invariant: Invariant): PaxosRule {
  const name = idOf(invariant);
  const rule: PaxosRule = (fact, history, next) => {
    // Most facts are messages that arrive, and this runs for each of them.
    if (!HAS_ACTIONS.has(fact.type)) return undefined;
    for (const action of actionsIn(fact, history.state, next)) {
      const past = new PastOfRun(history, next);
      const result = invariant(action, past);
      if (result === true) continue;
      if (typeof result === 'string') return [result];
      // Somebody may have changed the invariant, so that none of our sentences fits. It has failed all the same.
      return (result && result(fact, history, past)) || [failedPlainly(invariant.name, action)];
    }
    return undefined;
  };
  Object.defineProperty(rule, 'name', { value: name });
  return NEEDING_HISTORY.has(name) ? needsHistory(rule) : rule;
}

const HAS_ACTIONS: ReadonlySet<string> = new Set(['promise', 'accept', 'accepted', 'note']);
const NO_ACTIONS: readonly Action[] = [];

function actionsIn(fact: Fact<Message>, before: State, after: State): readonly Action[] {
  const { by } = fact;
  switch (fact.type) {
    case 'promise': {
      const report = reportIn(fact);
      const promise = { by, does: 'promises', ballot: fact.ballot, report } as const;
      // A report above the promised ballot doesn't count as a vote, so it's never a known one.
      const isKnown = report && after.votes === before.votes && !isAbove(report, fact);
      if (!report || isKnown) return [promise];
      return [promise, { by, does: 'reports', ballot: report.ballot, value: report.value }];
    }
    case 'accept':
    case 'accepted': {
      const does = fact.type === 'accept' ? 'proposes' : 'votes';
      return after === before ? NO_ACTIONS : [{ by, does, ballot: fact.ballot, value: fact.value }];
    }
    case 'note': {
      const value = learnedIn(fact);
      return value === undefined ? NO_ACTIONS : [{ by, does: 'learns', value }];
    }
    default:
      return NO_ACTIONS;
  }
}

class PastOfRun implements Past {
  readonly #history: PaxosHistory;
  readonly #state: State;

  constructor(history: PaxosHistory, state: State) {
    this.#history = history;
    this.#state = state;
  }

  get acceptors() {
    return this.#history.members;
  }

  get majorities() {
    return majoritiesOf(this.acceptors);
  }

  get proposals() {
    return this.#state.proposals;
  }

  get votes() {
    return this.#state.votes;
  }

  votersFor(proposal: Proposal) {
    return votesFor(proposal, this.votes).map(({ by }) => by);
  }

  highestVoteBelow(ballot: Ballot, acceptor: ProcessId) {
    return this.votes.findLast((vote) => vote.by === acceptor && isAbove({ ballot }, vote));
  }

  highestPromiseOf(acceptor: ProcessId) {
    return this.#state.promises.find(({ by }) => by === acceptor);
  }

  isWanted(value: Value) {
    return this.#state.wanted.includes(request(value).label);
  }

  hasPrepared(by: ProcessId, ballot: Ballot) {
    return this.#history.last('prepare', { by, ballot }) !== undefined;
  }

  promisesHeardBy(by: ProcessId, ballot: Ballot) {
    return peersOf(this.#history.all('got promise', { by, ballot }));
  }
}

const knownMajorities = new WeakMap<readonly ProcessId[], ProcessId[][]>();

function majoritiesOf(acceptors: readonly ProcessId[]): ProcessId[][] {
  return knownMajorities.getOrInsertComputed(acceptors, () =>
    groupsOf(Math.floor(acceptors.length / 2) + 1, acceptors),
  );
}

/** All ways to pick so many of these processes. */
function groupsOf(size: number, ids: readonly ProcessId[]): ProcessId[][] {
  if (size === 0) return [[]];
  return ids.flatMap((id, i) => groupsOf(size - 1, ids.slice(i + 1)).map((rest) => [id, ...rest]));
}

function failedPlainly(name: string, action: Action): string {
  const value = 'value' in action ? ` ${show(action.value)}` : '';
  const ballot = 'ballot' in action ? ` in ballot ${ballotName(action.ballot)}` : '';
  const does = action.does === 'votes' ? 'votes for' : action.does;
  return `${name} doesn't hold once ${action.by} ${does}${value}${ballot}.`;
}
