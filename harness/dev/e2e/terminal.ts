import { spawn, spawnSync } from 'node:child_process';
import { createInterface } from 'node:readline';
import { threadId } from 'node:worker_threads';
import { onTestFinished } from 'vitest';
import { outsideOfVitest } from './command.ts';

/** For tests: a real terminal, to type into and to read from. */
export interface Terminal {
  /** Resolves when the screen shows this, somewhere after the last text that was waited for. */
  says(text: string | RegExp): Promise<string>;
  press(key: string): void;
  /** Everything that was shown so far. */
  shown(): string;
  /** The rows of the window as they are now. */
  visible(): readonly string[];
  resize(columns: number, rows: number): void;
  close(): void;
}

/**
 * Runs a command in tmux. In its control mode it reports everything that the terminal shows, so there's no
 * need to poll. At its end, the terminal says `it ended with 0`, and stays open until it's closed or the test ends.
 */
export function terminal(
  command: string,
  {
    columns = 80,
    rows = 60,
    cwd,
    env = {},
  }: { columns?: number; rows?: number; cwd: string; env?: Record<string, string> },
): Terminal {
  const name = `kata-${process.pid}-${threadId}-${++opened}`;
  const variables = Object.entries({ LC_ALL: 'C.UTF-8', ...env }).flatMap(([key, value]) => [
    '-e',
    `${key}=${value}`,
  ]);
  const size = ['-x', String(columns), '-y', String(rows)];
  const args = [
    '-L',
    name,
    '-f',
    '/dev/null',
    '-C',
    'new-session',
    ...size,
    ...variables,
    '-c',
    cwd,
  ];
  // If the shell ended, too, tmux could drop its last lines.
  const tmux = spawn('tmux', [...args, `${command}; echo "it ended with $?"; cat`], {
    stdio: ['pipe', 'pipe', 'ignore'],
    // Unlike other tests, those in a terminal use the whole pool of workers, as people do.
    env: { ...outsideOfVitest(), KATA_PROCESSES: undefined },
  });
  const close = () => void spawnSync('tmux', ['-L', name, 'kill-server']);
  onTestFinished(close);
  let text = '';
  let told = 0;
  let ended = false;
  let look = (): void => {};
  // Without this it takes the size of its viewer, and there is none.
  tmux.stdin.write(`refresh-client -C ${columns}x${rows}\n`);
  createInterface(tmux.stdout).on('line', (line) => {
    const [, output] = /^%output %\d+ (.*)$/.exec(line) ?? [];
    if (output !== undefined) text += unescaped(output);
    if (line.startsWith('%exit')) ended = true;
    look();
  });
  return {
    says: (wanted) =>
      new Promise((resolve, reject) => {
        // A working program never waits this long, and a broken one shouldn't keep the tests from ending.
        const timeout = setTimeout(
          () =>
            reject(
              new Error(`the terminal never said ${String(wanted)}:\n${plain(text).slice(told)}`),
            ),
          TIMEOUT_MS,
        );
        look = () => {
          const rest = plain(text).slice(told);
          const found = typeof wanted === 'string' ? rest.indexOf(wanted) : rest.search(wanted);
          if (found >= 0) {
            look = () => {};
            clearTimeout(timeout);
            told += found + 1;
            resolve(rest.slice(found));
          } else if (ended || /ended with \d+\n/.test(rest)) {
            clearTimeout(timeout);
            reject(new Error(`the command ended, and never said ${String(wanted)}:\n${rest}`));
          }
        };
        look();
      }),
    press: (key) => void tmux.stdin.write(`send-keys ${key}\n`),
    shown: () => plain(text),
    visible: () =>
      spawnSync('tmux', ['-u', '-L', name, 'capture-pane', '-p'], { encoding: 'utf8' })
        .stdout.trimEnd()
        .split('\n'),
    resize: (...size) => void tmux.stdin.write(`refresh-client -C ${size.join('x')}\n`),
    close,
  };
}

let opened = 0;
const TIMEOUT_MS = 180_000;

/** tmux writes bytes that can't be printed as `\ooo`. */
function unescaped(output: string): string {
  const bytes: Buffer[] = [];
  for (const [part, octal] of output.matchAll(/\\(\d{3})|[^\\]+/g)) {
    bytes.push(octal === undefined ? Buffer.from(part) : Buffer.from([Number.parseInt(octal, 8)]));
  }
  return Buffer.concat(bytes).toString();
}

/** The text without escape codes. A window that's drawn anew begins on a new line. */
function plain(text: string): string {
  const frames = text.replaceAll('\u001b[H', '\n');
  // oxlint-disable-next-line no-control-regex
  return frames.replaceAll(/\u001b\[[\d;?]*[a-zA-Z]/g, '').replaceAll('\r', '');
}
