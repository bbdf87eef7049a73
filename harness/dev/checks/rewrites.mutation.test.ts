// A check that was written for our solution tends to expect each reaction in the handler of its cause. So each solution
// is rewritten to react a little later, and has to keep its points, while its classic mistakes have to stay caught.
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { reconcileOutcomes } from '../../teaching/marking/reconcile.ts';
import { applyMistake } from '../../teaching/mutation-testing/mistakes.ts';
import type { Exercise } from '../../workspace/exercises/catalog.ts';
import { isCore, isProject } from '../../workspace/exercises/curriculum.ts';
import { knownMistakes } from '../../workspace/exercises/known-mistakes.ts';
import { solutionOf } from '../../workspace/exercises/solution.ts';
import { filesOf } from '../verify/files.ts';
import { ourExercises } from './asked.ts';
import { DEADLINES } from './deadlines.ts';
import { guaranteesOf } from './guarantees-of.ts';
import { loadHarmless } from './harmless.ts';
import { judgeOnce } from './judge-once.ts';
import { type Rewrite, REWRITES, rewritten } from './rewrites.ts';
import { isSample } from './sample.ts';

describe.each(ourExercises)('$id', async (exercise) => {
  const solution = solutionOf(exercise);
  const classics = (await knownMistakes(exercise)).filter(({ classic }) => classic);
  const harmless = await loadHarmless(exercise);
  const deadlines = DEADLINES.filter((each) => exercise.id.startsWith(each.exercise));

  test('its lesson states its deadlines', () => {
    const lesson = readFileSync(filesOf(exercise).lesson, 'utf8').replaceAll(/\s+/g, ' ');
    for (const each of deadlines) expect(lesson).toContain(each.lesson);
  });

  for (const [nth, rewrite] of rewritesOf(exercise).entries()) {
    const excused = deadlines
      .filter(({ rewrites }) => rewrites.includes(rewrite.name))
      .flatMap(({ guarantees }) => guarantees);

    test(`${rewrite.name}: the solution keeps its points`, async () => {
      const code = rewritten(solution, rewrite)!;
      const guarantees = await guaranteesOf(exercise, exercise.solution, code);
      const quick = isSample && isProject(exercise);
      const outcomes = reconcileOutcomes(guarantees.map((each) => judgeOnce(each, { quick })));
      for (const { id, verdict, story, isUnsafe, failure } of outcomes) {
        if (verdict === 'holds') continue;
        expect(excused, `${id} has to hold:\n${story}`).toContain(id);
        expect(isUnsafe, `Waiting isn't unsafe:\n${story}`).toBeUndefined();
        expect(failure?.sentence, 'The failure has to name the cause').toMatch(/\btimer\b/);
      }
    });

    const judged = classics.filter((_, place) => !isSample || place === nth % classics.length);
    test.for(judged)(`${rewrite.name}: $title is caught, if it does harm`, async (mistake) => {
      const code = rewritten(applyMistake(solution, mistake), rewrite)!;
      const guarantees = await guaranteesOf(exercise, exercise.solution, code);
      // A guarantee that the rewrite fails anyway would catch anything.
      const isCaught = guarantees
        .filter(({ id }) => !excused.includes(id))
        .toSorted((a, b) => Number(b.id === mistake.breaks) - Number(a.id === mistake.breaks))
        .some((each) => judgeOnce(each, { shrinks: false }).verdict === 'violated');
      const isHarmless = harmless.some(
        ({ design, mistakes }) => design === rewrite.name && mistakes.includes(mistake.title),
      );
      const advice =
        'A mistake has to be caught, unless grader/harmless.ts says why it does no harm';
      expect(isCaught || excused.includes(mistake.breaks), advice).toBe(!isHarmless);
    });
  }
});

/** The rewrites that change the solution. CI takes all for the core, and otherwise one, though not the same for all. */
function rewritesOf(exercise: Exercise): readonly Rewrite[] {
  const fitting = REWRITES.filter((each) => rewritten(solutionOf(exercise), each) !== undefined);
  if (!isSample || isCore(exercise)) return fitting;
  return fitting.filter((_, nth) => nth === Number.parseInt(exercise.id) % fitting.length);
}
