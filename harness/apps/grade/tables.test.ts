// The class list, `groups.csv` and `marks.csv`, as people really save them. Each variant gives the same result as the
// clean file, or a message that names the cause.
import { describe, expect, test } from 'vitest';
import { LIMITS } from '../../teaching/attempt/limits.ts';
import { withGroups } from './assignment/groups.ts';
import { MARKS_TITLES, readMarksTable } from './assignment/marks-table.ts';
import { RosterIndex } from './roster/roster-index.ts';
import { readRoster } from './roster/roster.ts';
import { saveSample } from './sample-files.ts';

type Rows = readonly (readonly string[])[];

const lines = (rows: Rows, separator = ',', end = '\n') =>
  rows.map((cells) => cells.join(separator) + end).join('');

const VARIANTS: Readonly<Record<string, (rows: Rows) => string | Uint8Array>> = {
  'semicolons, as a German Excel saves them': (rows) => `\uFEFF${lines(rows, ';', '\r\n')}`,
  "Excel's Unicode text": (rows) => Buffer.from(`\uFEFF${lines(rows, '\t', '\r\n')}`, 'utf16le'),
  'UTF-16 in the other order': (rows) => Buffer.from(`\uFEFF${lines(rows)}`, 'utf16le').swap16(),
  "an old Mac's line ends": (rows) => lines(rows, ',', '\r'),
  'a line that names the separator': (rows) => `sep=;\n${lines(rows, ';')}`,
  'quotes around each cell': (rows) => lines(rows.map((cells) => cells.map((it) => `"${it}"`))),
  'titles in capitals': ([titles, ...rows]) =>
    lines([titles!.map((title) => title.toUpperCase()), ...rows]),
  'columns in another order': (rows) => lines(rows.map((cells) => cells.toReversed())),
  'a further column': (rows) => lines(rows.map((cells) => ['remark', ...cells])),
  'empty rows': (rows) => lines(rows.flatMap((cells) => [cells.map(() => ''), cells, []])),
  'a title above the header': (rows) =>
    lines([rows[0]!.map((_, i) => (i ? '' : 'Week 3')), ...rows]),
};

const LIST = [
  ['name', 'id'],
  ['Łucja Śliwa', '1'],
  ['Bob Kim', '2'],
];
const roster = readRoster(saveSample('list.csv', lines(LIST)));
const groupsIn = (file: string) => withGroups(roster, file).students.map(({ group }) => group);
const marksRow = (...cells: readonly string[]) => MARKS_TITLES.map((_, i) => cells[i] ?? '');

describe.for([
  {
    name: 'list.csv',
    rows: LIST,
    read: (file: string) => readRoster(file).students.map(({ name, id }) => `${name} ${id}`),
    expected: ['Łucja Śliwa 1', 'Bob Kim 2'],
  },
  {
    name: 'groups.csv',
    rows: [
      ['name', 'group'],
      ['Łucja Śliwa', 'Red'],
      ['Bob Kim', 'Blue'],
    ],
    read: groupsIn,
    expected: ['Red', 'Blue'],
  },
  {
    name: 'marks.csv',
    rows: [MARKS_TITLES, marksRow('Łucja Śliwa', '01', '', '85')],
    read: (file: string) => readMarksTable(file).rows.map((it) => `${it.person} ${it.mark}`),
    expected: ['Łucja Śliwa 85'],
  },
])('$name', ({ name, rows, read, expected }) => {
  test.for(Object.entries(VARIANTS))('may have %s', ([, saved]) => {
    expect(read(saveSample(name, saved(rows)))).toEqual(expected);
  });

  test('is refused in a legacy code page, with the line and the way to save it', () => {
    const bytes = Buffer.from(lines(rows).replace('Ł', '\xA3').replace('Ś', '\x8C'), 'latin1');
    expect(() => read(saveSample(name, bytes))).toThrow(
      expect.objectContaining({
        message: expect.stringMatching(new RegExp(`${name} isn't saved as UTF-8, .* line 2\\.`)),
        next: expect.stringContaining('"CSV UTF-8"'),
      }),
    );
  });
});

test('a replacement character that was saved as UTF-8 is a letter like any other', () => {
  expect(readRoster(saveSample('list.csv', 'name\nA\uFFFDa\n')).students).toHaveLength(1);
});

test("a name in which Excel has lost a letter is refused, although it's UTF-8 by now", () => {
  expect(() => readRoster(saveSample('list.csv', 'name\n?ucja\n'))).toThrow(
    'export the list again',
  );
});

test("a student's row keeps Moodle's comment exactly as it came", () => {
  const comment = ' Clear code, \'+2\r\n\r\n-1 for\u00A0 the "names"\nU\u0308ber\u200B ';
  const text = `name,Feedback comments\r\nAda,"${comment.replaceAll('"', '""')}"\r\nBo,\r\n`;
  expect(readRoster(saveSample('list.csv', text)).students).toMatchObject([
    { line: 2, savedCells: ['Ada', comment] },
    { line: 6, savedCells: ['Bo', ''] },
  ]);
});

test('a total is no student', () => {
  expect(readRoster(saveSample('list.csv', 'name\nAda\nTotal: 1 student')).students).toHaveLength(
    1,
  );
});

test('a table past the limit is refused', () => {
  const file = saveSample('list.csv', 'a'.repeat(LIMITS.tableBytes + 1));
  expect(() => readRoster(file)).toThrow('more than 10 MB');
});

test.for([
  '1,Red\n2,Blue',
  'first name,last name,team\nŁucja,Śliwa,Red\nBob,Kim,Blue',
  'name,canvas_user_id,sections,group_name,group_id\nLucy,1,A,Red,7\n"Kim, Bob",2,A,Blue,8',
  'Bob Kim,Blue\nname,group\nŁucja Śliwa,Red',
])('groups.csv may be %j', (text) => {
  expect(groupsIn(saveSample('groups.csv', text))).toEqual(['Red', 'Blue']);
});

