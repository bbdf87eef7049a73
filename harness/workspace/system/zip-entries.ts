// Lists the entries of a ZIP file in memory. People's files may be huge, damaged or cut off, so sizes are limited, and
// each failure has a reason for the instructor. The numeric offsets are those of the ZIP specification (PKWARE's
// APPNOTE.TXT).
import { constants, crc32, inflateRawSync } from 'node:zlib';
import { decodedNames } from './code-pages.ts';
import { tryToGet } from './try-to-get.ts';

export interface ArchiveEntry {
  readonly name: string;
  /** In bytes, unpacked. */
  readonly size: number;
  /** Reads the content, or throws an error that says why it can't. With a `length`, only so many bytes are needed. */
  read(length?: number): Buffer;
}

export interface Entries {
  /** Their names are paths. A folder's ends with a slash. */
  readonly entries: readonly ArchiveEntry[];
  /** Why the list may be incomplete. */
  readonly trouble?: string | undefined;
}

/**
 * Reads the directory at the end of a ZIP file. adm-zip takes 10 kB for each entry, even for those in `node_modules`.
 * Files are unpacked on demand, up to `maxBytes` in all.
 *
 * @throws if the directory is damaged
 */
export function zipEntries(bytes: Buffer, maxBytes: number): Entries {
  const short = (at: number) => bytes.readUInt16LE(at);
  const long = (at: number) => bytes.readUInt32LE(at);
  const end = bytes.lastIndexOf('PK\x05\x06');
  const isZip64 = end >= 20 && long(end - 20) === 0x07064b50;
  const last = isZip64 ? long(end - 12) : end;
  let at = long(last + (isZip64 ? 48 : 16));
  let left = maxBytes;
  let [locked, files] = [0, 0];
  const found: (Omit<ArchiveEntry, 'name'> & { readonly name: Buffer })[] = [];
  while (at < last && long(at) === 0x02014b50 && found.length < MAX_ENTRIES) {
    const header = at;
    const nameEnd = header + 46 + short(header + 28);
    const extra = bytes.subarray(nameEnd, nameEnd + short(header + 30));
    let wide = 0;
    const [size, packed, local] = [24, 20, 42]
      .map((field) => long(header + field))
      .map((it) => (it === IN_ZIP64 ? fieldIn(extra, 1).readUIntLE(8 * wide++, 6) : it)) as Triple;
    if (size > 0) files++;
    if (size > 0) locked += short(header + 8) & 1;
    const read = (length?: number) => {
      const method = short(header + 10);
      if (short(header + 8) & 1) refuse(PASSWORD);
      if (!METHODS.includes(method)) refuse('it has a rare compression, so unpack it yourself');
      if (!length && size > left) refuse(TOO_LARGE);
      if (!length) left -= size;
      const data = tryToGet(() => {
        const start = local + 30 + short(local + 26) + short(local + 28);
        const raw = bytes.subarray(start, start + Math.min(packed, 2 * (length ?? packed)));
        const options = { maxOutputLength: size + 1, chunkSize: length, ...LENIENT };
        return method === 0 || size === 0 ? raw.subarray(0, size) : inflateRawSync(raw, options);
      });
      return data && (length || crc32(data) === long(header + 16))
        ? data.subarray(0, length)
        : refuse(DAMAGED);
    };
    // Info-ZIP's field has a version, a checksum, and the name in UTF-8.
    const unicode = fieldIn(extra, 0x7075).subarray(5);
    const name = unicode.length > 0 ? unicode : bytes.subarray(header + 46, nameEnd);
    found.push({ name, size, read });
    at = nameEnd + extra.length + short(header + 32);
  }
  if (locked > 0 && locked === files) return { entries: [], trouble: PASSWORD };
  const names = decodedNames(found.map(({ name }) => name));
  const entries = found.map((each, i) => ({ ...each, name: names[i] as string }));
  if (entries.length === MAX_ENTRIES) return { entries, trouble: TOO_LARGE };
  return at === last ? { entries } : refuse(DAMAGED);
}

type Triple = [number, number, number];

/** The data of a ZIP entry's extra field with this id. Empty if there's no such field. */
function fieldIn(extra: Buffer, id: number): Buffer {
  for (let at = 0, end = 0; at + 4 <= extra.length; at = end) {
    end = at + 4 + extra.readUInt16LE(at + 2);
    if (extra.readUInt16LE(at) === id) return extra.subarray(at + 4, end);
  }
  return extra.subarray(0, 0);
}

function refuse(why: string): never {
  throw new Error(why);
}

export const TOO_LARGE = "it's too large, so unpack it yourself";
export const CUT_OR_DAMAGED = "it's damaged or cut off, so ask for it again";
export const DAMAGED = "it's damaged, so ask for it again";
const PASSWORD = 'it has a password, so unpack it yourself';
/** Unpacks what there is of a stream that's cut off. */
export const LENIENT = { finishFlush: constants.Z_SYNC_FLUSH };
/** In place of a size or an offset, this value means that the real one is in the ZIP64 extra field (id 1). */
const IN_ZIP64 = 0xffffffff;
/** So many entries fit into half a gigabyte of memory. */
const MAX_ENTRIES = 200_000;
/** The supported compression methods of ZIP: stored and deflated. */
const METHODS = [0, 8];
