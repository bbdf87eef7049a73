import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { exercises } from '../../workspace/exercises/catalog.ts';
import { save } from '../../workspace/system/save.ts';
import { commit, copyCheckout } from './copied-checkout.ts';

// Vitest can't load a file whose path has %25 in it.
const checkout = copyCheckout({ git: true, name: "somebody's own checkout " });
afterAll(checkout.remove);

function edit(file: string, from: string, to: string): void {
  const text = readFileSync(join(checkout.root, file), 'utf8');
  expect(text).toContain(from);
  writeFileSync(join(checkout.root, file), text.replace(from, to));
}

// Each test goes on where the one before has ended.

test('half an exercise says what it lacks, and breaks nothing else', async () => {
  mkdirSync(join(checkout.root, 'exercises/99-prices'));
  expect(checkout.spawned(['verify', '99']).said).toContain(
    'solutions/99-prices/prices.ts: the solution.',
  );
  expect(checkout.spawned(['verify', '99', '--fix']).said).toContain('Next: make them yours');
  expect((await checkout.told('test', '99')).said).toContain('Next: npm run verify 99');
  expect((await checkout.told('test', '01', '--from', 'solutions')).exitCode).toBe(0);
});

test('a part of the answer without its private stays out of the stub', () => {
  edit('solutions/99-prices/prices.ts', 'private newest', 'newest');
  expect(checkout.spawned(['verify', '99', '--fix']).said).toContain('It would give away `newest`');
  expect(() => checkout.read('exercises/99-prices/prices.ts')).toThrow('ENOENT');
  edit('solutions/99-prices/prices.ts', '  newest = 0', '  private newest = 0');
});

test('the example passes, the sums are right, and an attempt in the stub is kept', () => {
  const row = '| 0:55 | 30      | [01 ';
  edit('docs/teaching/four-days.md', row, `| 0:00 | 7 | Break |\n${row}`);
  writeFileSync(join(checkout.root, 'exercises/99-prices/prices.ts'), '// my attempt\n');
  const { said } = checkout.spawned(['verify', '99', '--fix']);
  expect(said).toMatch(/npm run restore 99 001 .* \d+ passed, 0 failed/);
  expect(checkout.read('.kata/attempts/001/99-prices/prices.ts')).toBe('// my attempt\n');
  const sum = exercises().reduce((all, { minutes }) => all + minutes, 0);
  const workshop = checkout.read('docs/teaching/four-days.md');
  expect(workshop).toContain(`The ${exercises().length} exercises take ${sum} minutes`);
  expect(workshop).toContain('### Course, day 1: 407 minutes');
  expect(workshop).toContain('| 1:02 | 30      | [01 ');
  // An update replaces our pages, so they only list our exercises.
  expect(checkout.read('README.md') + workshop).not.toContain('99-prices');
  expect(checkout.read('exercises/99-prices/README.md')).toMatch(/\| 50 \| all \|\n\n<\/details>/);
});

const TEST = 'exercises/99-prices/prices.test.ts';
const ROWS = 'exercises/99-prices/checks/more/rows.ts';
const SLIP = `${ROWS}:3, in newest-price: A row names 'sho', which is no process`;

test('the example with tables passes, with warnings for a false that means "holds" and for the types of another attempt', () => {
  const tables = checkout.read('.github/new-exercise/with-tables.ts');
  writeFileSync(join(checkout.root, TEST), tables.replaceAll('its-name', 'prices'));
  edit(TEST, 'versionIn(before)) return;', 'versionIn(before)) return false as never;');
  edit(
    TEST,
    "'./prices.ts';",
    "'./prices.ts';\nexport type * as shared from '../shared/index.ts';",
  );
  edit(
    'exercises/23-gossip/gossip.ts',
    'export class',
    "export const n: number = '';\nexport class",
  );
  const { said, exitCode } = checkout.spawned(['verify', '99', '--fix']);
  expect(said).toMatch(/Warning: .* monotonicReads returned false/);
  expect(said).toContain('Warning: exercises/23-gossip has type errors');
  expect(exitCode, said).toBe(0);
});

