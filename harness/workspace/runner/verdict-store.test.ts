import { readdirSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { randomBytes } from 'node:crypto';
import { basename, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { makeTemporaryFolder } from '../system/temporary-folder.ts';
import { fileFor, hashData, MAX_SHARD_BYTES, readVerdict, storeVerdict } from './verdict-store.ts';

let store: string;
beforeEach(() => void vi.stubEnv('KATA_VERDICTS', (store = makeTemporaryFolder())));
afterEach(() => void vi.unstubAllEnvs());

const fileOf = (hash: string) => fileFor(hash)!;
const [A, B] = [hashData('a'), hashData('b')];

test('a verdict comes back whole, also with what JSON would lose', () => {
  const verdict = { delayMs: Infinity, offset: -0, missing: undefined };
  storeVerdict(A, verdict);
  expect(readVerdict(A)).toStrictEqual(verdict);
  expect(readVerdict(B)).toBeUndefined();
});

test("a verdict's file reveals neither the verdict nor its hash", () => {
  storeVerdict(A, 'violated');
  expect(fileOf(A)).not.toContain(A);
  expect(readFileSync(fileOf(A)).includes('violated')).toBe(false);
  expect(() => gunzipSync(readFileSync(fileOf(A)))).toThrow('header');
});

test('values that JSON confuses have different hashes, and a function is refused', () => {
  const date = new Date(0);
  const numbers = [null, undefined, Infinity, -Infinity, Number.NaN, 0, -0, 0n];
  const values = [...numbers, {}, new Set([1]), new Set([2]), new Map(), date, date.toJSON()];
  expect(new Set(values.map((value) => hashData([value]))).size).toBe(values.length);
  expect(hashData({ seed: 1, runs: undefined })).toBe(hashData({ seed: 1 }));
  expect(() => hashData({ onFailure() {} })).toThrow('could not be cloned');
});

test.for<[string, (bytes: Buffer) => Buffer]>([
  ['empty', () => Buffer.alloc(0)],
  ['cut off', (bytes) => bytes.subarray(0, -9)],
  ['changed in one bit', (bytes) => bytes.fill(bytes[30]! ^ 1, 30, 31)],
  ["another verdict's", () => readFileSync(fileOf(B))],
])('a file that is %s counts as missing, and can be stored again', ([, damage]) => {
  storeVerdict(A, 'violated');
  storeVerdict(B, 'holds');
  writeFileSync(fileOf(A), damage(readFileSync(fileOf(A))));
  expect(readVerdict(A)).toBeUndefined();
  storeVerdict(A, 'violated');
  expect(readVerdict(A)).toBe('violated');
});

test("a store that can't be written has no verdicts, and throws nothing", () => {
  writeFileSync(join(store, 'a file'), '');
  vi.stubEnv('KATA_VERDICTS', join(store, 'a file', 'verdicts'));
  storeVerdict(A, 'holds');
  expect(readVerdict(A)).toBeUndefined();
});

test.for(['off', 'OFF'])('KATA_VERDICTS=%s neither reads nor writes', (off) => {
  storeVerdict(A, 'holds');
  vi.stubEnv('KATA_VERDICTS', off);
  storeVerdict(A, 'violated');
  expect(readVerdict(A)).toBeUndefined();
  vi.stubEnv('KATA_VERDICTS', store);
  expect(readVerdict(A)).toBe('holds');
});

test('a full shard loses the verdict that was used longest ago, and no other file', () => {
  const hashes = ['001', '002', '003', '004'];
  const large = () => randomBytes(Math.floor(MAX_SHARD_BYTES * 0.3));
  for (const [seconds, hash] of hashes.slice(0, 3).entries()) {
    storeVerdict(hash, large());
    utimesSync(fileOf(hash), seconds, seconds);
  }
  const notes = join(store, '00', 'notes.txt');
  writeFileSync(notes, 'mine');
  utimesSync(notes, 0, 0);
  readVerdict('001');
  storeVerdict('004', large());
  expect(hashes.filter((hash) => readVerdict(hash))).toEqual(['001', '003', '004']);
  expect(statSync(notes).size).toBe(4);
});

test("a verdict that's larger than a shard isn't stored, and pushes nothing out", () => {
  storeVerdict('001', 'holds');
  storeVerdict('002', randomBytes(MAX_SHARD_BYTES + 1));
  expect(readdirSync(join(store, '00'))).toEqual([basename(fileOf('001'))]);
});
