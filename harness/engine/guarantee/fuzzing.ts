// The random search of the library's `fuzz`, as the check of a guarantee.
import { type Check, type GivenCheck, inSequence } from './given.ts';
import { randomRuns, type RunOptions } from './random-runs.ts';
import { StormRuns } from './storm-runs.ts';
import {
  type AnySystem,
  checkKnown,
  kindsOf,
  type Makers,
  methodsOf,
  refuse,
  replicasOf,
  type System,
} from './system.ts';

/** How many runs of each kind a search plays. The library's `FuzzOptions` explains them. */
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
export function runCountsFor(system: AnySystem, asked: Partial<RunCounts>): RunCounts {
  const kinds = kindsOf(system);
  const canAim = methodsOf(system).length > 0 && kinds.length > 0;
  const hasQuorums =
    replicasOf(system).length > 0 && (kinds.includes('lose') || kinds.includes('delay'));
  const { runs = 1_000, storms = runs } = asked;
  const { aimedStorms = canAim ? storms : 0 } = asked;
  // `aimedStorms: 0` asks for the search of version 0.1.0.
  const { quorumStorms = hasQuorums && asked.aimedStorms !== 0 ? storms : 0 } = asked;
  if (aimedStorms > 0 && !canAim) refuse('aimedStorms needs a system with calls and faults.');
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
 * @throws RuleBroken if the system is no test
 */
export function fuzzing<P extends Makers, C extends Makers = {}>(
  typed: System<P, C>,
  options: Partial<RunCounts> & RunOptions = {},
): Check {
  const system = typed as unknown as AnySystem;
  const plain = randomRuns(system, options);
  const counts = runCountsFor(system, options);
  checkKnown('option', Object.keys(options), [...Object.keys(counts), 'durationMs', 'maxFaultMs']);
  // Storms learn from those before them, so each search needs new generators.
  return inSequence(() => {
    const unseen = new Set(Object.keys(system.sometimes ?? {}));
    const partOf = (runs: number, storms?: StormRuns): GivenCheck => ({
      ...plain,
      values: storms ?? plain.values,
      run: (values) => void [...(storms ?? plain).events(values, unseen)],
      runs,
      unseen,
    });
    const stormParts = STORM_KINDS.map(({ option, prepare }) => {
      const storms = new StormRuns(system, options, () => system.eventually !== undefined);
      prepare(storms);
      return partOf(counts[option], storms);
    });
    return [partOf(counts.runs), ...stormParts];
  });
}
