// The sentences for a test file's Election Safety. These functions decide nothing: they say what happened, and choose the
// earlier actions that the diagram marks.
import type { ProcessId, Rule, Trace } from '#harness';
import * as wording from '../election-invariants.ts';
import type { StampedAction } from './facts.ts';
import type { ElectionMessage } from './protocol.ts';

/** Words what's wrong with an action. The model checker has no trace until it replays a counterexample. */
export type ElectionWhy = (
  action: StampedAction,
  run: {
    readonly state: wording.Elections<StampedAction>;
    readonly members: readonly ProcessId[];
    readonly trace: Trace | undefined;
  },
) => ReturnType<Rule<ElectionMessage>>;

const neverWon: ElectionWhy = (heartbeat, { state }) => wording.neverWon(heartbeat, state);

const tooFewVotes: ElectionWhy = (win, { state, members, trace }) =>
  wording.votersFor(win, state).length > members.length / 2
    ? undefined // Somebody has asked for more than a majority, and this sentence wouldn't fit.
    : wording.tooFewVotes(win, state, members, trace);

const twoLeaders: ElectionWhy = (win, { state }) => {
  const leader = state[wording.leaderOf(win.term)];
  return leader && wording.twoLeaders(leader, win);
};

/** One object, because ../index.ts already exports functions with these names. */
export const whyWrongLeader = { neverWon, tooFewVotes, twoLeaders };
