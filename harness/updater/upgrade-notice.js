// @ts-check
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gitKnows } from '../base/git.js';

/**
 * Points to the page on upgrading, once after each update that has changed the version. An update is carried out by
 * the older version's code, so the only record that every release leaves is its entry in git's reflog.
 *
 * @returns {string[]} one sentence, or none
 */
export function upgradeNotice(/** @type {string} */ root) {
  const updates = [...textOf(join(root, '.git/logs/HEAD')).matchAll(UPDATE_IN_REFLOG)];
  const noticedFile = join(root, NOTICED);
  const noticed = textOf(noticedFile);
  const now = readKataVersion(root);
  if (updates.length === 0 || now === undefined || noticed === now) return [];
  const versionsBefore = updates.map(([, commit]) =>
    versionIn(gitKnows(root, 'show', `${commit}:package.json`) ?? ''),
  );
  const before = versionsBefore.findLast((each) => each !== undefined && each !== now);
  mkdirSync(dirname(noticedFile), { recursive: true });
  writeFileSync(noticedFile, now);
  if (before === undefined) return [];
  return [`You had version ${before}, and now have ${now}. What to check: docs/upgrading.md`];
}

/** The version of the kata in a checkout, such as `0.15.0`. */
export function readKataVersion(/** @type {string} */ root) {
  return versionIn(textOf(join(root, 'package.json')));
}

/** A package.json may have conflict markers, so it isn't parsed. */
function versionIn(/** @type {string} */ packageJson) {
  return /"version": "(.+?)"/.exec(packageJson)?.[1];
}

function textOf(/** @type {string} */ file) {
  return existsSync(file) ? readFileSync(file, 'utf8') : '';
}

/** An update's line in the reflog. The group captures the commit before the update. */
const UPDATE_IN_REFLOG = /^(\w+) .*\tnpm run update$/gm;
/** The file with the version for which the notice was last given. */
const NOTICED = '.kata/noticed-version';
