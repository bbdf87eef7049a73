// Works out what the lecturer's cells in `marks.csv` decide. A cell only counts for the version that its row is about,
// and where cells leave a doubt, the mark is withheld.
import { UserError } from '../../../base/user-error.js';
import { numberOf } from '../../../workspace/exercises/catalog.ts';
import type { ScoreScale } from '../judging/grade-checkout.ts';
import {
  type Correction,
  type DecidedMarks,
  type Decisions,
  type FoundClass,
  maximumOf,
  pointsIn,
  saysExcused,
} from '../marks/decisions.ts';
import { type ChosenCandidate, findChosen } from '../questions/answers.ts';
import type { Timing } from '../questions/late-work.ts';
import type { GradeRecord } from '../record/uploads.ts';
import { lineError } from '../sheet.ts';
import { type AssignmentFile, SCORE_EXAMPLE } from './assignment-file.ts';
import { DEADLINE_EXAMPLE } from './deadline.ts';
import { type MarksRow, type MarksTable, type MarksTitle, unsigned } from './marks-table.ts';
import { doubtMisplacedNumbers } from './misplaced-numbers.ts';
import { doubtOtherTable, type OtherTable } from './other-tables.ts';
import {
  type CurrentVersion,
  filesKeyOf,
  isOwnerRow,
  keyedRows,
  listCurrentVersions,
} from './versions.ts';

/** What shows that the lecturer has entered a decision where it doesn't count. */
interface Evidence {
  readonly record: GradeRecord;
  readonly otherTables: readonly OtherTable[];
}

export function decisionsIn(
  table: MarksTable,
  settings: AssignmentFile,
  evidence: Evidence,
): Decisions {
  const choices = [...Map.groupBy(table.rows.filter(chosenInRow), filesKeyOf)];
  const answers = new Map(
    choices
      .filter(([, rows]) => !findRival(rows, choiceIn))
      .map(([key, [row]]) => [key, chosenInRow(row!)!]),
  );
  return {
    table: table.file,
    answers,
    deadline: settings.deadline,
    hasLatePenalty: settings.latePenalty !== undefined,
    read: (found) => decide(table, settings, evidence, found),
  };
}

/** The lecturer's cells in one row. Each is undefined if it's empty. */
interface Entry {
  readonly row: MarksRow;
  /** Points, or a capital letter. */
  readonly mark: number | string | undefined;
  readonly penalty: number | undefined;
  readonly score: number | 'excused' | undefined;
}

/** A current version, and the filled rows about it. There are several if a colleague's were pasted in. */
interface DecidedVersion extends CurrentVersion {
  readonly entries: readonly Entry[];
}

function decide(
  table: MarksTable,
  settings: AssignmentFile,
  { record, otherTables }: Evidence,
  found: FoundClass,
): DecidedMarks {
  const { file } = table;
  const versions = listCurrentVersions(found);
  const keyed = keyedRows(table, versions);
  const filled = keyed.filter(({ isFilled }) => isFilled);
  checkOwnerRows(file, filled.filter(isOwnerRow));
  const maximums = new Map(found.counted.map((it) => [it.id, maximumOf(it, found.privatePoints)]));
  const all = versions.map((version): DecidedVersion => {
    const { id } = version.exercise;
    const { scale } = settings.exercises.find(({ exercise }) => exercise.id === id)!;
    const rows = filled.filter(({ key }) => key === version.key);
    return {
      ...version,
      entries: rows.map((row) => readEntry(table, row, version, maximums.get(id)!, scale)),
    };
  });
  const groups = Map.groupBy(all, ({ filesKey }) => filesKey);
  const groupOf = ({ filesKey }: CurrentVersion) => groups.get(filesKey) ?? [];
  const timings = new Map(found.checkouts.map((it) => [it.checkout, it.timingOf]));
  const timingOf = ({ person, exercise }: CurrentVersion) =>
    timings.get(person.checkout)?.(exercise.id);
  const doubts = all.flatMap((it) => {
    const earlier = findEarlierDecision(file, it, filled);
    const text =
      findDisagreement(file, it, groupOf(it)) ??
      earlier ??
      findPartnersDecision(file, it, groupOf(it)) ??
      findUnclearPenalty(it, timingOf(it), settings);
    return text
      ? { checkout: it.person.checkout, id: it.exercise.id, text, isAboutEarlier: text === earlier }
      : [];
  });
  const misplaced = [
    ...versions.flatMap((it) => doubtMisplacedNumbers(file, keyed, it, record)),
    ...otherTables.flatMap((other) => doubtOtherTable(other, file, versions)),
  ];
  const scales = new Map(
    settings.exercises.flatMap(({ exercise, scale }) => (scale ? [[exercise.id, scale]] : [])),
  );
  const latePenaltyOf = findLatePenalties(settings, found, maximums);
  return {
    corrections: all.map((it) =>
      correctionOf(it, groupOf(it), timingOf(it)?.isLate ? latePenaltyOf(it) : undefined),
    ),
    scales,
    doubts: [...doubts, ...misplaced],
  };
}

