import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { decodeLink } from '../../../apps/playground/link.ts';
import { failureFrom } from '../../../workspace/progress/last-failure.ts';
import { copyCheckout, type CheckoutResult } from '../copied-checkout.ts';

const checkout = copyCheckout();
const memory = join(checkout.root, '.kata', 'last-failure.json');
const stub = 'exercises/01-lamport-clock/lamport-clock.ts';
const solution = checkout.read('solutions/01-lamport-clock/lamport-clock.ts');
const wrong = solution.replace('remote.time) + 1', 'remote.time)');
/** Without the address of a page, each replay of a failure builds one. */
const PAGE = ['--page', 'file:///kata.html'];

afterAll(() => checkout.remove());

/** The story alone, without what stands above and below it. */
function storyIn(stdout: string): string {
  return / ✗ [\w-]+ {3}[^]*?(?=\n\n (Hint|Next): )/.exec(stdout)?.[0] ?? '';
}

describe('npm run replay', () => {
  let failed = '';
  let remembered = '';
  let token = '';
  let replayed: CheckoutResult;
  beforeAll(async () => {
    checkout.write(stub, wrong);
    failed = (await checkout.told('test', '01', '--only', 'clock-condition')).stdout;
    remembered = checkout.read('.kata/last-failure.json');
    replayed = checkout.spawned(['replay']);
    token = / Share: npm run replay -- --token (\S+)$/m.exec(replayed.stdout)?.[1] ?? '';
  });

  test('tells the story of the last failure again', () => {
    expect(failed).toContain(' Replay or share: npm run replay\n');
    expect(failed).not.toContain('--token');
    const { exitCode, stdout } = replayed;
    expect(storyIn(stdout)).toContain('Counterexample, shrunk to');
    expect(storyIn(stdout)).toBe(storyIn(failed));
    expect(exitCode).toBe(1);
    expect(stdout).toMatch(/ Link: .*\nfile:.*replay\.html\n$/);
    expect(checkout.read('.kata/replay.html')).toContain("replaceState(null, '', '#01=2.");
  });

  test('prints a link to a page on the web, with the code and the run in it', async () => {
    const { stdout } = await checkout.told('replay', '--page', 'https://example.com/kata/');
    const [, part = ''] = stdout.split('https://example.com/kata/#01=');
    const { failing } = JSON.parse(remembered) as { failing: object };
    expect(await decodeLink(part)).toMatchObject({
      code: wrong,
      guarantee: 'clock-condition',
      replay: { failing },
    });
  });

  test('repeats the remembered run without a search', async () => {
    const failure = JSON.parse(remembered) as { failing: { values: unknown[][] } };
    failure.failing.values[1]?.push({ atMs: 50, city: 'athens', to: 'argos', times: 1 });
    writeFileSync(memory, JSON.stringify(failure));
    expect((await checkout.told('replay', ...PAGE)).stdout).toContain(
      'at 50 ms athens writes to argos',
    );
  });

  test('tells the same story from a short token, which has the run in it', async () => {
    rmSync(memory);
    expect(token.length).toBeLessThan(400);
    expect(failureFrom(token).failing?.values).toEqual(JSON.parse(remembered).failing.values);
    expect(storyIn((await checkout.told('replay', '--token', token, ...PAGE)).stdout)).toBe(
      storyIn(failed),
    );
  });

  test('says that the schedule no longer breaks the guarantee', async () => {
    writeFileSync(memory, remembered);
    checkout.write(stub, solution);
    const { exitCode, said } = await checkout.told('replay');
    expect(said).toMatch(/✓ clock-condition .*no longer does. Next: npm test 01/);
    expect(exitCode).toBe(0);
  });

  test.each([
    ['nothing has failed', () => rmSync(memory), /Nothing has failed yet.*Next: npm test/],
    ['the memory is no JSON', () => writeFileSync(memory, '{"exer'), /is damaged.*Next/],
    ['the memory is something else', () => writeFileSync(memory, 'null'), /is damaged/],
    [
      'the memory has half of it',
      () => writeFileSync(memory, JSON.stringify({ ...JSON.parse(remembered), failing: {} })),
      /is damaged/,
    ],
    [
      'the exercise is gone',
      () => writeFileSync(memory, remembered.replace('01-lamport', '99-lamport')),
      /There is no exercise '99-lamport-clock' here. Next/,
    ],
    [
      'the guarantee is gone',
      () => writeFileSync(memory, remembered.replace('clock-condition', 'no-such-promise')),
      /no-such-promise of 01-lamport-clock can't run again. Next: npm test 01/,
    ],
  ])('says in one sentence that %s', async (_, spoil, sentence) => {
    rmSync(memory, { force: true });
    writeFileSync(memory, remembered);
    spoil();
    const { exitCode, stdout, said } = await checkout.told('replay');
    expect(said).toMatch(sentence);
    expect([exitCode, stdout]).toEqual([2, '']);
  });

  test('a damaged memory is named with its field, and kept when the next failure comes', async () => {
    const damaged = JSON.stringify({ ...JSON.parse(remembered), seed: 'one' });
    writeFileSync(memory, damaged);
    checkout.write(stub, wrong);
    const { said } = await checkout.told('test', '01');
    checkout.write(stub, solution);
    expect(said).toContain(`last-failure.json is damaged: 'seed' can't be "one".`);
    expect(checkout.read(/kept it as (\S+)/.exec(said)![1]!)).toBe(damaged);
  });

  test('plays the stored run although the tests have changed, if it still fails', async () => {
    checkout.write(stub, wrong);
    writeFileSync(memory, JSON.stringify({ ...JSON.parse(remembered), tests: 'older', seed: 7 }));
    const { stdout } = await checkout.told('replay', ...PAGE);
    checkout.write(stub, solution);
    expect(stdout).not.toContain('The tests have changed');
    expect(storyIn(stdout)).toBe(storyIn(failed));
  });

  test('otherwise it looks for the failure again with its seed', async () => {
    writeFileSync(memory, JSON.stringify({ ...JSON.parse(remembered), tests: 'an older' }));
    const { said } = await checkout.told('replay');
    expect(said).toMatch(/^ The tests have changed .* ✓ clock-condition holds now\./);
  });

  test('names an impossible step, searches again, and keeps the run', async () => {
    const stored = JSON.parse(remembered);
    stored.failing.values[0].unshift({ kind: 'flood', process: 'athens' });
    writeFileSync(memory, JSON.stringify(stored));
    checkout.write(stub, wrong);
    const { said, stdout } = await checkout.told('replay', ...PAGE);
    expect(said).toContain("fault 1 is impossible now. There's no fault 'flood'");
    expect(storyIn(stdout)).toBe(storyIn(failed));
    const [copy = ''] = /\.kata\/unplayable-\w+\.json/.exec(said) ?? [];
    for (const file of [copy, '.kata/last-failure.json'])
      expect(JSON.parse(checkout.read(file))).toEqual(stored);
  });

  test.each([
    ['no token', 'hello'],
    ['half a token', () => token.slice(0, 40)],
    ['a token of something else', Buffer.from('{"a":1}').toString('base64url')],
  ])('says in one sentence that it is %s', async (_, text) => {
    const { exitCode, said } = await checkout.told(
      'replay',
      '--token',
      String(typeof text === 'string' ? text : text()),
    );
    expect(said).toMatch(/This isn't a token.*Next: npm run replay/);
    expect(exitCode).toBe(2);
  });

  test('a token that npm took for one of its own settings still works', async () => {
    const { said } = await checkout.ran(['replay'], { npm_config_token_description: 'eyJ9' });
    expect(said).toMatch(/This isn't a token/);
  });

  test('a read-only checkout still tells its story', async () => {
    rmSync(memory, { force: true });
    mkdirSync(memory);
    checkout.write(stub, wrong);
    const { exitCode, stdout } = await checkout.told('test', '01', '--only', 'clock-condition');
    expect(storyIn(stdout)).not.toBe('');
    expect(exitCode).toBe(1);
    expect((await checkout.told('replay')).said).toMatch(/Nothing has failed yet/);
  });
});
