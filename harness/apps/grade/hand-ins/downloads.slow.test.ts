import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { attemptsFolder } from '../../../workspace/exercises/attempts-folder.ts';
import { areResults } from '../job.ts';
import { folderWith, type SampleFiles, saveSample, zip } from '../sample-files.ts';
import { checkoutsIn } from './checkouts.ts';

const ID = '01-lamport-clock';
const CLOCK = `${ID}/lamport-clock.ts`;

async function asZip(code: string): Promise<Buffer> {
  return await zip({ [`exercises/${CLOCK}`]: code });
}

function asJson(code: string, id = ID): Buffer {
  return Buffer.from(JSON.stringify({ attempts: [{ id, points: 100, code }] }, undefined, 2));
}

function codeIn(folder: string | Error): string {
  if (typeof folder !== 'string') return folder.message;
  return existsSync(join(folder, CLOCK)) ? readFileSync(join(folder, CLOCK), 'utf8') : '';
}

/** Each person's attempt at 01, or why they have none. */
async function attemptsAt(path: string): Promise<Record<string, string>> {
  const { checkouts } = await checkoutsIn(path);
  return Object.fromEntries(checkouts.map(({ name, folder }) => [name, codeIn(folder)]));
}

describe.each([
  ['zip', asZip],
  ['json', asJson],
])('my-kata.%s', (ending, download: (code: string) => Buffer | Promise<Buffer>) => {
  const name = `my-kata.${ending}`;
  const damage = async () => (await download('c')).subarray(0, -30);
  const refusal = expect.stringContaining(`${name} isn't graded: it's damaged`);

  test.each([
    ['folders', (who: string) => `${who}/${name}`],
    ['Canvas', (who: string, id: number) => `${who}_${id}_900${id}_${name}`],
    ['Moodle', (who: string, id: number) => `${who}_${id}_assignsubmission_file/${name}`],
    ['flat Moodle', (who: string, id: number) => `${who}_${id}_assignsubmission_file_${name}`],
  ])('goes to its student, and a damaged one costs nobody else: %s', async (_, pathOf) => {
    const files: SampleFiles = {
      [pathOf('ada', 1)]: await download('a'),
      [pathOf('bob', 2)]: await download('b'),
      [pathOf('cleo', 3)]: await damage(),
    };
    for (const path of [folderWith(files), saveSample('class.zip', await zip(files))])
      expect(await attemptsAt(path)).toEqual({ ada: 'a', bob: 'b', cleo: refusal });
  });

  test('may be renamed', async () => {
    const files = {
      [`ada.${ending}`]: await download('a'),
      [`bob.${ending}`]: await download('b'),
    };
    expect(Object.values(await attemptsAt(folderWith(files)))).toEqual(['a', 'b']);
  });

  test("two of them aren't taken for one person's", async () => {
    const other = await zip({ 'exercises/00-majority-quorum/majority-quorum.ts': 'b' });
    const files = { [`mail/${name}`]: await download('a'), 'mail/my-kata (1).zip': other };
    const { checkouts, leftOut } = await checkoutsIn(folderWith(files));
    expect(checkouts).toHaveLength(2);
    expect(leftOut).toEqual([expect.stringContaining("one person's?")]);
  });

  test("one that was left in a clone is no second person, and the clone's file counts", async () => {
    const files = { [`ada/exercises/${CLOCK}`]: 'newer', [`ada/${name}`]: await download('older') };
    expect(await attemptsAt(folderWith(files))).toEqual({ ada: 'newer' });
  });

  test('is a hand-in on the command line, and works with --from', async () => {
    const folder = folderWith({ [name]: await download('a') });
    expect(areResults([join(folder, name)])).toBe(false);
    expect(Object.values(await attemptsAt(join(folder, name)))).toEqual(['a']);
    expect(codeIn(await attemptsFolder(name, folder))).toBe('a');
    expect(codeIn(await attemptsFolder('.', folder))).toBe('a');
    await expect(attemptsFolder(saveSample(name, await damage()), folder)).rejects.toThrow(
      `${name} can't be used: it's damaged`,
    );
  });
});

test('--from only unpacks the attempts, whatever else a file names', async () => {
  const repacked = await zip({
    [`../../top/exercises/${CLOCK}`]: 'a',
    [`../../top/solutions/${CLOCK}`]: 'ours',
    [`__MACOSX/top/exercises/${CLOCK}`]: 'no code',
    '../../top/exercises/../...ts': 'outside',
  });
  const folder = await attemptsFolder(saveSample('Archive.zip', repacked), '.');
  expect(readdirSync(folder, { recursive: true })).toEqual([ID, join(CLOCK)]);
  expect(codeIn(folder)).toBe('a');
  const json = saveSample('my-kata.json', asJson('outside', '../outside'));
  await expect(attemptsFolder(json, '.')).rejects.toThrow('there are no exercises in it');
});

test("--from doesn't pick one person from a class's ZIP", async () => {
  for (const bob of [
    { [`bob/exercises/${CLOCK}`]: 'b' },
    { 'bob/lamport-clock.ts': 'b' },
    { 'bob/my-kata.zip': await asZip('b') },
  ] as SampleFiles[]) {
    const path = saveSample('class.zip', await zip({ [`ada/exercises/${CLOCK}`]: 'a', ...bob }));
    await expect(attemptsFolder(path, '.')).rejects.toThrow("several people's work");
  }
});
