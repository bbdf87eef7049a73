// @ts-check
// Tells whether a compiled part of the harness is as the compiler wrote it. A laptop can lose power before the files are
// on its disk, and a virus scanner or a cleaning tool can take one away.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import { filesIn } from './file-stamps.js';

const LIST = 'checksums.txt';

/** Writes a list of the scripts in a folder, which begins with the checksum of them all. */
export function writeChecksums(/** @type {string} */ folder) {
  const scripts = filesIn(folder).filter((name) => /\.c?js$/.test(name));
  writeFileSync(join(folder, LIST), [checksumOf(folder, scripts), ...scripts].join('\n'));
}

/** Whether a folder has its list, and each script in that list is unchanged. */
export function isIntact(/** @type {string} */ folder) {
  try {
    const [checksum, ...scripts] = readFileSync(join(folder, LIST), 'utf8').split('\n');
    return scripts.length > 0 && checksum === checksumOf(folder, scripts);
  } catch {
    return false;
  }
}

function checksumOf(/** @type {string} */ folder, /** @type {readonly string[]} */ names) {
  return String(names.reduce((sum, name) => crc32(readFileSync(join(folder, name)), sum), 0));
}
