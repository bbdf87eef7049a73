import type { Way } from './left-out.ts';

// Parses the names that Canvas, Moodle and Blackboard give to students' uploads in a download of the whole class. Such
// a name says whose a file is, and sometimes when it was submitted. `PATTERNS` has an example of each format.

export interface Upload {
  readonly platform: 'Canvas' | 'Moodle' | 'Blackboard';
  /** The person or the group. Two people may have the same name, but not the same id as well. */
  readonly name: string;
  readonly id: string;
  /** What they called the file. Empty for a folder, and for the platform's own notes. */
  readonly file: string;
  /** When it was submitted, as digits. Only Blackboard says so. */
  readonly time: number;
  /** Canvas's id of the file, which grows with each upload. 0 on other platforms. */
  readonly serial: number;
  /** Whether it has a word that only the platform would write. */
  readonly isCertain: boolean;
  /** Only Canvas says so. */
  readonly isLate: boolean;
}

export function uploadNamed(fileName: string): Upload | undefined {
  for (const [platform, pattern] of PATTERNS) {
    const found = pattern.exec(fileName.normalize('NFC'))?.groups;
    if (found === undefined) continue;
    const { id = '', anonymous = '', name = anonymous, file = '', time = '', serial = 0 } = found;
    const prefix = fileName.normalize('NFC').slice(0, -file.length || undefined);
    const isCertain = CERTAIN.test(prefix);
    const isLate = platform === 'Canvas' && /^LATE_|_(LATE|late)_/.test(prefix);
    const digits = +time.replaceAll('-', '');
    return { platform, name, id, file, time: digits, serial: +serial, isCertain, isLate };
  }
  return undefined;
}

/**
 * The upload that a path leads through. The outermost name counts, because people choose the names inside their own
 * upload, and could take somebody else's.
 */
export function uploadOn([, ...names]: Way): Upload | undefined {
  return names.map(uploadNamed).find((each) => each !== undefined);
}

/**
 * Whether an upload came after the deadline. Undefined unless Canvas says so, or Blackboard's time and a deadline do.
 *
 * @param deadline as the digits of `time`
 */
export function isLateUpload(way: Way, deadline: number | undefined): boolean | undefined {
  const upload = uploadOn(way);
  if (upload?.platform === 'Canvas') return upload.isLate;
  return upload?.time && deadline ? upload.time > deadline : undefined;
}

/** A key that all uploads of one person or group share, even if their name has changed. Blackboard has only logins. */
export function accountOf({ platform, name, id }: Upload): string {
  return `${platform}/${platform === 'Blackboard' ? name : id || name}`;
}

const CERTAIN = /_(assignsubmission|attempt|LATE)_|^anon_/;
const PATTERNS = [
  // `Ada Lee_101_assignsubmission_file`, as a folder or before a file's name. Moodle's mod/assign/classes/downloader.php
  ['Moodle', /^(?<name>.+?)(?:_(?<id>\d+))?_assignsubmission_[a-z]+_?(?<file>.*)$/],
  // `Kata_alee_attempt_2026-05-07-14-30-00_x.ts`, and a receipt that ends in `.txt`. github.com/kwurst/bb-file-cleanup
  [
    'Blackboard',
    /^[^_]+_(?<name>.+?)_(?<id>\p{L}+)_(?<time>\d{4}(?:-\d\d){5})(?:_(?<file>.+)|\.txt)?$/u,
  ],
  // `leeada_LATE_101_9001_x.ts`, `anon_a1B2c_9001_x.ts` or `leeada_101_link.html`. Canvas's lib/content_zipper.rb
  [
    'Canvas',
    /^(?:(?:LATE_)?(?<anonymous>anon_[^\W_]+)|(?<name>\d*\p{L}[^\s\p{Lu}]*?)_(?:LATE_|late_)?(?<id>[1-9]\d*))_(?:(?<serial>[1-9]\d{2,})_(?<file>.+)|(?:text|link)\.html)$/u,
  ],
] as const;
