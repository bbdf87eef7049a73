// Offers the random search of the library's `fuzz` as the check of an exercise's guarantee. It has four phases:
// - Plain runs, whose calls and faults are drawn in advance.
// - Storms, in which a fault injector watches the run, and strikes where something has just happened.
// - Aimed storms, which also hold calls back for moments when processes may disagree, such as the end of an outage.
// - Quorum storms, in which each broadcast reaches only a bare majority.
import { type Check, type GivenCheck, inSequence } from './given.ts';
import { randomRuns, type RunOptions } from './random-runs.ts';
import { StormRuns } from './storm-runs.ts';
import {
  type AnySystem,
  checkKnown,
  faultKindsOf,
  type Makers,
  methodsOf,
  refuse,
  replicasOf,
  type System,
} from './system.ts';

/** How many runs each phase plays. */
type RunCounts = Readonly<Record<'runs' | (typeof STORM_KINDS)[number]['option'], number>>;

/** The kinds of storms, in the order in which they follow the plain runs. `prepare` makes a generator draw that kind. */
export const STORM_KINDS = [
  { option: 'storms', noun: 'storm', prepare: () => {} },
  { option: 'aimedStorms', noun: 'aimed storm', prepare: (storms: StormRuns) => storms.aim() },
  {
    option: 'quorumStorms',
    noun: 'quorum storm',
    prepare: (storms: StormRuns) => storms.strikeQuorums(),
  },
] as const;

/** Fills in the defaults. @throws RuleBroken if a kind of run doesn't fit the system */
export function runCountsFor(system: AnySystem, requested: Partial<RunCounts>): RunCounts {
  const faultKinds = faultKindsOf(system);
  const hasCallsAndFaults = methodsOf(system).length > 0 && faultKinds.length > 0;
  const hasQuorums =
    replicasOf(system).length > 0 && (faultKinds.includes('lose') || faultKinds.includes('delay'));
  const { runs = 1_000, storms = runs } = requested;
  const { aimedStorms = hasCallsAndFaults ? storms : 0 } = requested;
  // `aimedStorms: 0` turns quorum storms off, too: tests use it to keep the search of version 0.1.0, which had neither.
  const { quorumStorms = hasQuorums && requested.aimedStorms !== 0 ? storms : 0 } = requested;
  if (aimedStorms > 0 && !hasCallsAndFaults)
    refuse('aimedStorms needs a system with calls and faults.');
  if (quorumStorms > 0 && !hasQuorums)
    refuse(
      "quorumStorms needs three processes of one class, and 'lose' or 'delay' among the faults.",
    );
  if (system.mayStayDown?.length && storms + aimedStorms === 0)
    refuse('A process only stays down in a storm, so mayStayDown needs { storms } above 0.');
  return { runs, storms, aimedStorms, quorumStorms };
}

/**
 * A property-based test of a system, for `safety` and `liveness`. It takes the same system as the library's `fuzz`, and
 * the same numbers of runs and storms. The guarantee has the seed, and handlers can't be async.
 *
 * @throws RuleBroken if the system's definition or an option is invalid
 */
export function fuzzing<P extends Makers, C extends Makers = {}>(
  typedSystem: System<P, C>,
  options: Partial<RunCounts> & RunOptions = {},
): Check {
  const system = typedSystem as unknown as AnySystem;
  const plainRuns = randomRuns(system, options);
  const counts = runCountsFor(system, options);
  checkKnown('option', Object.keys(options), [...Object.keys(counts), 'durationMs', 'maxFaultMs']);
  // A generator adapts to the lengths and the rare steps of its earlier storms, so a reproducible search needs new
  // ones.
  return inSequence(() => {
    // All phases share the `sometimes` conditions that no run has met yet.
    const unseen = new Set(Object.keys(system.sometimes ?? {}));
    const makePhase = (runs: number, storms?: StormRuns): GivenCheck => ({
      ...plainRuns,
      values: storms ?? plainRuns.values,
      run: (values) => void [...(storms ?? plainRuns).events(values, unseen)],
      runs,
      unseen,
    });
    const stormPhases = STORM_KINDS.map(({ option, prepare }) => {
      const storms = new StormRuns(system, options, () => system.eventually !== undefined);
      prepare(storms);
      return makePhase(counts[option], storms);
    });
    return [makePhase(counts.runs), ...stormPhases];
  });
}
