// Asks the operating system how much CPU time another process has used: through /proc on Linux, PowerShell on Windows,
// and ps elsewhere. Unlike the time on the clock, that tells a process that hangs from one on a busy machine.
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';

/**
 * The CPU time that another process has used, in ms. Undefined if the system doesn't tell. On Linux it includes the
 * process's descendants, because a sandbox runs its program as one.
 *
 * @param {number} pid
 * @returns {number | undefined}
 */
export function processorMs(pid) {
  try {
    const ms = (READERS[process.platform] ?? fromPs)(pid);
    return Number.isFinite(ms) ? ms : undefined;
  } catch {
    return undefined;
  }
}

/** @type {Partial<Record<string, (pid: number) => number>>} */
const READERS = { linux: fromProc, win32: fromPowerShell };

function fromProc(/** @type {number} */ root) {
  const all = readdirSync('/proc').map(Number).filter(Number.isInteger).flatMap(statOf);
  const family = all.filter(({ pid }) => pid === root);
  for (const { pid } of family) family.push(...all.filter(({ parent }) => parent === pid));
  return family.length === 0 ? NaN : family.reduce((sum, { ms }) => sum + ms, 0);
}

/** A list with the parent and the CPU time of a process, from /proc. It's empty if the process has ended meanwhile. */
function statOf(/** @type {number} */ pid) {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    // The program's name stands in parentheses, and may contain any character.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    // These fields are utime and stime: see proc(5).
    const ticks = Number(fields[11]) + Number(fields[12]);
    return [{ pid, parent: Number(fields[1]), ms: ticks * TICK_MS }];
  } catch {
    return [];
  }
}

/** ps prints `1:02.50` or `00:01:02`. */
function fromPs(/** @type {number} */ pid) {
  const parts = outputOf('ps', '-o', 'time=', '-p', String(pid)).split(':');
  return 1_000 * parts.reduce((seconds, part) => 60 * seconds + Number.parseFloat(part), 0);
}

function fromPowerShell(/** @type {number} */ pid) {
  const command = `[long](Get-Process -Id ${pid} -ErrorAction Stop).TotalProcessorTime.TotalMilliseconds`;
  return Number.parseFloat(outputOf('powershell.exe', '-NoProfile', '-Command', command));
}

function outputOf(/** @type {string} */ program, /** @type {string[]} */ ...args) {
  return execFileSync(program, args, {
    encoding: 'utf8',
    stdio: 'pipe',
    timeout: ANSWER_MS,
    windowsHide: true,
  });
}

/** The unit of times in /proc. */
const TICK_MS = 10;
/** The time limit for ps and PowerShell, because the caller is blocked while it waits for them. */
const ANSWER_MS = 5_000;
