// What an assignment does with a stored questions file that doesn't fit. The guard of stored data has the usual case.
import { existsSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test, vi } from 'vitest';
import { remove } from '../../../base/platform/files.js';
import { readTexts } from '../../e2e/stored-data/fixtures.ts';
import { CourseFolder } from './course-folder.ts';

vi.mock('../../../workspace/runner/run.ts', () => import('./stubs.ts'));
vi.mock('../../../workspace/exercises/own-test-files.ts', () => import('./stubs.ts'));
vi.mock('../../../apps/grade/feedback/feedback.ts', () => import('./stubs.ts'));
vi.mock('../../../apps/grade/quiz/quiz.ts', () => import('./stubs.ts'));

const STORED = readTexts('0.15.0/questions.json');
const ADAS = 'hand-ins/leeada_101_9001_majority-quorum.ts';
const BOBS = 'hand-ins/kimbob_102_9002_majority-quorum.ts';
let course: CourseFolder;

const pathOf = (file: string) => join(course.home, 'week-2', file);
const read = (file: string) => readFileSync(pathOf(file), 'utf8');
const write = (file: string, text: string) => course.write(`week-2/${file}`, text);
const edit = (file: string, from: string, to: string) => write(file, read(file).replace(from, to));
const grade = () => course.grade('week-2/assignment.txt');
const uploaded = () =>
  course
    .readUpload('week-2')
    .slice(2)
    .map(([, id, , mark]) => `${id}: ${mark}`);

// The stand-in for the tests gives every hand-in 100 points, so the recorded uploads would raise a question.
beforeEach(() => {
  course = new CourseFolder();
  for (const [path, text] of Object.entries(STORED)) course.write(path, text);
  remove(pathOf('questions-uploads.json'));
  write('assignment.txt', '00 # The first week\r\n');
});

test('decisions are taken over once, so a cell that is emptied stays empty', async () => {
  expect((await grade()).said).toContain('Your decisions from questions.csv and quiz/quiz.json');
  expect(uploaded()).toEqual(['101: 71', '102: 100']);
  course.fill('week-2/marks.csv', 'Ada', { mark: '' });
  expect((await grade()).said).not.toContain('questions.csv');
  expect(uploaded()).toEqual(['101: 80', '102: 100']);
});

test('an answer finds its files in a folder below hand-ins/, too', async () => {
  renameSync(pathOf('hand-ins'), pathOf('download'));
  for (const file of [ADAS, BOBS])
    write(file.replace('/', '/download/'), STORED[`week-2/${file}`]!);
  expect((await grade()).said).not.toContain("isn't taken over");
  expect(read('marks.csv')).toContain('"B"');
});

test.each([
  ['a correction', ADAS, 'corrections.csv, line 2', '102: 100'],
  ['an answer', BOBS, 'questions.csv, line 2', '101: 71'],
])('%s about other code is named, and withholds that mark', async (_, file, place, other) => {
  write(file, 'export const points = 30;');
  const { said, exitCode } = await grade();
  expect(said).toContain(`${place} isn't taken over: the hand-in of`);
  expect(said).toContain('has changed since you entered the mark');
  expect([exitCode, uploaded()]).toEqual([1, [other]]);
});

test("a cell of marks.csv isn't replaced, and a stored one that contradicts it is asked about", async () => {
  write('taken-over.json', '{ "files": ["questions.csv", "quiz/quiz.json"], "leftOut": [] }');
  await grade();
  course.fill('week-2/marks.csv', 'Ada', { mark: 60 });
  remove(pathOf('taken-over.json'));
  expect((await grade()).said).toMatch(/line 2 has the mark 60, but line \d has 85/);
});

test('whatever has no place in the assignment is named, on the screen and in a file', async () => {
  write('corrections.csv', 'person,exercise,mark,note\nZed,00,5,\nAda Lee,01,5,Ask her');
  write('assignment.txt', '00\ncap=70');
  const { said } = await grade();
  for (const text of [said, read('taken-over.json')])
    for (const subject of ["called 'Zed'", "about '01'", "column 'note'", "setting 'cap=50'"])
      expect(text).toContain(subject);
  expect(read('assignment.txt')).not.toContain('cap=50');
});

test('of two tables that correct one mark, the one that was named last still wins', async () => {
  write('appeals.csv', 'Ada Lee,00,95');
  edit('questions-settings.json', '"corrections.csv"', '"appeals.csv", "corrections.csv"');
  expect((await grade()).said).toContain('appeals.csv corrects the same mark');
  expect(uploaded()).toContain('101: 77');
});

test('a table of scores brings its name, its maximum and its share', async () => {
  remove(pathOf('quiz'));
  write('oral.csv', 'person,exercise,oral check of 20 (50%)\n101,00,10\n102,00,20');
  edit('questions-settings.json', 'quiz/marks.csv', 'oral.csv');
  await grade();
  expect(read('assignment.txt')).toContain('00 score=oral check of=20 share=50% # The first week');
  expect(uploaded()).toEqual(['101: 67.5', '102: 100']);
});

test.each<[string, () => void]>([
  ['questions.csv, line 2', () => edit('questions.csv', '"B"', '"Z"')],
  ['questions.csv, line 1', () => edit('questions.csv', '"mark"', '"verdict"')],
  ['questions-settings.json is damaged', () => write('questions-settings.json', '{')],
  ['questions-versions.json is damaged', () => write('questions-versions.json', '{}')],
  ['quiz/quiz.json is damaged', () => edit('quiz/quiz.json', '40', '400')],
  ['quiz/key.html is missing', () => remove(pathOf('quiz/key.html'))],
  ["corrections.csv, which isn't there", () => remove(pathOf('corrections.csv'))],
  ['questions-files/q', () => remove(pathOf('questions-files'))],
])('damage is named as "%s", and nothing is written', async (words, damage) => {
  damage();
  const { said, exitCode } = await grade();
  expect(said).toContain(words);
  expect(exitCode).toBe(2);
  expect(read('assignment.txt')).toBe('00 # The first week\r\n');
  expect(['marks.csv', 'results', 'taken-over.json'].map(pathOf).filter(existsSync)).toEqual([]);
});

test("a total isn't made without the stored decisions", async () => {
  const { said } = await course.grade('week-2/assignment.txt', 'week-2/assignment.txt');
  expect(said).toContain("only count once you've graded that assignment alone");
});

test("neither a hand-in's files nor the instructor's own questions.csv are taken for decisions", async () => {
  renameSync(pathOf('quiz/quiz.json'), pathOf('hand-ins/quiz.json'));
  remove(pathOf('questions-settings.json'));
  write('questions.csv', 'question,answer\nWhat is a quorum?,A majority');
  expect((await grade()).said).not.toContain('Your decisions');
});
