// Reads the recorded files in solutions/stored-data/. A fixture is named by its path there, such as `0.15.0/room.json`.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../../../workspace/system/paths.js';

export function readFixture(name: string): Buffer<ArrayBuffer> {
  return readFileSync(join(ROOT, 'solutions', 'stored-data', name));
}

/** A fixture that maps names to texts: the files of a folder, the keys of a browser's storage, or links. */
export function readTexts(name: string): Readonly<Record<string, string>> {
  return JSON.parse(readFixture(name).toString());
}

/** What a browser has stored for one host. */
export interface BrowserData {
  readonly localStorage: Readonly<Record<string, string>>;
  /** The values in IndexedDB, by their database, their table and their key. */
  readonly indexedDB?: Readonly<Record<string, Record<string, Record<string, unknown>>>>;
}

export function readBrowserData(name: string): BrowserData {
  return JSON.parse(readFixture(name).toString());
}

/** Stands for somebody's code in an expected value. It's the beginning of what `sha256sum` prints. */
export function digestFixtureCode(code: string | Buffer): string {
  return createHash('sha256').update(code).digest('hex').slice(0, 8);
}
