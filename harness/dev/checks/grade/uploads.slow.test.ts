// What a later run does with the marks of earlier uploads, and with a marks.csv that has gone.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { remove } from '../../../base/platform/files.js';
import { formatCsv } from '../../../workspace/system/csv.ts';
import { CourseFolder } from './course-folder.ts';

vi.mock('../../../workspace/runner/run.ts', () => import('./stubs.ts'));
vi.mock('../../../workspace/exercises/own-test-files.ts', () => import('./stubs.ts'));
vi.mock('../../../apps/grade/feedback/feedback.ts', () => import('./stubs.ts'));

const FILE = 'week/assignment.txt';
const MARKS = 'week/marks.csv';
const RECORD = 'week/results/record.json';
const NAMES = ['Ada', 'Bob', 'Cy'];
let course: CourseFolder;

const textOf = (file: string) => readFileSync(join(course.home, file), 'utf8');
const takeAway = (file: string) => remove(join(course.home, file));
const fill = (person: string, cells: Record<string, string | number>) =>
  course.fill(MARKS, person, cells);
const handIn = (owner: string, points: number, file = 'majority-quorum.ts') =>
  course.write(`week/hand-ins/${owner}/${file}`, `export const points = ${points};`);

const LISTS = {
  Canvas: (marks: readonly string[]) => [
    ['Student', 'ID', 'Section', 'Kata 00 (5)', 'Resit (6)'],
    ['Points Possible', '', '', 100, 100],
    ...NAMES.map((name, nth) => [name, 101 + nth, 'A', marks[nth] ?? '', '']),
  ],
  Moodle: (marks: readonly string[]) => [
    ['Identifier', 'Full name', 'Maximum grade', 'Grade'],
    ...NAMES.map((name, nth) => [101 + nth, name, 100, marks[nth] ?? '']),
  ],
};

/** The marks in upload.csv, and after a slash those in full-upload.csv, if there is one. */
async function uploads(...options: string[]): Promise<string> {
  const { exitCode, said } = await course.grade(FILE, ...options);
  const files = ['upload.csv', 'full-upload.csv']
    .map((name) => `week/results/${name}`)
    .filter((file) => existsSync(join(course.home, file)));
  expect(said.includes('import week/results/full-upload.csv'), said).toBe(files.length > 1);
  expect(/(Import|No: import|no need to import) week\/results\/upload\.csv/.test(said), said).toBe(
    files.length === 1,
  );
  const marksIn = (file: string) =>
    course.read(file).flatMap((row) => {
      const name = row.find((cell) => NAMES.includes(cell));
      return name ? `${name} ${row.findLast(Boolean)}` : [];
    });
  return `${files.map((file) => marksIn(file).join(', ')).join(' / ')}${exitCode ? ' ?' : ''}`.trim();
}

function recordAsVersion16(): void {
  const { table: _table, uploads: _uploads, ...rest } = JSON.parse(textOf(RECORD));
  course.write(RECORD, JSON.stringify(rest));
}

beforeEach(() => {
  course = new CourseFolder();
  course.write(FILE, '00');
  course.write('week/list.csv', LISTS.Canvas([]));
  handIn('Ada', 20);
});

