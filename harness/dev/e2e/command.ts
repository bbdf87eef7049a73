import { spawnSync } from 'node:child_process';
import { EventEmitter } from 'node:events';
import { realpathSync } from 'node:fs';
import { join } from 'node:path';
import { Readable, Writable } from 'node:stream';
import { afterAll, afterEach, expect, vi } from 'vitest';
import { type Invocation, invocation } from '../../base/invocation.js';
import { endWarmWorkers, runCommand } from '../../cli/run-command.js';
import { ROOT } from '../../workspace/system/paths.js';

afterEach(() => {
  if (invocation() !== process) throw new Error('A command is still running. Is an await missing?');
});
afterAll(endWarmWorkers);

/** For tests: what a command printed. */
export interface CommandResult {
  readonly exitCode: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

interface CommandOptions {
  readonly root?: string;
  /** The folder in which the command is typed. The default is `root`. */
  readonly standing?: string;
  readonly env?: Record<string, string>;
}

interface InThreadOptions extends CommandOptions {
  /** Sends stderr to stdout, so that the lines come in the order that a terminal shows. */
  readonly joinsStreams?: boolean;
}

/**
 * Runs a command in the test's own thread, without a terminal and without colour. That saves starting Node and loading
 * the harness, and the command finds the warm workers of the previous one.
 *
 * @throws Error if the command needs a process of its own, which `spawnCommand` gives it
 */
export async function command(
  args: readonly string[],
  options: InThreadOptions = {},
): Promise<CommandResult> {
  const root = realpathSync(options.root ?? ROOT);
  const [stdout, stderr] = [new CollectedOutput(), new CollectedOutput()];
  const given = Object.assign(new EventEmitter(), {
    argv: [process.execPath, join(root, LAUNCHER), ...args],
    env: environmentFor(options),
    stdin: Readable.from([]),
    stdout,
    stderr: options.joinsStreams ? stdout : stderr,
    exitCode: 0,
  });
  const bypasses = [process.stdout, process.stderr].map((stream) => vi.spyOn(stream, 'write'));
  // A thread can't change its directory, but the engine asks for it to shorten the paths in a story.
  const directory = vi.spyOn(process, 'cwd').mockReturnValue(root);
  try {
    // Like pipes, these streams lack the members that only a terminal has.
    await runCommand(root, given as unknown as Invocation);
    const lost = bypasses.flatMap(({ mock }) => mock.calls.map(([text]) => String(text)));
    expect(lost, "This went to the process's own output, so use spawnCommand").toEqual([]);
  } finally {
    for (const spy of [...bypasses, directory]) spy.mockRestore();
  }
  if (Object.isFrozen(Math))
    throw new Error('An attempt has frozen the built-ins of this thread, so use spawnCommand.');
  given.emit('exit');
  return resultOf(given.exitCode, stdout.text, stderr.text);
}

/**
 * Runs a command as a real process, as npm would, without a terminal and without colour. Each command has one such
 * test. It's also needed if the process itself is what's tested, or if the command loads an attempt without a worker.
 */
export function spawnCommand(args: readonly string[], options: CommandOptions = {}): CommandResult {
  const { root = ROOT } = options;
  const { status, stdout, stderr } = spawnSync(process.execPath, [join(root, LAUNCHER), ...args], {
    cwd: root,
    encoding: 'utf8',
    env: environmentFor(options),
  });
  return resultOf(status, stdout, stderr);
}

const LAUNCHER = 'harness/cli/launch.js';

function environmentFor({ root = ROOT, standing = root, env }: CommandOptions): NodeJS.ProcessEnv {
  return {
    ...outsideOfVitest(),
    ...forgets(root),
    INIT_CWD: standing,
    NO_COLOR: '1',
    ...env,
  };
}

function resultOf(exitCode: number | null, stdout: string, stderr: string): CommandResult {
  return { exitCode, stdout: withBareDashes(stdout), stderr: withBareDashes(stderr) };
}

/** A stream that keeps all that's written to it. */
class CollectedOutput extends Writable {
  text = '';

  override _write(chunk: Buffer, _encoding: string, done: () => void): void {
    this.text += chunk.toString();
    done();
  }
}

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
    'KATA_SAMPLE',
    'NODE_ENV',
    'TEST',
    'NODE_EXTRA_CA_CERTS',
  ];
  return Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !leftOut.includes(name)),
  );
}
