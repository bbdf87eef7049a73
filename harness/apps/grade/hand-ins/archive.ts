// Recognises archives among the hand-ins, and presents a ZIP, a tar file or a `my-kata.json` as a folder that search.ts
// can walk through.
import { isJsonDownload, jsonEntries } from '../../../workspace/exercises/downloaded-attempts.ts';
import { CUT_OR_DAMAGED, TOO_LARGE, zipEntries } from '../../../workspace/system/zip-entries.ts';
import { type Item, refuseItem } from './item.ts';
import { tarEntries } from './tar-entries.ts';
import { tryToGet } from '../../../workspace/system/try-to-get.ts';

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
export function openArchive(archive: Item): { folder: Item; trouble: string | undefined } {
  const format = formatOf(archive);
  if (format === 'other' || (!format && /\.(7z|rar)$/i.test(archive.name)))
    refuseItem('unpack it first');
  if (archive.size > MAX_IN_ARCHIVE) refuseItem(TOO_LARGE);
  const bytes = archive.read();
  if (format === 'json')
    return { folder: folderOf(archive.name, jsonEntries(bytes)), trouble: undefined };
  try {
    const { entries, trouble } =
      format === 'zip' ? zipEntries(bytes, MAX_IN_ARCHIVE) : tarEntries(bytes, MAX_IN_ARCHIVE);
    return { folder: folderOf(archive.name, entries), trouble };
  } catch (error) {
    const isLarge = (error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE';
    return refuseItem(isLarge ? TOO_LARGE : CUT_OR_DAMAGED);
  }
}

/** Whether it's a `my-kata.json`, which "Download all" gave in older releases. */
export function isJsonArchive(item: Item): boolean {
  return item.list === undefined && isJsonDownload(item.name, () => item.read(512));
}

function formatOf(item: Item): string | undefined {
  if (isJsonArchive(item)) return 'json';
  const start = tryToGet(() => item.read(512).toString('hex')) ?? '';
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
/** The most bytes in an archive, packed or unpacked. A checkout with its packages has half as many. */
const MAX_IN_ARCHIVE = 300_000_000;
