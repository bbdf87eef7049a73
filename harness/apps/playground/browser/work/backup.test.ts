import AdmZip from 'adm-zip';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { zip } from '../../../grade/sample-files.ts';
import { downloadedAttempts } from '../../../../workspace/exercises/downloaded-attempts.ts';
import { scoreOf } from '../site/points.ts';
import { readBackup, writeBackup } from './backup-file.ts';
import { mergeBackup, takeBackup } from './backup.ts';
import type { Drafts } from './drafts.ts';
import { SimulatedBrowser } from './simulated-browser.ts';
import { ORIGINS } from './versions.ts';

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

function unpack(bytes: Buffer): Record<string, string> {
  const entries = new AdmZip(bytes).getEntries();
  return Object.fromEntries(entries.map((it) => [it.entryName, it.getData().toString()]));
}

const read = (bytes: Buffer) => readBackup(new File([new Uint8Array(bytes)], 'a.zip'), [clock]);

async function openElsewhere(bytes: Buffer, stored = {}): Promise<Drafts> {
  const drafts = new SimulatedBrowser(stored).openTab();
  await mergeBackup(drafts, [clock], (await read(bytes))!, 'a file');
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
    const files = unpack(await download(await beginGreen()));
    const { store } = await openElsewhere(zip({ ...files, [ANSWER]: 'green (' }));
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
      const files = Object.entries(unpack(await download(drafts)));
      const there = await openElsewhere(
        zip(Object.fromEntries(files.map(([path, text]) => [top + path, text]))),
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
    const attempts = downloadedAttempts('my-kata.zip', await download(drafts));
    expect([...attempts]).toEqual([[`${clock.id}/${clock.file}`, Buffer.from('green')]]);
    await drafts.replace(clock, clock.stub, ORIGINS.startOver);
    const onlyVersions = await download(drafts);
    expect(() => downloadedAttempts('my-kata.zip', onlyVersions)).toThrow('no exercises in it');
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

  test('of a whole clone replaces no work with a stub', async () => {
    const drafts = await openElsewhere(zip({ [ANSWER]: clock.stub }), {
      [`kata:${clock.id}`]: 'mine',
    });
    expect(drafts.textOf(clock)).toBe('mine');
  });

  test("can't be read if any part is damaged", async () => {
    const bytes = await download(await beginGreen());
    const { [`.kata/browser/${clock.id}/version-1.ts`]: _, ...lacking } = unpack(bytes);
    const withIndex = (index: string) =>
      zip({ ...unpack(bytes), '.kata/browser/index.json': index });
    const damaged = [
      bytes.subarray(0, -9),
      Buffer.from(bytes).fill('x', 30 + ANSWER.length, 32 + ANSWER.length),
      zip(lacking),
      withIndex('{'),
      withIndex('{ "exercises": [{ "id": 1, "versions": [] }], "progress": {} }'),
    ];
    expect(await Promise.all(damaged.map(read))).toEqual(damaged.map(() => undefined));
  });
});
