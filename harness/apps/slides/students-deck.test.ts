import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readAnswer } from '../../workspace/exercises/answer-phrases.ts';
import { findExercise } from '../../workspace/exercises/catalog.ts';
import { unwrittenStub } from '../../workspace/exercises/stub-in-git.ts';
import { deck } from './deck.ts';
import { studentsDeck } from './students-deck.ts';

const clock = findExercise('01-lamport-clock');

function shownOf(...slides: readonly string[]): readonly string[] {
  const text = studentsDeck(slides.join('\n---\n'), [readAnswer(clock, unwrittenStub(clock))]);
  return deck(text).slides.map((slide) => `${slide.text}${slide.notes ?? ''}`.trim());
}

test('a deck ends where people begin to write, and has no notes', () => {
  expect(
    shownOf(
      '# Clocks\nNote:\nAdd one.\nNote:\nTwice.',
      '## Exercise 01: write for 5 minutes\nNote:\nMax.',
      '## The rule',
    ),
  ).toEqual(['# Clocks', '## Exercise 01: write for 5 minutes']);
});

test('a slide that quotes a solution is left out wherever it stands', () => {
  const pasted = readFileSync(clock.solution, 'utf8').split('\n').slice(-40).join('\n');
  const named = '<!-- code: solutions/01-lamport-clock/lamport-clock.ts, from "a" to "}" -->';
  expect(shownOf('# Clocks', pasted, named, '## Thanks')).toEqual(['# Clocks', '## Thanks']);
});
