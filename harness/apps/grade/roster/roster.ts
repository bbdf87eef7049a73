// Reads the class list of `npm run grade -- --roster`: a CSV export of Canvas, Moodle or GitHub Classroom, a table that
// the instructor has made, or just a name on each line. The column titles tell which of those it is.
import { UserError } from '../../../base/user-error.js';
import { plural } from '../../../engine/text/plural.ts';
import { findHeader, lineError, rowsIn, type SavedRow, type SheetRow } from '../sheet.ts';
import { type ColumnRole, indexOfTitle, roleOf } from './roster-columns.ts';

/** A class list. */
export interface Roster {
  /** As it was typed. */
  readonly file: string;
  /** Whose export it is. Of Moodle's, only the grading worksheet has the ids that are in the names of files. */
  readonly platform: 'Canvas' | 'Moodle' | 'GitHub' | undefined;
  readonly titles: readonly string[];
  /** The cells of Canvas's row "Points Possible". */
  readonly pointsPossible: readonly string[] | undefined;
  readonly students: readonly Student[];
  /**
   * Set if the groups come from a file of their own, so that any member's hand-in counts for their whole group.
   * Otherwise a group may only be a tutorial. `list` is the class list with its own groups.
   */
  readonly teams?: { readonly file: string; readonly list: Roster };
  /** The ids of the students whose work an earlier run has graded. Whoever is missing in `students` has left the course. */
  readonly formerIds?: ReadonlySet<string>;
  /** The id of the account behind Canvas's "Student View", which isn't among the `students`. */
  readonly testStudentId?: string | undefined;
  /** The rows above the header, and those with sums. */
  readonly skipped: readonly SheetRow[];
}

export interface Student extends SavedRow {
  readonly name: string;
  /** `id` and `group` are empty if the list doesn't have them. */
  readonly id: string;
  readonly group: string;
  /** What else they may be called in a file's name: logins and student numbers. */
  readonly aliases: readonly string[];
  readonly isLate: boolean;
  /** Moodle's download also has the files of those who never pressed Submit. */
  readonly isDraft: boolean;
  /** Whether Moodle says that they've submitted, and has no mark for them yet. */
  readonly awaitsMark?: boolean;
}

/** @throws UserError if it has nobody, no column of names, somebody twice, or is ambiguous */
export function readRoster(file: string): Roster {
  const wrong = (line: number, why: string) => lineError(file, line, why, NEXT);
  const all = rowsIn(file, NEXT).map((row) => ({ ...row, cells: row.cells.map(tidied) }));
  const header = findHeader(all, countTitles);
  const titles = header?.cells ?? [];
  const platform = platformOf(titles);
  if (!platform && isTranslatedWorksheet(all))
    throw new UserError(
      `${file} is Moodle's worksheet in another language than English, so we can't tell who was late, or make an upload that Moodle accepts.`,
      'switch your language in Moodle to English, download the worksheet again, and keep English for the import. To go without an upload, keep only the columns of names and ids',
    );
  const points = all.find(({ cells }) => indexOfTitle(cells, 'Points Possible') >= 0);
  const headings = header ? headingsAbove(header, all, platform) : [];
  const skipped = all.filter((row) => row !== points && (headings.includes(row) || isSum(row)));
  // Two lists that were pasted together have two headers.
  const isHeader = ({ cells }: SheetRow) => header && cells.join() === titles.join();
  const rows = all.filter((row) => !isHeader(row) && !skipped.includes(row));
  for (const role of ['name', 'first name', 'last name', 'id'] as const) {
    const [one, other] = titles.filter((title) => roleOf(title) === role);
    if (header && other)
      throw wrong(header.line, `both '${one}' and '${other}' could be the ${role}, so rename one`);
  }
  if (points && platform !== 'Canvas')
    throw wrong(
      points.line,
      "this row is Canvas's, whose list needs the columns Student, ID and Section",
    );
  const students = new Map<string, Student>();
  let testStudentId: string | undefined;
  for (const row of rows) {
    const isPlain = titles.filter(Boolean).length < 2;
    if (isPlain && row.cells.filter(Boolean).length > 2)
      throw wrong(row.line, "a table needs a header, with 'name' above the names");
    if (!isPlain && row.cells.slice(titles.length).some(Boolean))
      throw wrong(row.line, 'it has too many cells (a name with a comma needs quotes)');
    const student = isPlain ? plainStudent(row) : studentIn(row, titles, platform);
    // Below its header, Canvas has rows about the assignments.
    if (platform === 'Canvas' && (row === points || student.name === '')) continue;
    if (platform === 'Canvas' && isTestStudent(student, titles)) {
      testStudentId = student.id;
      continue;
    }
    if (student.name === '') throw wrong(row.line, 'it has no name');
    const slip = findSlip(student, platform);
    if (slip) throw wrong(row.line, slip);
    if (/\?[?\p{L}]/u.test(student.name))
      throw wrong(
        row.line,
        `a spreadsheet has put a ? in place of a letter of '${student.name}', so export the list again`,
      );
    if (/^\d[.,]\d+E\+\d+$/i.test(student.id))
      throw wrong(
        row.line,
        `a spreadsheet has rounded the id to ${student.id}, so format that column as text`,
      );
    const key = student.id || student.name;
    const twin = students.get(key);
    if (twin)
      throw wrong(
        row.line,
        `'${key}' is in line ${twin.line} too, so give each an id of their own`,
      );
    students.set(key, student);
  }
  if (students.size === 0) throw new UserError(`${file} lists nobody.`, NEXT);
  return {
    file,
    platform,
    titles,
    pointsPossible: points?.cells,
    students: [...students.values()],
    testStudentId,
    skipped,
  };
}

