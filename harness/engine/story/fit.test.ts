import { expect, test } from 'vitest';
import { eventsLeftOut, fitStory } from './fit.ts';

const story = `\
 ✗ one-vote   A server votes once in a term.

   s1 voted for s2 in term 4, and later for s3 in the same term, although each
   server has one vote.

   Counterexample, shrunk to 1 of 6 faults:
     · s1 crashes at 20 ms

      ms  s1            s2            s3
          … 7 earlier events
  ✗   10  ├─yes────────▶│             │
      20  ┴ crashes     │             │
      30  ┬ restarts    │             │
      40  │             ├─I lead─────▶│
      50  │             ├─I lead─────▶│
      60  │◀─────────────vote for me?─┤
  ✗   70  ├─yes──────────────────────▶│
      70  ● logs hello  │             │
          … 2 events not involved`;

const codeOf = (height: number) => ({
  bare: [height],
  annotated: height,
  lines: (rows: number) => Array<string>(height).fill('   7  vote()').slice(0, Math.max(0, rows)),
});
const code = codeOf(9);

test('a story that fits stays as it is', () => {
  expect(fitStory(story, { rows: 19, columns: 80 }).join('\n')).toBe(story);
});

test('in less room, the marked rows, the restart and the last message get it before a function that is too long', () => {
  expect(fitStory(story, { rows: 15, columns: 80 }, code).join('\n')).toBe(`\
 ✗ one-vote   A server votes once in a term.

   s1 voted for s2 in term 4, and later for s3 in the same term, although each
   server has one vote.

   7  vote()

      ms  s1            s2            s3
          … 7 earlier events
  ✗   10  ├─yes────────▶│             │
          … 1 other event
      30  ┬ restarts    │             │
          … 2 other events
      60  │◀─────────────vote for me?─┤
  ✗   70  ├─yes──────────────────────▶│`);
});

test('a function that can be whole gets the room before all rows but the one that breaks', () => {
  const lines = fitStory(story, { rows: 15, columns: 80 }, codeOf(6));
  expect(lines.filter((line) => line.includes('vote()'))).toHaveLength(6);
  expect(lines.at(-1)).toContain('✗   70');
});

test("the earlier rounds of a cycle don't count as left out", () => {
  const cycle = story.replace(/Counterexample.*/, 'From 3 ms on, this repeated 9 times');
  expect([story, cycle].map(eventsLeftOut)).toEqual([7, 0]);
});

test('a wide window gets longer lines', () => {
  expect(fitStory(story, { rows: 19, columns: 110 })[2]).toMatch(/^ {3}s1 voted .* one vote\.$/);
});

test('it never takes more rows than there are', () => {
  for (let rows = 0; rows < 20; rows++)
    expect(fitStory(story, { rows, columns: 80 }, code).length).toBeLessThanOrEqual(rows);
});
