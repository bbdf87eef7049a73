// @ts-check
// Recognises what must never reach students, even if an instructor asks for it or has deleted it since: private
// guarantees, and the data of a class.
import { git } from './git.js';

/** The name of the file beside a solution that has a lecturer's private guarantees, which students must not see. */
export const PRIVATE_FILE = 'private.test.ts';

/**
 * What a file would give away, as in "it has private guarantees". Undefined for a file that looks harmless.
 *
 * @param {string} path from the root of the checkout
 * @param {() => string} read gives the file's text, and is only called for a table or an assignment's settings
 */
export function privateDataIn(path, read) {
  const lower = path.toLowerCase();
  const isNamed = (/** @type {string} */ name) => `/${lower}`.endsWith(`/${name}`);
  if (isNamed(PRIVATE_FILE)) return 'private guarantees';
  // The harness has folders such as hand-ins/ for its own code.
  if (/^(harness|solutions)\//.test(lower)) return undefined;
  if (isNamed('assignment.txt') && /^\W*seed\b/im.test(read())) return 'a secret seed';
  if (HAND_INS.test(lower)) return "students' work";
  if (RESULTS.test(lower)) return "students' marks";
  // A table in UTF-16 has a zero beside each letter.
  const headings = () => read().replaceAll('\0', '').split('\n', HEADING_LINES).join('\n');
  const isAboutPeople = /\.[ct]sv$/.test(lower) && PEOPLE.test(headings());
  return isAboutPeople || CLASS_TABLE.test(lower) ? "students' names or marks" : undefined;
}

/**
 * What a clone of this commit would give away, even if a later commit has deleted it, with one file for each kind:
 * `a secret seed in week-1/assignment.txt`. Undefined if there's nothing.
 */
export function findPrivateHistory(/** @type {string} */ folder, commit = 'HEAD') {
  const options = ['--format=', '--raw', '--no-abbrev', '--no-renames', '--root', '-m', '-z'];
  const log = git(folder, ['log', ...options, '--ignore-missing', commit, '--']);
  /** @type {Map<string, string>} */
  const found = new Map();
  for (const [, blob = '', path = ''] of log.matchAll(/ (\w+) [AM]\0([^\0]+)/g)) {
    const what = privateDataIn(path, () => git(folder, ['cat-file', 'blob', blob]));
    if (what !== undefined) found.set(what, `${what} in ${path}`);
  }
  return new Intl.ListFormat('en').format(found.values()) || undefined;
}

/** The folders of `grade`, the names that Moodle, Blackboard and Canvas give to files, and somebody's checkout. */
const HAND_INS =
  /(^|\/)(hand-ins|marks-files)\/|_assignsubmission_|_attempt_\d{4}-|(^|\/)[a-z]+_(late_)?\d+_\d+_[^/]+\.(ts|zip)$|(^|\/)submissions\.zip$|.\/exercises\/\d\d-/;
/** What `grade` writes besides its tables. */
const RESULTS = /(^|\/)(results\/(record\.json$|feedback\/)|quiz-[^/]+\/(key|sheets)\.html$)/;
/** A spreadsheet's own format can't be read here, so its name has to tell. */
const CLASS_TABLE =
  /(^|\/)(list|groups|marks|upload|room|questions)\.csv$|(mark|grade|student|roster|class)[^/]*\.(xlsx?|ods)$/;
const PEOPLE = /\b(students?|((full|first|last|sur|user) ?)?name|e-?mail|identifier)\b/i;
/** A title may stand above a table's headings. */
const HEADING_LINES = 3;
