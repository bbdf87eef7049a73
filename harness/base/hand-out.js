/** What a hand-out lacks. The slides run the solutions, and the tests of the harness quote them. Two workflows need those. */
export const ANSWERS =
  /^(solutions|slides|docs\/teaching)\/|^harness\/.*\.test(-d)?\.ts$|^\.github\/workflows\/(verify|pages)\.yml$/;
/** The subject of each commit of a hand-out. */
export const HAND_OUT = 'Hand out the kata without its solutions';
/** The page about marks that only a hand-out has. */
export const GRADING_PAGE = 'exercises/GRADING.md';
/** An instructor's choice of exercises. The kata never has one, so no update brings one. */
export const COURSE_FILE = 'exercises/course.txt';
