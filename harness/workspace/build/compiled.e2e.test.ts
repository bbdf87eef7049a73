import { execFile } from 'node:child_process';
import { readdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, expect, test } from 'vitest';
import { remove } from '../../base/platform/files.js';
import { outsideOfVitest } from '../../dev/e2e/command.ts';
import { copyCheckout } from '../../dev/e2e/copied-checkout.ts';
import { compiledFolder } from './compiled.js';
import { filesIn } from './file-stamps.js';

const checkout = copyCheckout();
afterAll(checkout.remove);
const cache = compiledFolder(realpathSync(checkout.root) + sep);

/** Rejects unless the command ends with 0. Without stored verdicts, it needs a worker. */
const start = () =>
  promisify(execFile)(process.execPath, ['harness/cli/launch.js', 'start'], {
    cwd: checkout.root,
    env: { ...outsideOfVitest(), INIT_CWD: checkout.root, KATA_VERDICTS: 'off' },
  });

test('the first npm start compiles only what it runs, and two commands at once mend a damaged cache without a word', async () => {
  remove(dirname(cache));
  const first = await start();
  expect(first).toEqual({ stdout: expect.stringContaining('0 of 100 points'), stderr: '' });
  expect(readdirSync(cache).toSorted()).toEqual(['built', 'judgeWorker', 'testing']);

  remove(join(cache, 'testing/harness/cli/commands/start.js'));
  const worker = join(cache, 'judgeWorker/harness/workspace/runner/judge-worker.cjs');
  writeFileSync(worker, readFileSync(worker).fill(0, 100_000));
  for (const entry of filesIn(join(cache, 'built')))
    writeFileSync(join(cache, 'built', entry), '{');

  expect(await Promise.all([start(), start()])).toEqual([first, first]);
  expect(readdirSync(dirname(cache))).toHaveLength(1);
});
