import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { exercises, findExercise, SOLUTIONS } from '../../../workspace/exercises/catalog.ts';
import { unwrittenStub } from '../../../workspace/exercises/stub-in-git.ts';
import { checkoutsAmong } from '../hand-ins/checkouts.ts';
import { exerciseByExports } from '../hand-ins/exports.ts';
import { gradebookFor } from '../reports/gradebook.ts';
import { itemAt } from '../hand-ins/item.ts';
import { describeRoster, readRoster, type Roster } from './roster.ts';
import { folderWith, saveSample } from '../sample-files.ts';

function rosterOf(...lines: readonly string[]): Roster {
  return readRoster(saveSample('list.csv', lines.join('\n')));
}

/** Each row's name, with the hand-in that it's graded by, or why it has none. */
async function rowsOf(roster: Roster, ...handIns: readonly string[]): Promise<readonly string[]> {
  const home = folderWith(Object.fromEntries(handIns.map((it) => [`${it}/lamport-clock.ts`, it])));
  return (await checkoutsAmong([home], roster)).checkouts.map(({ name, folder, isLate }) =>
    typeof folder === 'string'
      ? `${name}: ${readFileSync(join(folder, '01-lamport-clock/lamport-clock.ts'), 'utf8')}${isLate ? ', late' : ''}`
      : `${name}: ${folder.message}`,
  );
}

const worksheet = rosterOf(
  'Identifier,Full name,Status,Group,Grade,Maximum Grade,Last modified (grade)',
  'Participant 1,Ada Lee,Submitted for grading - 2 hours late,,,10.00,-',
  'Participant 2,Ada Lee,No submission,,,10.00,-',
  'Participant 3,Bo,,Red,7.00,10.00,-',
);

test("Moodle's id decides, but a group's id isn't a person's", async () => {
  const names = ['Ada Kim_1', 'Red_2', 'Ada Lee_9'].map((it) => `${it}_assignsubmission_file`);
  expect(await rowsOf(worksheet, ...names)).toEqual([
    `Ada Lee (1): ${names[0]}, late`,
    'Ada Lee (2): not handed in',
    `Bo: ${names[1]}`,
    `Ada Lee (9): ${names[2]}`,
  ]);
});

/** Each of these students has 85 of 100 points. */
function gradesOf(...ids: readonly string[]) {
  const mark = { points: 85, of: 100 };
  const exercise = {
    ...mark,
    id: '01-lamport-clock',
    guarantees: [],
    changed: { how: 'corrected', from: 0 },
  } as const;
  return ids.map((id) => ({ ...mark, id, name: '', checkout: '', exercises: [exercise] }));
}

test("Moodle's worksheet comes back scaled, with the columns that its importer needs", () => {
  const { text, sentences } = gradebookFor(worksheet)(gradesOf('2', '3'));
  expect(text.trim().split('\n')).toEqual([
    '"Identifier","Full name","Grade","Last modified (grade)"',
    '"Participant 2","Ada Lee",8.5,""',
  ]);
  expect(sentences.join()).toContain('Kept: Bo (3) has 7.00, and would get 8.5.');
});

