// Reads a stored table of answers, corrections or scores. All three have a person, an exercise, a mark and a comment.
import { dirname } from 'node:path';
import { pointsIn, saysExcused } from '../../marks/decisions.ts';
import { findChosen } from '../../questions/answers.ts';
import { QUIZ_POINTS } from '../../quiz/points.ts';
import { lineError, rowsIn } from '../../sheet.ts';
import { readStoredQuiz } from './stored-files.ts';

/** A row in which the instructor has written something. */
export interface StoredRow {
  /** Such as `questions.csv, line 2`. */
  readonly place: string;
  readonly person: string;
  readonly exercise: string;
  readonly mark: string;
  readonly comment: string;
  /** The question that it answers. Empty in a row that the instructor has added. */
  readonly key: string;
  readonly candidates: readonly string[];
}

export interface StoredTable {
  readonly file: string;
  readonly rows: readonly StoredRow[];
  /** Whether it's a questions file. Nothing says whether its rows are older or newer than another table's. */
  readonly isOfQuestions: boolean;
  /** Set if its marks are scores, which count beside the code's mark. */
  readonly scale:
    | { readonly name: string; readonly of: number; readonly share: number }
    | undefined;
  /** What its rows call their exercises. Empty rows count too, because a missing score withholds a mark. */
  readonly exercises: readonly string[];
  /** The titles of the instructor's own columns. */
  readonly notes: readonly string[];
}

/** @throws UserError if its columns are in doubt, or a row is damaged */
export function readStoredTable(file: string): StoredTable {
  const all = rowsIn(file);
  const quiz = file.endsWith('marks.csv') ? readStoredQuiz(dirname(file)) : undefined;
  const header = all.find(({ cells }) => cells.some((cell) => /^exercise$/i.test(cell)));
  // A table that was typed by hand may have no header.
  if (!header && all[0] && !/^\d/.test(all[0].cells[1] ?? ''))
    throw lineError(file, all[0].line, NEEDS_TITLES);
  const titles = header?.cells ?? ['person', 'exercise', 'mark', 'comment'];
  const places = COLUMNS.map((pattern) => titles.findIndex((title) => pattern.test(title)));
  if (places.slice(0, 3).includes(-1) || titles.filter((it) => MARK.test(it)).length > 1)
    throw lineError(file, header?.line ?? 1, NEEDS_TITLES);
  const [, name = '', of = QUIZ_POINTS, share = quiz?.weight] =
    SCORE.exec(titles[places[2]!]!) ?? [];
  if (name && share === undefined)
    throw lineError(file, header?.line ?? 1, 'these scores need their quiz.json beside them');
  const scale =
    share === undefined
      ? undefined
      : { name: quiz ? 'quiz' : name, of: Number(of), share: Number(share) };

  // A heading above the header has a single cell.
  const body = all.filter(
    (row) => row !== header && (row.line > (header?.line ?? 0) || row.cells.slice(1).some(Boolean)),
  );
  const rows = body.map(({ line, cells }): StoredRow => {
    const [person = '', exercise = '', mark = '', comment = '', key = '', offer = ''] = places.map(
      (at) => cells[at],
    );
    const candidates = offer.split('\n');
    if (cells.slice(titles.length).some(Boolean) || cells.length < 3 || /^\d+%?$/.test(comment))
      throw lineError(file, line, "its cells don't fit the columns");
    const isMark =
      pointsIn(mark, 100) !== undefined ||
      (scale ? saysExcused(mark) : findChosen(mark, candidates));
    if (mark && !isMark) throw lineError(file, line, `the mark '${mark}' can't be read`);
    return { place: `${file}, line ${line}`, person, exercise, mark, comment, key, candidates };
  });
  return {
    file,
    rows: rows.filter(({ mark, comment }) => mark || comment),
    isOfQuestions: titles.includes('key'),
    scale,
    exercises: quiz ? [quiz.exercise] : rows.map(({ exercise }) => exercise),
    notes: titles.filter(
      (title, at) =>
        !places.includes(at) &&
        !/^(question|files)$/i.test(title) &&
        body.some((it) => it.cells[at]),
    ),
  };
}

/** Such as `oral check of 90 (30%)`, or `quiz score of 90`, whose share is in its folder's quiz.json. */
const SCORE = /^(\p{L}.*?)(?: score)? (?:out )?of (\d+(?:\.\d+)?)(?: \((\d+)%\))?$/iu;
const MARK = { test: (it: string) => /^(marks?|points|grade|score)$/i.test(it) || SCORE.test(it) };
const COLUMNS = [
  /^(person|name|student)$/i,
  /^exercise$/i,
  MARK,
  /^(comments?|feedback)$/i,
  /^key$/i,
  /^candidates$/i,
];
const NEEDS_TITLES =
  "its columns have to be called person, exercise, comment, and either mark or a title such as 'report of 20 (25%)'";
