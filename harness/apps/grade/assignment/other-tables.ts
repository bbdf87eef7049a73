// Finds copies of `marks.csv` that a spreadsheet has saved beside it, such as `marks (1).csv` or `marks.xlsx`. No
// decision is ever taken from one. Unzipping and copying change dates, so a copy in CSV is judged by its cells.
import { statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { workingDirectory } from '../../../workspace/exercises/typed-path.ts';
import { tryToGet } from '../../../workspace/system/try-to-get.ts';
import { type Item, itemAt, itemsIn } from '../hand-ins/item.ts';
import type { DoubtedDecision } from '../marks/decisions.ts';
import { peopleCalled } from '../roster/typed-names.ts';
import { findHeader, readSheet, type SheetRow } from '../sheet.ts';
import {
  countMarksTitles,
  type MarksRow,
  type MarksTable,
  namedCells,
  unsigned,
} from './marks-table.ts';
import { isSameCell } from './misplaced-numbers.ts';
import { readTakenOver } from './take-over/stored-files.ts';
import type { CurrentVersion } from './versions.ts';

export interface OtherTable {
  readonly file: string;
  /** Its cells that `marks.csv` lacks. */
  readonly missed: readonly MissedCell[];
  /** Whether it's in a spreadsheet's own format, which we can't read, and isn't known to be older than `marks.csv`. */
  readonly mayBeNewer: boolean;
}

interface MissedCell {
  readonly row: CopiedRow;
  readonly title: (typeof DECISIONS)[number];
}

type CopiedRow = Omit<MarksRow, 'cells' | 'isFilled'>;

export function findOtherTables(table: MarksTable): readonly OtherTable[] {
  const folder = dirname(table.file);
  const items = itemsIn(itemAt(resolve(workingDirectory(), folder)));
  const own = items.find(({ name }) => name.toLowerCase() === basename(table.file));
  const takenOver = readTakenOver(folder).files;
  return items.flatMap((item): OtherTable[] => {
    if (takenOver.includes(item.name)) return [];
    // Excel's lock files begin with ~$.
    if (item === own || !SPREADSHEET.test(item.name) || item.name.startsWith('~$')) return [];
    const file = join(folder, item.name);
    // Keys and numbers are the same in every code page, so a copy that isn't UTF-8 is compared too.
    const sheet =
      TEXT.test(file) && tryToGet(() => readSheet(file, undefined, { isExact: false }).rows);
    if (sheet) {
      const rows = copiedRowsIn(sheet);
      const missed = rows.flatMap((row) => findMissedCells(row, table));
      return rows.length > 0 ? [{ file, missed, mayBeNewer: false }] : [];
    }
    if (!/marks/i.test(item.name)) return [];
    // Writing the question into marks.csv makes that the newer file, which mustn't settle it.
    const isAsked = table.rows.some(({ question }) => question.includes(item.name));
    return [{ file, missed: [], mayBeNewer: isAsked || timeOf(item) >= timeOf(own) }];
  });
}

export function doubtOtherTable(
  { file, missed, mayBeNewer }: OtherTable,
  marksFile: string,
  versions: readonly CurrentVersion[],
): readonly DoubtedDecision[] {
  const doubt = (doubted: readonly CurrentVersion[], text: string) =>
    doubted.map(({ person, exercise }) => ({ checkout: person.checkout, id: exercise.id, text }));
  if (mayBeNewer)
    return doubt(
      versions,
      `${file} may be newer than ${marksFile}, but only that counts. Export it as marks.csv if it has your decisions, and move it out of the folder.`,
    );
  const people = [...new Set(versions.map(({ person }) => person))];
  return missed.flatMap(({ row, title }) => {
    const called = peopleCalled(row.person, people);
    // A row that was added by hand has no key yet.
    const doubted = versions.filter(({ workKey, person }) =>
      row.key ? row.key.startsWith(workKey) : called.length === 0 || called.includes(person),
    );
    return doubt(
      doubted,
      `In ${file}, line ${row.line} has the ${title} ${row[title]}, but only ${marksFile} counts. Enter it there too, or move the other file out of the folder.`,
    );
  });
}

/** None if the sheet is some other table. */
function copiedRowsIn(sheet: readonly SheetRow[]): readonly CopiedRow[] {
  const titles = findHeader(sheet, countMarksTitles)?.cells.map((cell) => cell.toLowerCase());
  if (!titles?.includes('key')) return [];
  return sheet
    .filter(({ cells }) => countMarksTitles(cells) === 0)
    .map(({ line, cells }) => ({ line, ...namedCells(cells, titles) }));
}

function findMissedCells(row: CopiedRow, { rows }: MarksTable): readonly MissedCell[] {
  const same = rows.filter(({ key, person }) =>
    row.key ? key === row.key : person === row.person,
  );
  // A reworded comment changes no mark.
  const isThere = (title: MissedCell['title'], cell: string) =>
    isSameCell(unsigned(cell), unsigned(row[title])) || (title === 'comment' && cell !== '');
  return DECISIONS.filter(
    (title) => row[title] && !same.some((it) => isThere(title, it[title])),
  ).map((title) => ({ row, title }));
}

function timeOf(item: Item | undefined): number {
  return (item?.path && tryToGet(() => statSync(item.path!).mtimeMs)) || 0;
}

const DECISIONS = ['mark', 'penalty', 'score', 'comment'] as const;
const TEXT = /\.(csv|tsv|txt)$/i;
const SPREADSHEET = /\.(csv|tsv|txt|xls[xmb]?|f?ods|numbers)$/i;
