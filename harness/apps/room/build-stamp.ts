import { createHash } from 'node:crypto';
import { commitNamed } from '../../base/git.js';
import { cacheFolder } from '../../workspace/build/compiled.js';
import { ROOT } from '../../workspace/system/paths.js';

/**
 * Stands for what a room's pages are built from: the harness, its packages, and the commits of the checkout and its
 * hand-out. It stays the same if the room merely starts again. A window with another stamp reloads (browser/update.ts).
 */
export function stampBuild(handOut: string | undefined): string {
  const commits = [ROOT, handOut].map((folder) => folder && commitNamed(folder, 'HEAD'));
  const sources = JSON.stringify([cacheFolder(), commits]);
  return createHash('sha256').update(sources).digest('hex').slice(0, 16);
}
