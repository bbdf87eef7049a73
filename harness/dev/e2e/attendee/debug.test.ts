import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { DEFAULT_SEED } from '../../../engine/search/search-target.ts';
import { type Exercise, findExercise } from '../../../workspace/exercises/catalog.ts';
import { tokenOf, versionOf } from '../../../workspace/progress/last-failure.ts';
import { outsideOfVitest, spawnCommand } from '../command.ts';
import { terminal } from '../terminal.ts';
import { copyCheckout } from '../copied-checkout.ts';
import { splitSolution } from '../../checks/split-solutions.ts';
import { hasTmux } from '../../verify/installed.ts';
import { save } from '../../../workspace/system/save.ts';
import { listen } from '../../../workspace/system/localhost.ts';

const paxos = findExercise('05');
const quorum = findExercise('00');
// A debugger only gets a checkout's own code.
const kata = copyCheckout({ name: 'their own ' });
afterAll(kata.remove);
const from = join(kata.root, '.kata', 'mistake');

/** Writes an attempt: the solution with some edits. Returns the line of a method. */
function attempt(
  { id, file, solution }: Exercise,
  edits: readonly (readonly [from: string, to: string])[],
  method: string,
): number {
  let code = readFileSync(solution, 'utf8');
  for (const [right, wrong] of edits) {
    expect(code).toContain(right);
    code = code.replace(right, () => wrong);
  }
  save(join(from, id, file), code);
  return code.split('\n').findIndex((line) => line.startsWith(`  ${method}(`)) + 1;
}

/** A program, and somebody who reads and types. */
function talkTo(...args: readonly string[]) {
  const env = { ...outsideOfVitest(), KATA_FORGETS: '1', NO_COLOR: '1' };
  const child = spawn(process.execPath, args, { cwd: kata.root, env });
  // `node inspect` waits for more commands.
  onTestFinished(() => void child.kill());
  let text = '';
  let read = 0;
  let look = (): void => {};
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding('utf8').on('data', (more: string) => {
      text += more;
      look();
    });
  }
  const ended = once(child, 'close').then(([code]) => {
    look();
    return code as number | null;
  });
  return {
    ended,
    type: (line: string) => child.stdin.write(`${line}\n`),
    /** Resolves when it says this, after all that was read before. */
    says: (wanted: RegExp) =>
      new Promise<string>((resolve, reject) => {
        look = () => {
          const found = wanted.exec(text.slice(read));
          if (found !== null) {
            look = () => {};
            read += found.index + found[0].length;
            resolve(found[1] ?? '');
          } else if (child.exitCode !== null || child.signalCode !== null) {
            reject(new Error(`it never said ${String(wanted)}:\n${text.slice(read)}`));
          }
        };
        look();
      }),
    all: () => text,
  };
}

/** Attaches a debugger to a command, as the command says. */
async function debuggerOf({ says }: ReturnType<typeof talkTo>) {
  const address = await says(/Without one: node inspect (\S+)/);
  await says(/Debugger listening/);
  return talkTo('inspect', address);
}

test('npm test -- --debug stops in each call that leads to a ✗, and ends by itself', async () => {
  const line = attempt(paxos, [['if (compare(ballot, this.promised) < 0) return;', '']], 'receive');
  const run = talkTo(LAUNCH, 'test', '05', 'accept', '--from', from, '--debug', '--port', '0');
  const { says, type } = await debuggerOf(run);
  const stop = new RegExp(`break in .*${paxos.file}:${line}\n[^]*?debug> `);

  await says(stop);
  type('exec("message")');
  await says(/type: 'prepare'/);
  type('cont');
  await says(stop);
  type('exec("message")');
  await says(/type: 'accept'.*value: 'pizza'/);
  type('exec("this.promised")');
  await says(/round: 2, proposer: 'p2'/);
  type('cont');
  expect(await run.ended).toBe(1);
  expect(run.all()).toMatch(
    /\n✗ +30 .*accepted.*\nStopped in a1, before it does that\.\nThe run is over\.\n$/,
  );
});

