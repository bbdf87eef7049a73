import { expect, test } from 'vitest';
import { exercises, findExercise } from './catalog.ts';
import { readCourse } from './course-file.ts';
import { course } from './course.ts';
import { CURRICULUM } from './curriculum.ts';
import { folderWith } from '../../apps/grade/sample-files.ts';

function read(text: string, all = exercises()) {
  const { entries, cap } = readCourse(text, all);
  return { cap, entries: entries.map(({ exercise, ...more }) => ({ id: exercise.id, ...more })) };
}

test.each([
  'cap=50\n05 minutes=90 weight=1.5\n01',
  '# mine\nCap: 50 %\n\n 5, Minutes: 90, weight = 1,5  # hard\n\t1\n',
  '05-single-value-paxos\tweight=1.5;minutes=90\nlamport\ncap=50',
  'cap=50\n05 Paxos minutes=90 weight=1.50000\n01 - Lamport clock',
  'cap=50\n05: minutes=90 weight=1.5\n01: Lamport clock',
  'cap=50\n05-single-value-paxos/ minutes=90 weight=1.5\n.\\exercises\\01-lamport-clock\\',
])('people may type %j', (text) => {
  expect(read(text)).toEqual({
    cap: 50,
    entries: [
      { id: '05-single-value-paxos', minutes: 90, weight: 1.5 },
      { id: '01-lamport-clock' },
    ],
  });
});

test.each([
  ['01\n49', "line 2: there is no exercise '49'."],
  ['01 wieght=2', "line 1: 'wieght' isn't a key here"],
  ['limit=50', "line 1: 'limit' isn't a key here"],
  ['01 Paxos', "line 1: 'paxos' isn't a key here"],
  ['01 02', "line 1: '02' isn't a key here"],
  ['\n01 weight=-1', "line 2: weight has to be a number of at least 0, not '-1'."],
  ['01 blank', 'line 1: 01-lamport-clock has no blank class. These have one: 02, 05, 06, 11, 16'],
  ['01 minutes=0', 'line 1: minutes has to be a whole number'],
  ['cap=101', 'line 1: cap has to be a whole number from 0 to 100'],
  ['cap=1\ncap=2', 'line 2: there is a cap already.'],
  ['01 weight=1 weight=2', 'line 1: it says weight twice.'],
  [
    '00 weight=0\n01 weight=50%\n02 weight=50 %\n05',
    'line 4: give every weight in percent, or none.',
  ],
  ['include=', 'line 1: include needs one file or folder'],
  ['include=.', 'line 1: include needs one file or folder'],
  ['include=../notes.md', 'line 1: include needs one file or folder'],
  ['01\n1', 'line 2: 01-lamport-clock is in the course already.'],
])('%j is refused with its place', (text, sentence) => {
  expect(() => read(text)).toThrow(`exercises/course.txt, ${sentence}`);
});

test.each([
  'include=Notes/Week 1',
  ' Include: ./Notes/Week 1/  # for Monday',
  'include "Notes\\Week 1"',
  'include = /Notes/Week 1',
])('%j includes a folder, and keeps its spelling', (line) => {
  expect(readCourse(`01\n${line}`, exercises()).included).toEqual(['Notes/Week 1']);
});

test("a number that two exercises share needs the folder's name", () => {
  const ours = findExercise('01-lamport-clock');
  const all = [ours, { ...ours, id: '01-lamport' }];
  expect(() => read('1', all)).toThrow("'1' could be 01-lamport-clock or 01-lamport.");
  expect(read('01-lamport', all).entries).toEqual([{ id: '01-lamport' }]);
});

test.each([
  ['22', '22-my-store', '22-key-value-store'],
  ['store', '22-my-store', '22-key-value-store'],
  ['24', '24-my-lock', '24-isolation-levels'],
  ['25', '25-my-queue', '25-sharded-store'],
  ['26', '26-my-cache', '26-in-sync-replicas'],
  ['outbox', '27-my-outbox', '27-transactional-outbox'],
])("%s means an instructor's own %s before our later %s", (name, theirs, id) => {
  const ours = findExercise(id);
  const all = [ours, { ...ours, id: theirs }];
  expect(read(`${name}\n${id}`, all).entries).toEqual([{ id: theirs }, { id }]);
  expect(read(name, [ours]).entries).toEqual([{ id }]);
});

test('in the curriculum, each exercise comes after those that it needs', () => {
  const all = Object.values(CURRICULUM).flatMap((group) => Object.entries(group));
  for (const [i, [id, needs]] of all.entries()) {
    const before = all.slice(0, i).map(([each]) => each.slice(0, 2));
    expect(before, id).toEqual(expect.arrayContaining([...needs]));
    expect(Number.parseInt(id), 'the numbers from 50 on are for instructors').toBeLessThan(50);
  }
});

test("a course file with a second ending isn't ignored", () => {
  const root = folderWith({ 'exercises/course.txt.txt': '01' });
  expect(() => course(root)).toThrow('exercises/course.txt.txt has .txt twice');
});
