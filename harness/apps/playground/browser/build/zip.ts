// Writes and reads small ZIP files in a browser. The offsets are those of the ZIP specification (PKWARE's APPNOTE.TXT).
// fflate's reader checks no checksum, so damaged code would replace a visitor's own, and zip.js would take the page
// over its limit of size.

export interface ZipFile {
  readonly name: string;
  readonly text: string;
  /** Stays in the archive's directory, so unpacking makes no file of it. */
  readonly comment: string;
}

export interface ZipFileEntry {
  readonly name: string;
  readonly comment: string;
  /** @throws if the entry is damaged, or has a password or a rare compression */
  read(): Promise<Uint8Array>;
}

/** A ZIP with these files, uncompressed. `date` is in local time, as unpacking programs expect. */
export function writeZip(files: readonly ZipFile[], date: Date): Blob {
  const time = (date.getHours() << 11) | (date.getMinutes() << 5) | (date.getSeconds() >> 1);
  const day = ((date.getFullYear() - 1980) << 9) | ((date.getMonth() + 1) << 5) | date.getDate();
  const encode = (text: string) => new TextEncoder().encode(text);
  let [body, directory] = [new Blob(), new Blob()];
  for (const file of files) {
    const [name, data, comment] = [encode(file.name), encode(file.text), encode(file.comment)];
    const header = [
      shorts(VERSION, UTF8_NAMES, STORED, time, day),
      longs(crc32(data), data.length, data.length),
      shorts(name.length, 0),
    ];
    const place = [shorts(comment.length, 0, 0), longs(FILE_MODE << 16, body.size)];
    const start = [longs(DIRECTORY_ENTRY), shorts(MADE_ON_UNIX | VERSION)];
    directory = new Blob([directory, ...start, ...header, ...place, name, comment]);
    body = new Blob([body, longs(FILE_HEADER), ...header, name, data]);
  }
  const counts = shorts(0, 0, files.length, files.length);
  const end = [longs(DIRECTORY_END), counts, longs(directory.size, body.size), shorts(0)];
  return new Blob([body, directory, ...end], { type: 'application/zip' });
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
    const commentAt = at + 46 + short(at + 28) + short(at + 30);
    next = commentAt + short(at + 32);
    const read = async () => {
      const local = long(at + 42);
      const start = local + 30 + short(local + 26) + short(local + 28);
      const packed = new Uint8Array(bytes, start, long(at + 20));
      const data = short(at + 10) === STORED ? packed : await inflate(packed);
      if (crc32(data) !== long(at + 16)) throw new Error('The checksum is wrong.');
      return data;
    };
    return { name: text(at + 46, short(at + 28)), comment: text(commentAt, short(at + 32)), read };
  });
}

async function inflate(packed: Uint8Array<ArrayBuffer>): Promise<Uint8Array> {
  const stream = new Blob([packed]).stream().pipeThrough(new DecompressionStream('deflate-raw'));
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
function shorts(...numbers: readonly number[]): Uint8Array<ArrayBuffer> {
  return Uint8Array.from(numbers.flatMap((each) => [each, each >>> 8]));
}

/** Numbers of four bytes each, the lowest byte first. */
function longs(...numbers: readonly number[]): Uint8Array<ArrayBuffer> {
  return shorts(...numbers.flatMap((each) => [each, each >>> 16]));
}

const FILE_HEADER = 0x04034b50;
const DIRECTORY_ENTRY = 0x02014b50;
const DIRECTORY_END = 0x06054b50;
const VERSION = 20;
const UTF8_NAMES = 0x800;
const STORED = 0;
/** An ordinary file that isn't executable, so that git sees no change of mode in a clone. */
const FILE_MODE = 0o100644;
const MADE_ON_UNIX = 0x300;
