import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { makeTemporaryFolder } from '../system/temporary-folder.ts';
import { askedFolder, attemptIn } from './attempts-folder.ts';
import { originalOf } from './copied-attempts.ts';
import { findExercise } from './catalog.ts';

test("--from takes a folder that has nothing but the exercises' files", async () => {
  const folder = makeTemporaryFolder();
  const sent = ['00', '01'].map((number) => findExercise(number));
  for (const { id, file } of sent) writeFileSync(join(folder, file), id);
  for (const each of sent)
    expect(readFileSync(attemptIn(await askedFolder(folder), each), 'utf8')).toBe(each.id);
  const copies = (await askedFolder(folder))!;
  expect(originalOf(copies)).toBe(folder);
  expect(originalOf(attemptIn(copies, sent[0]!))).toBe(join(folder, sent[0]!.file));
  writeFileSync(join(folder, 'ben.zip'), '');
  await expect(askedFolder(folder)).rejects.toThrow('name the one that you mean');
});
