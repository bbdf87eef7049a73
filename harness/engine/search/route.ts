// Plays one chosen path through a model-checked system, without a search, and lists what else could happen at each step.
// That replays a counterexample of the model checker, and also lets a person choose the steps.
import type { Budgets, Exploration } from '../model-checker/exploration.ts';
import type { Transition } from '../model-checker/transitions.ts';
import { StepRunner } from '../model-checker/steps.ts';
import { type Thrown, PathReplay } from '../model-checker/path-replay.ts';
import type { Trace } from '../simulator/trace.ts';
import { interruptedSystems } from './deferred-work.ts';
import type { SearchTarget } from './search-target.ts';
import { transitionName, crashVariants } from './step-names.ts';
import { Broken } from '../checks/verdict.ts';

/** A path through a model's states. Its transitions are named, so it can be replayed on other code. */
export interface Route {
  /** The index of one of the target's systems. If it's out of range, the largest system is used. */
  readonly system: number;
  readonly path: readonly string[];
  /** After the path, the run is in a livelock. So it's judged there as if it had ended. */
  readonly isEndless?: boolean;
}

/** The names of the transitions that are possible before one step of the run. */
export interface StepChoices {
  /** The index in the trace at which the step begins. */
  readonly entry: number;
  /** Everything that may happen at that moment, if nothing goes wrong. */
  readonly choices: readonly string[];
  /** Lost messages, copies, crashes, and timeouts beyond those that the tests try. */
  readonly faults: readonly string[];
  /** The steps of both kinds in which a timer runs out. */
  readonly timeouts: readonly string[];
}

/**
 * Follows a route as far as it goes, and then on to the next moment at which there's a choice. Returns the model
 * checker's execution (`walk`), and what was thrown in it, if anything.
 */
export function followRoute({ check, formatter, aliasOf }: SearchTarget, route: Route) {
  const systems = check.kind === 'explored' ? check.explorations() : [];
  const all = [...systems, ...interruptedSystems(systems)];
  const current =
    all[route.system] ?? systems.toSorted((a, b) => countProcesses(b) - countProcesses(a))[0];
  if (current === undefined) throw new Error('only an exhaustive guarantee has steps to choose');
  const system = current.formerFor?.(route.path) ?? current;
  const steps = new StepRunner(system, () => false);
  // One run is cheap, so it needn't find out first whether the time matters.
  steps.readsClock = true;
  const walk = new PathReplay(steps);
  Object.assign(walk.trace, formatter);
  const nameOf = (transition: Transition) => transitionName(transition, steps, formatter);
  const turns: StepChoices[] = [];
  const path: string[] = [];
  const budgetLeft = (budget: keyof Budgets) =>
    (system[budget] ?? 0) -
    walk.transitions.filter((transition) => budgetsOf(transition).includes(budget)).length;
  const isOverBudget = () => Object.values(BUDGET_OF).some((budget) => budgetLeft(budget) < 0);
  let violation: Thrown | undefined;
  for (;;) {
    const next = walk.next();
    const transitions = next.filter((each) => budgetsOf(each).every((it) => budgetLeft(it) > 0));
    const isOver = transitions.length === 0 && budgetLeft('crashes') === 0 && !isOverBudget();
    const isInLivelock = route.isEndless === true && path.length === route.path.length;
    violation = walk.judge(system.watch, isOver || isInLivelock);
    if (violation !== undefined) break;
    const faults = [
      ...next.filter((it) => !transitions.includes(it)),
      ...walk.faults(system.losses),
    ];
    const names = (some: readonly Transition[]) => [...new Set(some.map(nameOf))];
    turns.push({
      entry: walk.trace.length,
      choices: names(transitions),
      faults: names(faults),
      timeouts: names(next.filter(({ kind }) => kind === 'timeout')),
    });
    const [forced] =
      transitions.length === 1 && turns.length < MAX_FORCED_STEPS ? names(transitions) : [];
    const name = route.path[path.length] ?? forced ?? '';
    const possible = [...transitions, ...faults].flatMap((each) => [
      each,
      ...crashVariants(each, name),
    ]);
    const transition =
      possible.find((each) => nameOf(each) === name) ??
      possible.find((each) => aliasOf?.(each, steps, formatter) === name);
    if (transition === undefined) break;
    path.push(nameOf(transition));
    try {
      walk.apply(transition);
    } catch (error) {
      // A process that the test supplies may report a violation from its handler. The simulator wraps that error.
      const { cause } = error as Error;
      violation = { by: cause instanceof Broken ? cause : error, mark: walk.trace.length - 1 };
      break;
    }
  }
  return {
    system: all.indexOf(current),
    path,
    walk,
    violation,
    isBeyond: isOverBudget(),
    turns,
    systems: systems.length,
    about: system.about,
  };
}

/** The route to the failure that a search has found. Undefined if the trace isn't from a search. */
export function routeOf(target: SearchTarget, trace: Trace | undefined): Route | undefined {
  const walk = trace && PathReplay.of(trace);
  if (walk === undefined) return undefined;
  const path = walk.transitions.map((transition) =>
    transitionName(transition, walk.steps, target.formatter),
  );
  // The search tries one system after the other, so it's the first in which this path breaks the target.
  const systems = target.check.kind === 'explored' ? target.check.explorations() : [];
  for (const isEndless of [false, true]) {
    for (const system of [...systems, ...interruptedSystems(systems)].keys()) {
      const run = followRoute(target, { system, path, isEndless });
      if (run.violation?.by instanceof Error && !run.isBeyond)
        return { system, path: run.path, isEndless };
    }
  }
  return undefined;
}

function countProcesses({ processes, clients }: Exploration<never>): number {
  return Object.keys({ ...processes, ...clients }).length;
}

/** The budgets that a transition uses up. */
export function budgetsOf(transition: Transition): readonly (keyof Budgets)[] {
  const own = 'isFree' in transition ? undefined : BUDGET_OF[transition.kind];
  return [
    ...(own ? [own] : []),
    ...('crash' in transition && transition.crash ? (['crashes'] as const) : []),
  ];
}

const BUDGET_OF: Partial<Record<Transition['kind'], keyof Budgets>> = {
  timeout: 'timeouts',
  crash: 'crashes',
  lose: 'loses',
  repeat: 'copies',
};
/** A step without an alternative is taken automatically, but only up to this length, since some systems go on for ever. */
const MAX_FORCED_STEPS = 100;
