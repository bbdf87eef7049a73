// The store of verdicts. Judging is deterministic, so the same code, tests, engine and options always get the same
// verdict, and it's enough to judge them once. This file keeps the results on disk, each under a hash of everything that
// it depends on. judged-once.ts says what that is for an attempt.
//
// People pass on their `node_modules`, and an instructor's store has the failures of students and of private guarantees.
// So each verdict is encrypted with its hash, which only somebody who has that code and those tests can compute.
//
// The store is only a cache. Whatever goes wrong with it counts as "not stored", and the caller judges again.
import { createCipheriv, createDecipheriv, createHash, randomBytes, randomUUID } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, statSync, utimesSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { gunzipSync, gzipSync } from 'node:zlib';
import { environment } from '../../base/invocation.js';
import { removeFile } from '../../base/platform/files.js';
import { ROOT } from '../system/paths.js';
import { tryToGet } from '../system/try-to-get.ts';
import { writeAtomically } from '../system/write-atomically.ts';

/**
 * A hash of data. It also tells apart what JSON would confuse, such as Infinity and null, or two sets, because the
 * generated values of a replayed run may be anything.
 *
 * @throws Error if the data contains a function, whose behaviour no hash could cover
 */
export function hashData(ingredients: unknown): string {
  const json = JSON.stringify(ingredients, function (this: Record<string, unknown>, key) {
    // The second argument would already be a text if the value has a `toJSON`, as dates do.
    const value = this[key];
    const isKept = value === undefined ? !Array.isArray(this) : isKeptByJson(value);
    return isKept ? value : { serialized: serialize(value).toString('base64') };
  });
  return createHash('sha256').update(json).digest('hex');
}

/** Whether JSON can say exactly what a value is, apart from the values inside it. */
function isKeptByJson(value: unknown): boolean {
  if (typeof value === 'number') return Number.isFinite(value) && !Object.is(value, -0);
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return true;
  return Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype;
}

/** The verdict that was stored under a hash. Undefined if there's none, or if its file is damaged. */
export function readVerdict<Value>(hash: string): Value | undefined {
  const file = fileFor(hash);
  if (file === undefined) return undefined;
  const value = tryToGet(() => deserialize(gunzipSync(decrypt(readFileSync(file), hash))) as Value);
  if (value === undefined) return undefined;
  // The time of a file says when it was last used.
  tryToGet(() => utimesSync(file, new Date(), new Date()));
  return value;
}

/** Stores a verdict under a hash, if the store can be written, and removes the least recently used ones to make room. */
export function storeVerdict(hash: string, value: unknown): void {
  const file = fileFor(hash);
  if (file === undefined) return;
  tryToGet(() => {
    const bytes = encrypt(gzipSync(serialize(value)), hash);
    if (bytes.length > MAX_SHARD_BYTES) return;
    mkdirSync(dirname(file), { recursive: true });
    writeAtomically(file, bytes, { draft: `${file}.${randomUUID()}` });
    trimShard(dirname(file));
  });
}

function encrypt(bytes: Buffer, hash: string): Buffer {
  const nonce = randomBytes(NONCE_BYTES);
  const cipher = createCipheriv(CIPHER, derive('key', hash), nonce);
  return Buffer.concat([nonce, cipher.update(bytes), cipher.final(), cipher.getAuthTag()]);
}

/** @throws if the bytes are damaged, or belong to another hash */
function decrypt(bytes: Buffer, hash: string): Buffer {
  const decipher = createDecipheriv(CIPHER, derive('key', hash), bytes.subarray(0, NONCE_BYTES));
  decipher.setAuthTag(bytes.subarray(-TAG_BYTES));
  return Buffer.concat([
    decipher.update(bytes.subarray(NONCE_BYTES, -TAG_BYTES)),
    decipher.final(),
  ]);
}

/** A file's name mustn't reveal its key, so each is a further hash. */
function derive(purpose: 'key' | 'name', hash: string): Buffer {
  return createHash('sha256').update(`${purpose} ${hash}`).digest();
}

const CIPHER = 'aes-256-gcm';
const NONCE_BYTES = 12;
const TAG_BYTES = 16;

/** The store's folder, which the variable `KATA_VERDICTS` can name. Undefined if that says `off`. */
export function storeFolder(): string | undefined {
  const asked = environment()['KATA_VERDICTS'];
  if (asked?.toLowerCase() === 'off') return undefined;
  return asked ? resolve(ROOT, asked) : DEFAULT_FOLDER;
}

export function fileFor(hash: string): string | undefined {
  const folder = storeFolder();
  return (
    folder && join(folder, hash.slice(0, 2), `${derive('name', hash).toString('hex')}.verdict`)
  );
}

/** Removes a shard's least recently used verdicts until the rest fit into its share of the limit. */
function trimShard(shard: string): void {
  const files = readdirSync(shard)
    // KATA_VERDICTS may name a folder that has other things in it, too. A draft that a kill left behind has to go.
    .filter((name) => name.includes('.verdict'))
    .map((name) => join(shard, name))
    .flatMap((file) => tryToGet(() => ({ file, stats: statSync(file) })) ?? [])
    .toSorted((a, b) => b.stats.mtimeMs - a.stats.mtimeMs);
  let bytes = 0;
  for (const { file, stats } of files) {
    bytes += Math.ceil(stats.size / BLOCK_BYTES) * BLOCK_BYTES;
    if (bytes > MAX_SHARD_BYTES) removeFile(file);
  }
}

/**
 * The store lies among the packages, and not in `.kata/`. An autograder runs in the student's own repository, where
 * `.kata/` is part of the hand-in, whereas `npm ci` empties `node_modules/`. A sandbox can't even read this folder.
 */
const DEFAULT_FOLDER = join(ROOT, 'node_modules', '.cache', 'kata', 'verdicts');
/**
 * A hash's first two digits choose one of 256 folders (shards), so the whole store has at most 128 MiB. With a limit
 * for each shard, a command that stores one verdict looks at a hundred files instead of thirty thousand.
 */
export const MAX_SHARD_BYTES = 512 * 1_024;
/** A file takes up whole blocks of this size on most disks. */
const BLOCK_BYTES = 4_096;
