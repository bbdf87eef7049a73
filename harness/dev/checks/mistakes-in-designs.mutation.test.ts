// The tests accept other designs than our solution, and each such tolerance is also a way out for a bug. So every known
// mistake is put into every other right answer in which its edit fits, and has to be caught there, too.
import { describe, expect, test } from 'vitest';
import { applyMistake } from '../../teaching/mutation-testing/mistakes.ts';
import type { Exercise } from '../../workspace/exercises/catalog.ts';
import { knownMistakes, type TitledMistake } from '../../workspace/exercises/known-mistakes.ts';
import { type RightAnswer, rightAnswers } from '../../workspace/exercises/right-answers.ts';
import { ourExercises } from './asked.ts';
import { guaranteesOf } from './guarantees-of.ts';
import { type Harmless, loadHarmless } from './harmless.ts';
import { judgeOnce } from './judge-once.ts';
import { REWRITES } from './rewrites.ts';
import { isSample } from './sample.ts';

/** A right answer with a known mistake in it. */
interface Mutant extends TitledMistake {
  readonly code: string;
  readonly isHarmless: boolean;
}

describe.each(ourExercises)('$id', async (exercise) => {
  const [solution, ...answers] = await rightAnswers(exercise);
  const mistakes = await knownMistakes(exercise);
  const harmless = (await loadHarmless(exercise)).filter(
    ({ design }) => !REWRITES.some(({ name }) => name === design),
  );
  const designs = answers
    .map((answer) => ({ ...answer, mutants: mutantsOf(solution!, answer, mistakes, harmless) }))
    .filter(({ mutants }) => mutants.length > 0);

  test('harmless.ts only names mistakes that fit into their design, and gives reasons', () => {
    for (const { design, mistakes: titles, because } of harmless) {
      const named = designs.filter(({ title }) => title.includes(design));
      expect(named, `The right answers whose title has '${design}'`).toHaveLength(1);
      expect(named[0]!.mutants.map(({ title }) => title)).toEqual(
        expect.arrayContaining([...titles]),
      );
      expect(because).toMatch(/\w.*\.$/);
    }
  });

  for (const [nth, { title, mutants }] of designs.entries()) {
    const judged = isSample ? sampleFor(nth, mutants) : mutants;
    test.for(judged.map((each) => [title, each.title, each] as const))('%s: %s', ([, , mutant]) =>
      mutant.isHarmless ? expectToPass(exercise, mutant) : expectToBeCaught(exercise, mutant),
    );
  }
});

/** Some guarantee has to be violated. An exception doesn't count, since it only shows that the edit doesn't fit. */
async function expectToBeCaught(exercise: Exercise, { code, breaks }: Mutant): Promise<void> {
  const guarantees = await guaranteesOf(exercise, exercise.solution, code);
  const likeliestFirst = guarantees.toSorted(
    (a, b) => Number(b.id === breaks) - Number(a.id === breaks),
  );
  const errors: string[] = [];
  const isCaught = likeliestFirst.some((each) => {
    const { verdict, story } = judgeOnce(each, { shrinks: false });
    if (verdict === 'error') errors.push(story);
    return verdict === 'violated';
  });
  const advice = errors[0]
    ? `This edit breaks the code of this design, so reword one of the two.\n${errors[0]}`
    : "No test catches this mistake in this design. Add the check that's missing, or say in harmless.ts why it does no harm";
  expect(isCaught, advice).toBe(true);
}

/** A harmless mutant is one more right answer, so it gets the few runs that those get. */
async function expectToPass(exercise: Exercise, { code }: Mutant): Promise<void> {
  for (const guarantee of await guaranteesOf(exercise, exercise.solution, code)) {
    const { verdict, story } = judgeOnce(guarantee, { shrinks: false, quick: true });
    expect(verdict, `harmless.ts calls this mistake harmless here, but:\n${story}`).toBe('holds');
  }
}

/** The answer with each of the mistakes whose edit fits into it. */
function mutantsOf(
  solution: RightAnswer,
  answer: RightAnswer,
  mistakes: readonly TitledMistake[],
  harmless: readonly Harmless[],
): readonly Mutant[] {
  const excused = harmless
    .filter(({ design }) => answer.title.includes(design))
    .flatMap((each) => each.mistakes);
  return mistakes.flatMap((mistake) => {
    try {
      const code = applyMistake(answer.code, mistake);
      // If both the design and the mistake add a handler for timers, the second one replaces the first.
      const [ours, own, both] = [solution.code, answer.code, code].map(countTimerHandlers);
      if (own! > ours! && both! > own!) return [];
      return { ...mistake, code, isHarmless: excused.includes(mistake.title) };
    } catch {
      return [];
    }
  });
}

const countTimerHandlers = (code: string) => code.split('override timeout(').length - 1;

/** CI's sample for the `nth` design of an exercise: one mistake, if possible a classic one, and not the same for all. */
function sampleFor(nth: number, mutants: readonly Mutant[]): readonly Mutant[] {
  const harmful = mutants.filter(({ isHarmless }) => !isHarmless);
  const classics = harmful.filter(({ classic }) => classic);
  const choice = classics.length > 0 ? classics : harmful;
  return choice.filter((_, place) => place === nth % choice.length);
}
