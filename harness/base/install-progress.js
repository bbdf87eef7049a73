// @ts-check
// Shows how far an install is. The main thread is blocked while npm runs, so this file also runs as a worker thread.
import { existsSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { Worker, workerData } from 'node:worker_threads';

const STDERR = 2;
/** The states of the lock that keeps the worker from printing after the install. */
const [IDLE, PRINTING, ENDED] = [0, 1, 2];
/** Output that can't be redrawn gets a new line this often. */
const SECONDS_PER_LINE = 5;
/** Longer than any line of progress. Spaces erase it even in a console that knows no escape codes. */
const BLANK = ' '.repeat(40);

/**
 * Calls `install`, and meanwhile prints to stderr how many packages have arrived.
 *
 * @param {readonly string[]} folders where the packages will be
 * @param {() => void} install
 */
export function withProgress(folders, install) {
  const { env, argv, stderr } = process;
  const isPlain = env['KATA_PLAIN'] || argv.includes('--plain') || env['TERM'] === 'dumb';
  const redraws = stderr.isTTY && !isPlain;
  const lock = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  const installProgress = { folders, redraws, lock };
  new Worker(new URL(import.meta.url), { workerData: { installProgress } })
    // The install matters more than its progress, which fails if the pipe is closed.
    .on('error', () => {})
    .unref();
  try {
    install();
  } finally {
    while (Atomics.compareExchange(lock, 0, IDLE, ENDED) === PRINTING)
      Atomics.wait(lock, 0, PRINTING);
    if (redraws) stderr.write(`\r${BLANK}\r`);
  }
}

/** @param {{ folders: readonly string[], redraws: boolean, lock: Int32Array }} progress */
function printUntilEnded({ folders, redraws, lock }) {
  for (let seconds = 1; ; seconds++) {
    Atomics.wait(lock, 0, IDLE, 1_000);
    // npm creates all folders before it downloads anything.
    const arrived = folders.filter((folder) => existsSync(join(folder, 'package.json')));
    const line = `  ${arrived.length} of ${folders.length} packages after ${seconds} s`;
    if (Atomics.compareExchange(lock, 0, IDLE, PRINTING) === ENDED) return;
    try {
      // A worker's process.stderr would wait for the main thread.
      if (redraws) writeSync(STDERR, `\r${line.padEnd(BLANK.length)}`);
      else if (seconds === 1 || seconds % SECONDS_PER_LINE === 0) writeSync(STDERR, `${line}\n`);
    } finally {
      Atomics.store(lock, 0, IDLE);
      Atomics.notify(lock, 0);
    }
  }
}

if (workerData?.installProgress) printUntilEnded(workerData.installProgress);
