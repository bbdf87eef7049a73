// What a platform's download and export leave open, `grade` asks about, and only the marks that depend on it wait.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { zip } from '../../../apps/grade/sample-files.ts';
import { findExercise } from '../../../workspace/exercises/catalog.ts';
import { unwrittenStub } from '../../../workspace/exercises/stub-in-git.ts';
import { save } from '../../../workspace/system/save.ts';
import { CourseFolder } from './course-folder.ts';
import { writeFeedback } from './stubs.ts';

vi.mock('../../../workspace/runner/run.ts', () => import('./stubs.ts'));
vi.mock('../../../workspace/exercises/own-test-files.ts', () => import('./stubs.ts'));
vi.mock('../../../apps/grade/feedback/feedback.ts', () => import('./stubs.ts'));

const FILE = 'week/assignment.txt';
const MARKS = 'week/marks.csv';
const NAMES = ['Ada', 'Bob', 'Cy'];
let course: CourseFolder;

const fill = (person: string, cells: Record<string, string | number>) =>
  course.fill(MARKS, person, cells);
const handIn = (prefix: string, points: number, number = '00') =>
  course.write(
    `week/hand-ins/${prefix}${findExercise(number).file}`,
    `export const points = ${points};`,
  );

function exportCanvas(...marks: string[]): void {
  course.write('week/list.csv', [
    ['Student', 'ID', 'SIS User ID', 'SIS Login ID', 'Section', 'Kata 00 (5)'],
    ['Points Possible', '', '', '', '', 100],
    ...NAMES.map((name, nth) => [name, 101 + nth, '', name.toLowerCase(), 'A', marks[nth] ?? '']),
  ]);
}

/** Ada is late. */
function exportMoodle(): void {
  course.write('week/list.csv', [
    ['Identifier', 'Full name', 'Status', 'Maximum grade', 'Grade'],
    ...NAMES.map((name, nth) => [101 + nth, name, nth ? '' : 'Submitted - 2 hours late', 100, '']),
  ]);
}

async function grade() {
  const run = await course.grade(FILE);
  const upload = course.readUpload('week').flatMap((row) => {
    const name = row.find((cell) => NAMES.includes(cell));
    return name ? `${name} ${row.findLast(Boolean)}` : [];
  });
  return { ...run, upload: upload.join(', ') };
}

const settled = (upload: string) => ({ exitCode: 0, said: expect.any(String), upload });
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

describe('a missing exercise', () => {
  beforeEach(() => {
    course.write(FILE, '00\n01');
    handIn('Cy/', 70);
  });

  test.each([
    ['Canvas', 'ada_101_901_'],
    ['Moodle', 'Ada_101_assignsubmission_file/'],
    ['Blackboard', 'Kata_ada_attempt_2026-05-07-14-30-00_'],
    ['Gradescope', 'export/submission_1/'],
  ])(
    'is asked about in the first download from %s, but not in a plain folder',
    async (from, prefix) => {
      if (from === 'Gradescope')
        course.write(
          'week/hand-ins/export/submission_metadata.yml',
          'submission_1:\n  :submitters:\n  - :name: Ada',
        );
      handIn(prefix, 100);
      expect(await grade()).toEqual(asked('01 is missing for Ada. A', 'Cy 70'));
      handIn(prefix, 20, '01');
      expect(await grade()).toEqual(settled('Ada 120, Cy 70'));
    },
  );

  test('takes one answer for everybody whom the question named, and for nobody else', async () => {
    handIn('ada_101_901_', 100);
    handIn('bob_102_902_', 20, '01');
    expect(await grade()).toEqual(asked('1 open question', 'Cy 70'));
    fill('Missing exercises', { mark: 'A' });
    expect(await grade()).toEqual(settled('Ada 100, Bob 20, Cy 70'));
    handIn('Bob/', 70);
    handIn('cy_103_903_', 70);
    const later = await grade();
    expect(later).toEqual(asked('01 is missing for Cy. A', 'Ada 100, Bob 90'));
    expect(later.said).not.toContain("doesn't count");
  });

  test.each([
    ['A', 'Ada 100, Cy 70'],
    [50, 'Ada 150, Cy 70'],
  ])("takes the answer %s in the student's own row", async (mark, upload) => {
    handIn('ada_101_901_', 100);
    await grade();
    fill('Ada', { mark });
    expect(await grade()).toEqual(settled(upload));
  });

  test('that may be in a PDF is only asked about once', async () => {
    handIn('ada_101_901_', 100);
    course.write('week/hand-ins/ada_101_902_clock.pdf', '%PDF');
    expect(await grade()).toEqual(asked('1 open question', 'Cy 70'));
  });
});

