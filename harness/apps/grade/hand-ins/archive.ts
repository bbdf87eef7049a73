// Recognises archives among the hand-ins, and presents a ZIP, a tar file or a `my-kata.json` as a folder that search.ts
// can walk through.
import { openAsBlob } from 'node:fs';
import { isJsonDownload, jsonEntries } from '../../../workspace/exercises/downloaded-attempts.ts';
import { type Item, refuseItem, START_BYTES } from './item.ts';
import { tarEntries } from './tar-entries.ts';
import { tryToGet } from '../../../workspace/system/try-to-get.ts';
import { ArchiveTooLarge } from '../../../teaching/attempt/archive-errors.ts';
import { formatBytes, LIMITS } from '../../../teaching/attempt/limits.ts';
import { readZip } from '../../../teaching/attempt/zip.ts';

export const ARCHIVE = /\.(zip|7z|rar|tar|tgz|tar(-\d+)?\.(gz|bz2|xz|zst))$/i;

/** Whether a file is an archive, by its first bytes or its name. One that only has the name counts as damaged. */
export function isArchive(item: Item): boolean {
  return item.list === undefined && (ARCHIVE.test(item.name) || formatOf(item) !== undefined);
}

/**
 * Opens an archive as a folder. `trouble` says why entries may be missing. The contents stay in memory, so no name is
 * too long for the disk, leads out of a folder, or overwrites one that differs in case.
 *
 * @throws an error that says why the archive can't be opened
 */
export async function openArchive(
  archive: Item,
): Promise<{ folder: Item; trouble?: string | undefined }> {
  const format = formatOf(archive);
  if (format === 'other' || (!format && /\.(7z|rar)$/i.test(archive.name)))
    refuseItem('unpack it first');
  if (archive.size > LIMITS.archiveBytes)
    throw new ArchiveTooLarge(formatBytes(LIMITS.archiveBytes));
  await archive.unpack?.();
  if (format === 'json') return { folder: folderOf(archive.name, jsonEntries(archive.read())) };
  if (format === 'zip') return { folder: folderOf(archive.name, await zipItems(archive)) };
  const { entries, trouble } = tarEntries(archive.read());
  return { folder: folderOf(archive.name, entries), trouble };
}

async function zipItems(archive: Item): Promise<readonly Item[]> {
  // On the disk, only the parts that are needed are read.
  const file = archive.path ? await openAsBlob(archive.path) : archive.read();
  return (await readZip(file, LIMITS.archiveBytes)).map((entry) => {
    let content: Buffer | Error = new Error(`${entry.name} isn't unpacked`);
    return {
      name: entry.name,
      size: entry.size,
      read: (length) =>
        content instanceof Error ? refuseItem(content.message) : content.subarray(0, length),
      async unpack(length) {
        if (!(content instanceof Error) && content.length === entry.size) return;
        content = await entry.read(length).then(
          ({ buffer }) => Buffer.from(buffer),
          (error: Error) => error,
        );
      },
    };
  });
}

/** Whether it's a `my-kata.json`, which "Download all" gave in older releases. */
export function isJsonArchive(item: Item): boolean {
  return item.list === undefined && isJsonDownload(item.name, () => item.read(START_BYTES));
}

function formatOf(item: Item): string | undefined {
  if (isJsonArchive(item)) return 'json';
  const start = tryToGet(() => item.read(START_BYTES).toString('hex')) ?? '';
  return Object.entries(SIGNATURES).find(([, pattern]) => pattern.test(start))?.[0];
}

/** Builds a folder from a flat list of entries, whose names are paths. `at` is the folder's depth in those paths. */
function folderOf(name: string, entries: readonly Item[], at = 0): Item {
  const list = () => {
    const files: Item[] = [];
    const folders = new Map<string, Item[]>();
    for (const entry of entries) {
      const parts = entry.name.split(/[\\/]/).filter((part) => !/^[. ]*$/.test(part));
      const part = parts[at]?.replaceAll(/\p{Cc}/gu, '_');
      if (part === undefined) continue;
      if (at === parts.length - 1 && !/[\\/]$/.test(entry.name))
        files.push({ ...entry, name: part });
      else if (folders.has(part)) folders.get(part)?.push(entry);
      else folders.set(part, [entry]);
    }
    return [...files, ...[...folders].map(([part, inner]) => folderOf(part, inner, at + 1))];
  };
  return { name, size: 0, list, read: () => refuseItem("it's a folder") };
}

/**
 * The formats' magic numbers, in hex. A tar file is gzipped, or says `ustar`. `other` is RAR, 7z, xz, bzip2 and zstd.
 */
const SIGNATURES = {
  zip: /^504b(0304|0506|0708|3030)/,
  tar: /^(1f8b|.{514}7573746172(00|202000))/,
  other: /^(526172211a07|377abcaf271c|fd377a585a00|425a683.3141|28b52ffd)/,
};
