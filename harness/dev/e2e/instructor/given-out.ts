// Reads all that somebody gets with a repository, a page or a server, so that tests can search it for secrets.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { gunzipSync } from 'node:zlib';
import { onTestFinished } from 'vitest';
import { git } from '../../../base/git.js';
import { readZip } from '../../../teaching/attempt/zip.ts';
import { makeTemporaryFolder } from '../../../workspace/system/temporary-folder.ts';
import { outsideOfVitest } from '../command.ts';

/** All objects of a repository, also those that no commit leads to. */
export function objectsIn(cwd: string): string {
  const args = ['cat-file', '--batch-all-objects', '--batch'];
  return spawnSync('git', args, { cwd, encoding: 'latin1', maxBuffer: Infinity }).stdout;
}

export function clonedObjects(source: string): string {
  const clone = makeTemporaryFolder('clone');
  git(clone, ['clone', '--quiet', '--bare', '--no-local', source, '.']);
  return objectsIn(clone);
}

/** The text of a file. That of a ZIP has the entries that are `wanted`, and that of a page has its packed scripts. */
export async function unpack(bytes: Uint8Array, wanted = (_name: string) => true): Promise<string> {
  const text = Buffer.from(bytes).toString('latin1');
  if (!text.startsWith('PK'))
    return text.replaceAll(GZIP_IN_BASE64, (packed) =>
      String(gunzipSync(Buffer.from(packed, 'base64'))),
    );
  const entries = (await readZip(bytes, Infinity)).filter(({ name }) => wanted(name));
  const texts = entries.map(async (entry) => `${entry.name} ${await unpack(await entry.read())}`);
  return (await Promise.all(texts)).join('\n');
}

/** Starts a command's server until the test ends, and returns the first address that it prints. */
export async function startCommandServer(
  root: string,
  ...args: readonly string[]
): Promise<string> {
  const env = { ...outsideOfVitest(), INIT_CWD: root, NO_COLOR: '1' };
  const child = spawn(process.execPath, ['harness/cli/launch.js', ...args], { cwd: root, env });
  const ended = once(child, 'exit');
  onTestFinished(async () => {
    child.kill('SIGINT');
    await ended;
  });
  const [said] = await Promise.race([once(child.stdout, 'data'), ended]);
  return /http:\S+/.exec(String(said))?.[0] ?? '';
}

const GZIP_IN_BASE64 = /(?<![\w+/])H4sI[\w+/=]{100,}/g;
