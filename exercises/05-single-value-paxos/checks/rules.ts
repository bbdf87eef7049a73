// Every rule that a guarantee states or explains. An editor's "go to definition" leads from a rule to its code.
import { invariants, ofKnowledge } from './invariants.ts';
import * as obligations from './obligations.ts';

export const rules = {
  ...ofKnowledge,
  ...invariants,
  ...obligations,
  /** A proposer that hasn't learned a value begins another ballot. liveness.ts judges this rule. */
  retries: { name: 'retries' },
  /** Two proposers don't interrupt each other forever. liveness.ts judges this rule. */
  livelock: { name: 'livelock' },
};
