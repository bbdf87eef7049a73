// Atomicity, and the invariants that it rests on. Each gets a vote, a decision or a call of `finish`, and returns a
// sentence if it objects.
// In such an action, the server `by` `does` something in the transaction `tx`, and `what` is yes or no for a vote, and
// otherwise commit or abort. The `state` lists each transaction's earlier actions, and `members` are the participants. An
// action after a sentence gets marked in the diagram.
import { type History, list } from '#harness';
import { when } from '../../shared/wording.ts';
import type { Message } from '../two-phase-commit.ts';
import { type Action, actionIn, type CommitRule, earlier, type State } from './state.ts';

type Violation = ReturnType<CommitRule>;

/** Makes an invariant that judges each action which changes the state. So a repeated message isn't judged again. */
export function onNewAction(
  judge: (action: Action, history: History<Message, State>) => Violation,
): CommitRule {
  return (fact, history, stateAfter) => {
    const action = stateAfter === history.state ? undefined : actionIn(fact);
    return action && judge(action, history);
  };
}

/** `hotel voted yes on T1 at 10 ms` */
function describe(action: Action): string {
  const { by, does, tx, what } = action;
  const words = {
    votes: `voted ${what} on`,
    decides: `decided to ${what}`,
    finishes: what === 'commit' ? 'committed' : 'aborted',
  };
  return `${by} ${words[does]} ${tx}${when(action)}`;
}

/** The sentence for two actions with opposite outcomes. */
export function contradiction(first: Action, second: Action): Violation {
  return [`${describe(first)}, but ${describe(second)}.`, first];
}

/** A participant never changes its vote. After the decision that would do no harm, so it's allowed then. */
const voteIsFinal = onNewAction((action, { state }) => {
  if (action.does !== 'votes' || earlier(state, action.tx, 'decides').length > 0) return undefined;
  // A repeated vote doesn't get here, so any earlier vote of this participant is the opposite one.
  const first = earlier(state, action.tx, 'votes').find(({ by }) => by === action.by);
  return first && [`${describe(first)}, and then ${action.what}${when(action)}.`, first];
});

/** A participant only finishes with an outcome that another server has settled. Before a yes, it may abort by itself. */
const neverAlone = onNewAction((action, { state }) => {
  if (action.does !== 'finishes') return undefined;
  const actions = state[action.tx] ?? [];
  const yes = actions.find(({ by, what }) => by === action.by && what === 'yes');
  if (yes === undefined && action.what === 'abort') return undefined;
  // Participants may ask each other, and one no is enough to know the outcome.
  const isKnown = actions.some(
    ({ by, what }) => by !== action.by && action.what === (what === 'no' ? 'abort' : what),
  );
  if (isKnown) return undefined;
  const opposite = action.what === 'abort' ? 'commit' : 'abort';
  const decision = actions.find(({ does, what }) => does === 'decides' && what === opposite);
  if (decision) return [`${describe(action)}, although ${describe(decision)}.`, decision];
  const sentence = `${describe(action)} on its own. It can't know that the decision won't be ${opposite}.`;
  return yes ? [sentence, yes] : [sentence];
});

/** A commit needs a yes from every participant. */
const unanimous = onNewAction((action, { state, members }) => {
  if (action.what !== 'commit') return undefined;
  const votes = earlier(state, action.tx, 'votes');
  const missing = members.filter(
    (id) => !votes.some(({ by, what }) => by === id && what === 'yes'),
  );
  if (missing.length === 0) return undefined;
  const no = votes.find(({ by }) => missing.includes(by));
  if (no) return [`${describe(action)}, although ${no.by} had voted no.`, no];
  return [`${describe(action)}, although ${list(missing)} hadn't voted on it.`];
});

/** A decision never changes. But once all participants have finished, the coordinator may forget it, and presume abort. */
const decisionIsFinal = onNewAction((action, { state, members }) => {
  if (action.does !== 'decides') return undefined;
  const finished = earlier(state, action.tx, 'finishes');
  const isOver = members.every((id) => finished.some(({ by }) => by === id));
  if (isOver && action.what === 'abort') return undefined;
  const first = earlier(state, action.tx, 'decides').find(({ what }) => what !== action.what);
  // Either there's no opposite decision, or another server sent it.
  if (first?.by !== action.by) return first && contradiction(first, action);
  // The checks only see messages, and the code may not think of the first one as a decision.
  const announced = `${first.by} announced the ${first.what} of ${first.tx}${when(first)}`;
  return [`${announced}, and then its ${action.what}${when(action)}.`, first];
});

/** Invariant: whenever a participant finishes a transaction, none has finished it the other way. */
export const atomicity = onNewAction((action, { state }) => {
  if (action.does !== 'finishes') return undefined;
  const other = earlier(state, action.tx, 'finishes').find(({ what }) => what !== action.what);
  return other && contradiction(other, action);
});

/** The other invariants, under the names by which guarantees choose them. */
export const supporting = {
  votes: voteIsFinal,
  unanimous,
  decision: decisionIsFinal,
  alone: neverAlone,
};
