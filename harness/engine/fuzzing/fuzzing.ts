// Adapts the search behind the library's `fuzz` (plan.ts) to the `Check` interface, so that an exercise's guarantee can
// use it. The search chooses the runs, and the guarantee's judge plays them, stores a failing one, and replays it
// later. The search has several tactics (tactics.ts), so a stored run also has to say which of them made it.
import { takeEmptyResults } from '../guarantee/system/empty-results.ts';
import { type Check, type GivenCheck, inSequence } from '../guarantee/given.ts';
import { randomRuns } from '../guarantee/system/random-runs.ts';
import type { GeneratedLists } from '../guarantee/searching/random-search.ts';
import {
  type AnySystem,
  checkKnown,
  type Makers,
  namesOf,
  refuse,
  type System,
} from '../guarantee/system.ts';
import { CONNECTION_FAULTS, explainNeedsFuzz } from '../simulator/connection-faults.ts';
import { withSettings } from '../simulator/run-settings.ts';
import { TurnLists } from '../turns/turn-runs.ts';
import { checkCounts } from './check-counts.ts';
import { SearchPlan } from './plan.ts';
import { replayerOf } from './replay.ts';
import {
  COUNTED,
  type RunLimits,
  runLimitsFor,
  type FuzzingOptions,
  type Tactic,
} from './tactics.ts';

/**
 * A property-based test of a system, for `safety` and `liveness`. It takes the same system as the library's `fuzz`, and
 * the same `budget` of runs. The guarantee has the seed, and handlers can't be async.
 *
 * @throws RuleBroken if the system's definition or an option is invalid
 */
export function fuzzing<P extends Makers, C extends Makers = {}>(
  typedSystem: System<P, C>,
  options: FuzzingOptions = {},
): Check {
  const system = typedSystem as unknown as AnySystem;
  const plainRuns = randomRuns(system, options);
  checkKnown('option', Object.keys(options), [
    'budget',
    'durationMs',
    'maxFaultMs',
    ...Object.keys(COUNTED),
  ]);
  checkCounts({ budget: options.budget }, { budget: 1 });
  for (const name of CONNECTION_FAULTS)
    if (system.faults?.includes(name)) refuse(explainNeedsFuzz(name));
  const ownRuns = new SearchPlan(system, { ...options, seed: 0 }).budget;
  const turnLists = [new TurnLists(namesOf(system))];

  // Each search needs a check of its own, because a plan adapts to its earlier runs.
  return inSequence(() => {
    const unseen = new Set(Object.keys(system.sometimes ?? {}));
    let plan: SearchPlan | undefined;
    let hasBudget = false;
    const check: GivenCheck = {
      kind: 'given',
      system,
      values: plainRuns.values,
      lists: Array.from({ length: STORED_LISTS / 2 }, () => plainRuns.lists).flat(),
      listsOf: (stored) =>
        tacticOf(stored) === 'steered run' ? turnLists : check.lists.slice(-stored.length),
      runs: ownRuns,
      unseen,
      // A test without a budget has coverage percentages that were written for plain runs, so only those count. With a
      // budget, all runs count, because a small budget may include no plain run.
      countsForCoverage: (stored) => hasBudget || tacticOf(stored) === 'plain run',
      *chooseRuns(seed, askedRuns) {
        plan = planFor(system, options, seed, askedRuns);
        hasBudget = (askedRuns ?? options.budget) !== undefined;
        const runs = plan.runs();
        for (let next = runs.next(); !next.done;) {
          const [values, runSeed] = next.value;
          next = runs.next(yield [toStored(plan.current.tactic, values), runSeed]);
        }
      },
      warnings: () => [
        ...takeEmptyResults(system),
        ...(plan?.warnings() ?? []).map((sentence) => ({
          sentence,
          quotes: [],
          isTolerated: true,
        })),
      ],
      run(stored) {
        const values = stored.slice(-2);
        const play = () =>
          plan?.events(values, unseen) ?? replayerOf(tacticOf(stored), system, options)(values);
        withSettings({ onTimer: plan?.longTimers.onTimer }, () => [...play()]);
      },
    };
    return [check];
  });
}

/**
 * Plans a search. `askedRuns` replaces the budget and any exact counts, but a tactic that the options turn off stays
 * off.
 */
function planFor(
  system: AnySystem,
  options: FuzzingOptions,
  seed: number,
  askedRuns?: number,
): SearchPlan {
  const limits = Object.entries(runLimitsFor(system, options)).map(([tactic, runs]) => [
    tactic,
    askedRuns && runs > 0 ? Infinity : runs,
  ]);
  const budget = askedRuns ?? options.budget;
  // Shrinking mustn't remove calls that `eventually` relies on, or the stored run would still fail once the code is
  // mended.
  const keepsAllCalls = system.eventually !== undefined;
  return new SearchPlan(
    system,
    { ...options, budget, seed, keepsAllCalls },
    Object.fromEntries(limits) as RunLimits,
  );
}

/**
 * A stored run is an array of lists, such as its calls and its faults, and has no field for its tactic. So empty lists
 * are put in front, until the array's length identifies the tactic.
 */
const STORED_LENGTHS: Readonly<Record<Tactic, number>> = {
  'steered run': 1,
  'plain run': 2,
  'run without faults': 3,
  storm: 4,
  'single fault': 4,
  'aimed storm': 6,
  'quorum storm': 8,
};
/** The number of lists that this check reserves. The stored runs of a guarantee's later checks begin after them. */
const STORED_LISTS = 8;

function toStored(tactic: Tactic, values: GeneratedLists): GeneratedLists {
  return [...Array.from({ length: STORED_LENGTHS[tactic] - values.length }, () => []), ...values];
}

function tacticOf({ length }: GeneratedLists): Tactic {
  return (
    (Object.keys(STORED_LENGTHS) as Tactic[]).find((each) => STORED_LENGTHS[each] === length) ??
    'storm'
  );
}