test('a slip in a subfolder of checks/ fails, with its place', async () => {
  mkdirSync(join(checkout.root, ROWS, '..'), { recursive: true });
  const rows = "export const someRows = () => [row('office sends 1'), row('shop gets 1')];\n";
  writeFileSync(join(checkout.root, ROWS), `import { row } from '#harness';\n\n${rows}`);
  edit(TEST, "'./prices.ts';", "'./prices.ts';\nimport { someRows } from './checks/more/rows.ts';");
  edit(TEST, '3`),', '3`),\n  prices.random(2, someRows),');
  expect((await checkout.told('test', '99', '--from', 'solutions')).exitCode).toBe(0);
  edit(ROWS, 'shop', 'sho');
  const { said, exitCode } = checkout.spawned(['verify', '99']);
  expect(said).toContain(SLIP);
  expect(exitCode).toBe(1);
});

test('with the verbs and the brief of an older release, that slip is a warning', () => {
  const plain = (nth: number) =>
    `(run, line) => verbs[${nth}]!.play(run, { ...line, version: Number(line.what) } as never)`;
  edit(TEST, '  verbs,', `  verbs: {\n    sends: ${plain(0)},\n    gets: ${plain(1)},\n  },`);
  edit('exercises/99-prices/README.md', 'slips: fail\n', '');
  const { said, exitCode } = checkout.spawned(['verify', '99']);
  expect(said).toContain(`Warning: ${SLIP}`);
  expect(exitCode, said).toBe(0);
});

test('a change to a written part is noticed, and the message says where the fact lives', () => {
  edit('exercises/99-prices/README.md', '| 50 |', '| 90 |');
  edit('README.md', '| Work out how many', '| Guess how many');
  // That spares the time of the checks.
  rmSync(join(checkout.root, 'exercises/99-prices/prices.ts'));
  rmSync(join(checkout.root, 'solutions/99-prices/told.json'));
  const { said, exitCode } = checkout.spawned(['verify', '99']);
  expect(said).toContain(
    'the table of guarantees. That is written from exercises/99-prices/prices.test.ts.',
  );
  expect(said).toContain('the table of the core. That is written from the top of each brief.');
  expect(exitCode).toBe(1);
});

test('--runs says which run catches which mistake', () => {
  const { said, exitCode } = checkout.spawned(['verify', '01', '--runs']);
  expect(exitCode).toBe(0);
  expect(said).toMatch(/ 2 \d+ 3 1 longLife /);
  expect(said).toContain('✗· does not count letters to itself');
  expect(said).toContain('·✗ keeps its time in 32 bits');
  expect(checkout.spawned(['verify', '--runs']).said).toContain(
    'Next: npm run verify 05 -- --runs',
  );
});

test('--changed finds what only a slow test sees, and says what it left out', () => {
  // The other tests would only take time.
  for (const folder of ['harness', 'slides'].map((name) => join(checkout.root, name)))
    for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' }))
      if (/(?<!mistakes\.mutation|explore)\.test\.ts$/.test(name)) rmSync(join(folder, name));
  commit(checkout.root);
  // It's a link here, and .gitignore only has the folder.
  save(join(checkout.root, '.git/info/exclude'), 'node_modules');
  edit('solutions/01-lamport-clock/told.json', '"sentence": "', '"sentence": "Outdated. ');
  const { said } = checkout.spawned(['verify', '--changed', '--slowest']);
  expect(said).toMatch(/Changed since \w+: solutions\/01-lamport-clock\/told\.json\./);
  expect(said).toMatch(/✗ \S+mistakes\.mutation\.test\.ts > .*Outdated/);
  expect(said).toMatch(
    /100 % mutation, 1 file .* Left out: · search tests: .* than 01-lamport-clock/,
  );
  // The mistakes of all exercises are about a thousand.
  expect(said).toMatch(/ \d\d passed/);
});

test.each([
  ['--changed --full', 'without --full. Next: npm run verify -- --changed'],
  ['main --changed', 'Next: npm run verify -- --changed main'],
  ['--slowest many', 'Next: npm run verify -- --slowest 30'],
])('%s gets a sentence and the next command', (line, said) => {
  expect(checkout.spawned(['verify', ...line.split(' ')])).toMatchObject({
    exitCode: 2,
    said: expect.stringContaining(said),
  });
});
