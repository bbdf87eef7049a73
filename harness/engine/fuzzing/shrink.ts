// Shrinks a failing trial: first as its tactic does, and then by removing the calls and faults that are still needless.
import type { Fault } from '../faults/plan.ts';
import type { ChosenRuns, GeneratedLists } from '../guarantee/searching/random-search.ts';
import type { Trial } from './trial.ts';

export function* shrinkTrial(trial: Trial, needsAllCalls: boolean): ChosenRuns {
  const { runSeed } = trial;
  let { values } = trial;
  const smaller = trial.shrink();
  for (let next = smaller.next(), left = TACTIC_TRIES; !next.done && left > 0; left--) {
    const fails = (yield [next.value, runSeed]) !== undefined;
    if (fails) values = next.value;
    next = smaller.next(fails);
  }
  for (let before; before !== values;) {
    before = values;
    for (const candidate of withOneItemLess(values, needsAllCalls)) {
      if (!(yield [candidate, runSeed])) continue;
      values = candidate;
      break;
    }
  }
}

function* withOneItemLess(
  [calls = [], plan]: GeneratedLists,
  needsAllCalls: boolean,
): Iterable<GeneratedLists> {
  // A steered run has only its turns.
  if (plan === undefined) return;
  const faults = plan as readonly Fault[];
  for (let i = needsAllCalls ? 0 : calls.length; i-- > 0;) yield [calls.toSpliced(i, 1), faults];
  for (const i of faults.keys()) yield [calls, faults.toSpliced(i, 1)];
  if (faults.length > MAX_RETARGETED_FAULTS) return;
  // A fault may only serve to cause a retry, which moves a message to the place that another fault strikes.
  for (const i of faults.keys()) {
    const rest = faults.toSpliced(i, 1);
    for (const [j, fault] of rest.entries())
      for (const moved of withEarlierTargets(fault)) yield [calls, rest.with(j, moved)];
  }
}

function* withEarlierTargets(fault: Fault): Iterable<Fault> {
  for (let by = 1; by <= MAX_SHIFT; by++) {
    if ('nth' in fault && fault.nth > by) yield { ...fault, nth: fault.nth - by };
    if ('afterEffect' in fault && fault.afterEffect > by)
      yield { ...fault, afterEffect: fault.afterEffect - by };
  }
}

/** A search allows a few hundred tries more, which the last removals need. */
const TACTIC_TRIES = 850;
/** The tries grow with the square of the faults. */
const MAX_RETARGETED_FAULTS = 4;
/** A retry repeats about so many messages of one link. */
const MAX_SHIFT = 8;
