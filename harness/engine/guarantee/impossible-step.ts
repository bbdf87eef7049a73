// A stored run may be older than the tests and the code. This names the step that no longer fits them.
import { worlds } from '../simulator/run-settings.ts';
import { failureIn, type RunFailure } from './failure.ts';
import type { GivenCheck } from './given.ts';
import type { Found } from './random-search.ts';

/** The sentence for a step that can't be played. Its `index` counts from 0. */
export function impossibleStep(noun: string, index: number, why: string): string {
  return `The stored run's ${noun} ${index + 1} is impossible now. ${why}`;
}

/** The sentence for the first impossible item of a run that has just been replayed, and has ended in `failure`. */
export function findImpossibleItem(
  id: string,
  check: GivenCheck,
  { values, runSeed }: Pick<Found, 'values' | 'runSeed'>,
  failure: RunFailure | undefined,
): string | undefined {
  if (values.slice(check.lists.length).some(({ length }) => length > 0)) return OTHER_CHECK;
  const ids = (failure?.trace ?? worlds.last)?.processes ?? [];
  const steps = check.lists.flatMap((list, nth) =>
    (values[nth] ?? []).map((item, index) => ({ list, nth, item, index })),
  );
  for (const { list, item, index } of steps) {
    const why = list.whyImpossible(item, ids);
    if (why !== undefined) return impossibleStep(list.noun, index, why);
  }
  const refusal = failure?.slip;
  if (refusal === undefined) return undefined;
  // Only a check knows its rows, so the culprit ends the shortest part of the run that the check refuses.
  const isRefusedUpTo = (nth: number, length: number) => {
    const part = values.map((items, i) => (i < nth ? items : items.slice(0, i > nth ? 0 : length)));
    return failureIn(id, () => check.run(part), runSeed)?.slip === refusal;
  };
  if (isRefusedUpTo(0, 0)) return undefined;
  const culprit = steps.find(({ nth, index }) => isRefusedUpTo(nth, index + 1));
  return culprit && impossibleStep(culprit.list.noun, culprit.index, refusal);
}

export const OTHER_CHECK = 'The stored run belongs to a check that this guarantee no longer has.';