describe('late work', () => {
  const summaryOf = (name: string) =>
    course.read(MARKS).flatMap((row) => (row[0] === name && row[1] ? row.slice(-2).join() : []));

  beforeEach(() => handIn('bob_102_800_', 70));

  test.each([
    ['A', 'Ada 100, Bob 70', 'late,100 of 100'],
    ['B', 'Ada 20, Bob 70', ',20 of 100'],
  ])(
    'that would replace a punctual file waits for the answer %s',
    async (mark, upload, summary) => {
      handIn('first/ada_101_901_', 20);
      handIn('second/ada_LATE_101_902_', 100);
      expect(await grade()).toEqual(asked('Which counts for 00, the late', 'Bob 70'));
      expect(summaryOf('Ada')).toEqual(['late,withheld']);
      fill('Ada', { mark });
      expect(await grade()).toEqual(settled(upload));
      expect(summaryOf('Ada')).toEqual([summary]);
      handIn('third/ada_LATE_101_903_', 70);
      expect(await grade()).toEqual(asked('903', 'Bob 70'));
    },
  );

  test("has its own row, to which a letter in the student's usual row is pointed", async () => {
    for (const [name, id] of [
      ['ada', 101],
      ['cy', 103],
    ]) {
      handIn(`first/${name}_${id}_901_`, 20);
      handIn(`second/${name}_LATE_${id}_902_`, 100);
    }
    await grade();
    const rows = course.read(MARKS);
    const [usual, own] = [
      rows.findIndex(([it]) => it === 'Cy'),
      rows.findLastIndex(([it]) => it === 'Cy'),
    ];
    rows[usual]![rows[0]!.indexOf('mark')] = 'b';
    course.write(MARKS, rows);
    expect(await grade()).toMatchObject({
      exitCode: 2,
      said: expect.stringContaining(
        `line ${usual + 1}: this row offers no B, so move that letter to line ${own + 1},`,
      ),
    });
  });

  test('that is turned down leaves the mark that the punctual file had', async () => {
    handIn('first/ada_101_901_', 20);
    await grade();
    fill('Ada', { mark: 60 });
    handIn('second/ada_LATE_101_902_', 100);
    await grade();
    fill('Ada', { mark: 'B' });
    expect(await grade()).toEqual(settled('Ada 60, Bob 70'));
  });

  test.each([
    ['is the same code', 'ada_101_901_', 'ada_LATE_101_902_', 100, '00'],
    ['replaces late work', 'ada_LATE_101_901_', 'ada_LATE_101_902_', 20, '00'],
    ['is on time after all', 'ada_101_901_', 'ada_101_902_', 20, '00'],
    ["is about an exercise that doesn't count", 'ada_101_901_', 'ada_LATE_101_902_', 20, '01'],
  ])('raises no question if it %s', async (_, first, second, points, number) => {
    handIn(`first/${first}`, points, number);
    handIn(`second/${second}`, 100, number);
    handIn(`second/${second}`, 100);
    expect(await grade()).toEqual(settled('Ada 100, Bob 70'));
  });

  test.each([
    ['by email', 'ada_101_901_', 'Ada/'],
    [
      "in Moodle's next download",
      '1/Ada_101_assignsubmission_file/',
      '2/Ada_101_assignsubmission_file/',
    ],
  ])("that comes %s doesn't win by its better name and mark", async (_, punctual, late) => {
    exportMoodle();
    course.write(`week/hand-ins/${punctual}majority-quorum-1.ts`, 'export const points = 20;');
    handIn(late, 100);
    expect(await grade()).toEqual(asked('Which counts', 'Bob 70'));
  });

  test.each([
    [
      'two downloads from Moodle',
      exportMoodle,
      '1/Ada_101_assignsubmission_file/',
      '2/Ada_101_assignsubmission_file/',
    ],
    ['an email and a download', exportCanvas, 'Ada/', 'ada_LATE_101_901_'],
  ])(
    "only loses assignment.txt's penalty if it counts, with %s",
    async (_, exportList, punctual, late) => {
      exportList();
      course.write(FILE, '00\nlate=10%');
      handIn(punctual, 70);
      handIn(late, 100);
      await grade();
      const letterOf = (points: number) =>
        new RegExp(`(\\w): ${points} of`).exec(course.read(MARKS).join())![1]!;
      const [earlier, later] = [letterOf(70), letterOf(100)];
      fill('Ada', { mark: earlier });
      expect(await grade()).toEqual(asked("write 10% into this row's 'penalty'", 'Bob 70'));
      fill('Ada', { penalty: 0 });
      expect(await grade()).toEqual(settled('Ada 70, Bob 70'));
      fill('Ada', { mark: later, penalty: '10%' });
      expect(await grade()).toEqual(settled('Ada 90, Bob 70'));
    },
  );

  test('in Blackboard is known by the class list', async () => {
    exportMoodle();
    handIn('Kata_ada_attempt_2026-05-07-14-30-00_', 20);
    handIn('Kata_ada_attempt_2026-05-09-14-30-00_', 100);
    expect(await grade()).toEqual(asked('Which counts for 00, the late', 'Bob 70'));
  });

  test("with a penalty waits until it's clear that the platform deducts none of its own", async () => {
    exportMoodle();
    handIn('Ada_101_assignsubmission_file/', 70);
    expect(await grade()).toEqual(settled('Ada 70, Bob 70'));
    for (const name of ['Ada', 'Bob']) fill(name, { penalty: 10 });
    expect(await grade()).toEqual(asked('has a late policy', 'Bob 60'));
    fill('Late policy', { mark: 'A' });
    expect(await grade()).toEqual(settled('Ada 60, Bob 60'));
    expect(NAMES.flatMap(summaryOf)).toEqual(['late,60 of 100', ',60 of 100', ',']);
  });

  test("loses assignment.txt's penalty in the first run, unless its row has another", async () => {
    course.write(FILE, '00\n01\nlate=10%');
    handIn('bob_102_801_', 70, '01');
    // Ada's 00 was there in time, and Cy's archive can't be read.
    handIn('first/ada_101_901_', 70);
    handIn('second/ada_LATE_101_902_', 70);
    handIn('second/ada_LATE_101_903_', 70, '01');
    course.write('week/hand-ins/cy_LATE_103_904_work.rar', 'Rar!');
    for (const number of ['00', '01']) handIn('Cy/', 100, number);
    course.write(
      'week/list.csv',
      course.read('week/list.csv').map((row) => row.slice(0, -1)),
    );
    expect(await grade()).toEqual(settled('Ada 130, Bob 140, Cy 180'));
    expect(summaryOf('Ada')).toEqual([',70 of 100', 'late,60 of 100']);
    fill('Ada', { penalty: 0 });
    fill('Cy', { penalty: 30 });
    expect(await grade()).toEqual(settled('Ada 140, Bob 140, Cy 160'));
  });

  describe('in Blackboard', () => {
    const attempt = (login: string, day: string, points: number) =>
      handIn(`Kata_${login}_attempt_2027-01-${day}-10-00-00_`, points);

    beforeEach(() => {
      for (const login of ['ada', 'cy']) attempt(login, '04', 20);
      attempt('ada', '20', 100);
      attempt('cy', '10', 70);
    });

    test('is one question, whose answer A only covers the attempts that it named', async () => {
      expect(await grade()).toEqual(asked('1 open question', 'Bob 70'));
      fill('Deadline', { mark: 'A' });
      expect(await grade()).toEqual(settled('Ada 100, Bob 70, Cy 70'));
      attempt('cy', '21', 100);
      expect(await grade()).toEqual(asked('for Cy (2027-01-21 10:00:00), and', 'Ada 100, Bob 70'));
    });

    test('is known by a deadline, and then treated like any other', async () => {
      course.write(FILE, '00\ndeadline=20 January 2027');
      expect(await grade()).toEqual(settled('Ada 100, Bob 70, Cy 70'));
      course.write(FILE, '00\ndeadline=2027-01-15\nlate=25%');
      expect(await grade()).toEqual(asked('Which counts for 00, the late', 'Bob 70, Cy 70'));
      fill('Ada', { mark: 'A' });
      expect(await grade()).toEqual(settled('Ada 75, Bob 70, Cy 70'));
      fill('Ada', { mark: 'B' });
      expect(await grade()).toEqual(settled('Ada 20, Bob 70, Cy 70'));
    });

    test("isn't asked about if no attempt replaces other code", async () => {
      attempt('ada', '20', 20);
      attempt('cy', '10', 20);
      expect(await grade()).toEqual(settled('Ada 20, Bob 70, Cy 20'));
    });

    test("can't get a penalty without a deadline", async () => {
      course.write(FILE, '00\nlate=10%');
      expect((await grade()).said).toContain("Next: add a line such as 'deadline=");
    });
  });
});

