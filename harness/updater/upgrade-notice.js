// @ts-check
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gitKnows } from '../base/git.js';
import { commitsBeforeUpdates, textOf } from './update-log.js';

/**
 * Points to the upgrade steps in the changelog, once after each update that has changed the version.
 *
 * @returns {string[]} one sentence, or none
 */
export function upgradeNotice(/** @type {string} */ root) {
  const updates = commitsBeforeUpdates(root);
  const noticedFile = join(root, NOTICED);
  const noticed = textOf(noticedFile);
  const now = readKataVersion(root);
  if (updates.length === 0 || now === undefined || noticed === now) return [];
  const versionsBefore = updates.map((commit) =>
    versionIn(gitKnows(root, 'show', `${commit}:package.json`) ?? ''),
  );
  const before = versionsBefore.findLast((each) => each !== undefined && each !== now);
  mkdirSync(dirname(noticedFile), { recursive: true });
  writeFileSync(noticedFile, now);
  if (before === undefined) return [];
  return [`You had version ${before}, and now have ${now}. What to check: CHANGELOG.md`];
}

/** The version of the kata in a checkout, such as `0.15.0`. */
export function readKataVersion(/** @type {string} */ root) {
  return versionIn(textOf(join(root, 'package.json')));
}

/** A package.json may have conflict markers, so it isn't parsed. */
function versionIn(/** @type {string} */ packageJson) {
  return /"version": "(.+?)"/.exec(packageJson)?.[1];
}

/** The file with the version for which the notice was last given. */
const NOTICED = '.kata/noticed-version';
