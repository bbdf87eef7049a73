// Reads an assignment's `groups.csv`, whose rows have a student and their group. Canvas's gradebook doesn't have the
// groups, and each new export would wipe a column that the lecturer had added.
import { UserError } from '../../../base/user-error.js';
import { roleOf } from '../roster/roster-columns.ts';
import type { Roster, Student } from '../roster/roster.ts';
import { peopleCalled } from '../roster/typed-names.ts';
import { REMARKS } from '../run-job.ts';
import { lineError, rowsIn } from '../sheet.ts';

/** The class list with these groups, which hand in together. @throws UserError if a row is wrong */
export function withGroups(roster: Roster | undefined, file: string): Roster {
  if (roster === undefined)
    throw new UserError(
      `${file} needs the class list.`,
      'save list.csv beside it, and run this again',
    );
  const groups = new Map<Student, string>();
  const strangers: { line: number; name: string }[] = [];
  for (const { line, cells } of rowsIn(file)) {
    const [name = '', group = '', ...more] = cells;
    if (roleOf(name) && roleOf(group) === 'group') continue;
    if (!name || !group || more.some(Boolean))
      throw lineError(file, line, 'a row needs a student and then their group, as in 101,Red');
    const [student, namesake] = peopleCalled(name, roster.students);
    if (namesake)
      throw lineError(file, line, `'${name}' fits several students, so write the id instead`);
    if (!student) strangers.push({ line, name });
    else if (groups.has(student))
      throw lineError(file, line, `${student.name} is in a group already`);
    else groups.set(student, group);
  }
  // A name that fits nobody is that of somebody who has left, unless it may be a slip for a student without a group.
  const loner = roster.students.find((each) => !groups.has(each));
  for (const { line, name } of strangers) {
    if (loner)
      throw lineError(
        file,
        line,
        `its first cell, '${name}', is no student of ${roster.file}, so correct it, or delete the row if they've left`,
      );
    REMARKS.say(
      `Line ${line} of ${file} doesn't count, because '${name}' isn't in ${roster.file}.`,
    );
  }
  const students = roster.students.map((each) => ({ ...each, group: groups.get(each) ?? '' }));
  return { ...roster, students, teams: { file, list: roster } };
}
