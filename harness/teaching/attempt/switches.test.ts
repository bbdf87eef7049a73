import { expect, test } from 'vitest';
import { nameOfLine } from '../quiz/quiz.ts';
import { Switches } from '../quiz/switches.ts';
import { withoutTypes } from './load.ts';
import { joinFiles } from './own-files.ts';
import { withSwitches } from './switches.ts';

const CODE = `interface Vote { term: number }
function count(vote: Vote, term: number, seen: number[]): number {
  // Old votes don't count.
  if (vote.term < term || seen.length > 9) return 0;
  seen.push(vote.term); /* remember it */
  return seen.length
}`;

function switched(code: string, stub = '') {
  const attempt = { code, path: 'votes.ts' };
  const result = withSwitches({ ...attempt, js: withoutTypes(attempt) }, stub);
  const switches = new Switches();
  // oxlint-disable-next-line no-new-func
  const count = new Function('$ran', `${result.js}; return count`)(switches);
  /** What `count` returns for an old vote and for a current one, with the change that has these words. */
  const resultsWith = (line?: number, what?: string) => {
    const nth = result.changes.findIndex((it) => it.line === line && it.what === what);
    expect(nth >= 0, `line ${line} ${what}`).toBe(line !== undefined);
    switches.on = line === undefined ? undefined : nth;
    return [1, 2].map((term) => count({ term }, 2, []));
  };
  return { ...result, resultsWith };
}

test('the code behaves as it did until a change is switched on', () => {
  const { resultsWith } = switched(CODE);
  expect(resultsWith()).toEqual([0, 1]);
  expect(resultsWith(4, 'is left out')).toEqual([1, 1]);
  expect(resultsWith(4, 'has a condition that is always true')).toEqual([0, 0]);
  expect(resultsWith(4, 'lacks vote.term < term')).toEqual([1, 1]);
  expect(resultsWith(4, 'lacks seen.length > 9')).toEqual([0, 1]);
  expect(resultsWith(4, 'has <= in place of < in vote.term < term')).toEqual([0, 0]);
  expect(resultsWith(5, 'is left out')).toEqual([0, 0]);
});

test('a line that `using` runs at the end of a block can be left out', () => {
  const { resultsWith } = switched(`function count(vote, term, seen) {
    { using scope = { [Symbol.dispose]() {
      seen.push(term);
    } }; }
    return seen.length;
  }`);
  expect(resultsWith()).toEqual([1, 1]);
  expect(resultsWith(3, 'is left out')).toEqual([0, 0]);
});

test('parentheses and comments around an operator change nothing', () => {
  const { resultsWith } = switched(
    'function count(vote, term) { return(vote.term) /* < */ >= (term) }',
  );
  expect(resultsWith()).toEqual([false, true]);
});

test("the listing keeps the lines' numbers and types, and has no comment that gives an answer away", () => {
  expect(switched(CODE).listing.map(({ line, text }) => `${line} ${text}`)).toEqual(
    [
      '2 function count(vote: Vote, term: number, seen: number[]): number {',
      '4   if (vote.term < term || seen.length > 9) return 0;',
      '5   seen.push(vote.term); ',
      '6   return seen.length',
      '7 }',
    ].map((line) => line.trimEnd()),
  );
});

test("a line of the stub isn't the student's own", () => {
  const { changes } = switched(CODE, 'seen.push(vote.term); /* remember it */');
  expect(new Set(changes.filter(({ isOwn }) => isOwn).map(({ line }) => line))).toEqual(
    new Set([4]),
  );
});

test('a given function is neither listed nor asked about, however it has been laid out', () => {
  const stub = "function greet(it) { it.send('hi'); }\nfunction count() { todo(); }";
  const code = 'function greet(it) {\n  it.send("hi") // given\n}\nfunction count() { todo(); }';
  const { listing, changes } = switched(code, stub);
  expect(listing.map(({ line }) => line)).toEqual([4]);
  expect(changes.filter(({ isOwn }) => isOwn)).toEqual([]);
});

test('the lines of all files are listed and changed, each with its own number', () => {
  const code = joinFiles([
    { name: '', code: "import type { A } from './types.ts';\nexport * from './a.ts';\nready();" },
    { name: 'types.ts', code: 'export type A = 1;' },
    { name: 'a.ts', code: 'export function given() {}\nexport function f() {\n  g();\n}' },
  ]);
  const attempt = { code, path: 'votes.ts' };
  const { js, listing, changes } = withSwitches(
    { ...attempt, js: withoutTypes(attempt) },
    'function given() {}',
  );
  expect(listing.map(nameOfLine)).toEqual(['3 of votes.ts', '2 of a.ts', '3 of a.ts', '4 of a.ts']);
  expect(changes.map(nameOfLine)).toEqual(['3 of a.ts']);
  expect(js).toContain('if(!$ran.isOn(0)){g();}');
});

test("a sheet only needs the cluster if the code asks who's in it", () => {
  expect(switched('function count() { return this.peers; }').readsCluster).toBe(true);
  expect(switched('function count() { /* everyone */ }').readsCluster).toBe(false);
});
