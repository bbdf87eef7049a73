// Keeps what commands build in the compile cache (compiled.js), such as compiled tests, the scripts of pages and whole
// pages. The cache has a folder for each state of the harness and its packages, so a change to those discards
// everything. An entry only has to know which other files it was made from, and is valid while they're unchanged.
import { AsyncLocalStorage } from 'node:async_hooks';
import { randomUUID } from 'node:crypto';
import { mkdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { crc32 } from 'node:zlib';
import { printError } from '../../base/invocation.js';
import { tryToGet } from '../system/try-to-get.ts';
import { writeAtomically } from '../system/write-atomically.ts';
import { cacheFolder } from './compiled.js';
import { stampOf } from './file-stamps.js';

export interface Entry<Value> {
  /** For each file that the value was made from, its `stampOf` at that time. */
  readonly stamps: Readonly<Record<string, string>>;
  readonly key: string;
  readonly value: Value;
}

/** Makes a value, and calls `dependOn` with each file outside the harness, just before it reads that file. */
export type Make<Value> = (dependOn: (path: string) => void) => Promise<Value>;

/**
 * The value that's kept under a name, or else a new one, which is kept as JSON. If `make` uses other cached values, the
 * new one also depends on their files.
 *
 * @param key stands for whatever else the value depends on. The value is made again if the key is another
 */
export async function cached<Value>(name: string, make: Make<Value>, key = ''): Promise<Value> {
  return (await cachedEntry(name, make, key)).value;
}

/** Like `cached`, but also says which files the value was made from. */
export async function cachedEntry<Value>(
  name: string,
  make: Make<Value>,
  key = '',
): Promise<Entry<Value>> {
  const file = join(cacheFolder(), 'built', name);
  const outer = making.getStore();
  const kept = readEntry<Value>(file);
  const own: Making = { stamps: {}, isVolatile: false };
  const isValid =
    kept?.key === key &&
    Object.entries(kept.stamps).every(([path, stamp]) => stampOf(path) === stamp);
  if (isValid) {
    if (outer) outer.stamps = { ...kept.stamps, ...outer.stamps };
    return kept;
  }
  try {
    const value = await making.run(own, make, (path) => (own.stamps[path] ??= stampOf(path)));
    const made = { stamps: own.stamps, key, value };
    if (!own.isVolatile) writeEntry(file, made);
    return made;
  } finally {
    // The outer value may go on without this one, and then has to be made again once this one can be.
    if (outer) outer.stamps = { ...own.stamps, ...outer.stamps };
    if (outer && own.isVolatile) outer.isVolatile = true;
  }
}

/** Keeps the values that are being made out of the cache, because they depend on more than files. */
export function skipCache(): void {
  const current = making.getStore();
  if (current) current.isVolatile = true;
}

/** Prints a warning about a value that's being made. The value isn't cached, so that the next command warns again. */
export function warnAndSkipCache(text: string): void {
  skipCache();
  printError(text);
}

/** What's known so far about a value that's being made. */
interface Making {
  stamps: Record<string, string>;
  isVolatile: boolean;
}

const making = new AsyncLocalStorage<Making>();

/** Undefined if the entry was never made, or is damaged. Its file has a checksum, a line break, and the JSON. */
function readEntry<Value>(file: string): Entry<Value> | undefined {
  const bytes = tryToGet(() => readFileSync(file));
  if (bytes === undefined) return undefined;
  const json = bytes.subarray(bytes.indexOf('\n') + 1);
  if (json.length === 0 || Number.parseInt(bytes.toString('utf8', 0, 12)) !== crc32(json))
    return undefined;
  return JSON.parse(json.toString()) as Entry<Value>;
}

/** On a full or read-only disk, this keeps nothing, and the value is made each time. */
function writeEntry(file: string, entry: Entry<unknown>): void {
  const json = JSON.stringify(entry);
  tryToGet(() => {
    mkdirSync(dirname(file), { recursive: true });
    writeAtomically(file, `${crc32(json)}\n${json}`, { draft: `${file}.${randomUUID()}` });
  });
}
