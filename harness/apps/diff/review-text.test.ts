import { expect, test } from 'vitest';
import { findExercise } from '../../workspace/exercises/catalog.ts';
import { knownFailures } from '../../workspace/exercises/known-failures.ts';
import { solutionOf } from '../../workspace/exercises/solution.ts';
import type { ExerciseResult } from '../../workspace/runner/run.ts';
import { reviewText } from './review-text.ts';
import { reviewJudged } from './review.ts';

test('a step is only blamed for what no other one could explain', async () => {
  const raft = findExercise('06');
  // Steps 1 and 7 have a bug each. Step 9 is right, in other words than the solution's.
  const code = solutionOf(raft)
    .replace('(max - min)', 'max')
    .replace(' || term !== this.currentTerm', '')
    .replace('if (term === this.currentTerm) {', 'if (term >= this.currentTerm) {');
  const sentence = knownFailures(raft)['counts the votes of old terms'];
  const judged = await reviewJudged(raft, code, [
    { id: 'election-timer', verdict: 'violated', story: '' },
    { id: 'stale-grant', verdict: 'violated', story: `stale-grant\n\n${sentence}` },
  ]);
  const result = { exercise: raft, troubles: [] } as unknown as ExerciseResult;
  const grade = { id: raft.id, points: 0, of: 100, guarantees: [] };
  const text = reviewText(
    { result, grade, ...judged },
    { name: 'theirs', columns: 100, all: false },
  );
  expect(text).toMatch(/✗ Step 1, .*: look here first/);
  expect(text).toMatch(/\? Step 7, .*: may be right/);
  expect(text).toMatch(/✓ Step 8, .*: has the solution's code/);
  expect(text).toMatch(/\? Step 9, .*: may be right/);
});
