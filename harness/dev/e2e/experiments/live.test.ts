import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterAll, describe, expect, test } from 'vitest';
import { findExercise } from '../../../workspace/exercises/catalog.ts';
import { outsideOfVitest, temporaryIn, withBareDashes } from '../command.ts';
import { waitUntilEmpty } from '../wait-until-empty.ts';
import { terminal } from '../terminal.ts';
import { ROOT } from '../../../workspace/system/paths.js';
import { copy } from '../../../base/platform/files.js';
import { makeTemporaryFolder } from '../../../workspace/system/temporary-folder.ts';
import { hasTmux } from '../../verify/installed.ts';
import { copyCheckout } from '../copied-checkout.ts';
import { fetchUnpooled } from '../fetch-unpooled.ts';

const folder = makeTemporaryFolder('live ');
// Real servers only run a checkout's own code, so the edited answers go into a copy.
const kata = copyCheckout();
afterAll(kata.remove);

/** `npm run live` with the disks in a folder of their own. */
function started(...args: readonly string[]) {
  const disks = mkdtempSync(join(folder, 'disks '));
  const child = spawn(
    process.execPath,
    [join(kata.root, 'harness/cli/launch.js'), 'live', ...args],
    {
      cwd: kata.root,
      env: {
        ...outsideOfVitest(),
        NO_COLOR: '1',
        INIT_CWD: kata.root,
        ...temporaryIn(disks),
      },
      stdio: ['ignore', 'pipe', 'pipe'],
    },
  );
  return { child, disks };
}

async function ran(...args: readonly string[]) {
  const { child, disks } = started(...args);
  const said: string[] = [];
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding('utf8').on('data', (text: string) => said.push(text));
  }
  const [exitCode] = (await once(child, 'close')) as [number | null];
  return {
    exitCode,
    said: withBareDashes(said.join('')).replaceAll(/\s+/g, ' '),
    left: readdirSync(disks),
  };
}

/** The solution of an exercise with an edit, as the copy's known mistake. */
function edited(number: string, from: string, to: string): string {
  const { id, file, solution } = findExercise(number);
  const mistakes = join(kata.root, '.kata', 'mistake');
  const path = join(mistakes, id, file);
  copy(solution, path);
  const text = readFileSync(path, 'utf8');
  expect(text).toContain(from);
  writeFileSync(path, text.replace(from, to));
  return mistakes;
}

/** Reads, or writes `body`. A server says 504 after some seconds without a leader, and a client then asks again. */
async function curl(url: string, body?: string): Promise<string> {
  const response = await fetchUnpooled(url, body ? { method: 'POST', body } : {});
  return response.status === 504 ? curl(url, body) : response.text();
}

