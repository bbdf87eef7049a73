// Validates a model's options before the search (explore.ts) begins. A budget is the number of faults of one kind, or
// of timeouts, that a run may have.
import { RuleBroken } from '../simulator/rule-broken.ts';
import { show } from '../simulator/show.ts';
import type { Budgets, Exploration } from './exploration.ts';
import { BUDGETS, MAX_BUDGET } from './transitions.ts';

/**
 * @throws RuleBroken if a model has an option that doesn't exist. A fault that's never tried would look like a pass.
 */
export function checkOptions(model: Exploration<never>): void {
  const unknown = Object.keys(model).find((key) => !Object.hasOwn(OPTIONS, key));
  if (unknown === undefined) return;
  const sentence = `A model has no option '${unknown}'. Its options are ${Object.keys(OPTIONS).join(', ')}.`;
  throw new RuleBroken(sentence, 'nowhere');
}

// prettier-ignore
const OPTIONS: Readonly<Record<keyof Exploration, true>> = {
  loses: true, copies: true, crashes: true, timeouts: true, losses: true, mayCrash: true,
  processes: true, clients: true, calls: true, watch: true, about: true, formerFor: true, firstStates: true, deepEnough: true,
  freeTimers: true, deferredWork: true,
};

/** All four budgets of a model, with 0 for those it leaves out. @throws RuleBroken if one is out of range */
export function limitsOf(exploration: Budgets): Required<Budgets> {
  const limits = { loses: 0, copies: 0, crashes: 0, timeouts: 0 };
  for (const budget of BUDGETS) {
    const limit = exploration[budget] ?? 0;
    const isCount = Number.isInteger(limit) && limit >= 0 && limit <= MAX_BUDGET;
    if (!isCount && limit !== Infinity) {
      throw new RuleBroken(
        `${budget} is ${show(limit)}, but it must be a whole number from 0 to ${MAX_BUDGET}, or Infinity.`,
        'nowhere',
      );
    }
    limits[budget] = limit;
  }
  return limits;
}
