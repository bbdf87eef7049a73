// Reads an assignment's `groups.csv`, whose rows have a student and their group. Canvas's gradebook doesn't have the
// groups, and each new export would wipe a column that the lecturer had added.
import { UserError } from '../../../base/user-error.js';
import { roleOf } from '../roster/roster-columns.ts';
import type { Roster, Student } from '../roster/roster.ts';
import { peopleCalled } from '../roster/typed-names.ts';
import { lineError, rowsIn } from '../sheet.ts';

/** The class list with these groups, which hand in together. @throws UserError if a row is wrong */
export function withGroups(roster: Roster | undefined, file: string): Roster {
  if (roster === undefined)
    throw new UserError(
      `${file} needs the class list.`,
      'save list.csv beside it, and run this again',
    );
  const groups = new Map<Student, string>();
  for (const { line, cells } of rowsIn(file)) {
    const [name = '', group = '', ...more] = cells;
    if (roleOf(name) && roleOf(group) === 'group') continue;
    const [student, namesake] = peopleCalled(name, roster.students);
    if (!student || namesake || !group || more.some(Boolean))
      throw lineError(
        file,
        line,
        `a row needs one student of ${roster.file} and then their group, as in 101,Red`,
      );
    if (groups.has(student)) throw lineError(file, line, `${student.name} is in a group already`);
    groups.set(student, group);
  }
  const students = roster.students.map((each) => ({ ...each, group: groups.get(each) ?? '' }));
  return { ...roster, students, teams: { file, list: roster } };
}