/** Sentences that say how the list was read. A platform's columns are always the same, so only a plain list's are named. */
export function describeRoster({ file, platform, titles, students, skipped }: Roster): string {
  const used = titles.filter(roleOf).map((title) => `'${title}' (${roleOf(title)})`);
  const columns =
    used.length > 0
      ? `Recognised columns: ${used.join(', ')}.`
      : `It has no header such as 'name', so '${students[0]?.name}' is the first student.`;
  const count = plural(students.length, 'student');
  return [
    `${file} is ${platform ? `${platform}'s` : 'a plain'} list, with ${count}.`,
    ...(platform ? [] : [columns]),
    ...skipped.map(({ line, cells }) => `Line ${line} ('${cells.find(Boolean)}') is skipped.`),
  ].join(' ');
}

/** The known titles in a row, if one of them says who the students are. */
function countTitles(cells: readonly string[]): number {
  return cells.some((cell) => NAMING.has(roleOf(cell))) ? cells.filter(roleOf).length : 0;
}

/** Sorting a whole sheet moves students above the header too. Their ids look like those of the others. */
function headingsAbove(
  header: SavedRow,
  all: readonly SavedRow[],
  platform: Roster['platform'],
): readonly SavedRow[] {
  // A platform's ids differ in length.
  const shapes = all.map((row) =>
    studentIn(row, header.cells, platform).id.replaceAll(platform ? /\d+/g : /\d/g, '0'),
  );
  const isStudent = (row: SavedRow, at: number) =>
    row.cells.filter(Boolean).length > 1 &&
    shapes.some((shape, other) => other !== at && shape === shapes[at] && shape.includes('0'));
  return all.filter((row, at) => row.line < header.line && !isStudent(row, at));
}

/** Why a row's cells can't be what their titles say. Undefined if they can. */
function findSlip({ name, id }: Student, platform: Roster['platform']): string | undefined {
  // What students call themselves on a platform is up to them.
  if (!platform && /[|;]/.test(name))
    return `'${name}' seems to be several cells, so put commas between the cells of every line`;
  if (platform === 'Canvas' && /^\D+$/.test(id))
    return `'${id}' is none of Canvas's ids (a name with a comma needs quotes)`;
  if (/^\d+$/.test(name) && /^\D+ \D+$/.test(id))
    return `the name '${name}' and the id '${id}' seem to be swapped`;
  return undefined;
}

/**
 * Moodle translates every title, but in any language, each row begins with a word such as "Participant" and a number,
 * and a column such as "Last modified (grade)" has a date or a dash.
 */
function isTranslatedWorksheet([header, ...rows]: readonly SheetRow[]): boolean {
  if (!header || rows.length === 0 || indexOfTitle(header.cells, 'Identifier') >= 0) return false;
  const words = new Set(rows.map(({ cells }) => /^(\D{2,})\d+$/.exec(cells[0] ?? '')?.[1]));
  const isModified = (title: string, at: number) =>
    /[(（]\D+[)）]$/.test(title) &&
    rows.every(({ cells }) => /-$|\d{4}\D.*\d[:.]\d\d/.test(cells[at] ?? ''));
  return words.size === 1 && !words.has(undefined) && header.cells.some(isModified);
}

/** Canvas lists the account with which teachers try out their course. A person of that name would have a student number. */
function isTestStudent({ name, cells }: Student, titles: readonly string[]): boolean {
  return /^(Student, Test|Test Student)$/.test(name) && !cells[indexOfTitle(titles, 'SIS User ID')];
}