test.for([
  ['name,id,group\nBob Kim,1,Red', "the id beside 'Bob Kim' is another student's"],
  ['name,group\nKim, Bob,Red', 'line 2: a row needs a student and their group'],
  ['Bob Kim,2,Red', "unless a header has 'name' and 'group'"],
  ['name,group,team\nBob Kim,A,Red', 'two columns could be the group'],
  ['group,id,id\nRed,1,2', "two columns are called 'id'"],
  ['Bob Kim,Łucja Śliwa', "'Łucja Śliwa' is a student, but each member needs a row"],
  ['name,group\nBob Kim,Red\nŁucja Śliwa,', 'line 3: no group has a second member'],
  ['Bob Kim,Red\nŁucja Śliwa,ditto', "line 2: write the group's name"],
  ['Bob Kim,Red\nBob Kim,', 'line 2: Bob Kim is in line 1 too'],
  ['Bob Kim Red', 'line 1: a row needs a student and their group'],
  ['Red,Bob Kim', "unless a header has 'name' and 'group'"],
])('groups.csv is refused with %j', ([text, why]) => {
  expect(() => groupsIn(saveSample('groups.csv', text!))).toThrow(why);
});

describe('in a class of four', () => {
  const four = readRoster(saveSample('list.csv', 'name,id\nAda,1\nBob,2\nCleo,3\nDan,4'));
  /** For each student, the first letters of those whom their hand-in counts for. */
  const sharing = (text: string) => {
    const index = new RosterIndex(withGroups(four, saveSample('groups.csv', text)));
    return four.students.map(({ name }) =>
      index
        .ownersOf({ way: ['class', name], attempts: [] })
        .flatMap(({ students }) => students.map((it) => it.name[0]))
        .join(''),
    );
  };

  test.for([
    'name,canvas_user_id,group_name,canvas_group_id\nAda,1,Red,7\nBob,2,Red,7\nCleo,3,,\nEve,5,,',
    'Ada,Ｒｅｄ\nBob,RED.\nCleo,\nDan',
    'Ada,Red\nBob,Red\nCleo,none\nDan,none',
    'Ada,Red\nBob,Red\nCleo,N/A\nDan,n/a',
    'Ada,🦉\nBob,🦉\nCleo,-\nDan,-',
    'Ada,Team #1\nBob,team-1\nBob,team-1\nTotal,2',
    'Ada,C\nBob,C\nCleo,C++\nDan,C#',
    'Ada,1.1\nBob,1.1\nCleo,11',
  ])('only Ada and Bob share a hand-in with the groups %j', (text) => {
    expect(sharing(text)).toEqual(['AB', 'AB', 'C', 'D']);
  });
});

test.for([
  'Ada Lee,1001\nname,id\nBob Kim,1002',
  'Autumn,26\nname,id\nAda Lee,1001\nname,id\nBob Kim,1002',
  'Ada Lee,98,A,\nPoints Possible,,,10\nStudent,ID,Section,Week 1 (5)\nBob Kim,102,A,',
  '1. Ada Lee\n2. Bob Kim',
  '- Ada Lee\n- Bob Kim',
  'Ada Lee (1001)\nBob Kim 1002',
  'Ada Lee <al@example.org>\nBob Kim <bk@example.org>',
])('the list %j has two students, each of whom gets their hand-in', (text) => {
  const list = readRoster(saveSample('list.csv', text));
  const ownersOf = (name: string) =>
    new RosterIndex(list).ownersOf({ way: ['class', name], attempts: [] });
  expect(list.students).toHaveLength(2);
  expect(['ada-lee', 'bob-kim'].flatMap(ownersOf)).toEqual(
    list.students.map((student) => ({ students: [student] })),
  );
});

test("a student number never stands in for Canvas's id, and 'not late' isn't late", () => {
  const text = 'Student,ID,SIS User ID,Section,Status\nAda,,102,A,not late\nBob,102,7,A,late';
  expect(readRoster(saveSample('list.csv', text)).students).toMatchObject([
    { id: '', isLate: false },
    { id: '102', isLate: true },
  ]);
});

test.for([
  ['| name | id |\n| Ada | 1 |', "line 1: '| name | id |' seems to be several cells"],
  ['name,id\nAda Lee;1\nBob Kim,2', "line 2: 'Ada Lee;1' seems to be several cells"],
  ['name,id\n1,Ada Lee', "the name '1' and the id 'Ada Lee' seem to be swapped"],
  ['Student,ID,Section,Week 1 (5)\nLee, Ada,101,A,', "'Ada' is none of Canvas's ids"],
  [
    'ID,Vollständiger Name,Bewertung,Zuletzt geändert (Bewertung)\nTeilnehmer/in1,Ada,,-\nTeilnehmer/in2,Bob,"9,00","Dienstag, 2. Dezember 2025, 10:37"',
    "is Moodle's worksheet in another language",
  ],
  [
    'Identifiant;Nom complet;Note;Dernière modification (note)\nParticipant1;Ada;;-',
    "is Moodle's worksheet in another language",
  ],
])('list.csv is refused with %j', ([text, why]) => {
  expect(() => readRoster(saveSample('list.csv', text!))).toThrow(why);
});

test("a typed list isn't taken for Moodle's because of its ids and brackets", () => {
  const text = 'id,name,mark (exam)\nstu1,Ada,-\nstu2,Bob,9.50';
  expect(readRoster(saveSample('list.csv', text)).students).toHaveLength(2);
});
