// Plays moves, and judges the cluster after each step.
import { breaksRule, declareRules, isJudged, simulate, stuck, violates } from '#harness';
import type { Process } from '#harness';
import { crashInLongLife } from '../../shared/long-lives.ts';
import type { Broker } from '../in-sync-replicas.ts';
import { brokers, type Name, Producer, system } from './cluster.ts';
import {
  explainUnsaved,
  findBreach,
  findDecision,
  findDecisive,
  findLastChance,
  findLostProposal,
  findWhenDue,
} from './evidence.ts';
import { findTrigger, withReaction } from './handlers.ts';
import {
  type Condition,
  findMissingRecord,
  isrHasCommitted,
  leaderOf,
  nothingLost,
  STEADY_MARKS,
} from './invariants.ts';
import { watchSteps } from './leadership.ts';
import { type Move, takeControl } from './moves.ts';
import { watchMarks, watchMessages } from './rules.ts';
import { watchDecisions, watchWrites } from './step-rules.ts';

declareRules({ invariants: ['isrHasCommitted'], rules: ['leaderRules'] });

const CALM_ROUND = [
  'hears the news',
  'fetches',
  'checks for lag',
  'reaches the controller',
] as const;

/** A leader never fetches, and a follower never checks for lag. */
const fitsRole = (action: (typeof CALM_ROUND)[number], isLeader: boolean) =>
  action !== (isLeader ? 'fetches' : 'checks for lag');

/**
 * An optional rule: a run ends at the first decision without a reason. That finds rare mistakes much sooner, but hides
 * the record that they would lose, so only one guarantee judges it.
 */
export const JUSTIFIED_DECISIONS = 'justifiedDecisions';

export function createWorld(minIsr: number) {
  const { processes, clients } = system(minIsr);
  return simulate<Process<never>>({
    processes,
    clients: { ...clients, producer2: Producer },
    latencyMs: 1,
  });
}

/** Starts a cluster. */
export function begin({ minIsr = 2, invariant = isrHasCommitted } = {}) {
  const judgesDecisions = isJudged(JUSTIFIED_DECISIONS);
  const world = createWorld(minIsr);
  const { trace } = world;
  const rules = [
    watchMarks({ mayFall: !judgesDecisions && !isJudged(STEADY_MARKS) }),
    watchMessages(trace, { mayReplace: !judgesDecisions }),
  ];
  const stepRules = judgesDecisions ? [watchWrites(), watchDecisions()] : [watchWrites()];
  const readStep = watchSteps(trace);
  const instances = new Set<Broker>();
  const waits: Name[] = [];
  const { cluster, play } = takeControl(world, {
    waitsFor(id) {
      waits.push(id);
      return true;
    },
    afterStep() {
      const verdict = invariant(cluster);
      if (verdict !== true) {
        const missing = findMissingRecord(cluster);
        const advice = missing ? explainUnsaved(trace, instances, missing) : '';
        violates('isrHasCommitted', verdict + advice, trace, ...findDecisive(trace, missing));
      }
      for (const rule of rules) {
        const kept = rule(cluster);
        if (kept !== true) breaksRule('leaderRules', kept, trace, ...findBreach(trace));
      }
      const step = readStep(cluster);
      if (step === undefined) return;
      instances.add(step.broker);
      for (const rule of stepRules) {
        const [sentence, ...at] = rule(step, cluster) ?? [];
        if (sentence) breaksRule('leaderRules', sentence, trace, ...withReaction(trace, at));
      }
    },
  });

  return {
    world,
    trace,
    cluster,
    /** For each step in which a broker has left work to a short timer, that broker. */
    waits,
    play(...moves: readonly Move[]) {
      play(...moves);
      return this;
    },
    /** Fails unless the leader has done what the lesson says. */
    check(rule: Condition) {
      const verdict = rule(cluster);
      if (verdict === true) return this;
      const step = findLastChance(trace);
      const sent = trace.all('send').find((each) => findTrigger(trace, each) === step?.index);
      const marks = withReaction(trace, [findDecision(trace), sent ?? step]);
      return breaksRule('leaderRules', verdict, trace, ...marks);
    },
    /** Calls the run stuck unless the goal is met. */
    expect(goal: Condition) {
      const verdict = goal(cluster);
      if (verdict === true) return this;
      const proposal = findLostProposal(trace, cluster.controller.partition.version);
      const cause = proposal
        ? ` ${proposal.from}'s last proposal never reached the controller.`
        : '';
      return stuck(verdict + cause, trace, ...withReaction(trace, [proposal, findWhenDue(trace)]));
    },
    /** Loses all that is still on its way. Then the `awake` brokers take turns until the goal is met. */
    settle(goal: Condition, awake: readonly Name[] = brokers) {
      for (const sent of world.onTheWay()) world.loseNow(sent);
      // An answer may have only one record, so a longer log gets more rounds.
      const rounds = 10 + 2 * leaderOf(cluster).log.length;
      for (let round = 0; round < rounds && goal(cluster) !== true; round++)
        for (const action of CALM_ROUND)
          for (const id of awake)
            if (fitsRole(action, cluster[id].isLeader)) play(`${id} ${action}`);
      return this.expect(goal);
    },
  };
}

type Run = ReturnType<typeof begin>;

/** The brokers play these rounds, until this one crashes in a rare step. Then it's elected, and needs each confirmed record. */
export function crashInRareSteps(id: Name, rounds: readonly (readonly Move[])[]): void {
  const toPlay = (moves: readonly Move[]) => (run: Run) => run.play(...moves);
  crashInLongLife(id, {
    start: () => begin({ invariant: nothingLost }),
    life: [...rounds, [`${id} restarts`] as const].map(toPlay),
    afterwards: () => [toPlay([`${id} is elected`])],
  });
}
