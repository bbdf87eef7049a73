// Protocols that judge only one role, so that an early guarantee can hold before the later steps are written.
import { Protocol } from '#harness';
import { cluster, messages, proposers } from './cluster.ts';
import { ofAcceptors, ofKnowledge, ofProposers } from './invariants.ts';
import {
  acceptorAnswers,
  ballotsRise,
  proposerLearns,
  proposerProposes,
  stopsWhenDone,
} from './obligations.ts';
import { initial, next } from './state.ts';
import { verbs } from './verbs.ts';

const common = { messages, state: { initial, next }, verbs };

/** One acceptor among stubs, so it can be tested before the proposer is written. */
export const acceptor = new Protocol({
  ...common,
  cluster: () => cluster(1, { stubs: proposers }),
  sizes: [1],
  invariants: ofAcceptors,
  obligations: [acceptorAnswers],
});

/** Only proposers are judged, so a mistake in the acceptor doesn't cost their points, too. */
export const judgingProposers = (
  stubs: string[],
  obligations = [proposerProposes, proposerLearns],
) =>
  new Protocol({
    ...common,
    cluster: (size) => ({ ...cluster(size, { stubs }), latencyMs: 1 }),
    sizes: [3, 5, 4, 5],
    invariants: { ...ofProposers, ...ofKnowledge },
    rules: [ballotsRise, stopsWhenDone],
    obligations,
  });

export const proposer = judgingProposers([]);
/** A proposer that only has to choose its values, and needn't learn one. */
export const chooser = judgingProposers([], [proposerProposes]);