/**
 * Returns a function that gives the points which a late version loses by the line `late` in `assignment.txt`.
 *
 * @throws UserError if only a deadline could say who was late, and there's none
 */
function findLatePenalties(
  { latePenalty, deadline }: AssignmentFile,
  { checkouts }: FoundClass,
  maximums: ReadonlyMap<string, number>,
): (version: CurrentVersion) => number | undefined {
  if (latePenalty === undefined) return () => undefined;
  if (deadline === undefined && checkouts.some(({ isTimed }) => isTimed))
    throw new UserError(
      "assignment.txt has a penalty for late work, but Blackboard's download doesn't say who was late.",
      `add a line such as '${DEADLINE_EXAMPLE}' to that file, and run this again`,
    );
  return ({ exercise: { id } }) => pointsIn(latePenalty, maximums.get(id)!);
}

/** The line `late` can't apply to a file that may be the punctual one of two. */
function findUnclearPenalty(
  version: DecidedVersion,
  timing: Timing | undefined,
  { latePenalty }: AssignmentFile,
): string | undefined {
  if (!latePenalty || !timing?.isUnclear || cellOf(version, 'penalty') !== undefined)
    return undefined;
  return `One of the files for ${numberOf(version.exercise)} came late, but we can't tell whether it's the one that counts. If it is, write ${latePenalty} into this row's 'penalty', and otherwise 0.`;
}

/** @throws UserError if a cell can't be read */
function readEntry(
  { file, rows }: MarksTable,
  row: MarksRow,
  { subject, exercise }: CurrentVersion,
  of: number,
  scale: ScoreScale | undefined,
): Entry {
  const wrong = (why: string) => lineError(file, row.line, why);
  const numberIn = (title: MarksTitle, most: number, otherwise = '') => {
    if (row[title] === '') return undefined;
    const points = pointsIn(title === 'penalty' ? unsigned(row.penalty) : row[title], most);
    // A spreadsheet saves 10% as 0.1 if its cell is formatted as a number.
    if (title !== 'score' && points && points < 1 && !row[title].endsWith('%'))
      throw wrong(`the ${title} '${row[title]}' is less than one point, so write it with a % sign`);
    if (points !== undefined && points <= most) return points;
    throw wrong(`the ${title} '${row[title]}' isn't a number from 0 to ${most}${otherwise}`);
  };
  const chosen = chosenInRow(row);
  if (chosen && chosen.index >= (subject.candidates ?? 1))
    throw wrong(
      `${row.mark} stands for a mended copy, but no file in ${row.files} has been changed`,
    );
  if (row.score && !scale)
    throw wrong(
      `a score only counts with a line such as '${numberOf(exercise)} ${SCORE_EXAMPLE}' in assignment.txt`,
    );
  const letter = row.mark.toUpperCase();
  const meant = chosen || letter === 'A' ? undefined : findOwnQuestion(rows, row);
  if (meant)
    throw wrong(
      `this row offers no ${letter}, so move that letter to line ${meant.line}, where its question has a row of its own`,
    );
  return {
    row,
    // In a row without candidates, A confirms what the tests give.
    mark:
      chosen || letter === 'A'
        ? letter
        : numberIn('mark', of, ', or a letter that this row offers'),
    penalty: numberIn('penalty', of),
    score: saysExcused(row.score) ? 'excused' : numberIn('score', scale?.of ?? 0, ", or 'excused'"),
  };
}

/** The row of a question about this student that offers the letter in their usual row. */
function findOwnQuestion(
  rows: readonly MarksRow[],
  { mark, question }: MarksRow,
): MarksRow | undefined {
  return rows.find(
    (it) =>
      isOwnerRow(it) &&
      it.question &&
      question.includes(it.question) &&
      chosenInRow({ ...it, mark }),
  );
}

function checkOwnerRows(file: string, rows: readonly MarksRow[]): void {
  for (const row of rows)
    if (row.penalty || row.score || (row.mark && !chosenInRow(row)))
      throw lineError(
        file,
        row.line,
        "this row isn't about one exercise, so it only takes a candidate's letter",
      );
  for (const same of Map.groupBy(rows, filesKeyOf).values()) {
    const [one, other] = findRival(same, choiceIn) ?? [];
    if (one && other)
      throw lineError(file, other.line, `line ${one.line} gives this hand-in another owner`);
  }
}

