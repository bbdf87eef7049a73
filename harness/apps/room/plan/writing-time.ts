// Finds the parts of an exercise's deck around the time for writing code. It goes by the slides' headings, and by their
// speaker notes, which begin with the slide's place in the session, such as `Minutes 5–20.`
import { isWritingSlide, type Slide, spanOf } from '../../slides/deck.ts';

/** The indexes of the slides at which the parts of a deck begin. A missing part begins where the next one does. */
export interface DeckParts {
  /** The exercise's title. Only deck 00 has slides before it. */
  readonly title: number;
  readonly writing: number;
  /** The slide after the mistake. People finish their code before it, because it gives answers away. */
  readonly answers: number;
  readonly questions: number;
}

export function findDeckParts(name: string, slides: readonly Slide[]): DeckParts {
  const find = (isIt: (slide: Slide, i: number) => boolean, otherwise: number) =>
    slides.some(isIt) ? slides.findIndex(isIt) : otherwise;
  const lastRound = slides.findLastIndex(isWritingSlide);
  const questions = find((slide, i) => i > lastRound && isQuestionsSlide(slide), slides.length);
  // Without that heading, the mistake is the slide after the writing.
  const mistake = find((slide, i) => i > lastRound && isMistakeSlide(slide), lastRound + 1);
  const answers = (mistake < questions ? mistake : lastRound) + 1;
  return {
    title: find((slide) => (spanOf(slide)?.from ?? 0) >= minutesBefore({ id: name }), 0),
    writing: find(isWritingSlide, questions),
    answers: lastRound < 0 ? questions : answers,
    questions,
  };
}

export function isMistakeSlide({ text }: Slide): boolean {
  return /^## A mistake/m.test(text);
}

export function isQuestionsSlide({ text }: Slide): boolean {
  return /^## Questions/m.test(text);
}

/** The minutes of a deck before its exercise begins. Only deck 00 has any, for the welcome. */
export function minutesBefore({ id }: { readonly id: string }): number {
  return id.startsWith('00-') ? 10 : 0;
}
