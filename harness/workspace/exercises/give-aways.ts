// Finds out whether a hand-out would give an answer away, because one exercise's code contains a part of another's
// solution.
import { type Answer, hasMostOf, hasPartOf, type Phrases } from './answer-phrases.ts';
import { numberOf } from './catalog.ts';
import type { Module } from './course.ts';

/**
 * A sentence for each graded exercise whose answer is partly in another one's folder.
 *
 * @param given the exercises of the hand-out, each with the phrases of the code that people get in its folder
 * @param handedOut the ids of the exercises that people have already, and whose give-aways are therefore no news
 */
export function giveAways(
  given: ReadonlyMap<Module, Phrases>,
  answers: readonly Answer[],
  handedOut: readonly string[],
): readonly string[] {
  return [...given.keys()].flatMap((graded) => {
    const answer = answers.find(({ exercise }) => exercise.id === graded.id);
    if (graded.weight === 0 || answer === undefined) return [];
    return [...given].flatMap(([other, phrases]) => {
      if ([graded, other].every(({ id }) => handedOut.includes(id))) return [];
      if (other === graded || !hasPartOf(answer, phrases)) return [];
      const part = hasMostOf(answer, phrases) ? 'most' : 'a part';
      return `${other.id} gives away ${part} of the answer to ${numberOf(graded)}.`;
    });
  });
}
