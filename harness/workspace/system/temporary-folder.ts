import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';
import { remove } from '../../base/platform/files.js';

/**
 * A new folder outside of the checkout. It's gone when this process ends. A terminated thread can't clean up, so
 * call this once before you start one that needs it.
 */
export function makeTemporaryFolder(prefix = 'part-'): string {
  if (getEnvironmentData(PARENT) === undefined) {
    const parent = mkdtempSync(join(tmpdir(), 'kata-'));
    setEnvironmentData(PARENT, parent);
    process.once('exit', () => remove(parent));
  }
  return mkdtempSync(join(getEnvironmentData(PARENT) as string, prefix));
}

const PARENT = 'kata:temporary-folder';