function correctionOf(
  version: DecidedVersion,
  group: readonly DecidedVersion[],
  latePenalty: number | undefined,
): Correction {
  const { person, exercise, entries, subject } = version;
  const mark = cellOf(version, 'mark');
  // If a question's candidate A is no attempt at all, choosing it gives 0.
  const isZero = subject.isMissing && rowsOf(group).some((row) => chosenInRow(row)?.index === 0);
  return {
    checkout: person.checkout,
    id: exercise.id,
    points: typeof mark === 'number' ? mark : isZero ? 0 : undefined,
    isConfirmed: mark === 'A',
    penalty: cellOf(version, 'penalty') ?? latePenalty,
    score: cellOf(version, 'score'),
    comment: [...new Set(entries.flatMap(({ row }) => row.comment || []))].join(' ') || undefined,
  };
}

/** Two rows of one student may differ in a cell, or two members of a group may choose different files. */
function findDisagreement(
  file: string,
  { entries }: DecidedVersion,
  group: readonly DecidedVersion[],
): string | undefined {
  for (const title of ['mark', 'penalty', 'score'] as const) {
    const own = findRival(entries, (entry) => entry[title])?.map(({ row }) => row);
    const [one, other] = own ?? findRival(rowsOf(group), choiceIn) ?? [];
    if (one && other)
      return `In ${file}, line ${one.line} has the ${title} ${one[title]}, but line ${other.line} has ${other[title]}. Empty one of the two.`;
  }
  return undefined;
}

function findEarlierDecision(
  file: string,
  version: DecidedVersion,
  filled: readonly MarksRow[],
): string | undefined {
  const mark = cellOf(version, 'mark');
  if (mark === 'A' || cellOf(version, 'penalty') !== undefined) return undefined;
  // A new mark alone doesn't say what becomes of a penalty.
  const old = filled.findLast(
    (row) =>
      row.key.startsWith(version.workKey) && (row.penalty || (row.mark && mark === undefined)),
  );
  if (old === undefined) return undefined;
  const cells = (['mark', 'penalty'] as const)
    .filter((title) => old[title])
    .map((title) => `the ${title} ${old[title]}`);
  return `The hand-in for ${numberOf(version.exercise)} has changed since you entered ${cells.join(' and ')} in ${file}, line ${old.line}${version.person.group ? ', or its group has' : ''}. Fill in its new row, ${old.penalty ? 'with 0 for no penalty, ' : ''}or put A into that row's 'mark' to take what the tests give.`;
}

/** A mark or a penalty for one member may be meant for the whole group, or for that member alone. */
function findPartnersDecision(
  file: string,
  version: DecidedVersion,
  group: readonly DecidedVersion[],
): string | undefined {
  for (const [title, none] of [
    ['mark', 'A to take what the tests give'],
    ['penalty', '0 for none'],
  ] as const) {
    const partner = group
      .flatMap(({ entries }) => entries)
      .find((it) => (title === 'mark' ? typeof it.mark === 'number' : it.penalty));
    if (partner && cellOf(version, title) === undefined)
      return `${partner.row.person} has the ${title} ${partner.row[title]} in ${file}, line ${partner.row.line}. Enter one for the rest of ${version.person.group} too, or ${none}.`;
  }
  return undefined;
}

function cellOf<Title extends keyof Entry>(
  { entries }: DecidedVersion,
  title: Title,
): Entry[Title] | undefined {
  return entries.find((entry) => entry[title] !== undefined)?.[title];
}

function rowsOf(versions: readonly DecidedVersion[]): readonly MarksRow[] {
  return versions.flatMap(({ entries }) => entries.map(({ row }) => row));
}

/** The first two items whose values are given, and differ. */
function findRival<Item>(
  items: readonly Item[],
  valueOf: (item: Item) => unknown,
): readonly Item[] | undefined {
  const [first, ...rest] = items.filter((item) => valueOf(item) !== undefined);
  const other = first && rest.find((item) => valueOf(item) !== valueOf(first));
  return first && other ? [first, other] : undefined;
}

/** The candidate that a row's letter chooses, if that row offers it. */
function chosenInRow({ mark, candidates }: MarksRow): ChosenCandidate | undefined {
  return findChosen(mark, candidates.split(BETWEEN_CANDIDATES));
}

/** What a row has chosen, for comparing. The order of possible owners changes with each hand-in, while that of files doesn't. */
function choiceIn(row: MarksRow): unknown {
  return chosenInRow(row)?.[isOwnerRow(row) ? 'candidate' : 'index'];
}

/** Not a line break, so that a line of the file has the same number as its row in a spreadsheet. */
export const BETWEEN_CANDIDATES = ' | ';