describe.each(['Canvas', 'Moodle'] as const)(
  "with a list from %s that doesn't show an upload",
  (platform) => {
    const exportList = (...marks: string[]) =>
      course.write('week/list.csv', LISTS[platform](marks));
    beforeEach(() => exportList());

    test('later work is uploaded alone, and no mark that was never imported is lost', async () => {
      expect([await uploads(), await uploads()]).toEqual(['Ada 20', '/ Ada 20']);
      handIn('Bob', 20);
      expect(await uploads()).toBe('Bob 20 / Ada 20, Bob 20');
      expect(await uploads()).toBe('/ Ada 20, Bob 20');
      handIn('Cy', 70);
      expect(await uploads()).toBe('Cy 70 / Ada 20, Bob 20, Cy 70');
      exportList('33');
      expect(await uploads()).toBe('/ Bob 20, Cy 70');
      exportList('33', '20', '70');
      expect(await uploads()).toBe('');
      exportList();
      expect(await uploads()).toBe('/ Ada 20, Bob 20, Cy 70');
    });

    test('a changed mark is kept until --overwrite names its student', async () => {
      await uploads();
      fill('Ada', { mark: 60 });
      expect((await course.grade(FILE)).said).toContain(
        'Changed since an earlier upload: Ada (101) from 20 to 60.',
      );
      expect(await uploads('--overwrite')).toBe('/ Ada 60');
      expect(await uploads('--overwrite', '101')).toBe('Ada 60');
    });

    test('--overwrite without ids replaces a mark once', async () => {
      await uploads();
      exportList('20');
      fill('Ada', { mark: 60 });
      expect(await uploads('--overwrite')).toBe('Ada 60');
      fill('Ada', { mark: 70 });
      expect(await uploads('--overwrite')).toBe('/ Ada 70');
    });

    test.each([[['--overwrite']], [['--overwrite', '101']]])(
      'an upload that replaces a mark asks whether the list is old: %j',
      async (options) => {
        await uploads();
        exportList('20');
        handIn('Ada', 70);
        expect((await course.grade(FILE, ...options)).said).toMatch(
          /Since you exported .* No: import week\/results\/upload\.csv, which has 1 mark\. Yes: export the list again/,
        );
      },
    );

    test("beside a full upload, an old list doesn't lead to an upload that replaces a mark", async () => {
      handIn('Bob', 20);
      await uploads();
      exportList('20');
      handIn('Ada', 70);
      expect((await course.grade(FILE, '--overwrite')).said).toMatch(
        /No: import \S+full-upload\.csv, which has 2 marks\. Yes: export the list again/,
      );
    });

    test('after the runs that settle open questions, one file has all marks', async () => {
      course.write('week/hand-ins/Bob/work.rar', 'Rar!');
      handIn('stranger', 70);
      expect(await uploads()).toBe('Ada 20 ?');
      fill('Ada', { mark: 60 });
      fill('stranger', { mark: 'A' });
      expect(await uploads()).toBe('Cy 70 / Ada 60, Cy 70 ?');
      handIn('Bob', 100);
      expect(await uploads()).toBe('Bob 100 / Ada 60, Bob 100, Cy 70');
    });

    test('a correction on the platform after an import midway survives the next run', async () => {
      course.write('week/hand-ins/Bob/work.rar', 'Rar!');
      expect(await uploads()).toBe('Ada 20 ?');
      // The lecturer imports that, and gives Ada 33 on the platform. Their list shows neither.
      fill('Bob', { mark: 50 });
      expect(await uploads()).toBe('Bob 50 / Ada 20, Bob 50');
      exportList('33');
      expect(await uploads()).toBe('/ Bob 50');
    });

    test('a mark that only the full upload had is named when it changes back', async () => {
      await uploads();
      fill('Ada', { mark: 60 });
      await uploads();
      fill('Ada', { mark: 20 });
      expect((await course.grade(FILE)).said).toContain('Ada (101) from 60 to 20.');
    });

    test('a run that fails changes nothing, and leaves neither file', async () => {
      await uploads();
      handIn('Bob', 70);
      await uploads();
      course.write(FILE, 'sead=4');
      expect(await uploads()).toBe('?');
      course.write(FILE, '00');
      expect(await uploads()).toBe('/ Ada 20, Bob 70');
    });

    test('a folder of 0.16.0 gives the same upload in its first run, and is protected from then on', async () => {
      await uploads();
      recordAsVersion16();
      handIn('Bob', 70);
      expect(await uploads()).toBe('Ada 20, Bob 70');
      handIn('Cy', 70);
      expect(await uploads()).toBe('Cy 70 / Ada 20, Bob 70, Cy 70');
    });
  },
);

