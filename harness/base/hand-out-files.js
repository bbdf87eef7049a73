// A hand-out is a copy of the kata without the solutions, which an instructor gives to a class. These constants are
// shared by the code that makes a hand-out and by the updater, which must never bring the solutions into one.

/**
 * What a hand-out lacks: the solutions, the instructors' manuals, the slides, which run the solutions, the tests of the
 * harness, which quote them, and two workflows that need those.
 */
export const ANSWERS =
  /^(solutions|slides|docs\/teaching)\/|^harness\/.*\.test(-d)?\.ts$|^\.github\/workflows\/(verify|pages)\.yml$/;
/** The subject of each commit of a hand-out. */
export const HAND_OUT = 'Hand out the kata without its solutions';
/** The page about marks that only a hand-out has. */
export const GRADING_PAGE = 'exercises/GRADING.md';
/** An instructor's choice of exercises. The kata never has one, so no update brings one. */
export const COURSE_FILE = 'exercises/course.txt';
