// Describes the bounds of a model check that found nothing: how many states it tried, with how many faults, and which
// timers never fired. A pass says nothing beyond those bounds, so screens show them next to it.
import { limitsOf } from '../model-checker/budgets.ts';
import type { Budgets } from '../model-checker/exploration.ts';
import { count } from '../simulator/show.ts';
import { list } from '../text/list.ts';

/** For each timer that was set: whether it has ever run out. */
export type FiredTimers = Map<string, boolean>;

export function noteTimer(timers: FiredTimers, name: string, hasFired: boolean): void {
  timers.set(name, hasFired || timers.get(name) === true);
}

/** Where model checking stopped: `all 13 states, with 0 crashes, 0 network duplicates and 0 timeouts.` */
export function whatWasTried(
  { states, all }: { readonly states: number; readonly all: boolean },
  models: readonly Budgets[],
  timers: FiredTimers,
): string {
  const most = (budget: keyof Budgets) => Math.max(...models.map((each) => limitsOf(each)[budget]));
  const budgets = BUDGET_NOUNS.filter(([budget]) => budget !== 'loses' || most(budget) > 0);
  const phrases = budgets.map(([budget, one, many]) => {
    const n = most(budget);
    return n === Infinity
      ? `any number of ${many}`
      : `${n > 0 ? 'up to ' : ''}${n} ${n === 1 ? one : many}`;
  });
  const where = models.length > 1 ? ` of ${models.length} small systems` : '';
  const idle = [...timers].flatMap(([name, hasFired]) => (hasFired ? [] : [`'${name}'`]));
  const others = idle.length > 1 ? `, or ${idle.length - 1} more` : '';
  const never =
    idle.length === 0 ? '' : ` These bounds never let the timer ${idle[0]} fire${others}.`;
  return `${all ? 'all' : 'the first'} ${count(states)} states${where}, with ${list(phrases)}.${never}`;
}

const BUDGET_NOUNS = [
  ['loses', 'lost message', 'lost messages'],
  ['crashes', 'crash', 'crashes'],
  ['copies', 'network duplicate', 'network duplicates'],
  ['timeouts', 'timeout', 'timeouts'],
] as const;
