// Puts the cluster, the invariants and the verbs together: a protocol for whole clusters, and one for each side alone.
import { optional, Protocol, type Schedule } from '#harness';
import { rowOf } from '../../shared/rows.ts';
import { cluster, messages, replicas, withRivals } from './cluster.ts';
import { ofCoordinators, ofReplicas, oneLeader } from './invariants.ts';
import {
  answerFits,
  coordinatorGoesOn,
  jumpsAhead,
  rejectIsTrue,
  replicaAnswers,
  stepsDown,
} from './obligations.ts';
import { initial, next } from './state.ts';
import { verbs } from './verbs.ts';
import { firstNumbering } from './numbering.ts';

/** The part of the definition that all share. No timer waits for a row: an attempt's timers run whenever they're due. */
export const common = {
  messages,
  state: { initial, next },
  verbs,
  context: firstNumbering,
  scriptedTimers: [],
  sizes: [3, 4, 5],
};

/** Your replicas, and your coordinator as east. In a table, its rivals are stubs. */
export const generationClock = new Protocol({
  ...common,
  cluster: withRivals,
  invariants: { ...ofReplicas, ...ofCoordinators, oneLeader },
  rules: [rejectIsTrue, answerFits, stepsDown, jumpsAhead],
  obligations: [replicaAnswers, ...coordinatorGoesOn],
  variants: (table) => [table.rows, slower(table)],
  isExcused: (run) => run.context.hasOwnWay,
});

/** Your coordinator alone. The replicas are stubs. */
export const coordinator = new Protocol({
  ...common,
  cluster: (size) => cluster(size, ['east'], replicas),
  invariants: { ...ofCoordinators, oneLeader },
  // Replicas reject the values of a leader that doesn't step down, so that rule is no matter of safety.
  rules: [optional(stepsDown), jumpsAhead],
  obligations: coordinatorGoesOn,
});

/** One replica, so it can be tested before the coordinator is written. Whoever asks it is a stub. */
export const replica = new Protocol({
  ...common,
  cluster(_, rows) {
    const askers = rows
      .filter(({ answers }) => answers.size)
      .map(({ deed }) => deed.split(' ')[0]!);
    const stubs = [...new Set(['east', 'west', ...askers])];
    return cluster(1, stubs, stubs);
  },
  invariants: ofReplicas,
  rules: [rejectIsTrue, answerFits],
  obligations: [replicaAnswers],
  variants: (table) => [table.rows, withEdgeCases(table), slower(table)],
});

/** Turns the generations 1 and 2 into 9 and 10, which are in the wrong order as text. */
const GENERATION_OFFSET = 8;

/** A variant of a table with a falsy value, generations around 10, and two restarts in a row. */
function withEdgeCases({ rows }: Schedule) {
  const changed = rows.flatMap((each) => {
    const deed = each.deed.replace(
      /\d+$/,
      (generation) => `${Number(generation) + GENERATION_OFFSET}`,
    );
    return deed.endsWith('restarts') ? [each, each] : { ...each, deed };
  });
  return [rowOf('y is 0'), ...changed];
}

/** A variant of a table with a long absence after each row, because nothing may expire. */
export const slower = ({ rows }: Schedule) => rows.flatMap((each) => [each, rowOf('2 days later')]);