test('a debugger stops in an imported file, and knows the names that it imports', async () => {
  const files = new Map(splitSolution('05'));
  const code = files
    .get('acceptor.ts')!
    .replace('if (compare(ballot, this.promised) < 0) return;', '');
  for (const [name, text] of files.set('acceptor.ts', code)) save(join(from, paxos.id, name), text);
  const line = code.split('\n').findIndex((each) => each.startsWith('  receive(')) + 1;
  const run = talkTo(LAUNCH, 'test', '05', 'accept', '--from', from, '--debug', '--port', '0');
  const { says, type } = await debuggerOf(run);
  await says(new RegExp(`break in .*acceptor.ts:${line}\n[^]*?debug> `));
  type('exec("typeof compare")');
  await says(/'function'/);
});

test('npm run replay -- --debug plays the run that a search found, and each handler once', async () => {
  const line = attempt(
    quorum,
    [
      ['Math.floor(n / 2) + 1', 'Math.ceil(n / 2)'],
      ["case 'answer':", "case 'answer':\n        console.log('answer of', from);"],
    ],
    'receive',
  );
  const token = tokenOf({
    exercise: quorum.id,
    tests: versionOf(quorum),
    guarantee: 'never-two-winners',
    seed: DEFAULT_SEED,
  });
  const run = talkTo(LAUNCH, 'replay', '--token', String(token), '--from', from, '--port', '0');
  const { says, type } = await debuggerOf(run);
  const stop = new RegExp(`break in .*${quorum.file}:${line}\n[^]*?debug> `);

  for (const [winner, last] of [
    ['anna', 'r2'],
    ['ben', 'r4'],
  ]) {
    await says(stop);
    type('exec("[this.id, from, this.collector.answers.size].join()")');
    await says(new RegExp(`'${winner},${last},1'`));
    type('cont');
  }
  expect(await run.ended).toBe(1);
  const printed = run.all().matchAll(/^answer of (.*)$/gm);
  expect([...printed].map(([, replica]) => replica)).toEqual(['r1', 'r2', 'r3', 'r4']);
});

test.each([
  ['true-outcome', 'this.#mine'],
  // The explorer has to reach into it.
  ['never-two-winners', "this['#mine']"],
])('in %s, a private field is %s', async (guarantee, field) => {
  attempt(
    quorum,
    [
      ['Math.floor(n / 2) + 1', 'Math.ceil(n / 2)'],
      [
        'class Coordinator extends Process<Message> {',
        'class Coordinator extends Process<Message> {\n  #mine = 42;',
      ],
      ["case 'answer':", "case 'answer':\n        this.#mine;"],
    ],
    'receive',
  );
  const run = talkTo(LAUNCH, 'test', '00', guarantee, '--from', from, '--port', '0');
  const { says, type } = await debuggerOf(run);
  await says(/break in [^]*?debug> /);
  type(`exec("${field} + 1")`);
  expect(await says(/(43|Error.*)/)).toBe('43');
});

test.skipIf(!hasTmux())(
  'in a terminal, it also waits for a failure that has no diagram',
  async () => {
    attempt(quorum, [['Math.floor(n / 2) + 1', 'Math.ceil(n / 2)']], 'receive');
    const typed = `node ${LAUNCH} test 00 majority --from "${from}" --port 0`;
    const screen = terminal(typed, { cwd: kata.root, env: { KATA_FORGETS: '1' } });
    await screen.says('Next: attach your debugger');
  },
);

test('a taken port is told in one sentence, with the next command', async () => {
  const server = createServer();
  const port = await listen(server);
  const args = ['test', '00', 'majority', '--from', 'exercises', '--port', String(port)];
  const { exitCode, stderr } = spawnCommand(args);
  server.close();
  expect(stderr).toBe(`Port ${port} is taken.\nNext: npm run replay -- --debug --port 0\n`);
  expect(exitCode).toBe(2);
});

test("if nothing failed, it doesn't wait for anybody", () => {
  const args = ['test', '00', 'majority', '--from', 'solutions', '--port', '0'];
  const { exitCode, stdout } = spawnCommand(args);
  expect(stdout).toContain('There is no run to stop in.');
  expect(exitCode).toBe(0);
});

const LAUNCH = 'harness/cli/launch.js';
