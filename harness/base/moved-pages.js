// @ts-check

/** Where the manuals were before version 0.10.0, and where they went. People's own lessons may still link to the old paths. */
export const MOVED_PAGES = new Map([
  ['.github/CHECKS.md', 'docs/checks.md'],
  ['exercises/EXTRAS.md', 'docs/extras.md'],
  ['exercises/PROCESS.md', 'docs/process.md'],
  ['exercises/PROPERTY-TEST.md', 'docs/property-test.md'],
  ['exercises/REFERENCE.md', 'docs/reference.md'],
  ['harness/library/HTTP.md', 'docs/library/http.md'],
  ['harness/library/POSTGRES.md', 'docs/library/postgres.md'],
  ['harness/library/README.md', 'docs/library/README.md'],
  ['harness/library/REFERENCE.md', 'docs/library/reference.md'],
  ['slides/README.md', 'docs/teaching/slides.md'],
  ['solutions/COURSE.md', 'docs/teaching/course.md'],
  ['solutions/FEEDBACK.md', 'docs/teaching/feedback.md'],
  ['solutions/GRADING.md', 'docs/teaching/grading.md'],
  ['solutions/ROOM.md', 'docs/teaching/room.md'],
]);

const PROTOCOL_PAGE = 'harness/teaching/scripted/protocol/README.md';
const OLDER_UPGRADES = 'harness/compat/UPGRADING.md';

/** The pages that have left `docs/`, each with the heading under which its text is now. */
export const MERGED_PAGES = new Map([
  ['docs/extras.md', 'exercises/README.md#extras'],
  ['docs/library/packages.md', 'docs/library/README.md#packages-that-work'],
  ['docs/protocol.md', `${PROTOCOL_PAGE}#maintaining-checks-that-use-protocol`],
  ['docs/releasing.md', '.github/CONTRIBUTING.md#releasing'],
  ['docs/system-model.md', 'docs/process.md#the-system-model'],
]);

