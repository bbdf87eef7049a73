// The class list, `groups.csv` and `marks.csv`, as people really save them. Each variant gives the same result as the
// clean file, or a message that names the cause.
import { describe, expect, test } from 'vitest';
import { LIMITS } from '../../teaching/attempt/limits.ts';
import { withGroups } from './assignment/groups.ts';
import { MARKS_TITLES, readMarksTable } from './assignment/marks-table.ts';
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
])('groups.csv is refused with %j', ([text, why]) => {
  expect(() => groupsIn(saveSample('groups.csv', text!))).toThrow(why);
});
