// Loggers write to the streams of stdout and stderr, or to their file descriptors, as pino does. In a process, that
// counts as `console.log`.
import type fs from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import { running } from '../../engine/simulator/running.ts';
import { withFieldNames } from '../../engine/counterexample/field-names.ts';
import type { TimerCallback } from './timers.ts';

/** The file descriptors of stdout and stderr. */
const OUTPUT_FDS: ReadonlySet<unknown> = new Set([1, 2]);

/** Stand-ins for `fs.write` and `fs.writeSync`, for stdout and stderr. The barrier refuses `fs.write` for any other file. */
export function outputWriters({ writeSync }: typeof fs): Record<string, TimerCallback> {
  return {
    writeSync: (fd, ...args) =>
      OUTPUT_FDS.has(fd) ? logLines(bytesIn(args)) : (writeSync as TimerCallback)(fd, ...args),
    write(_fd, ...args) {
      const done = args.pop() as TimerCallback;
      const written = logLines(bytesIn(args));
      // No timer: a crash would cancel it, and a logger that all runs share would wait for ever.
      return queueMicrotask(() => done(null, written, args[0]));
    },
  };
}

/** The streams of stdout and stderr. winston prefers those of `console`, where a test runner may have put its own. */
export function outputStreams(): ReadonlySet<object> {
  const { _stdout = process.stdout, _stderr = process.stderr } = Object(console);
  return new Set([process.stdout, process.stderr, _stdout, _stderr]);
}

/** A stand-in for the method `write` of those streams. */
export function writeToStream(data: unknown, ...rest: unknown[]): true {
  logLines(bytesIn([data, undefined, rest.find((each) => typeof each === 'string')]));
  const done = rest.at(-1);
  if (typeof done === 'function') queueMicrotask(() => done());
  return true;
}

/** Node takes `text, position, encoding`, or `bytes, offset, length`, or `bytes, { offset, length }`. */
function bytesIn([data, second, third]: readonly unknown[]): Buffer {
  if (!ArrayBuffer.isView(data)) return Buffer.from(data as string, third as BufferEncoding);
  const { offset, length } = Object(
    second === Object(second) ? second : { offset: second, length: third },
  );
  const rest = Buffer.from(data.buffer, data.byteOffset, data.byteLength).subarray(offset ?? 0);
  return rest.subarray(0, length ?? rest.length);
}

/** Returns the number of bytes written. */
function logLines(bytes: Buffer): number {
  for (const line of stripVTControlCharacters(bytes.toString()).split(/\r?\n/))
    if (line !== '') running.host?.log(abridgeRecord(line.replace(NEST_PREFIX, '')));
  return bytes.length;
}

/** The pid and the local time, with which NestJS begins a line. Both differ between machines. */
const NEST_PREFIX = /^\[Nest\] \d+ +- .*? (?=[A-Z]{3,7} \[)/;

/**
 * Puts the message of one of pino's JSON records first, where a row has room for it. The row already says when and where,
 * and a pid, a host's name or a stack would differ between machines. Any other line stays as it is.
 */
function abridgeRecord(line: string): string {
  if (!line.startsWith('{"level":')) return line;
  try {
    const { msg, err, ...fields } = JSON.parse(line);
    for (const name of ['level', 'time', 'pid', 'hostname']) delete fields[name];
    const error = err?.message ? `${err.type}: ${err.message}` : JSON.stringify(err);
    const rest = Object.keys(fields).length > 0 && withFieldNames(fields);
    return [!error?.includes(msg) && msg, error, rest].filter(Boolean).join(' ');
  } catch {
    return line;
  }
}
