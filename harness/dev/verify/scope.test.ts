import { expect, test } from 'vitest';
import { findAffected } from './affected-tests.ts';
import { findDependents } from './dependents.ts';
import { pathsIn } from './files.ts';
import {
  ALL,
  chooseTests,
  describeLeftOut,
  QUICK,
  scopeOfChanges,
  type TestFile,
} from './scope.ts';

const files = pathsIn('harness', 'slides', 'exercises', 'solutions')
  // This file names the others, and would count as their test.
  .filter((file) => file.includes('.') && !file.endsWith('/scope.test.ts'));
const dependents = findDependents([...files, 'package.json', 'vitest.config.ts']);
const affectedBy = (...changed: string[]) => findAffected(changed, dependents);

test.for([
  ['an import', 'harness/apps/grade/search.ts', 'grade/checkouts', 'library/library'],
  ['a command', 'harness/cli/commands/hint.ts', 'e2e/hint', 'e2e/lab'],
  ['a thread', 'harness/apps/lab/measuring-thread.ts', 'e2e/lab', 'e2e/hint'],
  ['a page', 'harness/apps/catch/browser/style.css', 'catch.browser', 'mistakes.mutation'],
  ['the package', 'harness/library/postgres/real/scheduler.ts', 'e2e/postgres', 'simulator/disk'],
  ['the compiled harness', 'harness/attempt/load-tour.ts', 'tours.mutation', 'simulator/disk'],
  ['a deck', 'slides/00-welcome.md', 'decks.browser', 'mistakes.mutation'],
  ['an exercise', 'solutions/01-lamport-clock/mistakes.ts', 'e2e/bet', 'library/library'],
  ['a test', 'harness/dev/e2e/lab.test.ts', 'e2e/lab', 'e2e/hint'],
] as const)('a change is followed through %s', ([, changed, runs, isLeftOut]) => {
  const { tests, unplaced } = affectedBy(changed);
  const named = (name: string) => files.filter((file) => file.endsWith(`/${name}.test.ts`));
  const isRun = [runs, isLeftOut].flatMap(named).map((file) => tests.has(file));
  expect({ isRun, unplaced }).toEqual({ isRun: [true, false], unplaced: [] });
});

test('the sweeps only judge the changed exercises, unless the harness has changed, too', () => {
  const changed = ['solutions/01-lamport-clock/told.json', 'exercises/outages/chatgpt/chatgpt.ts'];
  const { exercises, tests } = affectedBy(...changed);
  expect(exercises).toEqual(['01-lamport-clock', 'chatgpt']);
  expect(tests).toContain('harness/dev/checks/mistakes.mutation.test.ts');
  expect(affectedBy(...changed, 'harness/engine/simulator/disk.ts').exercises).toBeUndefined();
});

test.for([
  'harness/dev/editor/bind.ts',
  'harness/updater/create.js',
  'harness/updater/pack.js',
  '.github/new-exercise/README.md',
])('any test may depend on %s', (file) => {
  expect(affectedBy(file).unplaced).toEqual([file]);
});

const SOME_TESTS: readonly TestFile[] = [
  { tier: 'quick', file: 'harness/dev/checks/documents.test.ts' },
  { tier: 'quick', file: 'harness/engine/simulator/disk.test.ts' },
  { tier: 'e2e', file: 'harness/dev/e2e/lab.test.ts' },
];
const scopeOf = (...changed: string[]) => scopeOfChanges({ since: 'abc', changed, files: changed });

test('a page that no test names still gets the checks of documents, and the rest is named', () => {
  const scope = scopeOf('harness/compat/README.md');
  expect(chooseTests(SOME_TESTS, scope)).toEqual([SOME_TESTS[0]]);
  expect(describeLeftOut(SOME_TESTS, scope)).toEqual([
    'quick tests: 1 of 2 files',
    'e2e tests: whole commands, servers and sandboxes',
  ]);
});

test.for([
  ['Without git', scopeOfChanges(undefined)],
  ['depend on package.json', scopeOf('README.md', 'package.json')],
  ['depend on data.csv', scopeOf('data.csv')],
] as const)('in doubt, all tests run, and a sentence says why: %s', ([why, scope]) => {
  expect(describeLeftOut(SOME_TESTS, scope)).toEqual([]);
  expect(scope.why).toContain(why);
});

test('without a change, the quick tests run', () => {
  expect(scopeOf()).toEqual({ ...QUICK, why: expect.stringContaining('Nothing has changed') });
});

test('each file is in exactly one shard, in whatever order a machine lists them, and a shard names the rest', () => {
  const [first, second] = [1, 2].map((nth) => ({ ...ALL, shard: { nth, of: 2 } }));
  expect(chooseTests(SOME_TESTS, first!)).toEqual([SOME_TESTS[2], SOME_TESTS[1]]);
  expect(chooseTests(SOME_TESTS.toReversed(), second!)).toEqual([SOME_TESTS[0]]);
  expect(describeLeftOut(SOME_TESTS, first!)).toEqual(['quick tests: 1 of 2 files']);
});
