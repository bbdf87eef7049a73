import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Exercise } from '../../workspace/exercises/catalog.ts';
import { filesOf } from './files.ts';
import type { Check } from './tests.ts';
import { ROOT } from '../../workspace/system/paths.js';

const TSC = 'typescript/bin/tsc';
const OXFMT = 'oxfmt/bin/oxfmt';

/** Checks types, lint and format. */
export async function runTools(only: Exercise | undefined): Promise<readonly Check[]> {
  return [
    await run('types', TSC, [
      '-p',
      'harness',
      '--incremental',
      '--tsBuildInfoFile',
      '.kata/types.json',
    ]),
    await run('types in the browser', TSC, [
      '-p',
      'harness/web',
      '--incremental',
      '--tsBuildInfoFile',
      '.kata/browser-types.json',
    ]),
    await run("the stubs' types, as an attendee's editor sees them", TSC, ['-p', 'exercises']),
    await run('lint', 'oxlint/bin/oxlint', ['--deny-warnings', ...pathsOf(only)]),
    await run('the format, which --fix corrects', OXFMT, ['--list-different', ...pathsOf(only)]),
  ];
}

export async function formatFiles(only: Exercise | undefined): Promise<void> {
  await run('format', OXFMT, pathsOf(only));
}

/** None means all. */
function pathsOf(only: Exercise | undefined): readonly string[] {
  if (only === undefined) return [];
  const own = [only.folder, `solutions/${only.id}`, filesOf(only).deck];
  const common = ['exercises/shared', 'exercises/README.md', 'README.md', 'WORKSHOP.md'];
  return [...own, ...common].filter((path) => existsSync(join(ROOT, path)));
}

function run(name: string, script: string, args: readonly string[]): Promise<Check> {
  const all = [join(ROOT, 'node_modules', script), ...args];
  return new Promise((resolve) => {
    execFile(process.execPath, all, { cwd: ROOT }, (error, stdout, stderr) => {
      resolve({ name, state: error ? 'failed' : 'passed', why: (stdout + stderr).trim() });
    });
  });
}