/** A word such as "Total", with nothing but numbers beside it, or a number of students. */
export function isSum({ cells }: SheetRow): boolean {
  return /^\P{L}*(?:(?:grand )?totals?|sum|average|summe|gesamt)\P{L}*(?:\d students?\s*)?$/iu.test(
    cells.join(' '),
  );
}

/** Pasted text has no-break and zero-width spaces. */
function tidied(cell: string): string {
  return cell.normalize('NFC').replaceAll('\u200B', '').replaceAll(/\s+/g, ' ').trim();
}

/** A spreadsheet may save the id 1001 as `1001.0`, `1,001` or `="1001"`. */
function idIn(cell: string): string {
  const id = cell.replace(/^="(.*)"$/, '$1');
  const whole = /^(\d+|\d{1,3}(?:[,. ']\d{3})+)(?:[.,]00?)?$/.exec(id)?.[1];
  return whole?.replaceAll(/\D/g, '') ?? id;
}

function platformOf(titles: readonly string[]): Roster['platform'] {
  const has = (title: string) => indexOfTitle(titles, title) >= 0;
  if (has('github_username')) return 'GitHub';
  if (has('Identifier') && has('Grade')) return 'Moodle';
  // "Last name, ID, Section" is a typed list, whose ids aren't Canvas's.
  const isCanvas = has('Student') || titles.some((title) => /^lastname$/i.test(title));
  return isCanvas && has('ID') && has('Section') ? 'Canvas' : undefined;
}

/**
 * Reads a line of a list without columns: `Ada Lee`, `Lee, Ada` or `Ada Lee, 20231001`. In `1. Ada Lee` or
 * `Ada Lee <ada@example.org>`, each part is an alias, so that a hand-in needn't be named after the whole line.
 */
function plainStudent(row: SavedRow): Student {
  const cells = row.cells.filter(Boolean).map(idIn);
  const id = (cells.length > 1 && cells.findLast((cell) => /[\d@]/.test(cell))) || '';
  const name = cells.filter((cell) => cell !== id).join(', ');
  const [, bare = name, ...more] =
    /^(?:\d+[.)] )?(\D+?)(?: [(<]?(\w*\d{3,}|\S+@[^\s)>]+)[)>]?)?$/.exec(name) ?? [];
  const aliases = [id, ...[bare, ...more].filter((it) => it && it !== name)];
  return { ...row, name, id, group: '', aliases, isLate: false, isDraft: false };
}

/** Reads a row of a table whose header has these titles. */
export function studentIn(
  row: SavedRow,
  titles: readonly string[],
  platform: Roster['platform'],
): Student {
  const under = (...roles: readonly ColumnRole[]) =>
    roles.flatMap((role) => row.cells.filter((it, i) => it && roleOf(titles[i] ?? '') === role));
  const ids = under(...ID_COLUMNS[platform ?? 'plain']);
  const id = idIn(ids[0] ?? '');
  const [fullName] = platform === 'GitHub' ? under('identifier') : under('name');
  const [lastName] = under('last name', 'name');
  const [firstName] = under('first name', 'name').filter((it) => it !== lastName);
  const hasParts = firstName !== undefined && lastName !== undefined;
  const hasMark = /\d/.test(row.cells[indexOfTitle(titles, 'Grade')] ?? '');
  return {
    ...row,
    name: hasParts ? `${firstName} ${lastName}` : (fullName ?? lastName ?? firstName ?? id),
    // Moodle writes "Participant 101".
    id: platform === 'Moodle' ? id.replace(/^\D+/, '') : id,
    group: under('group')[0] ?? '',
    aliases: [id, ...under('number or login').map(idIn)],
    isLate: under('status').some((status) => /(?<!\bnot )\blate\b/i.test(status)),
    isDraft: under('status').some((status) => /^draft\b/i.test(status)),
    awaitsMark:
      platform === 'Moodle' && !hasMark && under('status').some((it) => /^submitted\b/i.test(it)),
  };
}

/** An importer only knows its platform's own ids, and would take a student number for somebody else's. */
const ID_COLUMNS = {
  Canvas: ['id'],
  Moodle: ['identifier'],
  GitHub: ['GitHub login'],
  plain: ['id', 'identifier', 'number or login'],
} as const;
const NAMING = new Set<ColumnRole | undefined>(['name', 'last name', 'identifier', 'GitHub login']);
const NEXT = 'mend that list (name, id, group), and run this again';
