import { afterAll, expect, test } from 'vitest';
import { withOurSteps } from '../../../apps/diff/transplant.ts';
import { findExercise } from '../../../workspace/exercises/catalog.ts';
import { remove } from '../../../base/platform/files.js';
import { withStore } from '../../checks/carried-store.ts';
import { commitFiles, copyCheckout } from '../copied-checkout.ts';
import { checkingOnly } from './fewer-guarantees.ts';

const kata = copyCheckout({ git: true });
const ELECTION = 'exercises/06-raft-leader-election/raft-leader-election.ts';
const LOG = 'exercises/11-replicated-log/replicated-log.ts';
const STORE = 'exercises/22-key-value-store/key-value-store.ts';
const stub = kata.read(LOG);
const solvedLog = kata.read(LOG.replace('exercises', 'solutions'));
const election = kata
  .read(ELECTION.replace('exercises', 'solutions'))
  .replaceAll(/(?<=private |this\.)votes\b/g, 'backers');
// As in a hand-out.
remove(`${kata.root}/solutions`);
// A few guarantees are enough for the command's decisions. Carried code meets all of them in
// ../../checks/carry.mutation.test.ts.
for (const [file, ...ids] of [
  [ELECTION, 'campaign', 'first-come-first-served', 'majority-wins'],
  [LOG, 'heartbeats', 'takes-writes', 'one-log'],
] as const) {
  const tests = file.replace(/ts$/, 'test.ts');
  kata.write(tests, checkingOnly(ids, kata.read(tests)));
}

afterAll(() => kata.remove());

test("a file in a legacy code page isn't carried, because its letters would be lost", async () => {
  kata.writeForTest(ELECTION, Buffer.from(`// Zo\xeb\n${election}`, 'latin1'));
  expect((await kata.told('reset', '11', '--carry')).said).toContain("isn't saved as UTF-8");
  expect(kata.read(LOG)).toBe(stub);
});

test('one Raft grows from 06 to all ten levels of 22', async () => {
  kata.writeForTest(ELECTION, election);
  kata.writeForTest(LOG, stub);
  kata.writeForTest(STORE, `${kata.read(STORE)}// My first idea.\n`);
  const firstIdea = kata.read(STORE);

  expect((await kata.told('reset', '11', '--carry')).exitCode).toBe(0);
  kata.write(LOG, withOurSteps(findExercise('11'), kata.read(LOG), [1, 2, 3, 4, 5, 6]));
  expect(kata.read(LOG)).toContain('this.backers.add(from)');
  const green = (await kata.told('test', '11')).said;
  expect(green).toContain('100 of 100 points');
  expect(green).toContain('Make it a store: npm run reset 22 -- --carry');

  expect((await kata.told('reset', '22', '--carry')).said).toContain('npm run restore 22');
  const justCarried = kata.read(STORE);
  expect((await kata.told('test', '22')).said).toContain("haven't written Server.handleRequest");
  kata.write(STORE, withStore(justCarried, 'WithSessions'));
  expect((await kata.told('test', '22')).said).toMatch(/ 90 of 100 points.* get, flushes [1-9]/);
  kata.write(STORE, withStore(justCarried, 'WithSnapshots'));
  expect((await kata.told('test', '22')).said).toMatch(/100 of 100 points.* get, flushes 0 /);

  await kata.told('restore', '22', '001');
  expect(kata.read(STORE)).toBe(firstIdea);
});

test.each([
  ['unfinished', kata.read(ELECTION), stub, /06 isn't finished.* Next: npm test 06/],
  ['red', election.replace('&& isFree ', ''), stub, /06 doesn't pass.* Next: npm test 06/],
  [
    'in an endless loop with the entries of 11',
    election.replace(
      'this.currentTerm += 1;',
      'this.currentTerm += 1;\n    for (let term = this.log[0] ?? 0; term !== 0; ) term--;',
    ),
    stub,
    /would fail 06's guarantee campaign: .* infinite loop.* Next: npm run reset 11 -- --carry/,
  ],
  [
    'at odds with the log',
    election,
    // This log relies on a change to the given election.
    solvedLog
      .replace('this.currentTerm += 1;', 'this.currentTerm += 1;\n    this.isReady = true;')
      .replace("if (this.state !== 'leader') {", 'if (!this.isReady) {'),
    /your 11 would fail [\w-]+: .* Next: npm test 11/,
  ],
])('an election that is %s changes no file', async (_, attempt, log, sentence) => {
  kata.writeForTest(ELECTION, attempt);
  kata.writeForTest(LOG, log);
  const { exitCode, said } = await kata.told('reset', '11', '--carry');
  expect([exitCode, kata.read(LOG)]).toEqual([2, log]);
  expect(said).toMatch(sentence);
});

test('another exercise names the two that take carried code', async () => {
  const { said } = await kata.told('reset', '14', '--carry');
  expect(said).toMatch(/Nothing can be carried into 14.* into 11, and your log into 22/);
});

test('reset brings the given election back, even if a carried one was committed', async () => {
  kata.writeForTest(ELECTION, election);
  await kata.told('reset', '11', '--carry');
  commitFiles(kata.root, LOG);
  await kata.told('reset', '11');
  expect(kata.read(LOG)).toBe(stub);
});
