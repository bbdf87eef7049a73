// A platform finds the student for a feedback page by the file's name: `name_userId_fileId_file` in Canvas, and
// `name_id_assignsubmission_file` in Moodle. A page without such an address can't go back in the ZIP.
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { makeTemporaryFolder } from '../../../workspace/system/temporary-folder.ts';
import { accountOf, uploadOn } from '../hand-ins/platforms.ts';
import type { Roster } from '../roster/roster.ts';
import { returnAddressOf } from './return-address.ts';
import { writeReturnZip } from './return-zip.ts';
import { unzip } from '../sample-files.ts';

const WORKSHEET = { platform: 'Moodle', students: [{ id: '1' }, { id: '2' }] } as unknown as Roster;

function addressOf(files: readonly string[], group?: string, roster = WORKSHEET) {
  const ways = files.map((file) => ['class', ...file.split('/')] as const);
  return returnAddressOf(
    ways,
    new Set(ways.map((way) => accountOf(uploadOn(way)!))),
    group,
    roster,
  );
}

test.each([
  [['lee_1_900_a.ts', 'lee_LATE_1_950_a-1.ts'], 'lee_LATE_1_950_feedback.html'],
  [['lee_1_900_kata.zip/kim_2_999_a.ts'], 'lee_1_900_feedback.zip'],
  [['anon_a1B2c_900_a.ts'], 'anon_a1B2c_900_feedback.html'],
  [['Zoë_Lee_7_assignsubmission_file/a.ts'], 'Zoë Lee_7_assignsubmission_file_/feedback.html'],
  [['lee_1_link.html'], undefined],
  [['lee_1_900_a.ts', 'kim_2_901_a.ts'], undefined],
  [['Team_assignsubmission_file/a.ts'], undefined],
  [['Kata_alee_attempt_2026-05-07-14-30-00_a.ts'], undefined],
])('%j is answered with %s', (files, path) => {
  expect(addressOf(files)?.path).toBe(path);
});

let folder: string;
beforeEach(() => void (folder = makeTemporaryFolder()));

/** A member of the group `red`, who handed in this file. */
function member(name: string, file: string, page: string) {
  return {
    name,
    checkout: `class/${file}`,
    group: 'red',
    page,
    returnTo: addressOf([file], 'red'),
  };
}

test('a group in Canvas gets one page, in a ZIP if it handed in a ZIP', async () => {
  await writeReturnZip(
    folder,
    ['Ada', 'Bob'].map((name) => member(name, 'red_1_900_a.zip', '10')),
  );
  const uploads = Object.values(await unzip(readFileSync(join(folder, 'feedback-for-canvas.zip'))));
  expect(await Promise.all(uploads.map(unzip))).toEqual([{ 'feedback.html': Buffer.from('10') }]);
});

test.each([
  ['red_7', 'red_7', '10', ['red_7']],
  ['red-Ada_1', 'red-Bob_2', '95', ['red-Ada_1', 'red-Bob_2']],
])("Moodle's folders %s and %s get their pages", async (adas, bobs, bobsPage, prefixes) => {
  await writeReturnZip(folder, [
    member('Ada', `${adas}_assignsubmission_file`, '10'),
    member('Bob', `${bobs}_assignsubmission_file`, bobsPage),
  ]);
  const entries = await unzip(readFileSync(join(folder, 'feedback-for-moodle.zip')));
  expect(Object.keys(entries)).toEqual(
    prefixes.map((prefix) => `${prefix}_assignsubmission_file_/feedback.html`),
  );
});

test.each([
  ['red_1_900_a.zip', 'red_2_901_a.zip'],
  ['red_7_assignsubmission_file', 'red_7_assignsubmission_file'],
  ['red_7_assignsubmission_file', 'red_assignsubmission_file'],
])("a group with %s and %s gets no page once its members' pages differ", async (adas, bobs) => {
  const ada = member('Ada', adas, '10');
  await writeReturnZip(folder, [ada, member('Bob', bobs, '10')]);
  const said = await writeReturnZip(folder, [ada, member('Bob', bobs, '95')]);
  expect(said.join(' ')).toMatch(/was removed.* to Ada; Bob\./);
  expect(readdirSync(folder)).toEqual([]);
});

test('a page with an open question stays out of the ZIP', async () => {
  const ada = { ...member('Ada', 'red_1_900_a.ts', '10'), questions: [{ text: 'Which file?' }] };
  expect((await writeReturnZip(folder, [ada])).join(' ')).toContain('Canvas to Ada.');
  expect(readdirSync(folder)).toEqual([]);
});

test.each(['red_assignsubmission_file', 'red_1_link.html'])(
  'whoever handed in %s is named, although there is no ZIP at all',
  async (file) => {
    const said = await writeReturnZip(folder, [member('Ada', file, '10')]);
    expect(said).toEqual([expect.stringMatching(/^No page goes through \w+ to Ada\./)]);
  },
);

test("an older Moodle can't give a group's page to a student with the same id", () => {
  expect(addressOf(['red_1_assignsubmission_file'], 'red')).toBeUndefined();
  const plainList = { ...WORKSHEET, platform: undefined };
  expect(addressOf(['red_7_assignsubmission_file'], 'red', plainList)).toBeUndefined();
});

test("Canvas's users with the same file are a group, even if nobody has named it", async () => {
  const people = ['ada_1_900_a.ts', 'bob_2_900_a.ts', 'cy_3_901_a.ts'].map((file) => ({
    ...member(file.split('_')[0]!, file, file),
    group: undefined,
  }));
  expect((await writeReturnZip(folder, people)).join(' ')).toContain('Canvas to ada; bob.');
});
