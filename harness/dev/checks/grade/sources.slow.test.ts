// Where two of the lecturer's sources disagree, `grade` asks, and withholds the marks that depend on the answer.
import { renameSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { remove } from '../../../base/platform/files.js';
import { CourseFolder } from './course-folder.ts';

vi.mock('../../../workspace/runner/run.ts', () => import('./stubs.ts'));
vi.mock('../../../workspace/exercises/own-test-files.ts', () => import('./stubs.ts'));
vi.mock('../../../apps/grade/feedback/feedback.ts', () => import('./stubs.ts'));

const FILE = 'week/assignment.txt';
const MARKS = 'week/marks.csv';
const NAMES = ['Ada', 'Bob', 'Cy', 'Di', 'Eve'];
let course: CourseFolder;

const fill = (person: string, cells: Record<string, string | number>) =>
  course.fill(MARKS, person, cells);
const handIn = (prefix: string, points: number) =>
  course.write(`week/hand-ins/${prefix}majority-quorum.ts`, `export const points = ${points};`);
/** The groups of Ada, Bob and so on, whose ids begin at 101. */
const saveGroups = (...groups: string[]) =>
  course.write(
    'week/groups.csv',
    groups.map((group, nth) => [101 + nth, group]),
  );

function exportCanvas(...groups: string[]): void {
  course.write('week/list.csv', [
    ['Student', 'ID', 'Section', 'Group'],
    ...NAMES.map((name, nth) => [name, 101 + nth, 'A', groups[nth] ?? '']),
  ]);
}

function exportMoodle(...groups: string[]): void {
  course.write('week/list.csv', [
    ['Identifier', 'Full name', 'Group', 'Grade', 'Maximum grade'],
    ...NAMES.map((name, nth) => [101 + nth, name, groups[nth] ?? 'Default group', '', 100]),
  ]);
}

async function grade(...options: string[]) {
  const run = await course.gradeIndividually(FILE, ...options);
  const upload = course.readUpload('week').flatMap((row) => {
    const name = row.find((cell) => NAMES.includes(cell));
    return name ? `${name} ${row.findLast(Boolean)}` : [];
  });
  return { ...run, upload: upload.join(', ') };
}

const settled = (upload: string) => ({ exitCode: 0, upload });
const asked = (question: string, upload: string) => ({
  exitCode: 1,
  said: expect.stringContaining(question),
  upload,
});

beforeEach(() => {
  course = new CourseFolder();
  course.write(FILE, '00');
  exportCanvas();
});

describe('groups', () => {
  beforeEach(() => saveGroups('Red', 'Red', 'Blue', 'Blue'));

  test('that agree raise no question, and stand in the table', async () => {
    exportCanvas('Monday', 'Friday', 'Monday', 'Friday');
    handIn('red_102_901_', 20);
    handIn('cy_103_902_', 70);
    const run = await grade();
    expect(run).toMatchObject(settled('Ada 20, Bob 20, Cy 70, Di 70'));
    expect(run.said).toContain('Di (Blue) 70');
  });

  test("are asked about if a file has one group's name and another's sender", async () => {
    handIn('blue_101_901_', 20);
    handIn('eve_105_902_', 70);
    expect(await grade()).toMatchObject(
      asked(
        "Di (104) by week/groups.csv, but to Ada (101) and Bob (102) by its sender's id",
        'Eve 70',
      ),
    );
    fill('blue_101', { mark: 'B' });
    expect(await grade()).toMatchObject(settled('Ada 20, Bob 20, Eve 70'));
    saveGroups('Red', 'Blue', 'Red', 'Blue');
    expect(await grade()).toMatchObject(asked("sender's id", 'Eve 70'));
    saveGroups('Blue', 'Red', 'Blue', 'Red');
    expect((await grade()).upload).toBe('Ada 20, Cy 20, Eve 70');
  });

  test('are asked about if the sender is in none', async () => {
    handIn('red_105_901_', 20);
    expect(await grade()).toMatchObject(asked("to Eve (105) by its sender's id", ''));
  });

  test.each([
    [exportMoodle, 'Red_7_assignsubmission_file/'],
    [exportMoodle, 'Red-Ada_101_assignsubmission_file/'],
    [exportMoodle, 'Ada/'],
    [exportCanvas, 'red_101_901_'],
  ])('are compared with those of %o for %s', async (exportList, prefix) => {
    handIn(prefix, 20);
    exportList('Red', 'Blue', 'Red', 'Blue');
    expect(await grade()).toMatchObject(asked('Cy (103) by the groups in week/list.csv', ''));
    fill(prefix.slice(0, -1), { mark: 'B' });
    expect(await grade()).toMatchObject(settled('Ada 20, Cy 20'));
    fill(prefix.slice(0, -1), { mark: '' });
    saveGroups('Red', 'Blue', 'Red', 'Blue');
    expect(await grade()).toMatchObject(settled('Ada 20, Cy 20'));
  });

  test("aren't doubted when another member resubmits for the group", async () => {
    handIn('red_101_901_', 100);
    course.write('week/hand-ins/red_102_902_majority-quorum.ts', 'export const isNew = true;');
    expect(await grade()).toMatchObject(settled('Ada 100, Bob 100'));
  });

  test('keep their own files when one person has sent some for each', async () => {
    handIn('first/red_101_901_', 20);
    handIn('second/blue_101_902_', 70);
    expect(await grade()).toMatchObject(asked('blue_101_902_majority-quorum.ts belongs to Cy', ''));
    fill('blue_101', { mark: 'A' });
    expect(await grade()).toMatchObject(settled('Ada 20, Bob 20, Cy 70, Di 70'));
  });

  test('may name somebody who has left, unless that may be a slip for a student without a group', async () => {
    handIn('red_101_901_', 20);
    saveGroups('Red', 'Red', 'Blue', 'Blue', 'Blue', 'Red');
    const run = await grade();
    expect(run).toMatchObject(settled('Ada 20, Bob 20'));
    expect(run.said).toContain("Line 6 of week/groups.csv doesn't count");
    course.write('week/groups.csv', '101,Red\n120,Red');
    expect(await grade()).toMatchObject({
      exitCode: 2,
      said: expect.stringContaining("'120' is no student of week/list.csv"),
    });
  });

  test("wait for an answer in a folder that was copied for another of Moodle's assignments", async () => {
    exportMoodle();
    course.write('week/groups.csv', 'Ada,Red\nBob,Red');
    handIn('Ada/', 20);
    await grade();
    const [titles = [], ...rows] = course.read('week/list.csv');
    course.write('week/list.csv', [titles, ...rows.map((row) => row.with(0, `2${row[0]}`))]);
    await grade();
    expect(await grade()).toMatchObject(asked("another assignment's worksheet", ''));
  });

  test('may be left over if their members hand in separately', async () => {
    handIn('ada_101_901_', 100);
    course.write('week/hand-ins/bob_102_902_majority-quorum.ts', 'export const isMine = true;');
    handIn('cy_103_903_', 70);
    expect(await grade()).toMatchObject(asked('Is week/groups.csv left over', ''));
    fill('groups.csv', { mark: 'A' });
    expect(await grade()).toMatchObject(settled('Ada 100, Bob 100, Cy 70, Di 70'));
  });
});

test('--overwrite with a name uploads nobody else, and notices an old list', async () => {
  handIn('Ada/', 20);
  handIn('Bob/', 70);
  await grade();
  fill('Ada', { mark: 90 });
  const run = await grade('--overwrite', '101');
  expect(run).toMatchObject(settled('Ada 90'));
  expect(run.said).toContain('names Ada (101), but week/list.csv has no mark to replace');
});

test("a total is withheld for namesakes, until Moodle's lists have their addresses", async () => {
  const total = async (hasAddresses: boolean) => {
    for (const [week, exercise, file] of [
      [1, '00', 'majority-quorum.ts'],
      [2, '01', 'lamport-clock.ts'],
    ] as const) {
      const students = ['Ann Lee', 'Ann Lee', 'Bob'].map((name, nth) => {
        const id = 10 * week + nth;
        const path = `${week}/hand-ins/${name}_${id}_assignsubmission_file/${file}`;
        course.write(path, `export const points = ${20 + nth};`);
        return [id, name, hasAddresses ? `s${nth}@example.org` : '', '', 100];
      });
      course.write(`${week}/assignment.txt`, exercise);
      course.write(`${week}/list.csv`, [
        ['Identifier', 'Full name', 'Email address', 'Grade', 'Maximum grade'],
        ...students,
      ]);
    }
    const run = await course.grade('1/assignment.txt', '2/assignment.txt', '--csv', 'total.csv');
    const totals = course.read('total.csv').map((row) => row.at(-1));
    return [run.exitCode, ...totals.slice(1)].join(' ');
  };
  expect(await total(false)).toBe('1 withheld withheld 44 withheld withheld');
  expect(await total(true)).toBe('0 40 42 44');
});

describe('a decision in the wrong place', () => {
  const path = (file: string) => join(course.home, file);
  const testsOf = (name: string) => course.read(MARKS).find((row) => row[0] === name)?.[2];

  /** The table with these cells in Ada's row, while marks.csv stays as it is. */
  function editedCopy(cells: Record<string, string | number>): string[][] {
    const before = course.read(MARKS);
    fill('Ada', cells);
    const copy = course.read(MARKS);
    course.write(MARKS, before);
    return copy;
  }

  beforeEach(async () => {
    handIn('Ada/', 20);
    handIn('Bob/', 70);
    await grade();
  });

  test.each(['marks (1).csv', 'final.csv'])('is found in %s, whatever its date', async (name) => {
    course.write(`week/${name}`, editedCopy({ mark: 90 }));
    utimesSync(path(`week/${name}`), 1, 1);
    expect(await grade()).toMatchObject(asked(`${name}, line 2 has the mark 90`, 'Bob 70'));
    fill('Ada', { mark: '90,0', penalty: 5 });
    expect(await grade()).toMatchObject({
      ...settled('Ada 85, Bob 70'),
      said: expect.stringContaining(`${name} is ignored`),
    });
  });

  test.each(['marks.numbers', 'marks.xlsx'])(
    'is suspected in a newer %s, until that has gone',
    async (name) => {
      course.write(`week/${name}`, 'PK');
      utimesSync(path(`week/${name}`), 1, 1);
      expect(await grade()).toMatchObject(settled('Ada 20, Bob 70'));
      utimesSync(path(MARKS), 0, 0);
      for (const _ of ['first run', 'second run'])
        expect(await grade()).toMatchObject(asked(`${name} may be newer`, ''));
      renameSync(path(`week/${name}`), path(name));
      expect(await grade()).toMatchObject(settled('Ada 20, Bob 70'));
    },
  );

  test.each(['comment', 'tests'])('stays under %s, and is asked about', async (title) => {
    fill('Ada', { [title]: 85 });
    for (const _ of ['first run', 'second run'])
      expect(await grade()).toMatchObject(asked(`line 2 has 85 under '${title}'`, 'Bob 70'));
    fill('Ada', { mark: 85 });
    expect(await grade()).toMatchObject(settled('Ada 85, Bob 70'));
    expect(course.read(MARKS)[1]?.filter((cell) => cell === '85')).toHaveLength(2);
  });

  test('over tests outlasts a new version, until its cell is emptied', async () => {
    fill('Ada', { tests: 85 });
    handIn('Ada/', 30);
    expect(await grade()).toMatchObject(asked("line 2 has 85 under 'tests'", 'Bob 70'));
    course.write(
      MARKS,
      course.read(MARKS).map((row) => row.map((cell) => (cell === '85' ? '' : cell))),
    );
    expect(await grade()).toMatchObject(settled('Ada 30, Bob 70'));
  });

  test("over tests is told from grade's own numbers without a record", async () => {
    fill('Ada', { tests: 85 });
    fill('Bob', { tests: '70,00' });
    remove(path('week/results'));
    expect(await grade()).toMatchObject(asked("line 2 has 85 under 'tests'", 'Bob 70'));
    expect([testsOf('Ada'), testsOf('Bob')]).toEqual(['85', '70']);
  });
});
