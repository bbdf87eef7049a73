// @ts-check
// Finds, ends, interrupts and pauses processes in ways that also work on Windows, which has no real signals.
import { existsSync } from 'node:fs';

export const HAS_SIGSTOP = process.platform !== 'win32';

/**
 * Whether another process with this id is running. Our own id doesn't count, because in a container each command may
 * get the same one.
 */
export function isRunning(/** @type {number} */ pid) {
  try {
    // Signal 0 only tests whether the process exists.
    return pid > 0 && pid !== process.pid && process.kill(pid, 0);
  } catch {
    return false;
  }
}

/** Ends a process at once, unless it has ended by itself. */
export function kill(/** @type {number} */ pid) {
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // It's gone.
  }
}

/**
 * Acts as if Ctrl-C was pressed. It calls the listeners itself, because on Windows a signal would end this process
 * without calling them.
 */
export function interrupt() {
  if (!process.emit('SIGINT', 'SIGINT')) process.kill(process.pid, 'SIGINT');
}

/** Blocks this process for as long as a file exists, in place of SIGSTOP: no timer fires, and no input is read. */
export function blockWhile(/** @type {string} */ file) {
  const never = new Int32Array(new SharedArrayBuffer(4));
  while (existsSync(file)) Atomics.wait(never, 0, 0, POLL_MS);
}

const POLL_MS = 10;