test("another column's uploads hold nothing back", async () => {
  await uploads();
  course.write(FILE, '00\ncolumn=Resit');
  handIn('Ada', 70);
  await uploads();
  fill('Everybody', { mark: 'A' });
  expect(await uploads()).toBe('Ada 70');
});

describe('a deleted marks.csv', () => {
  beforeEach(async () => {
    course.write(FILE, '00 score=oral of=10 share=50%');
    handIn('Bob', 20);
    handIn('Bob', 70, 'majority-quorum-final.ts');
    await uploads();
    fill('Ada', { mark: 60, penalty: 5, score: 10, comment: '=Good' });
    fill('Bob', { mark: 'B', score: 0 });
    expect(await uploads()).toBe('Ada 75, Bob 35');
  });

  test('comes back with its corrections, penalties, scores and answers', async () => {
    const before = textOf(MARKS);
    takeAway(MARKS);
    expect(await uploads()).toBe('/ Ada 75, Bob 35');
    expect(textOf(MARKS)).toBe(before);
  });

  test.each(['sead=4', '00'])(
    'has the decisions that a run read before it refused %s',
    async (line) => {
      const settings = textOf(FILE);
      fill('Ada', { mark: 80 });
      course.write(FILE, line);
      expect((await course.grade(FILE)).exitCode).toBe(2);
      takeAway(MARKS);
      course.write(FILE, settings);
      expect(await uploads()).toBe('/ Ada 85, Bob 35');
    },
  );

  test('comes back with a cell that was refused, so that it can be mended', async () => {
    fill('Ada', { mark: 800 });
    await uploads();
    takeAway(MARKS);
    expect((await course.grade(FILE)).said).toMatch(/had gone.*the mark '800'/);
    fill('Ada', { mark: 80 });
    expect(await uploads()).toBe('/ Ada 85, Bob 35');
  });

  test("comes back as it was before it couldn't be read", async () => {
    course.write(MARKS, '');
    expect(await uploads()).toBe('?');
    takeAway(MARKS);
    expect(await uploads()).toBe('/ Ada 75, Bob 35');
  });

  test('still counts in a total', async () => {
    takeAway(MARKS);
    course.write('next/assignment.txt', '01');
    course.write('next/hand-ins/Cy/lamport-clock.ts', 'export const points = 100;');
    expect((await course.grade(FILE, 'next/assignment.txt')).said).toContain('Ada 75');
  });

  test("doesn't win over a workbook that was saved in its place", async () => {
    takeAway(MARKS);
    course.write('week/marks.xlsx', 'PK');
    expect([await uploads(), await uploads()]).toEqual(['?', '?']);
  });

  test('stops the run if 0.16.0 has kept no copy', async () => {
    recordAsVersion16();
    takeAway(MARKS);
    expect(await course.grade(FILE)).toEqual({
      exitCode: 2,
      said: expect.stringContaining(`${MARKS} has gone, so the marks would lose your corrections`),
    });
  });
});

test("Moodle gets its comments back as they came, and a name that's a formula keeps its guard", async () => {
  const comment = ' - Clear code, +2 for the tests;\r\n\r\n\'=1  "e\u0301"\n';
  const exportWith = (cell: string) =>
    course.write(
      'week/list.csv',
      formatCsv([
        ['Identifier', 'Full name', 'Maximum grade', 'Grade', 'Feedback comments'],
        [101, '=Ada', 100, '', cell],
      ]),
    );
  const uploadedRow = async (file: string) => {
    await course.grade(FILE);
    return parse(textOf(`week/results/${file}`))[1]!;
  };
  course.write(FILE, '00 score=oral of=10 share=50%');
  exportWith(comment);
  await course.grade(FILE);
  fill('Ada', { score: 10 });
  const row = await uploadedRow('upload.csv');
  const parts =
    '[Kata 00: The code has 20 of 100 points and counts 50%, while the oral has 10 of 10 and counts 50%.]';
  expect(row).toEqual(['101', "'=Ada", '60', '', `${comment} ${parts}`]);
  exportWith(row[4]!);
  expect(await uploadedRow('full-upload.csv')).toEqual(row);
});