describe('beside an untouched stub', () => {
  const exercise = findExercise('00');
  const attempt = `${exercise.id}/${exercise.file}`;
  const stub = { [`exercises/${attempt}`]: unwrittenStub(exercise) };
  const code = (points: number) => `export const points = ${points};`;
  const upload = async (files: Record<string, string>) =>
    writeFileSync(join(course.home, 'week/hand-ins/ada_101_901_kata.zip'), await zip(files));

  beforeEach(() => handIn('bob_102_800_', 70));

  test.each([
    ['a copy that reset has kept', { ...stub, [`.kata/attempts/001/${attempt}`]: code(100) }],
    ["a browser's version", { ...stub, [`.kata/browser/${exercise.id}/version-1.ts`]: code(100) }],
    ['a second file', { ...stub, [`exercises/${attempt.replace('.ts', ' copy.ts')}`]: code(100) }],
    [
      "or none, a browser's version",
      {
        'exercises/01-lamport-clock/lamport-clock.ts': code(20),
        [`.kata/browser/${exercise.id}/version-1.ts`]: code(100),
      },
    ],
  ])('%s is one question, and only counts by its letter', async (_, files) => {
    await upload(files);
    expect(await grade()).toEqual(asked('1 open question', 'Bob 70'));
    fill('Ada', { mark: 'B' });
    expect(await grade()).toEqual(settled('Ada 100, Bob 70'));
  });

  test.each([
    ['earn nothing', stub, 0, 'Ada 0, Bob 70'],
    ['lie beside written code', { [`exercises/${attempt}`]: code(20) }, 100, 'Ada 20, Bob 70'],
  ])("kept copies that %s aren't asked about", async (_, files, points, marks) => {
    await upload({ ...files, [`.kata/attempts/001/${attempt}`]: code(points) });
    expect(await grade()).toEqual(settled(marks));
  });

  test.each([
    ['Canvas', 'ada_101_901_kata.zip'],
    ['Blackboard', 'Kata_ada_attempt_2026-05-07-14-30-00_kata.zip'],
  ])('a kept copy keeps its letter if another download from %s repeats it', async (_, name) => {
    const bytes = await zip({ ...stub, [`.kata/attempts/001/${attempt}`]: code(100) });
    const download = (folder: string) =>
      save(join(course.home, 'week/hand-ins', folder, name), bytes);
    download('monday');
    await grade();
    fill('Ada', { mark: 'B' });
    for (const folder of ['tuesday', 'friday']) {
      download(folder);
      expect(await grade()).toEqual(settled('Ada 100, Bob 70'));
    }
  });

  test('a mark from before kept copies were read still counts', async () => {
    await upload(stub);
    await grade();
    fill('Ada', { mark: 40 });
    await upload({ ...stub, [`.kata/attempts/001/${attempt}`]: code(100) });
    expect(await grade()).toEqual(settled('Ada 40, Bob 70'));
  });
});

