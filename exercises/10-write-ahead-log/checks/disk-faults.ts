// Reads the store's log file, and damages or tears it behind the store's back.
import { type Disk, diskAt, type TraceEvent } from '#harness';
import type { Store } from '../write-ahead-log.ts';
import { DAMAGE } from './actions.ts';
import { effectsIn, type LogRun, planLoss } from './cluster.ts';
import { LATENCY_MS } from './operations.ts';
import { visible } from './visible.ts';

/** What's in the log file now, flushed or not. */
export function fileOf({ trace }: LogRun): string {
  const last = trace.events.findLast(({ process }) => process === 'db') as TraceEvent;
  return String(diskAt(trace, { ...last, index: trace.length })['log']);
}

/** Replaces the file for good. `what` words the damage for the diagram: `blue into glue`. */
export function damageFile(run: LogRun, what: string, damaged: string): void {
  run.call('db', `${DAMAGE} ${what}`, ({ log }: Store) => {
    log.file.disk.write('log', damaged);
    log.file.disk.flush();
  });
  run.runFor(LATENCY_MS).settle();
}

export function damageCharacter(run: LogRun, at: number, into: string): void {
  const file = fileOf(run);
  const old = file.charAt(at);
  const name = (text: string) => (text === '\n' ? 'a line break' : `“${visible(text)}”`);
  if (into !== old)
    damageFile(
      run,
      `${name(old)} into ${name(into)}`,
      file.slice(0, at) + into + file.slice(at + 1),
    );
}

/** The length of the store's last write, if that's an append to the log which isn't flushed yet. Otherwise 0. */
export function tearableLength({ trace }: LogRun): number {
  const last = trace.events.findLast(({ kind }) => ['append', 'write', 'flush'].includes(kind));
  return last?.kind === 'append' && last.key === 'log' ? last.text.length : 0;
}

/** Replaces each of the file's last `lost` characters with `noise`, which may be empty. Crash the store after this. */
export function tearFile(run: LogRun, lost: number, noise: string): void {
  run.call('db', 'the power fails in mid-write', ({ log: { file } }: Store) =>
    file.disk.write('log', file.read().slice(0, -lost) + noise.repeat(lost)),
  );
}

/**
 * Plans a crash for the moment when the store has appended `kept` more characters to its file. Each character that's
 * missing from that append becomes `noise`, which may be empty. The store then stays down.
 *
 * Unlike `tearFile`, this also hits a log that appends and flushes in one go.
 */
export function planTear(run: LogRun, kept: number, noise: string): void {
  planLoss(run, 'nothing');
  run.call('db', 'the power will fail in mid-write', ({ log: { file } }: Store) => {
    const { disk } = file;
    let left = kept;
    const failing: Disk = {
      read: (key) => disk.read(key),
      write: (key, value) => disk.write(key, value),
      flush: () => disk.flush(),
      append(key, text) {
        const lost = key === 'log' ? text.length - left : 0;
        if (key === 'log') left = Math.max(0, -lost);
        if (lost <= 0) return disk.append(key, text);
        run.crashAfterEffect('db', effectsIn(run).length + 1);
        disk.append(key, text.slice(0, -lost) + noise.repeat(lost));
      },
    };
    Object.assign(file, { disk: failing });
  });
}
