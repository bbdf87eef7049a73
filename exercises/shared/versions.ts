// The versions of a replicated register. The checks compare them here, and never with the attempt's code.
import { type ProcessId, show } from '#harness';

/** The write that a value comes from: a counter, and the name of the writer. */
export interface Version {
  readonly counter: number;
  readonly writer: ProcessId;
}

export interface Versioned {
  readonly version: Version;
  readonly value: unknown;
}

/** Whether `a` is newer than `b`: a higher counter, or the same counter and a greater name. */
export function isAbove(a: Version, b: Version): boolean {
  return a.counter === b.counter ? a.writer > b.writer : a.counter > b.counter;
}

export function isSame(a: Version, b: Version): boolean {
  return a.counter === b.counter && a.writer === b.writer;
}

/** Older than every write. */
export const NEVER: Version = { counter: 0, writer: 'nobody' };

/** `3.alice`, as in diagrams. */
export function nameOf(version: Version | undefined): string {
  return `${version?.counter}.${version?.writer}`;
}

/** The version with that name. */
export function versionOf(name: string): Version {
  const [counter, writer = ''] = name.split('.');
  return { counter: Number(counter), writer };
}

/** `'new' (version 3.alice)`, or `null (never written)`. */
export function withVersion({ version, value }: Versioned): string {
  const name = nameOf(version);
  if (value === null && name === nameOf(NEVER)) return 'null (never written)';
  return `${show(value)} (version ${name})`;
}
