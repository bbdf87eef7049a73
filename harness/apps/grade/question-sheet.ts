// The file of --questions: a corrections file with a row for each open question. The instructor fills in `mark`.
import { existsSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { UserError } from '../../base/user-error.js';
import { spreadsheet } from '../../engine/text/csv.ts';
import { workingDirectory } from '../../workspace/exercises/typed-path.ts';
import { save } from '../../workspace/system/save.ts';
import { type Answers, chosenIn, isKey } from './answers.ts';
import type { Candidate } from './choices.ts';
import { rowsIn } from './sheet.ts';

export interface QuestionRow {
  readonly key: string;
  /** A group's members share a row. */
  readonly people: readonly string[];
  /** Empty if the question is whose hand-in this is. */
  readonly exercise: string;
  readonly question: string;
  /** A line for each, which begins with its letter if it can be chosen. */
  readonly candidates: readonly string[];
  /** They're copied next to the file, so that nobody has to unpack an archive. */
  readonly files: readonly Candidate[];
}

/** The letters in these files. Only `readCorrections` complains of a wrong one, when the questions are known. */
export function answersIn(files: readonly string[]): Answers {
  return new Map(
    files.flatMap((file) => {
      const { titles = [], rows } = sheetIn(file);
      return rows.flatMap((cells) => {
        const key = cells.find(isKey);
        const chosen = chosenIn(cells, cells[titles.indexOf('mark')] ?? '');
        return key === undefined || chosen === undefined ? [] : [[key, chosen] as const];
      });
    }),
  );
}

/** Whether an earlier run has written the file. @throws UserError if it's something else, which a run would overwrite */
export function hasQuestions(file: string): boolean {
  if (!existsSync(resolve(workingDirectory(), file))) return false;
  const { titles, rows } = sheetIn(file);
  if (titles !== undefined || rows.length === 0) return titles !== undefined;
  throw new UserError(
    `${file} lacks a column of a questions file (${TITLES.join(', ')}).`,
    'put that back, or give --questions a new file, and --corrections this one',
  );
}

/** Adds the open questions. Each row in which the instructor has written anything stays as it is. */
export function writeQuestions(
  file: string,
  open: readonly QuestionRow[],
  separator: string,
): void {
  const exists = hasQuestions(file);
  const { titles = TITLES, rows = [] } = exists ? sheetIn(file) : {};
  const isOpen = (cells: readonly string[]) => open.some(({ key }) => cells.includes(key));
  const isTheirs = (cells: readonly string[]) =>
    !cells.some(isKey) || cells.some((cell, at) => cell && !GENERATED.includes(titles[at] ?? ''));
  const kept = rows.filter((cells) => isOpen(cells) || isTheirs(cells));
  const added = open.filter(({ key }) => !kept.some((cells) => cells.includes(key)));
  // The file may be open in a spreadsheet, so it's left alone unless there's news.
  if (exists && added.length === 0 && kept.length === rows.length) return;
  const newRows = added.map((row) => {
    const cells: Record<string, string> = {
      person: row.people.join('; '),
      exercise: row.exercise,
      question: row.question,
      candidates: row.candidates.join('\n'),
      files: copyFiles(file, row),
      key: row.key,
    };
    return titles.map((title) => cells[title] ?? '');
  });
  save(resolve(workingDirectory(), file), spreadsheet([titles, ...kept, ...newRows], separator));
}

/** Returns the folder of the copies, or '' if there are none. */
function copyFiles(sheet: string, { key, files }: QuestionRow): string {
  const folder = join(`${sheet.replace(/\.csv$/i, '')}-files`, key);
  for (const [nth, { way, content }] of files.entries()) {
    const name = basename(way.at(-1) ?? '').replaceAll(/[^\p{L}\p{N}.-]+/gu, '_');
    if (content)
      save(resolve(workingDirectory(), folder, `${nth + 1}-${name.slice(-80)}`), content);
  }
  return files.some(({ content }) => content) ? folder : '';
}

/** Without the header of a questions file, it has no titles. */
function sheetIn(file: string) {
  const all = rowsIn(file).map(({ cells }) => cells);
  const lowered = all.map((cells) => cells.map((cell) => cell.toLowerCase()));
  const at = lowered.findIndex((cells) => TITLES.every((title) => cells.includes(title)));
  return { titles: lowered[at], rows: all.toSpliced(at, at < 0 ? 0 : 1) };
}

const TITLES = ['person', 'exercise', 'mark', 'comment', 'question', 'candidates', 'files', 'key'];
/** The columns that a run fills. */
export const GENERATED = TITLES.filter((title) => title !== 'mark' && title !== 'comment');
