// Works out the rows of `marks.csv` that say what the stored tables said. A stored decision only counts for the files
// that it was about. Otherwise it becomes a row about an earlier version, which makes `grade` ask again.
import { matchExercises, numberOf } from '../../../../workspace/exercises/catalog.ts';
import { digestCode } from '../../copies/digest.ts';
import { findHandIns } from '../../hand-ins/hand-ins.ts';
import { pointsIn } from '../../marks/decisions.ts';
import { findChosen, questionKey } from '../../questions/answers.ts';
import { applyAnswers, type CandidateChoice, choicesOf } from '../../questions/choices.ts';
import { type Candidate, changedCopies, folderOfCopies } from '../../questions/copies-to-mend.ts';
import { peopleCalled, withAliases } from '../../roster/typed-names.ts';
import type { OpenAssignment } from '../folder.ts';
import type { MarksTitle } from '../marks-table.ts';
import { BETWEEN_CANDIDATES } from '../table-decisions.ts';
import { type CurrentVersion, listCurrentVersions } from '../versions.ts';
import { missingFileError, type readCompanions } from './stored-files.ts';
import type { StoredRow, StoredTable } from './stored-table.ts';

export type TakenRow = Partial<Record<MarksTitle, string>> & { readonly key: string };

/**
 * Returns the rows, the instructor's mended files with the folders that they belong in, and what's left out.
 *
 * @throws UserError if an answer chooses a mended file that isn't there
 */
export async function takeOverRows(
  { job, settings, paths }: OpenAssignment,
  tables: readonly StoredTable[],
  companions: readonly ReturnType<typeof readCompanions>[],
) {
  const counted = settings.exercises.map(({ exercise }) => exercise);
  // The answers about owners decide whose hand-ins there are.
  const answers = new Map(job.decisions.answers);
  for (const { exercise, key, mark, candidates } of tables.flatMap(({ rows }) => rows)) {
    const chosen = exercise === '' && findChosen(mark, candidates);
    if (chosen) answers.set(key, chosen);
  }
  const { checkouts, found } = await findHandIns({
    ...job,
    decisions: { ...job.decisions, answers },
  });
  const people = withAliases(checkouts, job.roster);
  const { asked } = applyAnswers(checkouts, counted, new Map(), job.decisions);
  const choices = new Map(
    checkouts.flatMap((it) => choicesOf(it, counted, job.decisions)).map((it) => [it.key, it]),
  );
  const versions = listCurrentVersions({ people, asked }).map((version) => {
    const choice = choices.get(version.filesKey)!;
    return { ...version, choice, storedKeys: storedKeysOf(choice) };
  });

  /** The digest of the code that a correction without a key was about, if that was recorded. */
  const findDigest = ({ person, exercise }: CurrentVersion, mark: string) => {
    const work = `${person.name} ${exercise.id}`;
    const recorded = companions.flatMap(({ digests, uploads }) => [
      digests.get(`${work} ${pointsIn(mark, 100)}`) ?? digests.get(work),
      uploads
        .filter(({ student }) => student === (person.id || person.name))
        .flatMap(({ parts }) => parts)
        .findLast(({ id }) => id === exercise.id)?.digest,
    ]);
    return recorded.find((digest) => digest !== undefined);
  };

  const rows: TakenRow[] = [];
  const copies: { readonly folder: string; readonly file: Candidate }[] = [];
  const leftOut: string[] = [];
  /** By a student's exercise, the first table that corrects it. The settings list the latest table first. */
  const correctedIn = new Map<string, string>();
  /** By a student's exercise, the file that an answer has chosen. The questions file is the first table. */
  const chosenFiles = new Map<string, Candidate | undefined>();
  const takeOver = ({ file, scale, isOfQuestions }: StoredTable, row: StoredRow) => {
    const { place, person, mark, comment, key } = row;
    const leaveOut = (why: string) => void leftOut.push(`${place} isn't taken over: ${why}.`);
    const candidates = row.candidates.join(BETWEEN_CANDIDATES);
    if (row.exercise === '' && key)
      return found.ownerQuestions.some((it) => it.key === key)
        ? void rows.push({ person, mark, comment, candidates, key })
        : leaveOut(`it's about the owner of ${person}, and that hand-in has moved or changed`);
    const [exercise, another] = matchExercises(row.exercise.replaceAll(' ', '-'), counted);
    // One table may have served a whole course, so all rows about another exercise share a sentence.
    if (!exercise || another)
      return void leftOut.push(
        `The rows of ${file} about '${row.exercise}' aren't taken over, because this assignment has no such exercise.`,
      );
    const called = person.split('; ').map((name) => peopleCalled(name, people));
    if (called.some(({ length }) => length > 1)) return leaveOut(`'${person}' fits several people`);
    const owners = versions.filter(
      (it) =>
        it.exercise === exercise &&
        (called.flat().length > 0
          ? called.flat().includes(it.person)
          : it.storedKeys.includes(key)),
    );
    if (owners.length === 0) return leaveOut(`nobody in this assignment is called '${person}'`);
    for (const version of owners) {
      const { choice, storedKeys, workKey } = version;
      const about = { person: version.person.name, exercise: numberOf(exercise), comment };
      if (scale) {
        rows.push({ ...about, score: mark, key: version.key });
        continue;
      }
      if (mark && !isOfQuestions) {
        const winner = correctedIn.getOrInsert(workKey, file);
        if (winner !== file) return leaveOut(`${winner} corrects the same mark`);
      }
      const originals = [...(choice.counted ? [choice.counted] : []), ...choice.others];
      const digest = key || !mark ? undefined : findDigest(version, mark);
      const isSame = key
        ? storedKeys.includes(key)
        : digest === undefined || digest === digestOf(chosenFiles.get(workKey) ?? choice.counted);
      if (!isSame) {
        rows.push({ ...about, mark, candidates, key: `${workKey}-${questionKey([place])}` });
        leaveOut(`the hand-in of ${about.person} has changed since then`);
        continue;
      }
      const mended = key ? changedCopies(file, key, originals, choice.exercise.file) : [];
      const { index = 0 } = findChosen(mark, row.candidates) ?? {};
      if (index > choice.rivals.length && mended.length === 0)
        throw missingFileError(`a mended file in ${folderOfCopies(file, key)}`);
      if (index > 0) chosenFiles.set(workKey, [...choice.rivals, ...mended][index - 1]);
      const folder = folderOfCopies(paths.marks, choice.key);
      copies.push(...mended.map((each) => ({ folder, file: each })));
      rows.push({ ...about, mark, candidates, files: key && folder, key: version.key });
    }
  };
  for (const table of tables) for (const row of table.rows) takeOver(table, row);
  return { rows, copies, leftOut: [...new Set(leftOut)] };
}

/**
 * The keys that a questions file may have for these files. Such a key covers each file's path below what was graded, which
 * may have been a folder or an archive that lies deeper in `hand-ins/`, so there's a key for each depth.
 */
function storedKeysOf({ name, exercise, counted, others }: CandidateChoice): readonly string[] {
  const all = [...(counted ? [counted] : []), ...others];
  if (all.length === 0) return [questionKey([exercise.id, name])];
  return all[0]!.way.map((_, depth) =>
    questionKey([
      exercise.id,
      ...all.flatMap(({ way, read }) => [way.slice(depth + 1).join('/') || name, read() ?? '']),
    ]),
  );
}

function digestOf(file: Candidate | undefined): string {
  return file ? digestCode(String(file.read())) : '';
}
