// Reads and writes the cells of an assignment's `marks.csv`. The lecturer may have sorted its rows, moved its columns,
// added a column of notes, or pasted a colleague's table below, and all of that stays when it's written again.
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { UserError } from '../../../base/user-error.js';
import { spreadsheet } from '../../../workspace/system/csv.ts';
import { workingDirectory } from '../../../workspace/exercises/typed-path.ts';
import { writeAtomically } from '../../../workspace/system/write-atomically.ts';
import { realPathOf } from '../reports/outputs.ts';
import { findHeader, lineError, readSheet, type SheetRow } from '../sheet.ts';

/** A table that lacks these gets them at its end, where they move no cell of a colleague's rows. */
const SUMMARY_TITLES = ['sent late', 'final mark'] as const;
export const MARKS_TITLES = [
  'person',
  'exercise',
  'tests',
  'mark',
  'penalty',
  'score',
  'comment',
  'question',
  'candidates',
  'files',
  'key',
  ...SUMMARY_TITLES,
] as const;
export type MarksTitle = (typeof MARKS_TITLES)[number];

export interface MarksRow extends SheetRow, Readonly<Record<MarksTitle, string>> {
  /** Whether the lecturer has written anything into it. */
  readonly isFilled: boolean;
}

export interface MarksTable {
  /** As it was typed. */
  readonly file: string;
  /** Undefined until the first run has written the file. */
  readonly delimiter: string | undefined;
  /** The header, and any heading above it. */
  readonly head: readonly (readonly string[])[];
  /** The header's cells in lower case. */
  readonly titles: readonly string[];
  readonly rows: readonly MarksRow[];
  /** Set if the file has gone, and these are the cells that the record has. */
  readonly isFromRecord?: true;
}

/** @throws UserError if a column is missing, or a number stands where it wouldn't count */
export function readMarksTable(file: string): MarksTable {
  if (!existsSync(resolve(workingDirectory(), file)))
    return { file, delimiter: undefined, head: [MARKS_TITLES], titles: MARKS_TITLES, rows: [] };
  const { rows, delimiter } = readSheet(file);
  return parseMarksTable(file, rows, delimiter);
}

/** @throws UserError as `readMarksTable` does */
export function parseMarksTable(
  file: string,
  all: readonly SheetRow[],
  delimiter: string,
): MarksTable {
  const header = findHeader(all, countMarksTitles) ?? all[0];
  if (header === undefined)
    throw new UserError(
      `${file} is empty, so your decisions may be lost.`,
      'restore that file, or delete it to get back the decisions of the last run',
    );
  const titles = lowered(header);
  const added = SUMMARY_TITLES.filter((title) => !titles.includes(title));
  for (const title of MARKS_TITLES)
    if ([...titles, ...added].filter((each) => each === title).length !== 1)
      throw lineError(file, header.line, `exactly one column has to be called '${title}'`);
  const heading = all.filter(
    ({ line, cells }) => line < header.line && cells.filter(Boolean).length === 1,
  );
  const rows = all
    .filter((row) => row !== header && !heading.includes(row))
    .map((row) => parseRow(row, titles, (why) => lineError(file, row.line, why)));
  // A note may stand beyond the last title.
  const width = rows.reduce((most, { cells }) => Math.max(most, cells.length), titles.length);
  const more = added.length > 0 ? [...Array<string>(width - titles.length).fill(''), ...added] : [];
  const head = [...heading.map(({ cells }) => cells), [...header.cells, ...more]];
  return { file, delimiter, head, titles: [...titles, ...more], rows };
}

/** For `findHeader`. The other titles don't count, so that a missing one is named. */
export function countMarksTitles(cells: readonly string[]): number {
  return Number(
    ['person', 'mark'].every((title) => cells.some((it) => it.toLowerCase() === title)),
  );
}

function lowered({ cells }: SheetRow): readonly string[] {
  return cells.map((cell) => cell.toLowerCase());
}

export function namedCells(
  cells: readonly string[],
  titles: readonly string[],
): Record<MarksTitle, string> {
  return Object.fromEntries(
    MARKS_TITLES.map((title) => [title, cells[titles.indexOf(title)] ?? '']),
  ) as Record<MarksTitle, string>;
}

