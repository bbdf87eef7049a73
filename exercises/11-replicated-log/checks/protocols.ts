// Puts the test file's invariants together with the cluster and the verbs, so that they judge every kind of run.
import { type AnyRow, needsHistory, Protocol, type Trace } from '#harness';
import { cluster, clusterThatCommits, clusterWithAllSteps, messages, servers } from './cluster.ts';
import { deviatesFromTables } from './deviations.ts';
import * as further from './further-invariants.ts';
import { gameVerbs } from './game-verbs.ts';
import * as obligations from './obligations.ts';
import { type Invariant, ruleOf } from './observations.ts';
import { awaitReactions } from './reactions.ts';
import { initial, next, OBSERVED, type RaftRule } from './state.ts';
import { variants, variantsWithOwnLeader } from './variants.ts';
import { roles, verbs } from './verbs.ts';

/** The test file's invariants, by name. Any that somebody adds to those of the stages judges the last stage. */
type Invariants = Readonly<Record<StagedName, Invariant> & Record<string, Invariant>>;

// prettier-ignore
const STAGED_NAMES = [
  'electionSafety', 'leaderAppendOnly', 'logMatching', 'leaderCompleteness', 'stateMachineSafety',
  'appliedEntriesStay', 'commitNeedsMajority', 'confirmsOnlySaved', 'appliesInOrder',
] as const;
type StagedName = (typeof STAGED_NAMES)[number];

/**
 * Returns the protocols that judge each action by the test file's invariants. They have the same verbs, and come in
 * stages, so that no guarantee judges what a later one teaches.
 */
export function protocolsWith(invariants: Invariants) {
  const { ofCopies, ofLogs, ofCommits, all, staysDone } = stagesOf(invariants);
  const definition = definitionWith({ staysDone, ...all });
  const copying = { ...definition, cluster, invariants: ofCopies, ...obligations.ofLogs };
  return {
    /** Steps 1 to 3: a leader sends entries, and followers take those that fit. */
    copies: new Protocol({ ...copying, variants: variantsWithOwnLeader }),
    /** Step 4: followers get their leader's log, whatever they had before. */
    repairs: new Protocol(copying),
    /** Followers keep that log if a message is late. */
    logs: new Protocol({ ...copying, invariants: ofLogs }),
    /** Step 5: a leader says what is committed. */
    counts: new Protocol({ ...copying, cluster: clusterThatCommits, ...obligations.ofCounting }),
    /** Step 6: servers apply what is committed. */
    commits: new Protocol({ ...definition, invariants: ofCommits, ...obligations.ofCommits }),
    /** All invariants, and the optional rules that the running guarantee judges. */
    examples: new Protocol({ ...definition, ...obligations.withOptionalRules() }),
    /** All invariants and all rules: for the game, the model checker and `npm run live 11`. */
    raft: new Protocol(definition),
  };
}

/**
 * The invariants of each stage, of which the first that objects is reported. `staysDone` comes before all others in the
 * last stage. The model checker leaves out those with `needsHistory`.
 */
export function stagesOf(invariants: Invariants) {
  const ofCopies = {
    electionSafety: needsHistory(ruleOf(invariants.electionSafety)),
    leaderAppendOnly: ruleOf(invariants.leaderAppendOnly),
    logMatching: ruleOf(invariants.logMatching),
    confirmsOnlySaved: ruleOf(invariants.confirmsOnlySaved),
  };
  const ofLogs = { ...ofCopies, removesOnlyConflicts: needsHistory(further.removesOnlyConflicts) };
  const ofCommits = {
    ...ofLogs,
    appliesInOrder: ruleOf(invariants.appliesInOrder),
    stateMachineSafety: ruleOf(invariants.stateMachineSafety),
    commitNeedsMajority: ruleOf(invariants.commitNeedsMajority),
  };
  const all = {
    ...ofCommits,
    leaderCompleteness: ruleOf(invariants.leaderCompleteness),
    termsOnlyRise: further.termsOnlyRise,
    lateYesKeepsItsTerm: needsHistory(further.lateYesKeepsItsTerm),
    answersAreTrue: needsHistory(further.answersAreTrue),
    oneVotePerTerm: needsHistory(further.oneVotePerTerm),
    termSurvivesCrash: needsHistory(further.termSurvivesCrash),
  };
  for (const [name, invariant] of Object.entries(invariants))
    if (!STAGED_NAMES.includes(name as StagedName))
      Object.assign(all, { [name]: ruleOf(invariant) });
  return { ofCopies, ofLogs, ofCommits, all, staysDone: ruleOf(invariants.appliedEntriesStay) };
}

/** The whole protocol, with these invariants and the rules of all stages. */
export function definitionWith<Name extends string>(invariants: Record<Name, RaftRule>) {
  return {
    cluster: clusterWithAllSteps,
    sizes: [3, 3, 5, 3, 4],
    messages,
    observes: OBSERVED,
    state: { initial, next },
    invariants,
    ...obligations.all,
    verbs: [...verbs, ...gameVerbs],
    roles,
    context: () => ({ settledUpTo: -1 }),
    onSettle: awaitReactions,
    variants,
    scriptedTimers: ['election'],
    isExcused: deviatesFromTables,
  };
}

/** An invariant of the test file, or one of further-invariants.ts. */
export type AnyInvariant = Invariant | RaftRule;

const isFurther = (invariant: AnyInvariant): invariant is RaftRule =>
  Object.values<AnyInvariant>(further).includes(invariant);

/** For a property: judges runs by these invariants, and by no other rule. */
export function judgeBy(invariants: readonly AnyInvariant[]) {
  const rules = invariants.map((each) => (isFurther(each) ? each : ruleOf(each)));
  const byName = Object.fromEntries(rules.map((rule) => [rule.name, rule]));
  const [protocol, names] = [new Protocol(definitionWith(byName)), Object.keys(byName)];
  return {
    /** Plays generated rows on three servers. */
    play: (rows: readonly AnyRow[]) => void protocol.play(rows, 3, names),
    /** Judges the finished run of five servers. */
    check: (trace: Trace) => void protocol.check(trace, servers, names),
  };
}
