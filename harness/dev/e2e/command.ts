import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { ROOT } from '../../workspace/system/paths.js';

/** For tests: what a command printed. */
export interface CommandResult {
  readonly exitCode: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs a command as npm would, without a terminal and without colour. `standing` is the folder you're in. */
export function command(
  args: readonly string[],
  {
    root = ROOT,
    standing = root,
    env = {},
  }: { root?: string; standing?: string; env?: Record<string, string> } = {},
): CommandResult {
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [join(root, 'harness/cli/launch.js'), ...args],
    {
      cwd: root,
      encoding: 'utf8',
      env: {
        ...outsideOfVitest(),
        ...ONE_WORKER,
        ...forgets(root),
        INIT_CWD: standing,
        NO_COLOR: '1',
        ...env,
      },
    },
  );
  return { exitCode: status, stdout: withBareDashes(stdout), stderr: withBareDashes(stderr) };
}

/** Other tests have the cores, so a second worker would only warm up in vain. The tests in a terminal use the whole pool. */
export const ONE_WORKER = { KATA_PROCESSES: '1' };

/** On Windows, commands print npm's two dashes in quotes. plain.test.ts checks that, so that the others needn't. */
export function withBareDashes(text: string): string {
  return process.platform === 'win32' ? text.replaceAll(' "--" ', ' -- ') : text;
}

/** The variables that give a command a temporary folder of its own. Windows ignores TMPDIR. */
export function temporaryIn(folder: string): Record<string, string> {
  // Node keeps compiled modules there, too.
  return { TMPDIR: folder, TEMP: folder, NODE_DISABLE_COMPILE_CACHE: '1' };
}

/** Tests leave no progress or failures behind for the people who work in this checkout. */
function forgets(root: string): Readonly<Record<string, string>> {
  return root === ROOT ? { KATA_FORGETS: '1' } : {};
}

/** The environment without the variables that vitest sets for its tests, and without certificates, which take long to read. */
export function outsideOfVitest(): NodeJS.ProcessEnv {
  const leftOut = [
    'VITEST',
    'VITEST_MODE',
    'KATA_VERIFY',
    'KATA_ONLY',
    'KATA_UPDATE',
    'NODE_ENV',
    'TEST',
    'NODE_EXTRA_CA_CERTS',
  ];
  return Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !leftOut.includes(name)),
  );
}
