// Puts the test file's invariants together with the cluster and the verbs, so that they judge every kind of run. Some
// protocols judge only one role, so that an early guarantee can hold before the later steps are written.
import { optional, Protocol } from '#harness';
import { type Message, Proposer } from '../single-value-paxos.ts';
import {
  byRank,
  cluster,
  clusterWithRival,
  LUNCHES,
  messages,
  ProposerBeforeRetries,
  proposers,
} from './cluster.ts';
import { ofKnowledge, picksHighestReport, unlessMisled, unlessReported } from './knowledge.ts';
import {
  acceptorAnswers,
  acceptsWithoutPromise,
  ballotsDiffer,
  ballotsRise,
  proposerLearns,
  proposerProposes,
  stopsWhenDone,
} from './obligations.ts';
import { idOf, type Invariant, rulesOf } from './observations.ts';
import { leftTheTable } from './other-designs.ts';
import {
  anyBallots,
  anyRequests,
  oldAcceptor,
  oldProposer,
  rejectedProposer,
} from './schedules.ts';
import { duel, leftAlone } from './stable-runs.ts';
import { initial, next, type Paxos, type State } from './state.ts';
import { checkAndCover, inCluster } from './timed-runs.ts';
import { verbs } from './verbs.ts';

/** The test file's invariants, by what it takes to judge them. */
export type Invariants = Readonly<
  Record<'ofAcceptors' | 'ofProposers' | 'ofClusters', readonly Invariant[]>
>;

/** What a guarantee's runs may be judged by: a function of the test file or of this folder, or the name of a rule. */
type Rule = { readonly name: string } | 'retries';
type Generator = Parameters<Paxos['random']>[1];

const namesOf = (rules: readonly Rule[]) =>
  rules.map((rule) => (typeof rule === 'string' ? rule : idOf(rule)));

/** Returns the protocols that judge each action by the test file's invariants, and the runs that they play. */
export function protocolsWith(invariants: Invariants) {
  const whole = wholeCluster(allOf(invariants));
  const paxos = new Protocol({
    ...whole,
    rules: [stopsWhenDone],
    obligations: [...whole.obligations, acceptsWithoutPromise],
  });
  const acceptor = new Protocol(oneAcceptor(invariants.ofAcceptors));
  const proposer = onlyProposers(invariants);
  const { p2c } = whole.invariants;

  /** Tables judge the whole cluster. Generated runs go by what a proposer has heard, so they judge no acceptor. */
  const clusterOf = (proposerKind: typeof Proposer) => {
    const examples = new Protocol<Message, string, State>({
      ...whole,
      cluster: (size) => clusterWithRival(size, { proposerKind }),
      invariants: {
        ...whole.invariants,
        ...(p2c && { p2c: unlessMisled(p2c) }),
        picksHighestReport,
      },
      rules: [optional(stopsWhenDone), ballotsDiffer],
    });
    const generated = onlyProposers(invariants, { proposerKind });
    const overtaken = onlyProposers(invariants, { proposerKind, stubs: ['p3'] });
    return {
      judgedBy(...rules: readonly Rule[]) {
        const names = namesOf(rules);
        return {
          table: (text: string) => () => examples.judgedBy(...names).table(byRank(text)),
          random: (count: number, generate: Generator) =>
            generated.judgedBy(...names).random(count, generate),
          rejectedProposer: rejectedProposer(acceptor, overtaken.judgedBy(...names)),
          oldProposer: oldProposer(generated.judgedBy(...names)),
        };
      },
    };
  };

  return {
    /** Judges acceptors and proposers together, by all rules of the lesson. */
    paxos,
    /** One acceptor among stubs, so it can be tested before the proposer is written. */
    acceptor: {
      judgedBy(...rules: readonly Rule[]) {
        const judge = acceptor.judgedBy(...namesOf(rules));
        return {
          table: (text: string) => () => judge.table(text),
          random: (count: number, generate: Generator) => judge.random(count, generate),
          oldAcceptor: oldAcceptor(judge),
        };
      },
    },
    /** Acceptors and proposers. */
    cluster: clusterOf(Proposer),
    /** Acceptors, and proposers whose `timeout` may still be to do. */
    clusterBeforeRetries: clusterOf(ProposerBeforeRetries),
    /** Plays a run that somebody has drawn in `npm run catch 05`. */
    drawing: (text: string) => paxos.drawing(byRank(text)),
    /** The generators of the tables that follow the drawn ones. */
    generated: { anyRequests, anyBallots },
    /** The `run` for each `property`. */
    play: { inCluster, leftAlone: leftAlone(proposer), duel: duel(proposer) },
  };
}

/** For a `property`: judges each action of a run by these invariants. */
export function always(...invariants: readonly Invariant[]) {
  const names = invariants.map(idOf);
  return checkAndCover(new Protocol(wholeCluster(invariants)), ...names);
}

export function allOf({ ofAcceptors, ofProposers, ofClusters }: Invariants) {
  return [...ofAcceptors, ...ofProposers, ...ofClusters];
}

const common = { messages, state: { initial, next }, verbs, valueNames: LUNCHES };

export function wholeCluster(invariants: readonly Invariant[]) {
  return {
    ...common,
    cluster: (size: number) => clusterWithRival(size),
    sizes: [3, 4, 5],
    invariants: rulesOf(invariants),
    obligations: [acceptorAnswers, proposerProposes, proposerLearns],
    isExcused: leftTheTable,
  };
}

export function oneAcceptor(invariants: readonly Invariant[]) {
  return {
    ...common,
    cluster: () => cluster(1, { stubs: proposers }),
    sizes: [1],
    invariants: rulesOf(invariants),
    obligations: [acceptorAnswers, optional(acceptsWithoutPromise)],
  };
}

export function onlyProposers(
  { ofProposers, ofClusters }: Invariants,
  options?: Parameters<typeof clusterWithRival>[1],
) {
  const { validity } = rulesOf(ofClusters);
  return new Protocol<Message, string, State>({
    ...common,
    cluster: (size) => ({ ...clusterWithRival(size, options), latencyMs: 1 }),
    sizes: [3, 5, 4, 5],
    invariants: {
      ...rulesOf(ofProposers),
      ...(validity && { validity: unlessReported(validity) }),
      ...ofKnowledge,
    },
    rules: [ballotsRise],
    obligations: [proposerProposes, proposerLearns],
  });
}
