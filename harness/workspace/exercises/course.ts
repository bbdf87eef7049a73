// Decides which exercises are taught, in which order and with which weights: those of the instructor's `course.txt` if
// there is one, and otherwise the kata's own curriculum. The board, grading and hand-outs follow it.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { environment } from '../../base/invocation.js';
import { savedText } from '../../teaching/attempt/saved-text.ts';
import { COURSE_FILE } from '../../base/hand-out-files.js';
import { UserError } from '../../base/user-error.js';
import { ROOT } from '../system/paths.js';
import { blankOf } from './blank.ts';
import { type Exercise, exercises } from './catalog.ts';
import { readCourse } from './course-file.ts';
import { CURRICULUM, isOurs } from './curriculum.ts';

/** What's taught, and what it counts for. */
export interface Course {
  readonly modules: readonly Module[];
  /** The percentage of an exercise's points that unsafe code gets at most. */
  readonly cap?: number | undefined;
  /** The instructor's own files and folders that go into a hand-out. */
  readonly included?: readonly string[];
  /** Whether an instructor's file says so. Otherwise it's the kata's curriculum. */
  readonly isCustom: boolean;
}

/** An exercise in a course. Its minutes are the course's. */
export interface Module extends Exercise {
  readonly group: string;
  /** The numbers of the exercises that it builds on. */
  readonly needs: readonly string[];
  /** How often its points count in the total. */
  readonly weight: number;
  /** Whether people begin with its blank class instead of its stub. */
  readonly isBlank?: boolean;
}

/**
 * The course of this checkout, or of a hand-out that was made from it.
 *
 * @throws UserError if its course file has a mistake
 */
export function course(root = ROOT): Course {
  const file = join(root, COURSE_FILE);
  const all = exercises().filter(({ folder }) => existsSync(join(root, folder)));
  // `npm run verify` tests the kata, whatever this instructor teaches.
  if (environment()['KATA_NO_COURSE'] === root) return curriculum(all);
  if (!existsSync(file) && existsSync(`${file}.txt`))
    throw new UserError(
      `${COURSE_FILE}.txt has .txt twice, though Windows may show only one.`,
      'rename it to course.txt, and run this again',
    );
  if (!existsSync(file)) return curriculum(all);
  const { entries, ...settings } = readCourse(savedText(readFileSync(file)), all);
  const modules = entries.map(
    ({ exercise, minutes = exercise.minutes, weight = 1, isBlank = false }) => {
      return { ...exercise, minutes, weight, isBlank, group: 'Your course', needs: [] };
    },
  );
  return modules.length > 0
    ? { modules, ...settings, isCustom: true }
    : { ...curriculum(all), ...settings };
}

/** Whether the course begins this exercise with its blank class. @throws UserError if the course file has a mistake */
export function asksForBlank(exercise: Exercise): boolean {
  if (blankOf(exercise) === undefined) return false;
  return course().modules.some((each) => each.id === exercise.id && each.isBlank);
}

/** The course without a course file: our groups, and then the instructor's exercises. */
export function curriculum(all = exercises()): Course {
  const ours = Object.entries(CURRICULUM).flatMap(([group, members]) =>
    Object.entries(members).flatMap(([id, needs]) =>
      all.filter((each) => each.id === id).map((each) => ({ ...each, group, needs, weight: 1 })),
    ),
  );
  const others = all
    .filter((each) => !isOurs(each))
    .map((each) => ({ ...each, group: 'More', needs: [], weight: 1 }));
  return { modules: [...ours, ...others], isCustom: false };
}
