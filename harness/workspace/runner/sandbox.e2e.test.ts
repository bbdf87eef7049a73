import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, describe, expect, test, vi } from 'vitest';
import { removeFile } from '../../base/platform/files.js';
import { findExercise } from '../exercises/catalog.ts';
import { HERE, listen } from '../system/localhost.ts';
import { makeTemporaryFolder } from '../system/temporary-folder.ts';
import { run } from './run.ts';
import { isForeign } from '../exercises/foreign-code.ts';
import { type Sandbox, sandboxes, canStartNode } from './sandbox.ts';
import { storeFolder } from './verdict-store.ts';
import { ROOT } from '../system/paths.js';

/** A file in the real store of verdicts. */
const forged = join(storeFolder() ?? makeTemporaryFolder(), `forged-${process.pid}`);
mkdirSync(dirname(forged), { recursive: true });
afterAll(() => removeFile(forged));
// These tests are about the workers, so no verdict may come from the store.
vi.stubEnv('KATA_VERDICTS', 'off');

const folder = makeTemporaryFolder();
const [secret, written, database] = ['secret', 'written', 'database'].map((name) =>
  join(folder, name),
) as [string, string, string];
writeFileSync(secret, 'the password');
const server = createServer((socket) => socket.end());
const port = await listen(server, 0);
const socketFile = join(folder, 'socket');
const local = createServer((socket) => socket.end());
if (process.platform !== 'win32') await once(local.listen(socketFile), 'listening');
afterAll(() => void [server, local].map((each) => each.close()));
vi.stubEnv('PASSWORD', 'ours');
const all = await sandboxes();

/** Code that has got past all checks of an attempt. It prints what it could do. */
const ESCAPED = `
  const could = (what, act) => { try { if (act() !== false) console.log(what); } catch {} };
  could('read', () => require('fs').readFileSync(${JSON.stringify(secret)}));
  could('write', () => require('fs').writeFileSync(${JSON.stringify(written)}, ''));
  could('store', () => require('fs').writeFileSync(${JSON.stringify(forged)}, ''));
  could('sqlite', () => new (require('node:sqlite').DatabaseSync)(${JSON.stringify(database)}));
  could('signals', () => process.kill(${process.pid}, 0));
  could('variables', () => 'PASSWORD' in process.env);
  const connect = (what, ...to) => could('', () => {
    require('net').connect(...to, () => console.log(what)).on('error', () => {}).resume();
  });
  connect('network', ${port}, '${HERE}');
  connect('sockets', ${JSON.stringify(socketFile)});`;

async function could({ execPath, execArgv, env }: Pick<Sandbox, 'execPath' | 'execArgv' | 'env'>) {
  const { stdout } = await promisify(execFile)(execPath, [...execArgv, '-e', ESCAPED], { env });
  return stdout
    .split('\n')
    .filter((line) => line !== '')
    .toSorted();
}

// Windows has no socket in a folder, so the test couldn't show that gap there.
test.skipIf(process.platform === 'win32').each(all.filter(canStartNode))(
  'in $execPath, code can only do what the instructor is told',
  async (sandbox) => {
    const admitted = sandbox.sentences.includes('can also stop your other programs')
      ? ['signals']
      : [];
    expect(await could(sandbox)).toEqual(admitted);
    expect(existsSync(written)).toBe(false);
  },
);

const bubblewrap = all.filter(canStartNode).find(({ execPath }) => execPath === 'bwrap');

test.runIf(bubblewrap)("bubblewrap holds even if Node's permissions don't", async () => {
  const { execArgv } = bubblewrap as Sandbox;
  const without = execArgv.slice(0, execArgv.lastIndexOf(process.execPath) + 1);
  expect(await could({ ...(bubblewrap as Sandbox), execArgv: without })).toEqual([]);
});

test('without a sandbox, the same code can do all of it', async () => {
  const did = await could({ execPath: process.execPath, execArgv: [], env: process.env });
  expect(did).toEqual(
    expect.arrayContaining(['read', 'write', 'store', 'signals', 'variables', 'network']),
  );
});

test("only this checkout's own folders are trusted", () => {
  const folders = ['exercises', 'solutions', '.kata/room/today/ada/exercises', '../ada/exercises'];
  expect(folders.map((each) => isForeign(join(ROOT, each)))).toEqual([false, false, true, true]);
});

describe("somebody else's attempt", () => {
  const exercise = findExercise('00');
  const solution = readFileSync(exercise.solution, 'utf8');
  async function judged(put: (path: string) => void) {
    const from = makeTemporaryFolder();
    mkdirSync(join(from, exercise.id));
    put(join(from, exercise.id, exercise.file));
    const [result] = await run([exercise], { from, only: 'majority' });
    return result?.guarantees[0];
  }

  test('may have an enum', async () => {
    const outcome = await judged((path) => writeFileSync(path, `${solution}\nenum Vote { Yes }`));
    expect(outcome?.verdict).toBe('holds');
  });

  test.skipIf(process.platform === 'win32')("isn't read through a link", async () => {
    const outcome = await judged((path) => symlinkSync(secret, path));
    expect(outcome?.story).toContain("is a link or a device, so it isn't read.");
  });
});
