import { expect, test } from 'vitest';
import { privateDataIn } from './private-data.js';

test.each([
  ['solutions/01-clock/Private.test.ts', '', 'private guarantees'],
  ['week 1/assignment.txt', '01\nSeed: 4711', 'a secret seed'],
  ['week-1/hand-ins/ada/clock.ts', '', "students' work"],
  ['in/leeada_LATE_101_9001_clock.ts', '', "students' work"],
  ['in/Ada Lee_101_assignsubmission_file/clock.ts', '', "students' work"],
  ['class/ada/exercises/01-lamport-clock/lamport-clock.ts', '', "students' work"],
  ['week-1/results/feedback/ada.html', '', "students' marks"],
  ['week-1/marks.csv', '', "students' names or marks"],
  ['2027-01-04_Grades-CS4.csv', 'Student,ID\n"Lee, Ada",101', "students' names or marks"],
  ['people.tsv', 'A title\n\nE\0m\0a\0i\0l\0\t\0I\0D\0', "students' names or marks"],
  ['Final grades.xlsx', '', "students' names or marks"],
])('%s has private data', (path, text, what) => {
  expect(privateDataIn(path, () => text)).toBe(what);
});

test.each([
  ['homework/assignment.txt', 'Write the clock by Monday.'],
  ['lab/latencies.csv', 'ms,count\n10,4'],
  ['harness/apps/grade/hand-ins/search.ts', ''],
  ['exercises/01-lamport-clock/lamport-clock.ts', ''],
])('%s has none', (path, text) => {
  expect(privateDataIn(path, () => text)).toBeUndefined();
});
