import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { outsideOfVitest } from '../e2e/command.ts';
import { copyCheckout } from '../e2e/copied-checkout.ts';

// Vitest can't load a file whose path has %25 in it.
const kata = copyCheckout({ git: true, name: "somebody's own checkout " });
afterAll(kata.remove);

const CLOCK = 'exercises/01-lamport-clock';
const solution = kata.read('solutions/01-lamport-clock/lamport-clock.ts');
const VITEST = 'node_modules/vitest/vitest.mjs';
const options = { cwd: kata.root, env: { ...outsideOfVitest(), NO_COLOR: '1' } };

function run(...args: readonly string[]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [VITEST, 'run', ...args], options);
  return { status, said: `${stdout}${stderr}` };
}

test('vitest run only tests what somebody has worked on, and says what it left out', () => {
  kata.writeForTest(`${CLOCK}/lamport-clock.ts`, solution);
  const { status, said } = run();
  expect(said).toMatch(/Test Files +1 passed \(1\)/);
  expect(said).toMatch(
    /Left out: \d+ exercises.*\n.*npx vitest run exercises\/00-majority-quorum\n/,
  );
  expect(status).toBe(0);
});

test('a guarantee of an untouched exercise gets a command, which runs it', () => {
  kata.writeForTest(`${CLOCK}/lamport-clock.ts`, solution);
  const { status, said } = run('-t', 'failed-at-once');
  expect(status).toBe(1);
  const [, next = ''] = /^Next: npx vitest run (.*)$/m.exec(said) ?? [];
  expect(next).toBe('exercises/00-majority-quorum -t failed-at-once');
  expect(run(...next.split(' ')).said).toMatch(/Tests +1 failed/);
});

test('watch mode begins with the current exercise, and follows a save in another', async () => {
  const vitest = spawn(process.execPath, [VITEST, '--watch'], options);
  const ended = once(vitest, 'close');
  onTestFinished(async () => {
    vitest.kill();
    await ended;
  });
  let said = '';
  let onOutput = () => {};
  for (const stream of [vitest.stdout, vitest.stderr])
    stream.on('data', (chunk) => {
      said += chunk;
      onOutput();
    });
  /** What vitest prints from here until it waits for the next save. */
  const nextRun = async () => {
    said = '';
    const waits = new Promise<void>((resolve) => {
      onOutput = () => /(Waiting|Watching) for file changes/.test(said) && resolve();
    });
    await Promise.race([waits, ended]);
    return said;
  };

  expect(await nextRun()).toMatch(/majority-quorum\.test\.ts[^]*Test Files +1 failed \(1\)/);
  kata.writeForTest(`${CLOCK}/lamport-clock.ts`, solution);
  expect(await nextRun()).toMatch(/✓ .*lamport-clock\.test\.ts/);

  // The same goes for a file that the answer imports, whose errors have their own place.
  const helper = (line: string) => `export function check(): void {\n  ${line}\n}\n`;
  kata.write(`${CLOCK}/helper.ts`, helper('return;'));
  await nextRun();
  const importing = solution.replace(/^ +tick\(.*\{$/m, '$& check();');
  kata.write(`${CLOCK}/lamport-clock.ts`, `import { check } from './helper.ts';\n${importing}`);
  expect(await nextRun()).toMatch(/✓ .*lamport-clock\.test\.ts/);
  kata.write(`${CLOCK}/helper.ts`, helper("throw new Error('from the helper');"));
  expect(await nextRun()).toMatch(/from the helper[^]*helper\.ts:2/);
});
