// Reads and writes ZIP files, in the page and in the commands. People's files may be huge, damaged or cut off, so sizes
// are limited, and each error's message completes a sentence such as "ada.zip isn't graded: …".
import {
  BlobReader,
  configure,
  type Entry,
  ERR_UNSUPPORTED_COMPRESSION,
  Uint8ArrayReader,
  Uint8ArrayWriter,
  ZipReader,
  ZipWriter,
} from '@zip.js/zip.js/lib/zip-core-custom.js';
import { count } from '../../engine/simulator/show.ts';
import { CUT_OR_DAMAGED, DAMAGED, ArchiveTooLarge } from './archive-errors.ts';
import { formatBytes, LIMITS } from './limits.ts';

// A page that's opened as a file can't start workers, and the files are too small to gain from them.
configure({ useWebWorkers: false });

export interface ZipEntry {
  /** Its path. A folder's ends with a slash. */
  readonly name: string;
  /** If not, each letter of its name beyond ASCII is a guess. */
  readonly isUnicode: boolean;
  /** In bytes, unpacked. */
  readonly size: number;
  /** Unpacks the content, or throws an error that says why it can't. With a `length`, only so many bytes are needed. */
  read(length?: number): Promise<Uint8Array>;
}

/** For a ZIP with several people's work, which one of them mustn't push past a limit. */
interface ListOptions {
  readonly maxEntries?: number;
  /** If there are too many entries to keep, the folder that has most of them is left out, and added to this set. */
  readonly crowded?: Set<string>;
}

/** A ZIP with these files, by their paths. `date` is the time that each of them gets. */
export async function writeZip(
  files: Iterable<readonly [path: string, content: string | Uint8Array]>,
  date = new Date(),
): Promise<Blob> {
  const zip = new ZipWriter(new Uint8ArrayWriter(), { lastModDate: date });
  for (const [path, content] of files) {
    const bytes = typeof content === 'string' ? new TextEncoder().encode(content) : content;
    await zip.add(path, new Uint8ArrayReader(bytes));
  }
  return new Blob([await zip.close()], { type: 'application/zip' });
}

/**
 * Lists the entries of one person's ZIP. Files are unpacked on demand, up to `maxBytes` in all.
 *
 * @throws an error that says why it can't be read
 */
export async function readZip(
  file: Blob | Uint8Array,
  maxBytes: number,
): Promise<readonly ZipEntry[]> {
  return sharingLimit(await listZip(file), maxBytes);
}

/** The same entries, of which only `maxBytes` can be unpacked in all. */
export function sharingLimit(entries: readonly ZipEntry[], maxBytes: number): readonly ZipEntry[] {
  let left = maxBytes;
  return entries.map((entry) => ({
    ...entry,
    async read(length) {
      if (length === undefined && entry.size > left)
        throw new ArchiveTooLarge(formatBytes(maxBytes));
      if (length === undefined) left -= entry.size;
      return entry.read(length);
    },
  }));
}

/**
 * Lists a ZIP's entries. Those in `node_modules`, `.git` and `harness` are left out, because they're many and hold nobody's
 * answers. A name that isn't Unicode is read in code page 437, as the format prescribes.
 *
 * @throws an error that says why it can't be read
 */
export async function listZip(
  file: Blob | Uint8Array,
  options: ListOptions = {},
): Promise<readonly ZipEntry[]> {
  const entries = await listEntries(file, options).catch((error: unknown) => {
    throw error instanceof ArchiveTooLarge ? error : new Error(CUT_OR_DAMAGED);
  });
  const filled = entries.filter(({ uncompressedSize }) => uncompressedSize > 0);
  if (filled.length > 0 && filled.every(({ encrypted }) => encrypted)) throw new Error(PASSWORD);
  return entries.map((entry) => ({
    name: entry.filename,
    isUnicode: entry.filenameUTF8,
    size: entry.uncompressedSize,
    read: (length) => unpack(entry, length),
  }));
}

async function listEntries(
  file: Blob | Uint8Array,
  { maxEntries = LIMITS.zipEntries, crowded }: ListOptions,
): Promise<readonly Entry[]> {
  const reader = file instanceof Blob ? new BlobReader(file) : new Uint8ArrayReader(file);
  // No name is ever used as a path on the disk, so none is dangerous.
  const zip = new ZipReader(reader, { strictness: 'tolerant', checkCrc32: true });
  // zip.js ignores what this callback throws, so the loop checks the total.
  let total = 0;
  const onprogress = (_: number, all: number) => void (total = all);
  let entries: Entry[] = [];
  const bulky = new Set<string>();
  for await (const entry of zip.getEntriesGenerator({ onprogress })) {
    if (total > maxEntries) throw new ArchiveTooLarge(`${count(maxEntries)} files`);
    if (crowded?.values().some((it) => entry.filename.startsWith(it))) continue;
    // One entry of such a folder stays, to show that somebody has handed in something.
    const [folder] = BULKY.exec(entry.filename) ?? [];
    if (folder === undefined || !bulky.has(folder)) entries.push(entry);
    if (folder !== undefined) bulky.add(folder);
    if (entries.length <= LIMITS.ownZipEntries) continue;
    const fullest = crowded && folderWithMost(entries);
    if (!fullest) throw new ArchiveTooLarge(`${count(LIMITS.ownZipEntries)} files`);
    crowded.add(fullest);
    // Here too, one entry stays.
    const first = entries.find(({ filename }) => filename.startsWith(fullest));
    entries = entries.filter((it) => it === first || !it.filename.startsWith(fullest));
  }
  return entries;
}

/** The path of the innermost folder that has more than half of these entries. Empty if there is none. */
function folderWithMost(entries: readonly Entry[]): string {
  // In sorted order, the entries of such a folder include the middle one.
  const names = entries.map(({ filename }) => filename).toSorted();
  const middle = names[names.length >> 1]!;
  const folders = [...middle.matchAll(/[\\/]/g)].map(({ index }) => middle.slice(0, index + 1));
  const hasMost = (folder: string) =>
    2 * names.filter((name) => name.startsWith(folder)).length > names.length;
  return folders.slice(0, MAX_DEPTH).findLast(hasMost) ?? '';
}

async function unpack(entry: Entry, length = Infinity): Promise<Uint8Array> {
  if (entry.directory) return new Uint8Array();
  if (entry.encrypted) throw new Error(PASSWORD);
  const content = new Uint8Array(Math.min(length, entry.uncompressedSize));
  let end = 0;
  const sink = new WritableStream<Uint8Array>({
    write(chunk) {
      content.set(chunk.subarray(0, content.length - end), end);
      // This also stops an entry that lies about its size.
      if ((end += chunk.length) > content.length) throw new Error('That is enough.');
    },
  });
  await entry.getData(sink).catch(({ message }: Error) => {
    if (end > length) return;
    if (entry.compressionMethod === DEFLATE64) throw new Error(IN_DEFLATE64);
    throw new Error(message === ERR_UNSUPPORTED_COMPRESSION ? RARE : DAMAGED);
  });
  return content;
}

const BULKY = /^(?:.*?[\\/])??(?:node_modules|\.git|harness)[\\/]/;
/** No hand-in lies deeper in a ZIP, and a name may have thousands of slashes. */
const MAX_DEPTH = 20;
/** The number of a method of compression. Only `grade` loads the code for it, because that would make the page larger. */
const DEFLATE64 = 9;
const IN_DEFLATE64 = "its compression Deflate64 can't be read here, so unpack it yourself";
const PASSWORD = 'it has a password, so unpack it yourself';
const RARE = 'it has a rare compression, so unpack it yourself';
