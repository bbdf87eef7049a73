import { afterEach, describe, expect, test, vi } from 'vitest';
import { unzip, zip } from '../../../grade/sample-files.ts';
import { downloadedAttempts } from '../../../../workspace/exercises/downloaded-attempts.ts';
import { scoreOf } from '../site/points.ts';
import { readBackup, writeBackup } from './backup-file.ts';
import { mergeBackup, takeBackup } from './backup.ts';
import type { Drafts } from './drafts.ts';
import { SimulatedBrowser } from './simulated-browser.ts';
import { ORIGINS } from './versions.ts';
import { joinFiles } from '../../../../teaching/attempt/own-files.ts';
import { writeZip } from '../../../../teaching/attempt/zip.ts';
import { savedText } from '../../../../teaching/attempt/saved-text.ts';

afterEach(() => void vi.unstubAllGlobals());

const clock = { id: '01-lamport-clock', file: 'lamport-clock.ts', stub: 'stub' };
const ANSWER = `exercises/${clock.id}/${clock.file}`;
const GREEN = { points: 100, isGreen: true };

/** A visitor who has started over once, and whose second try is green. */
async function beginGreen(): Promise<Drafts> {
  const drafts = new SimulatedBrowser().openTab();
  await drafts.type(clock, 'first', clock.stub);
  await drafts.recordScore(clock, 'first', { points: 15, isGreen: false });
  await drafts.replace(clock, clock.stub, ORIGINS.startOver);
  await drafts.type(clock, 'green', clock.stub);
  await drafts.recordScore(clock, 'green', GREEN);
  return drafts;
}

async function download(drafts: Drafts, known = [clock]): Promise<Buffer> {
  const file = await writeBackup(await takeBackup(drafts, known), known, new Date(0));
  return Buffer.from(await file.arrayBuffer());
}

const read = (bytes: Buffer) => readBackup(new File([new Uint8Array(bytes)], 'a.zip'), [clock]);

async function openElsewhere(bytes: Buffer, stored = {}): Promise<Drafts> {
  const drafts = new SimulatedBrowser(stored).openTab();
  await mergeBackup(drafts, [clock], await read(bytes), 'a file');
  return drafts;
}

describe('a tick', () => {
  test('counts only while its code is there, which can be restored', async () => {
    const drafts = await beginGreen();
    expect(scoreOf(clock.id, drafts.store)).toMatchObject(GREEN);
    await drafts.type(clock, 'green (', 'green');
    expect(scoreOf(clock.id, drafts.store)).toBeUndefined();
    expect((await drafts.versions.list(clock.id))?.at(-1)).toMatchObject({
      text: 'green',
      points: 100,
    });
  });

  test("isn't taken away by a late verdict on older code", async () => {
    const drafts = await beginGreen();
    await drafts.recordScore(clock, 'first', { points: 15, isGreen: false });
    expect(scoreOf(clock.id, drafts.store)).toMatchObject(GREEN);
  });

  test("doesn't come along with code that was changed in the download", async () => {
    const files = await unzip(await download(await beginGreen()));
    const { store } = await openElsewhere(await zip({ ...files, [ANSWER]: 'green (' }));
    expect([store.get(clock.id), scoreOf(clock.id, store)]).toEqual(['green (', undefined]);
  });

  test('of an earlier release counts until its code changes', async () => {
    const stored = { '': 'old', ':points': '100', ':done': 'yes' };
    const entries = Object.entries(stored).map(([name, value]) => [
      `kata:${clock.id}${name}`,
      value,
    ]);
    const drafts = new SimulatedBrowser(Object.fromEntries(entries)).openTab();
    expect(scoreOf(clock.id, drafts.store)).toEqual(GREEN);
    await drafts.type(clock, 'old (', 'old');
    expect(scoreOf(clock.id, drafts.store)).toBeUndefined();
  });
});

