// Ties each row of `marks.csv` to one version of one student's code, by its key.
import { type Exercise, matchExercises, numberOf } from '../../../workspace/exercises/catalog.ts';
import type { FoundClass } from '../marks/decisions.ts';
import { questionKey, type QuestionSubject } from '../questions/answers.ts';
import { type NamedPerson, peopleCalled } from '../roster/typed-names.ts';
import { lineError } from '../sheet.ts';
import { isOutdated, type MarksRow, type MarksTable } from './marks-table.ts';

/** The version of an exercise that a student has handed in now. Having nothing is a version too. */
export interface CurrentVersion {
  readonly person: NamedPerson;
  readonly exercise: Exercise;
  /** The part of the key that all versions of this student's exercise have. */
  readonly workKey: string;
  /** The part that stands for the files. A group's members have the same. */
  readonly filesKey: string;
  readonly key: string;
  readonly subject: QuestionSubject;
}

/** In the order of the class list. A hand-in that fits nobody on that list has none. */
export function listCurrentVersions({
  people,
  asked,
}: Pick<FoundClass, 'people' | 'asked'>): readonly CurrentVersion[] {
  const listed = people.filter(({ aliases }) => aliases);
  return (listed.length > 0 ? listed : people).flatMap((person) =>
    [...asked].flatMap(([filesKey, subject]) => {
      const { exercise } = subject;
      if (!exercise || !subject.people.some(({ checkout }) => checkout === person.checkout))
        return [];
      const workKey = questionKey([person.id ?? person.name, exercise.id]);
      return { person, exercise, workKey, filesKey, key: `${workKey}-${filesKey}`, subject };
    }),
  );
}

/** Whether a row asks whose a hand-in is, or anything else that isn't about one version of a student's exercise. */
export function isOwnerRow({ key }: MarksRow): boolean {
  return key !== '' && !key.includes('-');
}

/** The key of the question that a letter in this row answers. */
export function filesKeyOf({ key }: MarksRow): string {
  return key.split('-').at(-1) ?? '';
}

/**
 * The table's rows, each with its key. A row that the lecturer has added gets that of the version which the table showed.
 *
 * @throws UserError if a filled row doesn't fit its key, or was typed for nobody in this assignment
 */
export function keyedRows(
  { file, rows }: MarksTable,
  versions: readonly CurrentVersion[],
): readonly MarksRow[] {
  const people = [...new Set(versions.map(({ person }) => person))];
  return rows.map((row) => {
    if (!row.isFilled || isOwnerRow(row)) return row;
    const wrong = (why: string) => lineError(file, row.line, why);
    const called = peopleCalled(row.person, people);
    const isNamed = ({ exercise }: CurrentVersion) =>
      row.exercise !== '' && matchExercises(row.exercise, [exercise]).length > 0;
    const [version, another] = versions.filter((it) =>
      row.key ? row.key.startsWith(it.workKey) : called.includes(it.person) && isNamed(it),
    );
    if (version === undefined) {
      if (!row.key)
        throw wrong(
          `this assignment has no exercise '${row.exercise}' of '${row.person}', so check assignment.txt and list.csv, or delete the row`,
        );
      // The student or the exercise has left, unless the row may be meant for somebody who has no other one.
      const meant = versions.find(
        (it) =>
          called.includes(it.person) &&
          isNamed(it) &&
          !rows.some(({ key }) => key.startsWith(it.workKey)),
      );
      if (meant === undefined) return row;
      throw wrong(
        `it names ${row.person}, but its key was made for another id, so empty the key if the row should count, or else delete the row`,
      );
    }
    if (another)
      throw wrong(`'${row.person}' could be ${version.person.name} or ${another.person.name}`);
    // A name that fits nobody may have changed, or have lost letters in a spreadsheet.
    if (!isNamed(version) || (called.length > 0 && !called.includes(version.person)))
      throw wrong(
        `it names ${row.person} and ${row.exercise}, but its key is that of ${version.person.name} and ${numberOf(version.exercise)}`,
      );
    if (row.key) return row;
    if (row.tests && !row.mark)
      throw wrong(`your ${row.tests} stands under 'tests', where it wouldn't count`);
    const shown = rows.findLast((it) => it.key.startsWith(version.workKey) && !isOutdated(it));
    return { ...row, key: shown?.key ?? version.key };
  });
}
