// Writes and reads small ZIP files in a browser. The offsets are those of the ZIP specification (PKWARE's APPNOTE.TXT).
// fflate's reader checks no checksum, so damaged code would replace a visitor's own, and zip.js would take the page
// over its limit of size.

type Bytes = Uint8Array<ArrayBuffer>;

export interface ZipFile {
  readonly name: string;
  readonly text: string;
}

export interface ZipFileEntry {
  readonly name: string;
  /** @throws if the entry is damaged, or has a password or a rare compression */
  read(): Promise<Uint8Array>;
}

/** A ZIP with these files. `date` is in local time, as unpacking programs expect. */
export async function writeZip(files: readonly ZipFile[], date: Date): Promise<Blob> {
  const time = (date.getHours() << 11) | (date.getMinutes() << 5) | (date.getSeconds() >> 1);
  const day = ((date.getFullYear() - 1980) << 9) | ((date.getMonth() + 1) << 5) | date.getDate();
  const encode = (text: string) => new TextEncoder().encode(text);
  const [body, directory]: [Bytes[], Bytes[]] = [[], []];
  let offset = 0;
  for (const file of files) {
    const [name, data] = [encode(file.name), encode(file.text)];
    const packed = await pipe(data, new CompressionStream('deflate-raw'));
    const header = [
      shorts(VERSION, UTF8_NAMES, DEFLATED, time, day),
      longs(crc32(data), packed.length, data.length),
      shorts(name.length, 0),
    ];
    const place = [shorts(0, 0, 0), longs(FILE_MODE << 16, offset)];
    const start = [longs(DIRECTORY_ENTRY), shorts(MADE_ON_UNIX | VERSION)];
    const entry = [longs(FILE_HEADER), ...header, name, packed];
    directory.push(...start, ...header, ...place, name);
    body.push(...entry);
    offset += sumLengths(entry);
  }
  const counts = shorts(0, 0, files.length, files.length);
  const end = [longs(DIRECTORY_END), counts, longs(sumLengths(directory), offset), shorts(0)];
  return new Blob([...body, ...directory, ...end], { type: 'application/zip' });
}

function sumLengths(parts: readonly Bytes[]): number {
  return parts.reduce((sum, { length }) => sum + length, 0);
}

/** @throws if it isn't a ZIP, or its directory is damaged */
export function readZip(bytes: ArrayBuffer): readonly ZipFileEntry[] {
  const view = new DataView(bytes);
  const short = (at: number) => view.getUint16(at, true);
  const long = (at: number) => view.getUint32(at, true);
  const text = (at: number, length: number) =>
    new TextDecoder().decode(new Uint8Array(bytes, at, length));
  let end = bytes.byteLength - 22;
  while (long(end) !== DIRECTORY_END) end--;
  let next = long(end + 16);
  return Array.from({ length: short(end + 10) }, () => {
    const at = next;
    if (long(at) !== DIRECTORY_ENTRY) throw new Error('The directory is damaged.');
    next = at + 46 + short(at + 28) + short(at + 30) + short(at + 32);
    const read = async () => {
      const local = long(at + 42);
      const start = local + 30 + short(local + 26) + short(local + 28);
      const packed = new Uint8Array(bytes, start, long(at + 20));
      const data =
        short(at + 10) === STORED
          ? packed
          : await pipe(packed, new DecompressionStream('deflate-raw'));
      if (crc32(data) !== long(at + 16)) throw new Error('The checksum is wrong.');
      return data;
    };
    return { name: text(at + 46, short(at + 28)), read };
  });
}

async function pipe(bytes: Bytes, through: CompressionStream): Promise<Bytes> {
  const stream = new Response(bytes).body!.pipeThrough(through);
  return new Uint8Array(await new Response(stream).arrayBuffer());
}

function crc32(data: Uint8Array): number {
  let crc = -1;
  for (const byte of data) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  }
  return ~crc >>> 0;
}

/** Numbers of two bytes each, the lowest byte first. */
function shorts(...numbers: readonly number[]): Bytes {
  return Uint8Array.from(numbers.flatMap((each) => [each, each >>> 8]));
}

/** Numbers of four bytes each, the lowest byte first. */
function longs(...numbers: readonly number[]): Bytes {
  return shorts(...numbers.flatMap((each) => [each, each >>> 16]));
}

const FILE_HEADER = 0x04034b50;
const DIRECTORY_ENTRY = 0x02014b50;
const DIRECTORY_END = 0x06054b50;
const VERSION = 20;
const UTF8_NAMES = 0x800;
const [STORED, DEFLATED] = [0, 8];
/** An ordinary file that isn't executable, so that git sees no change of mode in a clone. */
const FILE_MODE = 0o100644;
const MADE_ON_UNIX = 0x300;
