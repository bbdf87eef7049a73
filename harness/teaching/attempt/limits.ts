/**
 * The limits on what people bring: attempts, archives, links and requests to a room. Each is well above what real work
 * needs, and input past it is refused with the limit in the message. docs/limits.md lists them, and a test compares that
 * table with these numbers.
 */
export const LIMITS = {
  /** All files of an attempt together. The longest solution has a fiftieth of it. */
  attemptBytes: 1_000_000,
  /** The exercise's file and those that it imports. A project seldom needs more than five. */
  attemptFiles: 100,
  /** Levels of brackets. The parser runs out of stack at about 500, and later with other kinds of nesting. */
  nesting: 300,
  /** The unpacked text of a link, which is mostly an attempt. */
  linkBytes: 1_000_000,
  /** What's unpacked from one `my-kata.zip`. A hundred versions of every exercise take less than half of it. */
  downloadBytes: 100_000_000,
  /** What's unpacked or searched for one hand-in. A zipped checkout with its packages takes about 85 MB. */
  archiveBytes: 300_000_000,
  /** Files and folders in one person's ZIP. A checkout with its packages has about 10,000. */
  zipEntries: 200_000,
  /** Files and folders outside a ZIP's `node_modules`, `.git` and `harness`. These stay in memory, at about 4 kB each. */
  ownZipEntries: 50_000,
  /** Archives inside one hand-in. This stops an archive that contains itself. */
  innerArchives: 20,
  /** Source files in one hand-in that aren't the kata's. Each takes milliseconds to tell from an attempt. */
  sourceFiles: 5_000,
  /** A file of a hand-in that's copied for the instructor to read, such as a PDF. */
  documentBytes: 50_000_000,
  /** A class list, `marks.csv` or `groups.csv`. */
  tableBytes: 10_000_000,
  roomPeople: 500,
  /** It's enough for a pair's two names and their seat. */
  nameCharacters: 60,
  /** The JSON of all files that one person hands in to a room. */
  handInBytes: 4_000_000,
  /** Any other request to a room. */
  reportBytes: 128_000,
  /** From one address. It's this high because behind a tunnel, a whole room shares one address. */
  requestsPerTenSeconds: 3_000,
} as const;

/** A number of bytes for a message, such as `300 MB`. */
export function formatBytes(bytes: number): string {
  return bytes >= 1_000_000 ? `${bytes / 1_000_000} MB` : `${bytes / 1_000} kB`;
}
