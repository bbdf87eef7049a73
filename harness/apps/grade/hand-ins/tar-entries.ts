// Lists the entries of a tar file in memory, for archive.ts. Students' uploads may be huge, damaged or cut off, so sizes
// are limited, and each failure has a sentence for the instructor. The numeric offsets are those of the ustar header.
import { gunzipSync } from 'node:zlib';
import { Parser } from 'tar';
import { decodeWestern } from '../../../workspace/system/code-pages.ts';
import { DAMAGED, type Entries, LENIENT } from '../../../workspace/system/zip-entries.ts';
import { type Item, refuseItem } from './item.ts';

/**
 * Reads a tar file, gzipped or not. The entries before a cut or a damaged header are kept.
 *
 * @throws if gzip finds damage, or more than `maxBytes`
 */
export function tarEntries(packed: Buffer, maxBytes: number): Entries {
  // Browsers unpack a .tar.gz on its way and keep its name, so the first bytes decide.
  const isZipped = packed[0] === 0x1f && packed[1] === 0x8b;
  const bytes = isZipped ? gunzipSync(packed, { maxOutputLength: maxBytes, ...LENIENT }) : packed;
  const entries = new Map<string, Item>();
  let [at, hasEnded, isDamaged] = [0, false, false];
  // Only gzip has a limit, so the parser mustn't unpack anything itself.
  if (bytes.length < BLOCK || (bytes[0] === 0x1f && bytes[1] === 0x8b)) throw new Error(DAMAGED);
  const parser = new Parser({ strict: true, brotli: false, zstd: false });
  parser.on('error', () => (isDamaged = true));
  parser.on('nullBlock', () => (hasEnded = true));
  parser.on('entry', (entry) => {
    const { path, type, size, linkpath = '' } = entry;
    const name = path.includes('\uFFFD') ? legacyName(path, bytes.subarray(0, at + BLOCK)) : path;
    const data = bytes.subarray(at + BLOCK, at + BLOCK + size);
    const read = (length?: number) =>
      data.length === size ? data.subarray(0, length) : refuseItem(CUT_OFF);
    const link = { size: 0, read: () => refuseItem("it's a link, so ask for the file") };
    const content = type.endsWith('File')
      ? { size, read }
      : (type === 'Link' && entries.get(linkpath)) || link;
    entries.set(name, { ...content, name: type === 'Directory' ? `${name}/` : name });
    hasEnded = false;
    entry.resume();
  });
  // Block by block, so that `at` is where an entry's header is.
  for (; at < bytes.length; at += BLOCK) {
    parser.write(bytes.subarray(at, at + BLOCK));
    if (isDamaged) break;
  }
  if (entries.size === 0 && !hasEnded) throw new Error(DAMAGED);
  const trouble = isDamaged ? DAMAGED : hasEnded ? undefined : CUT_OFF;
  return { entries: [...entries.values()], trouble };
}

/**
 * Decodes a name that isn't UTF-8 from the raw header, which is the last block of `before`. The tar parser reads all
 * names as UTF-8, which would make Müller and Möller the same.
 */
function legacyName(path: string, before: Buffer): string {
  const field = (from: number, to?: number) =>
    before.subarray(from, to).toString('latin1').split('\0')[0];
  const [name, prefix] = [field(-BLOCK, 100 - BLOCK), field(345 - BLOCK, 500 - BLOCK)];
  // The block before has a long name of GNU's, or the records of pax.
  const long = field(-2 * BLOCK, -BLOCK) ?? '';
  const raw = [name, `${prefix}/${name}`, long, /^\d+ path=(.*)$/m.exec(long)?.[1]]
    .map((each) => Buffer.from(each ?? '', 'latin1'))
    .find((each) => each.toString() === path);
  if (raw === undefined) throw new Error(DAMAGED);
  return decodeWestern(raw);
}

const CUT_OFF = "it's cut off, so ask for it again";
/** A tar file consists of blocks of so many bytes, and ends with empty ones. */
const BLOCK = 512;
