// Refuses a history that isn't made of transactions. People build theirs by hand, often in JavaScript, and a misspelt
// field would otherwise look like a transaction that did nothing.
import { BadHistory } from '../linearizability/history.ts';
import { show } from '../simulator/show.ts';
import type { Transaction, TransactionStep } from './transaction.ts';

/** @throws BadHistory with the name of the first transaction that lacks something */
export function checkShape(history: readonly Transaction[], needsTimes: boolean): void {
  if (!Array.isArray(history))
    throw new BadHistory(`A history is a list of transactions, and ${show(history)} isn't.`);
  for (let nth = 0; nth < history.length; nth++) {
    const transaction: Transaction = history[nth];
    if (typeof transaction?.name !== 'string')
      throw new BadHistory(
        `Transaction ${nth + 1} of the history has no name. Each needs { name, steps, outcome }.`,
      );
    const flaw = findFlaw(transaction) ?? (needsTimes ? findFlawInTimes(transaction) : undefined);
    if (flaw) throw new BadHistory(`${transaction.name} ${flaw}.`);
  }
}

function findFlaw({ steps, outcome }: Transaction): string | undefined {
  if (outcome !== 'committed' && outcome !== 'aborted' && outcome !== 'unknown')
    return `has the outcome ${show(outcome)}, but it has to be 'committed', 'aborted' or 'unknown'`;
  if (!Array.isArray(steps)) return 'has no list of steps';
  for (const step of steps)
    if (!isStep(step, outcome === 'committed'))
      return `has the step ${show(step)}, but a step is { type: 'read', key, items } or { type: 'append', key, item }, with a string as its key, and strings or numbers as items`;
  return undefined;
}

/** A read that isn't judged may lack its result, because its answer may never have come. */
function isStep(step: TransactionStep, isJudged: boolean): boolean {
  if (typeof step?.key !== 'string') return false;
  if (step.type === 'read') return !isJudged || Array.isArray(step.items);
  return step.type === 'append' && (typeof step.item === 'string' || Number.isFinite(step.item));
}

function findFlawInTimes({ outcome, beganAt, endedAt }: Transaction): string | undefined {
  if (!Number.isFinite(beganAt))
    return "has no number as its beganAt, so real time can't be judged";
  if (outcome !== 'committed') return undefined;
  if (!Number.isFinite(endedAt))
    return "has no number as its endedAt, so real time can't be judged";
  return endedAt! < beganAt! ? 'ends before it begins' : undefined;
}
