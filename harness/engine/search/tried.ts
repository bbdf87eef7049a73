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

/** Why a model check may not have reached one of its situations, and what the code's author can change. */
export function whyUnreached(
  isCutShort: boolean,
  models: readonly Budgets[],
  timers: FiredTimers,
): string {
  const most = Math.max(...models.map((each) => limitsOf(each).timeouts));
  const names = [...timers.keys()].slice(0, MAX_NAMED_TIMERS).map((name) => `'${name}'`);
  const reasons = [
    isCutShort &&
      'Your code has too many states to try them all, so remove any field that only counts or records what happened.',
    names.length > 0 &&
      most < Infinity &&
      `A run here has ${most === 0 ? 'no' : `at most ${most}`} timeout${most > 1 ? 's' : ''}, so check whether your code needs more of ${list(names)} to get that far.`,
  ].filter(Boolean);
  return (
    reasons.join(' ') ||
    'Your code never gets that far, so look for a step in which it refuses or stays silent.'
  );
}

const MAX_NAMED_TIMERS = 3;

const BUDGET_NOUNS = [
  ['loses', 'lost message', 'lost messages'],
  ['crashes', 'crash', 'crashes'],
  ['copies', 'network duplicate', 'network duplicates'],
  ['timeouts', 'timeout', 'timeouts'],
] as const;
