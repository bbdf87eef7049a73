// Makes the archives and folders that the tests of grading hand in.
import { join } from 'node:path';
import { save } from '../../workspace/system/save.ts';
import { makeTemporaryFolder } from '../../workspace/system/temporary-folder.ts';
import { readZip, writeZip } from '../../teaching/attempt/zip.ts';

export type SampleFiles = Readonly<Record<string, string | Uint8Array>>;

export async function zip(files: SampleFiles): Promise<Buffer> {
  return Buffer.from(await (await writeZip(Object.entries(files))).arrayBuffer());
}

/** The files in a ZIP, by their paths. */
export async function unzip(bytes: Uint8Array): Promise<Record<string, Buffer>> {
  const entries = await readZip(bytes, Infinity);
  const files = entries.map(async ({ name, read }) => [name, Buffer.from(await read())]);
  return Object.fromEntries(await Promise.all(files));
}

export function folderWith(files: SampleFiles): string {
  const folder = makeTemporaryFolder();
  for (const [name, data] of Object.entries(files)) save(join(folder, name), data);
  return folder;
}

/** Saves a file in a folder of its own, and returns its path. */
export function saveSample(name: string, data: string | Uint8Array): string {
  return join(folderWith({ [name]: data }), name);
}
