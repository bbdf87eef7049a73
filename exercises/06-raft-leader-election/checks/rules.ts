// Every rule that a guarantee states or explains.
export {
  electionRestriction,
  electionSafety,
  oneVotePerTerm,
  termsOnlyGrow,
} from './invariants.ts';

// A server's monitor judges the other rules, and reports each by its `name`. Its files are in exercises/shared/election/.

/** A server asks all others for their votes when its wait is up. See candidate-rules.ts. */
export const asksForVotes = { name: 'asking' };

/** A server says yes to a candidate when it may. See voter-rules.ts. */
export const grantsVotes = { name: 'granting' };

/** A candidate with a majority leads at once, and keeps sending heartbeats. See candidate-rules.ts and leader-rules.ts. */
export const leadsOnceElected = { name: 'leading' };

/** A candidate only counts votes of its present term. See candidate-rules.ts. */
export const ignoresOldVotes = { name: 'old votes' };

/** A server that doesn't lead has its election timer running. See term-rules.ts and timer-rules.ts. */
export const keepsWaiting = { name: 'waiting' };

/** A server starts a new wait when it hears the leader of its term. See timer-rules.ts. */
export const followsLeader = { name: 'following' };

/** A server only starts a new wait for a reason that the lesson gives. See timer-rules.ts. */
export const patience = { name: 'patience' };

// Only the guarantee that states one of the following rules judges it. See lesson-rules.ts.

/** A server joins each higher term that it hears of, even while it has a leader. See term-rules.ts. */
export const joinsHigherTerms = { name: 'joining' };

/** A voter repeats its yes if the same candidate asks again. See voter-rules.ts. */
export const repeatsItsYes = { name: 'repeating' };

/** A candidate counts a yes even after a no from the same voter. See candidate-rules.ts. */
export const countsEachYes = { name: 'counting' };

/** A winner sends its first heartbeats at once. See leader-rules.ts. */
export const announcesItself = { name: 'announcing' };

/** Each wait for a leader is random, and within the lesson's range. See timer-rules.ts. */
export const waitsAtRandom = { name: 'randomizing' };