/**
 * What the column `question` says in a filled row about an earlier version. Nothing else in a table tells such a row from
 * the one that was current, so this sentence is part of the file's format, and mustn't be reworded.
 */
export const NO_LONGER_COUNTS = 'This row is about an earlier version, so it no longer counts.';

/** Whether the run that wrote this row had already seen a later version. */
export function isOutdated({ question }: MarksRow): boolean {
  return question === NO_LONGER_COUNTS;
}

/** Such as `85`, `-10%`, `17/20` or `85 pts`. */
export function isNumber(cell: string): boolean {
  return /^[-+−–]? ?[.,]?\d[\d.,/]*\s*(%|p\w*\.?)?$/i.test(cell);
}

/** People write a penalty of ten points as 10 or as -10. */
export function unsigned(cell: string): string {
  return cell.replace(/^[-−–] ?/, '');
}

function isSummary(title: string | undefined): boolean {
  return SUMMARY_TITLES.some((each) => each === title);
}

function parseRow(
  row: SheetRow,
  titles: readonly string[],
  wrong: (why: string) => Error,
): MarksRow {
  const { cells } = row;
  const named = namedCells(cells, titles);
  // A colleague's rows may come with their header.
  if (
    MARKS_TITLES.every(
      (title) => named[title].toLowerCase() === title || (isSummary(title) && !named[title]),
    )
  )
    return { ...row, ...named, key: '', isFilled: false };
  // A key in its column shows that no cell has slipped. Without one, only the number of cells does.
  if (named.key === '' ? cells.length !== titles.length : !ROW_KEY.test(named.key))
    throw wrong(
      cells.length === titles.length
        ? `'${named.key}' isn't a key that grade wrote`
        : `it has ${cells.length} cells instead of ${titles.length} (a comma within a cell needs quotes)`,
    );
  const notes = [...cells.entries()].filter(
    ([at, cell]) => cell && !MARKS_TITLES.some((title) => title === titles[at]),
  );
  // `grade` writes a final mark as '85 of 100', so a plain number there was typed by the lecturer.
  const summary = [...cells.entries()].filter(([at]) => isSummary(titles[at]));
  for (const [at, cell] of [...notes, ...summary])
    if (isNumber(cell))
      throw wrong(
        `the number ${cell} under '${titles[at] ?? ''}' wouldn't count, because only 'mark', 'penalty' and 'score' do`,
      );
  const { key, mark, penalty, score, comment } = named;
  return {
    ...row,
    ...named,
    isFilled: !key || notes.length > 0 || [mark, penalty, score, comment].some(Boolean),
  };
}

/**
 * Replaces the table's rows in one step, so that an interrupted run leaves the old file or the new one.
 *
 * @throws UserError if the lecturer has saved the file since it was read, or it can't be written
 */
export function writeMarksTable(
  table: MarksTable,
  rows: readonly (readonly string[])[],
  delimiter: string,
): void {
  const { file, isFromRecord } = table;
  const saved = readMarksTable(file);
  if (isFromRecord ? saved.delimiter !== undefined : !isDeepStrictEqual(saved, table))
    throw new UserError(
      `${file} was saved during this run, so these marks are out of date.`,
      'run this again',
    );
  // The file may be open in a spreadsheet, so it's left alone unless there's news.
  if (
    delimiter === saved.delimiter &&
    isDeepStrictEqual(
      rows,
      table.rows.map(({ cells }) => cells),
    )
  )
    return;
  try {
    writeAtomically(realPathOf(file), spreadsheet([...table.head, ...rows], delimiter), {
      flush: true,
    });
  } catch (error) {
    throw new UserError(
      `${file} can't be written (${(error as NodeJS.ErrnoException).code}), so it stays as it is.`,
      "close it in your spreadsheet, check that its folder isn't read-only, and run this again",
    );
  }
}

/** Whose exercise a row is about, and then which version of it. A question about a hand-in's owner only has one part. */
const ROW_KEY = /^q[\da-f]{12}(-q[\da-f]{12})?$/;