test('a page still goes back through Canvas if its upload had to be unpacked by hand', async () => {
  course.write('week/hand-ins/ada_101_901_work.rar', 'Rar!');
  handIn('Ada/', 100);
  expect(await grade()).toEqual(settled('Ada 100'));
  const [, people] = writeFeedback.mock.lastCall as unknown[];
  expect(people).toContainEqual(
    expect.objectContaining({
      returnTo: { platform: 'Canvas', path: 'ada_101_901_feedback.html' },
    }),
  );
});

test("a member's missing score doesn't hold back the rest of their group", async () => {
  course.write(FILE, '00 score=oral of=10 share=50%');
  course.write('week/groups.csv', '101,Red\n102,Red');
  handIn('Ada/', 70);
  await grade();
  fill('Ada', { score: 10 });
  expect(await grade()).toEqual(asked("also gives the group's mark to Bob", 'Ada 85'));
  // Now Canvas would replace a mark that Bob already has.
  exportCanvas('', '33');
  expect(await grade()).toEqual(asked('Marks differ within Red', ''));
});

test('a mark that Canvas would give to a member who should have another waits for its setting', async () => {
  course.write('week/groups.csv', '101,Red\n102,Red');
  handIn('Ada/', 70);
  handIn('Cy/', 20);
  expect(await grade()).toEqual(settled('Ada 70, Bob 70, Cy 20'));
  fill('Ada', { mark: 70 });
  fill('Bob', { mark: 40 });
  expect(await grade()).toEqual(asked('Marks differ within Red', 'Cy 20'));
  exportCanvas('70', '40');
  expect(await grade()).toEqual(settled('Cy 20'));
  // Only Ada has a row, but Canvas would replace Bob's mark too.
  fill('Bob', { mark: 70 });
  exportCanvas('', '0');
  expect(await grade()).toEqual(asked('Individually', 'Cy 20'));
  fill('Group marks', { mark: 'A' });
  expect(await grade()).toEqual(settled('Ada 70, Cy 20'));
});

test("Canvas's test student is no student, unless the university knows somebody of that name", async () => {
  const list = course.read('week/list.csv');
  handIn('ada_101_901_', 70);
  handIn('studenttest_999_902_', 100);
  course.write('week/list.csv', [...list, ['Student, Test', 999, '', 'f00d', 'A', '']]);
  const run = await grade();
  expect(run).toEqual(settled('Ada 70'));
  expect(run.said + course.read(MARKS)).not.toContain('Student, Test');
  course.write('week/list.csv', [...list, ['Student, Test', 999, '007', 'ts', 'A', '']]);
  expect((await grade()).said).toContain('Student, Test 100');
});