test.each([
  [{}, ['Cleo'], 'Kept: Bo (2) has 0.00, and would get 8.5.'],
  [{ assignment: 'Kata 01 (7)' }, ['Cleo'], 'Kept: Ada (1) has EX, and would get 8.5.'],
  [{ overwrite: true }, ['Cleo'], "There's no record of the old mark of Bo (2)."],
  [{ overwrite: ['1'] }, ['Ada'], 'Changed: Ada (1) had EX, and gets 8.5.'],
  [{ overwrite: ['bo', 'eve'] }, ['Bo'], 'The upload gives no mark, not even 0, to Eve (5).'],
] as const)("with %j, Canvas's upload only has %j", (options, names, sentence) => {
  const roster = rosterOf(
    'Student,ID,Section,Kata 01 (7)',
    'Points Possible,,,10',
    'Ada,1,A,EX',
    'Bo,2,A,0.00',
    'Cleo,3,A,',
    'Dan,4,A,"8,50"',
    'Eve,5,A,3',
  );
  const { text, sentences } = gradebookFor(roster, options)(gradesOf('1', '2', '3', '4'));
  expect(text.match(/(?<=^")\w+(?=","\d)/gm)).toEqual(names);
  expect(sentences.join()).toContain(sentence);
  expect(sentences.join()).not.toContain('Dan');
});

test.each([
  ['Ada Lee', 'fits Ada Lee (1) and Ada Lee (2)'],
  ['9', 'fits nobody'],
])('refuses --overwrite %s', (typed, why) => {
  expect(() => gradebookFor(worksheet, { overwrite: [typed] })).toThrow(why);
});

test.each([
  ['Surname,Forename,Student No.\nLee,Ada,1001', undefined],
  ['Name;Vorname;Matrikelnummer\nLee;Ada;1.001', undefined],
  ['Students\nNachname;Vorname;ID\nLee;Ada;1001\nTotal;;1', undefined],
  ['```csv\nAda\u00A0Lee,1001\n```', undefined],
  ['section,id,STUDENT\n,,Points\u00A0Possible\nA,1001.0,Ada Lee', 'Canvas'],
  ['IDENTIFIER,FULL_NAME,GRADE\nParticipant 1001,Ada Lee,', 'Moodle'],
])('reads the list %j', (text, platform) => {
  expect(rosterOf(text)).toMatchObject({ platform, students: [{ name: 'Ada Lee', id: '1001' }] });
});

test('says how it read a plain list', () => {
  expect(describeRoster(rosterOf('Surname,Called', 'Lee,Ada', 'Total,1'))).toContain(
    "a plain list, with 1 student. Recognised columns: 'Surname' (last name). Line 3 ('Total') is skipped.",
  );
});

test("GitHub Classroom's clones end in a login or a team", async () => {
  const roster = rosterOf(
    'identifier,github_username,github_id,name,group_name',
    'Ada,lee,1,,',
    'Bo,bo-lee,2,,',
    'Cleo,,,,',
    'Dan,kata,3,,Red',
  );
  expect(await rowsOf(roster, 'kata-lee', 'kata-bo-lee', 'kata-red')).toEqual([
    'Ada: kata-lee',
    'Bo: kata-bo-lee',
    'Cleo: not handed in',
    'Dan: kata-red',
  ]);
});

test('a name fits in either order, and namesakes need their id', async () => {
  const roster = rosterOf('Müller, Ivo', 'Ada Lee,1001', 'Ada Lee,1002');
  expect(await rowsOf(roster, 'ivo_muller', 'ada-lee-1002', 'AdaLee')).toEqual([
    'Müller, Ivo: ivo_muller',
    expect.stringContaining('AdaLee fits Ada Lee (1001) and Ada Lee (1002).'),
    'Ada Lee (1002): ada-lee-1002',
    'AdaLee: AdaLee',
  ]);
});

test("a tutorial group shares nobody's own work", async () => {
  expect(await rowsOf(rosterOf('name,group', 'Ada,A', 'Bo,A'), 'ada')).toEqual([
    'Ada: ada',
    'Bo: not handed in',
  ]);
});

test.each([
  ['Ada\nAda', "line 2: 'Ada' is in line 1 too"],
  ['a,b,c', 'line 1: a table needs a header'],
  ['Student,Name\nAda,Bo', "both 'Student' and 'Name' could be the name"],
  ['name,id\nAda,2.02E+07', 'line 2: a spreadsheet has rounded the id'],
  ['Student,ID\nPoints Possible,', 'needs the columns Student, ID and Section'],
  ['name,id', 'lists nobody'],
])('refuses the list %j', (text, why) => {
  expect(() => rosterOf(text)).toThrow(why);
});

test.each([
  ['ada/paxos.ts', 'ada/raft.ts', 'bob/one.ts', 'bob/two.ts'],
  ['ada_ex05.ts', 'ada_ex06.ts', 'bob-paxos.ts', 'bob-raft.ts'],
  ['liu_1_901_a.ts', 'wang_1_902_b.ts', 'project1_2_903_a.ts', 'project1_2_904_b.ts'],
  ['lab_1_901_ada_05.ts', 'lab_1_901_ada_06.ts', 'lab_1_902_bob_05.ts', 'lab_1_902_bob_06.ts'],
])("without a list, %s and %s are one person's", async (...names) => {
  const files = names.map((name, i) => [name, unwrittenStub(findExercise(i % 2 ? '06' : '05'))]);
  const { checkouts } = await checkoutsAmong([folderWith(Object.fromEntries(files))]);
  expect(checkouts.map(({ folder }) => readdirSync(String(folder)).length)).toEqual([2, 2]);
});

test.each(exercises())(
  '$id is known by its exports, unlike the files beside it',
  ({ id, file, stub }) => {
    expect(exerciseByExports(itemAt(join(SOLUTIONS, id, file)))?.id).toBe(id);
    const others = itemAt(dirname(stub))
      .list?.()
      .filter(({ name }) => name !== file);
    expect(others?.filter(exerciseByExports).map(({ name }) => name)).toEqual([]);
  },
);
