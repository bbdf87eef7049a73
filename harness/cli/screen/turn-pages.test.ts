import { expect, test } from 'vitest';
import type { Recording } from '../../engine/counterexample/code-listing/recording.ts';
import { suspectedTurn } from '../../engine/counterexample/code-listing/turn-calls.ts';
import { movePosition, stepLines } from './stepping.ts';
import type { TurnView } from './turn-pages.ts';

const texts = (word: string) => Array.from({ length: 60 }, (_, i) => `${word}${i}`);
const facts = texts('fact').map((text) => ({ about: 's1', text }));
const lines = texts('code').map((code, line) => ({ line, code, values: '' }));
const recording: Recording = {
  suspects: [],
  head: [],
  rows: [],
  steps: [[{ name: 'receive', title: 's1 ran', entry: 4, nth: 0, isOwn: true, lines }]],
  turns: [
    { text: 's1 asks', from: 0, to: 5, isMarked: false, parts: [{ title: 'Messages', facts }] },
    { text: 's2 waits', from: 5, to: 5, isMarked: false, parts: [] },
  ],
};
const ROOM = { rows: 23, columns: 80 };

function pagesBy(arrow: string, view?: TurnView): readonly (readonly string[])[] {
  const pages = [];
  for (
    let at = view ? { step: 0, call: 0, view } : movePosition(recording, undefined, arrow, ROOM);
    at;
    at = movePosition(recording, at, arrow, ROOM)
  )
    pages.push(stepLines(recording, at, ROOM));
  return pages;
}

test('up and down go from turn to turn, also to one that ran no code', () => {
  const titles = [' Turn 1 of 2: s1 asks', ' Turn 2 of 2: s2 waits'];
  expect(pagesBy('down').map(([title]) => title)).toEqual(titles);
  expect(pagesBy('up').map(([title]) => title)).toEqual(titles.toReversed());
});

test('a turn has two pages without code, which count what they leave out', () => {
  const pages = pagesBy('right').slice(0, -1);
  const shown = pages.join().match(/(fact|code)\d+/g) ?? [];
  expect(pages.map(({ length }) => length)).toEqual([ROOM.rows, ROOM.rows]);
  expect([shown[0], shown.at(-1)]).toEqual(['fact0', 'fact59']);
  expect(pages.join()).toContain(`… ${facts.length - shown.length} more, which v shows`);
});

test.each([
  ['values', 'fact'],
  ['code', 'code'],
] as const)('the pages of its %s fit, and leave out nothing', (view, word) => {
  const pages = pagesBy('right', view);
  expect(Math.max(...pages.map(({ length }) => length))).toBe(ROOM.rows);
  expect(pages.join().match(/(fact|code)\d+/g)).toEqual(texts(word));
});

test("the suspected turn's code begins with the suspect, and has no given code", () => {
  const call = (name: string, nth: number, isOwn: boolean) => {
    return {
      name,
      title: `s1 ran ${name}`,
      entry: 4,
      nth,
      isOwn,
      lines: lines.slice(nth, nth + 1),
    };
  };
  const calls = [call('given', 0, false), call('onRequest', 1, true), call('execute', 2, true)];
  const failure = { ...recording, steps: [calls], suspects: calls.slice(2) };
  const page = stepLines(failure, { step: suspectedTurn(failure), call: 0, view: 'code' }, ROOM);
  expect(page.join().match(/(?<=s1 ran )\w+/g)).toEqual(['execute', 'onRequest']);
});
