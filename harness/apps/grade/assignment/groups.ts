// Reads an assignment's `groups.csv`, whose rows have a student and their group. Canvas's gradebook doesn't have the
// groups, and each new export would wipe a column that the lecturer had added.
import { UserError } from '../../../base/user-error.js';
import { roleOf } from '../roster/roster-columns.ts';
import { type Roster, type Student, studentIn } from '../roster/roster.ts';
import { peopleCalled } from '../roster/typed-names.ts';
import { REMARKS } from '../run-job.ts';
import { findHeader, lineError, rowsIn } from '../sheet.ts';

/** The class list with these groups, which hand in together. @throws UserError if a row is wrong */
export function withGroups(roster: Roster | undefined, file: string): Roster {
  if (roster === undefined)
    throw new UserError(
      `${file} needs the class list.`,
      'save list.csv beside it, and run this again',
    );
  const groups = new Map<Student, string>();
  const strangers: { line: number; name: string }[] = [];
  const rows = rowsIn(file);
  const header = findHeader(rows, countTitles);
  const titles = header?.cells ?? ['name', 'group'];
  if (header && titles.filter((title) => roleOf(title) === 'group').length > 1)
    throw lineError(file, header.line, 'two columns could be the group, so rename one');
  for (const row of rows.filter(({ cells }) => countTitles(cells) === 0)) {
    const wrong = (why: string) => lineError(file, row.line, why);
    const { name, group, aliases } = studentIn(row, titles, undefined);
    const student = findStudent(name, aliases, roster, wrong);
    // That's a heading, because a sorted sheet may also have students above its header.
    if (!student && row.line < (header?.line ?? 0)) continue;
    if (!name || !group || row.cells.slice(titles.length).some(Boolean))
      throw wrong(
        header ? NEEDS_BOTH : `${NEEDS_BOTH}, unless a header has 'name' and 'group' above them`,
      );
    if (!student) strangers.push({ line: row.line, name });
    else if (groups.has(student)) throw wrong(`${student.name} is in a group already`);
    else groups.set(student, group);
  }
  // A name that fits nobody is that of somebody who has left, unless it may be a slip for a student without a group.
  const loner = roster.students.find((each) => !groups.has(each));
  for (const { line, name } of strangers) {
    if (loner)
      throw lineError(
        file,
        line,
        `'${name}' is no student of ${roster.file}, so correct it, or delete the row if they've left`,
      );
    REMARKS.say(
      `Line ${line} of ${file} doesn't count, because '${name}' isn't in ${roster.file}.`,
    );
  }
  const students = roster.students.map((each) => ({ ...each, group: groups.get(each) ?? '' }));
  return { ...roster, students, teams: { file, list: roster } };
}

/** The known titles in a row, if it has one for the group and one more. */
function countTitles(cells: readonly string[]): number {
  const roles = cells.flatMap((cell) => roleOf(cell) ?? []);
  return roles.includes('group') && roles.some((role) => role !== 'group') ? roles.length : 0;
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
