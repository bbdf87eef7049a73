import { rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeEach, expect, test } from 'vitest';
import { zip } from '../../../apps/grade/sample-files.ts';
import { LIMITS } from '../../../teaching/attempt/limits.ts';
import { joinFiles } from '../../../teaching/attempt/own-files.ts';
import { splitSolution } from '../../checks/split-solutions.ts';
import { copyCheckout } from '../copied-checkout.ts';

const checkout = copyCheckout({ git: true });
afterAll(() => checkout.remove());

const folder = 'exercises/05-single-value-paxos';
const paxos = splitSolution('05');
const acceptor = paxos.get('acceptor.ts')!;
const lineOf = (text: string) => acceptor.slice(0, acceptor.indexOf(text)).split('\n').length;
const changeAcceptor = (from: string, to: string) =>
  checkout.write(`${folder}/acceptor.ts`, acceptor.replace(from, to));
const testAgreement = async (...args: readonly string[]) =>
  (await checkout.told('test', '05', 'agreement', ...args)).said;

beforeEach(() => {
  for (const [name, code] of paxos) {
    rmSync(join(checkout.root, folder, name), { force: true });
    checkout.write(`${folder}/${name}`, code);
  }
});

test.for([
  ['05', folder],
  ['22', 'exercises/22-key-value-store'],
] as const)('the solution of %s gets all points in three files', async ([number, to]) => {
  for (const [name, code] of splitSolution(number)) checkout.write(`${to}/${name}`, code);
  const { said, exitCode } = await checkout.told('test', number);
  expect(said).toContain('100 of 100');
  expect(said).not.toContain('type error');
  expect(exitCode).toBe(0);
});

test("a bug in the second file is listed with that file's name and line", async () => {
  changeAcceptor('this.accepted = { ballot, value };', 'this.accepted ??= { ballot, value };');
  const said = await testAgreement();
  expect(said).toMatch(/acceptor\.ts:\d+/);
  expect(said).toContain(`${lineOf('this.accepted = { ballot')} this.accepted ??=`);
});

test('an exception and its type error are quoted from the second file', async () => {
  changeAcceptor('this.disk.flush();', 'this.disk.flsh();');
  const [said, line] = [await testAgreement(), lineOf('this.disk.flush()')];
  expect(said).toContain(`Type error in acceptor.ts: Property 'flsh'`);
  expect(said).toContain(`acceptor.ts:${line}:`);
  expect(said.split(`Line ${line}: this.disk.flsh();`)).toHaveLength(3);
});

test('a link is not followed', async () => {
  const path = join(checkout.root, folder, 'acceptor.ts');
  rmSync(path);
  symlinkSync(join(checkout.root, 'solutions/05-single-value-paxos/single-value-paxos.ts'), path);
  expect(await testAgreement()).toContain("acceptor.ts is a link or a device, so it isn't read.");
});

test('the limit is on all files together', async () => {
  const padding = `// ${'x'.repeat(LIMITS.attemptBytes / 2)}\n`;
  for (const name of ['acceptor.ts', 'ballots.ts'])
    checkout.write(`${folder}/${name}`, paxos.get(name) + padding);
  expect(await testAgreement()).toContain('have more than 1 MB together');
});

test("somebody else's answer runs with their files, and never with mine", async () => {
  const theirs = Object.fromEntries(paxos.entries().map(([name, it]) => [`${folder}/${name}`, it]));
  checkout.write('whole.zip', await zip(theirs));
  delete theirs[`${folder}/ballots.ts`];
  checkout.write('partial.zip', await zip(theirs));
  changeAcceptor('this.disk.flush();', 'throw new Error();');
  expect(await testAgreement('--from', 'whole.zip')).toContain('✓');
  expect(await testAgreement('--from', 'partial.zip')).toContain("ballots.ts isn't there");
});

test("the page's text runs when it's pasted, and one command makes files of it", async () => {
  const main = `${folder}/single-value-paxos.ts`;
  checkout.write(main, joinFiles([...paxos].map(([name, code]) => ({ name, code }))));
  rmSync(join(checkout.root, folder, 'acceptor.ts'));
  const said = await testAgreement();
  expect(said).toContain('✓');
  expect(said).toContain(`npm run restore 05 -- --from ${main}`);
  await checkout.told('restore', '05', '--from', main);
  expect(checkout.read(folder, 'acceptor.ts')).toBe(acceptor);
});
