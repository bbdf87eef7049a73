// @ts-check
// A hand-out is a copy of the kata without the solutions, which an instructor gives to a class. This file lists what
// may go into one. The updater needs that list too, because it must never bring anything else into a hand-out.

/** Whether a path is one that the kata itself has for students. A new page of the manual needs an entry here. */
export function isForStudents(/** @type {string} */ path) {
  return !isForInstructors(path) && FOR_STUDENTS.some((pattern) => pattern.test(path));
}

/**
 * Whether a path is one of the solutions, the instructors' manuals, the decks, which run the solutions, the tests of the
 * harness, which quote them, or the two workflows that need those.
 */
export function isForInstructors(/** @type {string} */ path) {
  return /^(solutions|slides|docs\/teaching)\/|^harness\/.*\.test(-d)?\.(ts|json)$|^\.github\/workflows\/(verify|pages)\.yml$/.test(
    path,
  );
}

const FOR_STUDENTS = [
  /^(README|WORKSHOP|CHANGELOG)\.md$|^LICENSE$/,
  /^(package(-lock)?|[jt]sconfig)\.json$|^pnpm-workspace\.yaml$|^vitest\.config\.ts$/,
  /^\.(editorconfig|gitattributes|gitignore|npmrc|oxfmtrc\.json|oxlintrc\.json)$/,
  /^\.ci\/(run|install-programs)$|^\.devcontainer\/devcontainer\.json$/,
  /^\.vscode\/((extensions|launch|settings|tasks)\.json|authors\.code-workspace)$/,
  /^\.github\/(CONTRIBUTING\.md|workflows\/grade\.yml|new-exercise\/(README\.md|.*\.ts))$/,
  /^docs\/(README|browser|checks|exports|failures|figures|install|labs|limits|marks|own-tests|process|recipes|reference|tours|upgrading)\.md$/,
  /^docs\/library\/(README|http|isolation|postgres|real-data|redis|reference|sockets)\.md$/,
  /^docs\/playground\.png$/,
  /^harness\/.*\.(ts|js|css)$/,
  /^harness\/(.*\/)?((README|CASES|SEARCHES|SLIPS|TESTS)\.md|tsconfig(\.base)?\.json|browser\/index\.html)$/,
  /^harness\/apps\/live\/real\/[^/]+\.(py|txt)$|^harness\/dev\/e2e\/(fixtures|library)\/[^/]+\.json$/,
  /^exercises\/((README|AGENTS)\.md|tsconfig\.json|outages\/README\.md|shared\/(README\.md|.*\.ts))$/,
  // An exercise's lesson, its stub and its tests, and what the harness looks for beside them.
  /^exercises\/(?:\d\d-|outages\/)([^/]+)\/(README\.md|\1(\.test)?\.ts|checks\/.*(?<!\.test)\.ts|pictures\/[^/]+\.svg)$/,
];

/** The subject of each commit of a hand-out. */
export const HAND_OUT = 'Hand out the kata without its solutions';
/** The page about marks that only a hand-out has. */
export const GRADING_PAGE = 'exercises/GRADING.md';
/** An instructor's choice of exercises. The kata never has one, so no update brings one. */
export const COURSE_FILE = 'exercises/course.txt';
