// What's odd about one student's archive is named, and costs the others nothing. past-limits.test.ts has the huge ones.
import { appendFileSync, readFileSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { LIMITS } from '../../../teaching/attempt/limits.ts';
import { readRoster } from '../roster/roster.ts';
import { folderWith, type SampleFiles, saveSample, zip } from '../sample-files.ts';
import { checkoutsAmong, checkoutsIn } from './checkouts.ts';
import { refusingCrowded } from './crowded-folders.ts';
import { submittersIn } from './gradescope-export.ts';
import { type Item, itemAt } from './item.ts';
import { nameGradedFile } from './left-out.ts';

const CLOCK = '01-lamport-clock/lamport-clock.ts';

/** Each row's name, with its attempt, or else its questions. */
async function rowsOf(path: string, list?: string): Promise<Record<string, string>> {
  const roster = list === undefined ? undefined : readRoster(saveSample('list.csv', list));
  const { checkouts } = await checkoutsAmong([path], roster);
  return Object.fromEntries(
    checkouts.map(({ name, folder, questions = [] }) => [
      name,
      questions.map(({ text }) => text).join() ||
        (typeof folder === 'string' ? readFileSync(join(folder, CLOCK), 'utf8') : folder.message),
    ]),
  );
}

/** A ZIP as Windows makes it in Western Europe, whose names are in code page 850. */
async function zipIn850(files: SampleFiles): Promise<Buffer> {
  const bytes = { ø: '\x9B', Ø: '\x9D', ü: '\x81', ö: '\x94' };
  // The writer only flags a name as UTF-8 if it needs that, so each letter is first written as a placeholder.
  const names = Object.keys(files).map((name) => ({
    name,
    ascii: name.replaceAll(/\P{ASCII}/gu, (it) => '!$&='[Object.keys(bytes).indexOf(it)]!),
    legacy: name.replaceAll(/\P{ASCII}/gu, (it) => bytes[it as keyof typeof bytes]),
  }));
  const packed = await zip(Object.fromEntries(names.map((it) => [it.ascii, files[it.name]!])));
  for (const { ascii, legacy } of names)
    for (let at = packed.indexOf(ascii); at >= 0; at = packed.indexOf(ascii, at + 1)) {
      packed.write(legacy, at, 'latin1');
      const isLocal = packed.toString('latin1', at - 30, at - 26) === 'PK\x03\x04';
      packed[at - (isLocal ? 23 : 37)]! &= ~8;
    }
  return packed;
}

test('a guessed name only reaches the one student whom it spells, and otherwise names the cause', async () => {
  const names = ['Søren Sørensen', 'Müller', 'Jürgen Bö', 'Ada Lee Øberg', 'Bjørn 1007', 'Eve'];
  const files = names.map((name) => [`Øvelse 1/${name}/with Ren/${CLOCK}`, name]);
  const path = saveSample('all.zip', await zipIn850(Object.fromEntries(files)));
  const list = `Søren Sørensen\nRen\nMüller\nJürgen Bö\nJörgen Bü\nAda Lee\nAda Lee Øberg\nBjørn,1007\nEve`;
  const doubt = expect.stringMatching(/fits .* because some names are in a code page/);
  expect(await rowsOf(path, list)).toMatchObject({
    'Søren Sørensen': 'not handed in',
    Ren: 'not handed in',
    Müller: 'Müller',
    'Jürgen Bö': doubt,
    'Ada Lee': doubt,
    Bjørn: 'Bjørn 1007',
    Eve: 'Eve',
    '¥\uFFFDvelse 1/S¢\uFFFDren S¢\uFFFDrensen/with Ren': doubt,
  });
});

test("an id decides in spite of guessed letters, and the student's page shows none of them", async () => {
  const path = saveSample(
    'all.zip',
    await zipIn850({
      [`Søren_1_assignsubmission_file/Øvelse/${CLOCK}`]: 'his',
      [`Rød_2_assignsubmission_file/${CLOCK}`]: "the group's",
    }),
  );
  const list =
    'Identifier,Full name,Group,Grade\nParticipant 1,Søren,,\nParticipant 2,Ada,,\nParticipant 3,Bo,Rød,';
  expect(await rowsOf(path, list)).toMatchObject({ Søren: 'his', Ada: 'not handed in' });
  const { checkouts, leftOut } = await checkoutsIn(path);
  expect(leftOut).toEqual([expect.stringContaining("a code page that the ZIP doesn't state")]);
  expect(nameGradedFile(checkouts.at(-1)!.filesFor!('01-lamport-clock').countedWay!).name).toBe(
    `S?ren_1_assignsubmission_file/?velse/${CLOCK}`,
  );
});

test('an answer about a guessed name keeps the key that 0.16.0 wrote into marks.csv', async () => {
  const files = { [`Søren/${CLOCK}`]: 'a', [`ada/${CLOCK}`]: 'b' };
  const roster = readRoster(saveSample('list.csv', 'Ada\nSøren'));
  const found = await checkoutsAmong([saveSample('all.zip', await zipIn850(files))], roster);
  expect(found.ownerQuestions.map(({ key }) => key)).toEqual(['qb20a695445b7']);
});

test('a ZIP in Deflate64 is read', async () => {
  // Without a repetition in the text, Deflate gives the same bytes. Only the method's number differs.
  const bytes = await zip({ [CLOCK]: 'mine' });
  bytes.writeUInt16LE(9, 8);
  bytes.writeUInt16LE(9, bytes.lastIndexOf('PK\x01\x02') + 10);
  expect(await rowsOf(folderWith({ 'ada.zip': bytes }))).toEqual({ 'ada.zip': 'mine' });
});

test('a download on the disk may be larger than any hand-in', async () => {
  const bytes = await zip({ [`ada/${CLOCK}`]: 'a', [`bob/${CLOCK}`]: 'b' });
  const path = saveSample('all.zip', bytes.subarray(0, 4));
  // A ZIP may have any bytes before its first entry, and a hole in a file takes no space.
  truncateSync(path, LIMITS.archiveBytes);
  appendFileSync(path, bytes);
  expect(await rowsOf(path)).toEqual({ ada: 'a', bob: 'b' });
});

test("a download that was packed again doesn't make its students share the limit on archives", async () => {
  const own = await zip({ [CLOCK]: 'mine' });
  const names = Array.from({ length: LIMITS.innerArchives + 2 }, (_, nth) => `student${nth}.zip`);
  const download = await zip(Object.fromEntries(names.map((name) => [name, own])));
  const rows = await rowsOf(saveSample('all.zip', await zip({ 'download.zip': download })));
  expect(Object.values(rows)).toEqual(names.map(() => 'mine'));
});

test.for([
  ['ada', 'bob', 'lamport-clock.ts'],
  ['ada_1_assignsubmission_file', 'bob_2_assignsubmission_file', 'clock.ts'],
  ['submission_1', 'submission_2', 'clock.ts'],
])("the source files of %s and %s aren't added up", ([one, other, attempt]) => {
  const file = (name: string): Item => ({ name, size: 1, read: () => Buffer.from('a') });
  const folder = (name: string, items: readonly Item[]) => ({ ...file(name), list: () => items });
  const many = Array.from({ length: LIMITS.sourceFiles - 1 }, (_, nth) => file(`${nth}.ts`));
  const students = [one!, other!].map((name) => folder(name, [file(attempt!), ...many]));
  const kept = refusingCrowded(folder('class', students)).list!();
  expect(kept.map(({ list }) => list!().length)).toEqual([LIMITS.sourceFiles, LIMITS.sourceFiles]);
});

test("Gradescope's export may repeat a value for the whole class, and have a name in base64", () => {
  const entry = (nth: number) =>
    `submission_${nth}:\n  :submitters:\n  - :name: !binary |-\n      U8O4cmVu\n    :sid: '007'\n  :history: ${nth ? '*1' : '&1 [a]'}\n`;
  const text = Array.from({ length: 300 }, (_, nth) => entry(nth)).join('');
  expect(submittersIn(itemAt(saveSample('a.yml', text))).get('submission_299')).toEqual([
    { name: 'Søren', id: '007', email: '' },
  ]);
});
