import { statSync } from 'node:fs';
import { basename } from 'node:path';
import { cannotLoad, findLoadError } from '../../teaching/attempt/load-exports.ts';
import { attemptFile } from '../exercises/attempt-file.ts';
import { realPath } from '../../base/platform/real-path.js';
import { formatBytes, LIMITS } from '../../teaching/attempt/limits.ts';

// A worker doesn't read an attempt. Its parent does that, and hands over the text or the reason why there's none.

/** A value, or why the attempt can't be loaded, as plain data. */
export type LoadResult<Value> =
  | { readonly value: Value }
  | { readonly cannot: Readonly<Parameters<typeof cannotLoad>> };

export function tryLoading<Value>(make: () => Value): LoadResult<Value> {
  try {
    return { value: make() };
  } catch (error) {
    const cannot = findLoadError(error);
    if (cannot === undefined) throw error;
    return { cannot };
  }
}

/** @throws the error that fails each guarantee */
export function unwrap<Value>(given: LoadResult<Value>): Value {
  if ('cannot' in given) throw cannotLoad(...given.cannot);
  return given.value;
}

/** The text of somebody else's attempt. A link could lead to one of the instructor's files, or to a device without an end. */
export function readUntrustedAttempt(path: string): LoadResult<string> {
  return tryLoading(() => {
    const trouble = troubleAt(path);
    if (trouble !== undefined) throw cannotLoad(`${basename(path)} ${trouble}`, path);
    return attemptFile(path);
  });
}

function troubleAt(path: string): string | undefined {
  try {
    const file = statSync(path);
    if (file.isDirectory()) return undefined;
    const isSame = basename(realPath(path)).toLowerCase() === basename(path).toLowerCase();
    if (!file.isFile() || !isSame) return "is a link or a device, so it isn't read.";
    return file.size > LIMITS.attemptBytes ? TOO_LONG : undefined;
  } catch {
    // `attemptFile` says what's wrong.
    return undefined;
  }
}

const TOO_LONG = `has more than ${formatBytes(LIMITS.attemptBytes)}, so it isn't read.`;