/** The sections that have got another heading or another page. */
export const MOVED_SECTIONS = new Map([
  ['README.md#the-core', 'exercises/README.md#the-core'],
  ['README.md#after-the-core', 'README.md#the-exercises'],
  ...sectionsJoined('WORKSHOP.md', 'WORKSHOP.md#prepare', [
    'the-week-before',
    'if-you-only-have-the-evening-before',
  ]),
  ...sectionsMoved('.github/CONTRIBUTING.md', 'docs/recipes.md', [
    'add-an-exercise',
    'add-a-project',
    'add-an-outage',
    'add-a-known-mistake',
    'add-a-game',
    'each-fact-has-one-place',
  ]),
  ...sectionsMoved('.github/CONTRIBUTING.md', 'harness/dev/TESTS.md', [
    'what-ci-samples',
    'the-store-of-verdicts',
    'on-github',
    'check-what-changed',
  ]),
  ...sectionsMoved('docs/checks.md', PROTOCOL_PAGE, [
    'the-graders-tools',
    'add-a-verb',
    'add-an-invariant',
    'what-isnt-a-table',
  ]),
  ...sectionsMoved('docs/protocol.md', PROTOCOL_PAGE, [
    'the-graders-tools',
    'when-wrong-code-passes',
    'add-a-verb',
    'add-an-invariant',
    'rules-and-marks',
    'what-isnt-a-table',
  ]),
  ...sectionsMoved('docs/system-model.md', 'docs/process.md', [
    'safety-and-liveness',
    'what-a-timeout-tells-you',
    'the-two-generals',
    'the-flp-result',
    'partial-synchrony',
    'wall-clocks-and-monotonic-clocks',
    'sources',
  ]),
  ['docs/system-model.md#crashes-and-recovery', 'docs/process.md#the-disk-a-crash-and-a-restart'],
  ['docs/system-model.md#the-network', 'docs/process.md#messages'],
  ['docs/checks.md#writing-checks', 'docs/checks.md#writing-an-exercise'],
  [
    'docs/library/README.md#real-packages',
    'docs/library/README.md#time-and-randomness-in-packages',
  ],
  [
    'docs/library/postgres.md#roles-that-a-migration-creates',
    'docs/library/postgres.md#what-is-guarded',
  ],
  ['docs/library/sockets.md#the-real-network', 'docs/library/real-data.md#servers'],
  ['docs/reference.md#in-a-project', 'docs/reference.md#when-a-guarantee-breaks'],
  [
    'docs/reference.md#the-same-javascript-everywhere',
    'docs/reference.md#which-javascript-you-can-use',
  ],
  ['docs/reference.md#update-or-install-with-npx', 'docs/reference.md#install-without-cloning'],
  ['docs/teaching/grading.md#reviewing-and-grading', 'docs/teaching/grading.md#grading'],
  ['docs/teaching/grading.md#a-weeks-checklist', 'docs/teaching/grading.md#grade-a-class'],
  ['docs/teaching/grading.md#grading-again', 'docs/teaching/grading.md#grade-a-class'],
  [
    'docs/teaching/grading.md#from-the-class-list-to-the-gradebook',
    'docs/teaching/grading.md#class-lists',
  ],
  [
    'docs/teaching/grading.md#students-with-coding-assistants',
    'docs/teaching/grading.md#copies-and-coding-assistants',
  ],
  ['docs/teaching/grading.md#regrade-a-late-submission', 'docs/teaching/grading.md#late-work'],
  ['docs/teaching/grading.md#what-grade-remembers', 'docs/teaching/grading.md#grade-a-class'],
  ['docs/teaching/grading.md#a-class-of-400', 'docs/teaching/grading.md#grade-a-large-class'],
  ['docs/teaching/room.md#more-to-show', 'WORKSHOP.md#how-to-run-each-module'],
  ['docs/teaching/room.md#tours', 'docs/reference.md#watch-it-work'],
  ['docs/teaching/room.md#labs', 'docs/reference.md#labs'],
  ['docs/teaching/room.md#look-into-a-mistake', 'WORKSHOP.md#look-into-a-mistake'],
  ['docs/teaching/room.md#soak', 'docs/teaching/four-days.md#soak'],
  ['docs/teaching/room.md#the-printed-notes', 'docs/teaching/room.md#before-the-day'],
  ...sectionsMoved('docs/upgrading.md', OLDER_UPGRADES, [
    'you-grade-with---questions-or---gradebook',
    'an-exercise-for-010-has-a-type-error',
  ]),
  ...sectionsJoined('docs/upgrading.md', 'docs/upgrading.md#attendees', [
    'a-green-exercise-has-turned-red',
  ]),
  ...sectionsJoined('docs/upgrading.md', 'docs/upgrading.md#instructors', [
    'the-same-code-gets-a-different-mark',
  ]),
  ...sectionsJoined('docs/upgrading.md', 'docs/upgrading.md#authors', [
    'the-web-page-shows-more-of-your-lesson',
    'a-link-from-your-lesson-is-dead-on-github',
    'verify-says-that-a-failure-has-changed',
    'a-lab-prints-other-tables',
  ]),
  ...sectionsJoined('docs/upgrading.md', 'docs/upgrading.md#users-of-the-library', [
    'a-test-that-passed-now-finds-a-bug',
  ]),
  ...sectionsJoined('docs/upgrading.md', `${OLDER_UPGRADES}#0140`, [
    'the-room-still-has-your-last-class',
    'a-tour-a-lab-or-a-file-of-known-mistakes-has-gone',
  ]),
  ...sectionsJoined('docs/upgrading.md', `${OLDER_UPGRADES}#0130`, [
    'your-files-steps-dont-match-the-lesson',
    'a-grading-script-behaves-differently',
    'the-label-unsafe-has-changed-in-your-exercise',
    'a-test-fails-although-your-service-is-right',
  ]),
  ...sectionsJoined('docs/upgrading.md', `${OLDER_UPGRADES}#0110`, [
    'your-raft-server-forgets-its-vote-after-a-restart',
  ]),
]);

/** The path of a file since 0.10.0, from the root. Only a moved page gets another. */
export function currentPath(/** @type {string} */ path) {
  return MOVED_PAGES.get(path) ?? path;
}

/**
 * Pairs the old and the new link of sections that have kept their headings on another page.
 *
 * @param {string} from
 * @param {string} to
 * @param {readonly string[]} anchors
 * @returns {[string, string][]}
 */
function sectionsMoved(from, to, anchors) {
  return anchors.map((anchor) => [`${from}#${anchor}`, `${to}#${anchor}`]);
}

/**
 * Pairs the old links of sections that have lost their headings with the one section that has their text.
 *
 * @param {string} from
 * @param {string} section
 * @param {readonly string[]} anchors
 * @returns {[string, string][]}
 */
function sectionsJoined(from, section, anchors) {
  return anchors.map((anchor) => [`${from}#${anchor}`, section]);
}
