import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import AdmZip from 'adm-zip';
import { expect, test } from 'vitest';
import { makeTemporaryFolder } from '../../../workspace/system/temporary-folder.ts';
import { accountOf, uploadOn } from '../platforms.ts';
import { returnAddressOf } from './return-address.ts';
import { writeReturnZip } from './return-zip.ts';

function addressOf(files: readonly string[], group?: string) {
  const ways = files.map((file) => ['class', ...file.split('/')] as const);
  return returnAddressOf(ways, new Set(ways.map((way) => accountOf(uploadOn(way)!))), group);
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

test("Moodle gets a member's id, but never a group's", () => {
  expect(addressOf(['Red-Ada_7_assignsubmission_file'], 'Red')).toBeDefined();
  expect(addressOf(['Red_7_assignsubmission_file'], 'Red')).toBeUndefined();
});

test("a group in Canvas gets one page, and none once its members' pages differ", () => {
  const folder = makeTemporaryFolder();
  const ada = { name: 'Ada', group: 'red', page: '10', returnTo: addressOf(['red_1_900_a.zip']) };
  writeReturnZip(folder, [ada, { ...ada, name: 'Bob' }]);
  const entries = new AdmZip(join(folder, 'feedback-for-canvas.zip')).getEntries();
  expect(entries.map((it) => new AdmZip(it.getData()).readAsText('feedback.html'))).toEqual(['10']);
  const said = writeReturnZip(folder, [ada, { ...ada, name: 'Bob', page: '95' }]);
  expect(said.join(' ')).toMatch(/was removed.* to Ada; Bob\./);
  expect(readdirSync(folder)).toEqual([]);
});
