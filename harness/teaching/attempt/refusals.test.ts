import { afterEach, describe, expect, test } from 'vitest';
import { report } from '../../engine/counterexample/report.ts';
import { NO_WAITING } from '../../engine/simulator/no-waiting.ts';
import { thrownBy } from '../../engine/simulator/thrown-by.ts';
import { evaluate } from '../../workspace/exercises/load-attempt.ts';
import { findLoadError } from './load-exports.ts';
import { exportsOf } from './load.ts';
import { joinFiles } from './own-files.ts';

const load = (code: string) => exportsOf({ code, path: '/kata/paxos.ts' }, evaluate);
const refusalOf = (...lines: readonly string[]) =>
  findLoadError(thrownBy(() => load(lines.join('\n'))))!;

test.each([
  ['async', 'const wait = async () => {};'],
  ['await', 'await 1;'],
  ['await', 'for await (const reply of []);'],
  ['await', 'await using lock = null;'],
  ['Promise', 'const round = () => Promise.withResolvers();'],
  ['Array.fromAsync', 'const all = () => Array.fromAsync([]);'],
])('%s gets the pattern to use instead: %s', (word, line) => {
  expect(refusalOf(line)[0]).toBe(`paxos.ts uses ${word}. ${NO_WAITING}`);
});

test.each([
  ['new Date()', 'const began = new Date();'],
  ['Date()', 'const began = Date();'],
  ['Temporal.Now.instant()', 'class A { static began = Temporal.Now.instant(); }'],
  ['Temporal.Now.timeZoneId()', 'const zone = (() => Temporal.Now.timeZoneId())();'],
  ['Date.now()', 'function now() { return Date.now(); } const began = now();'],
  ['Math.random()', 'const waits = [1, 2].map(() => Math.random());'],
  ['crypto.randomUUID()', 'const id = crypto.randomUUID();'],
])('%s is refused while a file loads', (called, line) => {
  expect(refusalOf(line)[0]).toContain(`paxos.ts calls ${called} while it loads`);
});

test.each([
  ['a date from a number', 'new Date(0).getTime() + 3'],
  ['a generator', '(function* () { yield 3; })().next().value'],
  ['the type Promise', '[3].length > 0 ? 3 : (0 as unknown as Promise<3>)'],
  ['a clock in a function that is only declared', '[3, () => Date.now()][0]'],
])('%s is no reason to refuse a file', (_, expression) => {
  expect(load(`export const three = ${expression};`)).toEqual({ three: 3 });
});

test('a file that is refused anyway also hears of the clocks in its handlers', () => {
  const [sentence] = refusalOf('class A { async ask() {', 'Math.random();', 'Date.now(); } }');
  expect(sentence).toMatch(/calls Math\.random\(\) \(line 2\)[^]*calls Date\.now\(\) \(line 3\)/);
});

test('all refusals of a file come at once, by reason, and each with its line', () => {
  const [sentence, where] = refusalOf(
    'class A {',
    '  async prepare() { await 1;',
    '    await 2; }',
    '  accessor round = process.pid;',
    '  @logged accept() {}',
    '}',
  );
  expect(where).toBe('/kata/paxos.ts:2:16');
  expect(sentence.split('\n').slice(0, 4)).toEqual([
    "paxos.ts can't run yet, for 4 reasons.",
    "· It has an accessor field (line 4), which the tests can't run. Delete 'accessor'.",
    "· It uses process (line 4), which the simulator can't control. Use what Process offers, and console.log to print.",
    "· It has a decorator (line 5), which the tests can't run. Call a function instead.",
  ]);
  expect(sentence).toContain(`\n· It uses async (line 2) and await (lines 2, 3). ${NO_WAITING}`);
});

test("so do those of an answer's other files, unless only their types are imported", () => {
  const code = joinFiles([
    {
      name: 'paxos.ts',
      code: "import './tally.ts';\nimport type { A } from './types.ts';\nawait 1;\n",
    },
    { name: 'tally.ts', code: '\nawait 1;\nawait 2;\n' },
    { name: 'types.ts', code: 'await 1;\n' },
  ]);
  expect(refusalOf(code)[0]).toBe(
    `Your answer uses await (paxos.ts:3; tally.ts:2, 3). ${NO_WAITING}`,
  );
});

test('hundreds of refusals fit a screen, and their report still ends with the pattern', () => {
  const lines = Array.from({ length: 30 }, (_, n) => [
    `import 'package-${n}'; import './missing-${n}.ts';`,
    `class A${n} { accessor a = process.pid; @logged async b() { await new Promise(eval); } }`,
    'Date.now(); Math.random(); setTimeout(require);',
  ]);
  const [sentence, where, diagnosis] = refusalOf(...lines.flat());
  const schedule = [{ noun: 'fault', before: 1, after: ['a1 crashes'] }];
  const { story } = report({
    id: 'a',
    promise: '',
    sentence,
    where,
    diagnosis,
    how: 'error',
    marks: [],
    schedule,
  });
  expect(story.split('\n').length).toBeLessThanOrEqual(20);
  expect(story).toContain('this.goOn();\n   │ }\n');
  expect(story).not.toContain('…');
});

describe('a host that lacks something of Node 26', () => {
  const undos: (() => void)[] = [];
  const remove = (owner: object, key: string) => {
    const was = Object.getOwnPropertyDescriptor(owner, key)!;
    undos.push(() => Object.defineProperty(owner, key, was));
    Reflect.deleteProperty(owner, key);
  };
  afterEach(() => undos.splice(0).forEach((undo) => undo()));

  test.each([
    ['DisposableStack', globalThis, 'DisposableStack', 'new DisposableStack()'],
    ['Iterator.concat', Iterator, 'concat', 'Iterator.concat()'],
    ['toHex', Uint8Array.prototype, 'toHex', 'new Uint8Array(1).toHex()'],
  ])('takes the blame for %s', (name, owner, key, expression) => {
    remove(owner, key);
    expect(refusalOf(`export const act = () => ${expression};`)).toEqual([
      expect.stringContaining(`uses ${name}, which this build of Node lacks. That's no mistake`),
      expect.any(String),
      { kind: 'unusable file', isHostsFault: true },
    ]);
  });

  test('still runs a method of the same name that the file has itself', () => {
    remove(Uint8Array.prototype, 'toHex');
    expect(load('export const hex = { toHex: () => 3 }.toHex();')).toEqual({ hex: 3 });
  });
});
