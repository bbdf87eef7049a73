// Reads an assignment's `groups.csv`, whose rows have a student and their group. Canvas's gradebook doesn't have the
// groups, and each new export would wipe a column that the lecturer had added.
import { UserError } from '../../../base/user-error.js';
import { indexOfTitle, roleOf } from '../roster/roster-columns.ts';
import { groupKeyOf } from '../roster/roster-index.ts';
import { isSum, type Roster, type Student, studentIn } from '../roster/roster.ts';
import { peopleCalled } from '../roster/typed-names.ts';
import { REMARKS } from '../run-job.ts';
import { findHeader, lineError, rowsIn, type SheetRow } from '../sheet.ts';

/** What a row says about its student. `group` is empty if they work alone. */
interface Membership {
  readonly line: number;
  readonly group: string;
}

/** The class list with these groups, which hand in together. @throws UserError if a row is wrong */
export function withGroups(roster: Roster | undefined, file: string): Roster {
  if (roster === undefined)
    throw new UserError(
      `${file} needs the class list.`,
      'save list.csv beside it, and run this again',
    );
  const listed = new Map<Student, Membership>();
  const strangers: { line: number; name: string }[] = [];
  const rows = rowsIn(file);
  const header = findHeader(rows, countTitles);
  const titles = header?.cells ?? ['name', 'group'];
  const isFromCanvas = indexOfTitle(titles, 'canvas_group_id') >= 0;
  if (header) checkHeader(file, header);
  for (const row of rows.filter(({ cells }) => countTitles(cells) === 0)) {
    const wrong = (why: string) => lineError(file, row.line, why);
    const { name, group, aliases } = studentIn(row, titles, undefined);
    const student = findStudent(name, aliases, roster, wrong);
    // That's a heading, because a sorted sheet may also have students above its header.
    if (!student && (row.line < (header?.line ?? 0) || isSum(row))) continue;
    // Somebody who has left, and had no group, changes nothing.
    if (!student && !group && isFromCanvas) continue;
    if (!name || !(student || group) || row.cells.slice(titles.length).some(Boolean))
      throw wrong(header ? NEEDS_BOTH : `${NEEDS_BOTH}, unless ${HEADER}`);
    if (DITTO.test(group)) throw wrong(`write the group's name in place of ${group}`);
    const earlier = student && listed.get(student);
    if (earlier && earlier.group !== group)
      throw wrong(`${student.name} is in line ${earlier.line} too, so delete one of the two`);
    if (student) listed.set(student, { line: row.line, group });
    else strangers.push({ line: row.line, name });
  }
  // A name that fits nobody is that of somebody who has left, unless it may be a slip for a student without a row.
  const unlisted = roster.students.filter((each) => !listed.has(each));
  for (const { line, name } of strangers) {
    const mayBeHeader = !header && line === rows[0]?.line;
    const remedy = mayBeHeader
      ? `, and a row begins with its student unless ${HEADER}`
      : ", so correct it, or delete the row if they've left";
    if (unlisted.length > 0)
      throw lineError(file, line, `'${name}' is no student of ${roster.file}${remedy}`);
    REMARKS.say(
      `Line ${line} of ${file} doesn't count, because '${name}' isn't in ${roster.file}.`,
    );
  }
  if (!isFromCanvas) checkLayout(file, [...listed.values()], unlisted);
  const students = roster.students.map((each) => {
    const { group = '' } = listed.get(each) ?? {};
    return { ...each, group: isFromCanvas || !NO_GROUP.test(group) ? group : '' };
  });
  return { ...roster, students, teams: { file, list: roster } };
}

/** The known titles in a row, if it has one for the group and one more. */
function countTitles(cells: readonly string[]): number {
  const roles = cells.flatMap((cell) => roleOf(cell) ?? []);
  return roles.includes('group') && roles.some((role) => role !== 'group') ? roles.length : 0;
}

function checkHeader(file: string, { line, cells }: SheetRow): void {
  if (cells.filter((title) => roleOf(title) === 'group').length > 1)
    throw lineError(file, line, 'two columns could be the group, so rename one');
  const twice = cells.find((title, at) => roleOf(title) && indexOfTitle(cells, title) < at);
  if (twice) throw lineError(file, line, `two columns are called '${twice}', but ${ONE_EACH}`);
}

/**
 * Two usual layouts would be read as groups of one: a row for each pair of students, and merged cells, which a
 * spreadsheet saves with the group's name in only the first of its rows.
 */
function checkLayout(
  file: string,
  rows: readonly Membership[],
  unlisted: readonly Student[],
): void {
  const named = rows.filter(({ group }) => !NO_GROUP.test(group));
  const [first] = named;
  if (!first || new Set(named.map(({ group }) => groupKeyOf(group))).size < named.length) return;
  if (named.every(({ group }) => peopleCalled(group, unlisted).length > 0))
    throw lineError(file, first.line, `'${first.group}' is a student, but ${ONE_EACH}`);
  const empty = rows.find(({ group, line }) => !group && line > first.line);
  if (empty)
    throw lineError(
      file,
      empty.line,
      "no group has a second member, so write the group's name in each member's row, or 'none' for somebody who works alone",
    );
}

/** The student whom a row means. An id tells namesakes apart, but it mustn't contradict the name. */
function findStudent(
  name: string,
  ids: readonly string[],
  { students }: Roster,
  wrong: (why: string) => Error,
): Student | undefined {
  const [first = [], ...others] = [name, ...ids]
    .map((typed) => peopleCalled(typed, students))
    .filter((people) => people.length > 0);
  const [student, namesake] = first.filter((each) => others.every((it) => it.includes(each)));
  if (namesake) throw wrong(`'${name}' fits several students, so write the id instead`);
  if (first.length > 0 && !student) throw wrong(`the id beside '${name}' is another student's`);
  return student;
}

const NEEDS_BOTH = 'a row needs a student and their group, as in 101,Red';
const HEADER = "a header has 'name' and 'group' above them";
const ONE_EACH = "each member needs a row of their own with the group's name, as in Ada Lee,Red";
/** Those who have such a cell mustn't become one group, and get each other's marks. */
const NO_GROUP =
  /^[\s\p{P}]*(?:none|no(?: group| team)?|#?n\/?a|alone|solo|individual|unassigned|tb[ad]|keine)?[\s\p{P}]*$/iu;
const DITTO = /^(?:["“”„〃]+|''|ditto|dito|same)$/i;
