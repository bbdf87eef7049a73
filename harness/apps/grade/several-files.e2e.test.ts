import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { splitSolution } from '../../dev/checks/split-solutions.ts';
import { command } from '../../dev/e2e/command.ts';
import { makeTemporaryFolder } from '../../workspace/system/temporary-folder.ts';
import type { Results } from './parts.ts';
import { folderWith, zip } from './sample-files.ts';

const files = splitSolution('05');
const IN_FOLDER = 'exercises/05-single-value-paxos/';
const named = (prefix: string, all = files) =>
  Object.fromEntries([...all].map(([name, code]) => [prefix + name, code]));
const throwing = new Map(files).set(
  'ballots.ts',
  `// The second line throws.\nJSON.parse('');\n${files.get('ballots.ts')}`,
);
const lacking = new Map([...files].filter(([name]) => name !== 'acceptor.ts'));
const withTypes = new Map(files).set(
  'ballots.ts',
  `import type { Gone } from './gone.ts';\n${files.get('ballots.ts')}`,
);
const pages = makeTemporaryFolder();
let results: Results;
const personCalled = (start: string) => results.checkouts.find((it) => it.name.startsWith(start))!;

beforeAll(async () => {
  const folder = folderWith({
    ...named(`ada/${IN_FOLDER}`),
    'bob.zip': await zip(named(IN_FOLDER)),
    ...named('cleo_3_900_'),
    ...named('dan_4_900_', throwing),
    ...named('eve_5_900_', lacking),
    ...named('finn_6_900_', withTypes),
  });
  const { stdout } = await command([
    'grade',
    folder,
    '--only',
    '05',
    '--feedback',
    pages,
    '--json',
  ]);
  results = JSON.parse(stdout);
});

test.for(['ada', 'bob', 'cleo', 'finn'])('%s gets full marks, and is found to copy', (name) => {
  expect(personCalled(name)).toMatchObject({
    points: 100,
    questions: [],
    remarks: ['05: the solution'],
  });
});

test('no imported file is a row, or left out', () => {
  expect([results.checkouts.length, results.leftOut]).toEqual([6, []]);
});

test('a hand-in that lacks a file is a question that names it', () => {
  expect(personCalled('eve').questions).toMatchObject([
    { text: expect.stringContaining('came without acceptor.ts.') },
  ]);
  expect(results.isIncomplete).toBe(true);
});

test("a page names the file and the line of an error, and numbers each file's lines", () => {
  const page = readFileSync(join(pages, 'dan.html'), 'utf8');
  expect(page).toMatch(/at ballots\.ts:2\b/);
  expect(page).toMatch(/Your ballots\.ts[^]* 2 {2}JSON\.parse/);
  expect(page).not.toMatch(/Imported file|05-single-value-paxos[\\/]/);
});