// They mostly wait, so they wait together.
describe.concurrent('npm run live without a terminal', () => {
  test('kills leaders, others take over, and nothing is left behind', async () => {
    const { exitCode, said, left } = await ran('06', '--from', 'solutions');
    expect(said).toMatch(/kill -9 \d+: leader (s\d) is dead\. .*leads term \d+ after [\d,]+ ms/);
    expect(said).toMatch(/No guarantee broke in \d+ elections\./);
    expect([exitCode, left]).toEqual([0, []]);
  });

  test('judges what real processes did by the laws of the exercise', async () => {
    const says = "this.send(from, { type: 'WriteReply', id, outcome: 'done', leaderId: this.id });";
    const from = edited('11', 'this.answerLater(from, id);', says);
    const { exitCode, said } = await ran('11', '--from', from, '--kills', '1');
    expect(said).toMatch(/told \w+ at \d+ ms that '\w+' is done, but hadn't applied it/);
    expect(exitCode).toBe(1);
  });

  test('names the process and the line that threw, and the others carry on', async () => {
    const first = 'this.seeTerm(message.term);';
    const thrown = `if (this.id === 's2') throw new Error('lost my way');`;
    const from = edited('06', first, `${thrown}\n${first}`);
    const { exitCode, said } = await ran('06', '--from', from);
    expect(said).toMatch(/s2 stopped\. lost my way \(.*raft-leader-election\.ts: ?\d+: ?\d+\)/);
    expect(said).toMatch(/s[13] leads term \d/);
    expect(exitCode).toBe(1);
  });

  test('catches a store whose leader answers from memory', async () => {
    const from = edited('22', 'this.ofMajority(this.heard, this.round)', 'this.round');
    const { exitCode, said } = await ran('22', '--from', from, '--cuts', '10');
    expect(said).toMatch(
      /Wrong answer: s\d answered "get x" with .* But before that request began/,
    );
    expect(said).toContain('✗ live');
    expect(exitCode).toBe(1);
  });

  test('waits for no leader if a store has none', async () => {
    const design = 'solutions/22-key-value-store/grader/also-right/caspaxos.ts';
    const other = 'solutions/22-key-value-store/other-key-value-store.ts';
    kata.write(other, kata.read(design));
    const { exitCode, said } = await ran('22', '--from', join(kata.root, other), '--kills', '1');
    expect(said).toMatch(/No guarantee broke in \d+ reads and writes\./);
    expect(exitCode).toBe(0);
  });

  test('cuts only where there is a leader', async () => {
    const { exitCode, said, left } = await ran('03', '--from', 'solutions', '--cuts', '2');
    expect(said).toMatch(/has no leader to cut off.* npm run live 03 -- --kills 2/);
    expect([exitCode === 0, left]).toEqual([false, []]);
  });

  test.each(['06', '22'])('says which step of %s is still to do', async (number) => {
    const { exitCode, said, left } = await ran(number);
    expect(said).toContain("You haven't written step 1 yet");
    expect([exitCode, left]).toEqual([1, []]);
  });

  test.skipIf(process.platform === 'win32')('even `kill -9` leaves nothing behind', async () => {
    const { child, disks } = started('03', '--from', 'solutions');
    await once(createInterface(child.stdout), 'line');
    child.kill('SIGKILL');
    await waitUntilEmpty(disks);
  });
});

// Its workers ask again if an answer takes over 100 ms, so it doesn't compete with the clusters above.
test('passes messages on to an object store, over HTTP', async () => {
  const { exitCode, said, left } = await ran('09', '--from', 'solutions');
  expect(said).toMatch(/store has (anna|ben) \d+\..*(anna|ben) holds \d+/);
  expect(said).toMatch(/(anna|ben) holds \d+.* \1 is dead\./);
  expect(said).toMatch(/No guarantee broke in \d+ answers\./);
  expect([exitCode, left]).toEqual([0, []]);
});

test.skipIf(!hasTmux())(
  'a paused leader is replaced, and votes again when it goes on',
  async () => {
    const command = `'${process.execPath}' harness/cli/launch.js live 06 --from solutions`;
    const screen = terminal(command, { cwd: ROOT, env: temporaryIn(folder) });
    await screen.says(/leads term \d+/);
    screen.press('p');
    const id = (await screen.says(/s\d is paused/)).slice(0, 2);
    await screen.says(new RegExp(`(?!${id})s\\d leads term \\d+`));
    screen.press('p');
    await screen.says(`${id} goes on`);
    // With that leader dead, a majority needs the one that was paused.
    screen.press('k');
    await screen.says(/is dead/);
    await screen.says(/leads term \d+/);
  },
);

test.skipIf(!hasTmux())(
  'in a terminal, keys break things, curl finds what it wrote, and ?quick may not',
  async () => {
    const command = `'${process.execPath}' harness/cli/launch.js live 11 --from solutions`;
    const screen = terminal(command, { cwd: ROOT, env: { TMPDIR: folder } });
    const endpoints = (await screen.says(/etcd endpoints:\s+\S+\s/)).match(/127[\d.:]+/g) ?? [];
    const sky = (id: string) => `http://${endpoints[Number(id[1]) - 1]}/sky`;
    // On a busy machine, any server may lead at any time. Each passes requests on to the leader.
    const besides = (id: string) => sky(id === 's1' ? 's2' : 's1');
    const [offered = ''] = /http\S+/.exec(await screen.says(/curl -d blue http\S+\s/)) ?? [];
    expect(await curl(offered, 'blue')).toBe('done\n');
    screen.press('k');
    const dead = (await screen.says(/s\d is dead/)).slice(0, 2);
    expect(await curl(besides(dead))).toBe('blue\n');
    screen.press('r');
    await screen.says(/is back/);
    screen.press('c');
    const id = (await screen.says(/s\d is cut off/)).slice(0, 2);
    // Once the server has answered anything, it has heard of the cut.
    expect(await curl(`${sky(id)}?slow`)).toContain('The only option is ?quick');
    expect(await curl(besides(id), 'red')).toBe('done\n');
    expect(await curl(`${sky(id)}?quick`)).not.toBe('red\n');
    await screen.says(`Stale read: ${id} answered`);
    screen.press('j');
    await screen.says(/No guarantee broke in/);
    screen.press('q');
    await screen.says('Next: npm test 14');
    await screen.says('it ended with 0');
  },
);

test.skipIf(!hasTmux())(
  'a store still has what curl appended when its leader is dead',
  async () => {
    const command = `'${process.execPath}' harness/cli/launch.js live 22 --from solutions`;
    const screen = terminal(command, { cwd: ROOT, env: temporaryIn(folder) });
    const offered = async (id: string) =>
      /http\S+/.exec(await screen.says(new RegExp(`Read at ${id}: curl http\\S+\\s`)))?.[0] ?? '';
    const [s1, s2] = [await offered('s1'), await offered('s2')];
    await screen.says(/leads term \d+/);
    expect(await curl(s1)).toBe("There's no sky.\n");
    // After a 504, an append may still count, so a busy machine can repeat a word.
    expect([await curl(s1, 'deep '), await curl(s2, 'blue')]).toEqual(['done\n', 'done\n']);
    screen.press('k');
    const dead = (await screen.says(/s\d is dead/)).slice(0, 2);
    expect(await curl(dead === 's1' ? s2 : s1)).toMatch(/^(deep )+(blue)+\n$/);
    screen.press('q');
    await screen.says('No guarantee broke in');
    await screen.says('it ended with 0');
  },
);
