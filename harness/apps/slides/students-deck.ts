// Cuts a deck down to what a class with a hand-out may have before it writes the exercise.
import { type Answer, hasPartOf, phraseFinder } from '../../workspace/exercises/answer-phrases.ts';
import { deck, isWritingSlide } from './deck.ts';

/**
 * A deck's Markdown without the speaker's notes, and only as far as the slide at which people begin to write, because the
 * later slides discuss the answer. An earlier slide that quotes one of these answers is left out too.
 */
export function studentsDeck(text: string, answers: readonly Answer[]): string {
  const { slides } = deck(text);
  const findPhrases = phraseFinder(answers);
  const writing = slides.findIndex(isWritingSlide);
  return slides
    .slice(0, writing < 0 ? undefined : writing + 1)
    .map((slide) => slide.text.replace(NOTES, ''))
    .filter((shown) => {
      const phrases = findPhrases(shown);
      const quotes = (answer: Answer) => hasPartOf(answer, phrases);
      return !QUOTED_SOLUTION.test(shown) && !answers.some(quotes);
    })
    .join('\n---\n');
}

/** A slide with two `Note:` has no notes for reveal.js, and would show both. */
const NOTES = /^Note:[^]*/im;
const QUOTED_SOLUTION = /<!--\s*code:\s*solutions\//;
