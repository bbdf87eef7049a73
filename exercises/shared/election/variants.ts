// How the table of an election begins, and the variants in which each example is played.
import { backwards, type Row, type Schedule } from '#harness';
import { type Variant, VARIANTS } from '../variants.ts';
import { restartingTwice, reworded, rotated, rowOf } from '../rows.ts';
import { ELECTORS, FIRST_ELECTION_TERM } from './cluster.ts';
import type { ElectionCluster, LogTerms } from './protocol.ts';

/** A cell of the row `logs`: the term of each entry. `10 × 2` is ten entries of term 2. */
export const LOG_CELL = /empty|\d+ × \d+|\d+(?: \d+)*/;

/** The logs and the first term that a table's rows `logs` and `all begin in 11` ask for. */
export function drawnCluster(size: number, rows: readonly Row[]): ElectionCluster {
  const cells = rows.find(({ deed }) => deed === 'logs')?.answers;
  const logs = ELECTORS.slice(0, size).map((id) => [id, logIn(cells?.get(id))] as const);
  const [term] = rows.flatMap(({ deed }) => /(?<=^all begin in )\d+/.exec(deed) ?? []);
  return { logs: Object.fromEntries(logs), firstTerm: Number(term ?? FIRST_ELECTION_TERM) };
}

function logIn(cell = '1 1 2'): LogTerms {
  if (cell === 'empty') return [];
  const [length = 0, term] = cell.split(' × ').map(Number);
  return term === undefined ? cell.split(' ').map(Number) : Array<number>(length).fill(term);
}

/**
 * A table three times: s1's part is played by s1, by s2 and by s3. In the second variant, terms and logs also pass 10,
 * cells happen from right to left, and each restart comes twice.
 */
export function electionVariants(table: Schedule): readonly (readonly Row[])[] {
  return VARIANTS.slice(0, 3).map(({ before, isBackwards, restartsTwice }, places) =>
    rotated(inLaterTerms(table, before), table.columns, places)
      .map((row) => (isBackwards ? backwards(row) : row))
      .flatMap((row) => (restartsTwice ? restartingTwice(row) : [row])),
  );
}

/** The rows of a table after so many earlier terms and entries. A number that ends a row's words or a cell is a term. */
function inLaterTerms({ columns, rows }: Schedule, before: Variant['before']): readonly Row[] {
  if (before === 0) return rows;
  const { logs, firstTerm } = drawnCluster(columns.length, rows);
  const longer = (log: LogTerms = []) =>
    [...Array<number>(before).fill(1), ...log.map((term) => term + before)].join(' ');
  const later = (words: string) => words.replace(/\b\d+$/, (term) => `${Number(term) + before}`);
  return [
    rowOf(`all begin in ${firstTerm + before}`),
    { deed: 'logs', answers: new Map(columns.map((id) => [id, longer(logs[id])])) },
    ...rows.filter(({ deed }) => deed !== 'logs').map((row) => reworded(row, later)),
  ];
}