describe('a download', () => {
  test.each(['', 'my-kata/'])(
    'has the code, its score, its versions and the progress, also inside "%s"',
    async (top) => {
      const drafts = await beginGreen();
      drafts.store.set(`${clock.id}:answered:skew`, 'yes');
      const backup = await takeBackup(drafts, [clock]);
      const files = Object.entries(await unzip(await download(drafts)));
      const there = await openElsewhere(
        await zip(Object.fromEntries(files.map(([path, text]) => [top + path, text]))),
      );
      expect(await takeBackup(there, [clock])).toEqual(backup);
      expect(backup).toMatchObject({
        exercises: [
          {
            code: 'green',
            score: GREEN,
            versions: [{ text: 'first', points: 15, origin: ORIGINS.startOver }, {}],
          },
        ],
        progress: { [`${clock.id}:answered:skew`]: 'yes' },
      });
    },
  );

  test('gives the terminal the present answers, and no version', async () => {
    const drafts = await beginGreen();
    const attemptsIn = async () =>
      downloadedAttempts('my-kata.zip', new Blob([new Uint8Array(await download(drafts))]));
    const attempts = [...(await attemptsIn())].map(([path, code]) => [path, savedText(code)]);
    expect(attempts).toEqual([[`${clock.id}/${clock.file}`, 'green']]);
    await drafts.replace(clock, clock.stub, ORIGINS.startOver);
    await expect(attemptsIn()).rejects.toThrow('no exercises in it');
  });

  test("from a page without the exercise has that exercise's code among its versions", async () => {
    const drafts = await beginGreen();
    await drafts.type(clock, 'newest', 'green');
    const { versions } = await openElsewhere(await download(drafts, []));
    expect((await versions.list(clock.id))?.map(({ text }) => text).toSorted()).toEqual([
      'first',
      'green',
      'newest',
    ]);
  });

  test('brings back an editor that was emptied', async () => {
    const drafts = await beginGreen();
    await drafts.type(clock, '', 'green');
    expect((await openElsewhere(await download(drafts))).textOf(clock)).toBe('');
  });

  test('of a whole clone replaces no work with a stub', async () => {
    const drafts = await openElsewhere(await zip({ [ANSWER]: clock.stub }), {
      [`kata:${clock.id}`]: 'mine',
    });
    expect(drafts.textOf(clock)).toBe('mine');
  });

  test('is refused with the cause if any part is damaged', async () => {
    const bytes = await download(await beginGreen());
    const files = await unzip(bytes);
    const { [`.kata/browser/${clock.id}/version-1.ts`]: _, ...lacking } = files;
    const withIndex = (index: string) => zip({ ...files, '.kata/browser/index.json': index });
    const answerAt = 30 + bytes.readUInt16LE(26) + bytes.readUInt16LE(28);
    for (const [damaged, cause] of [
      [bytes.subarray(0, -9), 'cut off'],
      [Buffer.from(bytes).fill('x', answerAt + 1, answerAt + 3), "it's damaged"],
      [await zip(lacking), 'version-1.ts is missing'],
      [await withIndex('{'), "can't be read as JSON"],
      [
        await withIndex('{ "exercises": [{ "id": 1 }] }'),
        "'id' in entry 1 of 'exercises' can't be 1",
      ],
    ] as const)
      await expect(read(damaged)).rejects.toThrow(cause);
  });
});

describe('an answer in several files', () => {
  const main = { name: clock.file, code: "import './time.ts';\n" };
  const time = { name: 'time.ts', code: 'export {};\n' };
  const notes = { name: 'notes.ts', code: '// Nothing imports this.' };

  test('comes back as it was, with a file that nothing imports', async () => {
    const drafts = new SimulatedBrowser().openTab();
    const text = joinFiles([main, notes, time]);
    await drafts.type(clock, text, clock.stub);
    const bytes = await download(drafts);
    expect(String((await unzip(bytes))[ANSWER])).toBe(main.code);
    expect((await openElsewhere(bytes)).textOf(clock)).toBe(text);
  });

  test('takes only the imported files from a zipped clone', async () => {
    const clone = await writeZip(
      [main, notes, time].map(({ name, code }) => [`kata/exercises/${clock.id}/${name}`, code]),
    );
    const drafts = await openElsewhere(Buffer.from(await clone.arrayBuffer()));
    expect(drafts.textOf(clock)).toBe(joinFiles([main, time]));
  });
});
