// @ts-check
// The last step of an update. If people had added to one of our files, such as a test of their own, the update has
// replaced that file and kept a copy (see base/copies.js). This step moves their additions into the new file,
// and reports each import of theirs that the new version no longer has.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CARRIED, COPIES, copyNumbers, LEFT_OUT } from '../base/copies.js';
import { inLines } from './in-lines.js';
import { bringBackPages } from './own-pages.js';
import { hasUncheckedUpdate } from './update-log.js';
import { upgradeNotice } from './upgrade-notice.js';

/**
 * Puts back what people had added to the files that an update has replaced, checks their imports, and points to the
 * changelog. Every command calls this first, because an update may have been interrupted, and because the updater of
 * 0.15.0 only starts the program if it has replaced an edited file. That program needs packages and the new version's
 * code, so it has its own process.
 *
 * @returns {string} what to tell people, as a command's last lines
 */
export function carryOver(/** @type {string} */ root) {
  const folders = copyNumbers(root).map((number) => `${COPIES}/${number}`);
  const having = (/** @type {string} */ name) => (/** @type {string} */ folder) =>
    existsSync(join(root, folder, name));
  // The folders of copies that may have additions, and haven't been handled yet.
  const due = folders.filter(
    (each) => (having('exercises')(each) || having('solutions')(each)) && !having(CARRIED)(each),
  );
  const hasWork = due.length > 0 || hasUncheckedUpdate(root);
  // The newest copy goes first, so that of two versions of one test, the newer one is kept.
  const news = hasWork && existsSync(join(root, PROGRAM)) ? run(root, due.toReversed()) : '';
  const reminders = folders
    .filter(having(LEFT_OUT))
    .map((each) => readFileSync(join(root, each, LEFT_OUT), 'utf8'));
  const notices = [...bringBackPages(root), ...upgradeNotice(root)];
  return news + (notices.length > 0 ? `${inLines(notices)}\n` : '') + reminders.join('');
}

/** Runs the program that merges the additions in these folders and checks all imports, and returns what to tell people. */
function run(/** @type {string} */ root, /** @type {readonly string[]} */ folders) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [PROGRAM, ...folders], {
    cwd: root,
    encoding: 'utf8',
  });
  if (status === 0) return stdout;
  const [, why = 'it was stopped'] = /^\w*Error.*?: (.*)/m.exec(stderr ?? '') ?? [];
  const failed =
    folders.length === 0
      ? `The imports of your own files haven't been checked since the update (${why}). The next command tries again.`
      : `What you had added to our files isn't back yet, so it doesn't run (${why}). It's in ${folders.join(', ')}, and the next command tries again.`;
  return `${stdout ?? ''}${inLines([failed])}\n`;
}

const PROGRAM = 'harness/cli/additions/program.js';
