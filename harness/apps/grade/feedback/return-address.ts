// Canvas and Moodle can import a ZIP of feedback, and tell by each file's name which student gets it. This file derives
// that name from the names that the platform gave to the student's uploads. return-zip.ts writes the ZIP.
// The names follow Canvas's `infer_comment_context_from_filename` and Moodle's `is_valid_filename_for_import`. Only a
// later Moodle than this one knows a group's id, in `get_participant_mapping`.
// https://github.com/instructure/canvas-lms/blob/026bcd1acdb56fe1990e5373732e562a1bba4910/app/models/abstract_assignment.rb
// https://github.com/moodle/moodle/blob/0203d8f26027201de1d7d1ec8d8aa3cdcc4f5d5d/mod/assign/feedback/file/importziplib.php
import type { Way } from '../hand-ins/left-out.ts';
import { accountOf, uploadNamed } from '../hand-ins/platforms.ts';
import type { Roster } from '../roster/roster.ts';

/** Where somebody's page has to be in a ZIP, so that a platform's importer gives it to them. */
export interface ReturnAddress {
  readonly platform: keyof typeof ZIP_NAMES;
  readonly path: string;
  /** Whether the path has the id of a group in Moodle, and not that of one member. */
  readonly hasGroupId?: true;
}

export const ZIP_NAMES = { Canvas: 'feedback-for-canvas.zip', Moodle: 'feedback-for-moodle.zip' };

/**
 * The place of one person's page in the ZIP. Undefined if the importer would skip the page, or might give it to
 * somebody else.
 *
 * @param ways The paths to all files of that person
 * @param accounts The accounts (see `accountOf`) that are believed to come from a platform
 */
export function returnAddressOf(
  ways: readonly Way[],
  accounts: ReadonlySet<string>,
  group: string | undefined,
  roster?: Roster,
): ReturnAddress | undefined {
  const uploads = ways.flatMap(([, ...names]) => {
    const whole = names.find(uploadNamed)?.normalize('NFC') ?? '';
    const upload = uploadNamed(whole);
    return upload && accounts.has(accountOf(upload)) ? [{ ...upload, whole }] : [];
  });
  // Canvas only takes the id of a file in the latest submission.
  const [latest] = uploads.toSorted((a, b) => b.serial - a.serial);
  if (latest === undefined || new Set(uploads.map(accountOf)).size > 1) return undefined;
  const { platform, name, id, file, whole } = latest;
  if (platform === 'Canvas' && file !== '') {
    // Canvas shows the feedback under the submitted file's name, so a ZIP has to be answered with a ZIP.
    const ending = /\.zip$/i.test(file) ? 'zip' : 'html';
    return { platform, path: `${whole.slice(0, -file.length)}feedback.${ending}` };
  }
  if (platform !== 'Moodle' || id === '') return undefined;
  // Older downloads have a folder for each member, named after the group and the member.
  const hasGroupId = group !== undefined && !name.startsWith(`${group}-`);
  // An older importer takes a group's id for a student's, so the worksheet has to show that no student has this one.
  if (hasGroupId && (roster?.platform !== 'Moodle' || roster.students.some((it) => it.id === id)))
    return undefined;
  // The id has to follow the first underscore. Moodle before 4.1 needs the last one.
  return {
    platform,
    path: `${name.replaceAll('_', ' ')}_${id}_assignsubmission_file_/feedback.html`,
    ...(hasGroupId && { hasGroupId }),
  };
}

/** The instructor's page in a folder of feedback. */
export const CLASS_PAGE = 'class.html';
