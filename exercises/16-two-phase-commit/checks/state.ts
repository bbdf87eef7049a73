// What the checks remember of a run: for each transaction, who has voted, decided and finished.
import {
  type Fact,
  type History,
  type Protocol,
  type Rule,
  RuleBroken,
  type Run,
  show,
} from '#harness';
import type { Message, Outcome, Tx, Vote } from '../two-phase-commit.ts';

/** What can be seen of a transaction: a vote or a decision is sent, or a participant calls `finish`. */
export interface Action extends Pick<Fact<Message>, 'by' | 'at' | 'index'> {
  readonly does: 'votes' | 'decides' | 'finishes';
  readonly tx: Tx;
  readonly what: Vote | Outcome;
}

/** The actions in each transaction. Only the first of several equal ones is kept. */
export type State = Readonly<Record<Tx, readonly Action[]>>;

/** What the run of a table keeps from row to row. */
export interface Context {
  /** The last transaction that a row has named. Cells are about that one. */
  tx: Tx;
}

export type CommitRule = Rule<Message, State>;
export type CommitRun = Run<Message, State, Context>;
export type CommitProtocol = Protocol<Message, string, State, Context>;

export const initial = (): State => ({});

export function next(state: State, fact: Fact<Message>): State {
  const action = actionIn(fact);
  if (action === undefined) return state;
  const known = state[action.tx] ?? [];
  if (known.some((each) => compare(each, action) === 0)) return state;
  // Sorted, so that the model checker takes two orders of the same actions for one state.
  return { ...state, [action.tx]: [...known, action].sort(compare) };
}

function compare(one: Action, other: Action): number {
  for (const field of ['does', 'by', 'what'] as const)
    if (one[field] !== other[field]) return one[field] < other[field] ? -1 : 1;
  return 0;
}

/** The action in a fact, if any. @throws RuleBroken if its vote or outcome is misspelt */
export function actionIn(fact: Fact<Message>): Action | undefined {
  if (fact.type === 'vote') return actionOf(fact, 'votes', fact.tx, fact.vote);
  if (fact.type === 'decision') return actionOf(fact, 'decides', fact.tx, fact.outcome);
  if (fact.type !== 'note') return undefined;
  const { finished, outcome } = (fact.about ?? {}) as { finished?: Tx; outcome: Outcome };
  return finished === undefined ? undefined : actionOf(fact, 'finishes', finished, outcome);
}

function actionOf(
  { by, at, index }: Fact<Message>,
  does: Action['does'],
  tx: Tx,
  what: Action['what'],
): Action {
  const allowed = does === 'votes' ? ['yes', 'no'] : ['commit', 'abort'];
  if (allowed.includes(what)) return { by, at, index, does, tx, what };
  throw new RuleBroken(`${by} ${does} ${show(what)}, but only '${allowed.join("' or '")}' works.`);
}

/** All actions of a run in their order, with the repeated ones. */
export function allActions(history: History<Message, State>): readonly Action[] {
  const facts = [...history.all('vote'), ...history.all('decision'), ...history.all('note')];
  return facts
    .map(actionIn)
    .filter((action) => action !== undefined)
    .sort((a, b) => a.index - b.index);
}

/** The actions of one kind in a transaction so far. */
export function earlier(state: State, tx: Tx, does: Action['does']): readonly Action[] {
  return (state[tx] ?? []).filter((action) => action.does === does);
}
