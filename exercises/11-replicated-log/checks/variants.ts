// The tables have small numbers, plain commands, and s1 as the leader. So each is played in two more variants, with other
// roles, larger numbers, odd commands and another style of leader, and has to come out the same. A row's `deed` is its
// text, and `answers` are its cells. A log like `1a 2b` has the command a from term 1, and b from term 2. A row like `x
// is 0` puts another command behind a letter.
import { backwards, type Schedule, type ProcessId, type Row } from '#harness';

export function variants({ columns, rows }: Schedule): (readonly Row[])[] {
  const firstLogs = { deed: 'logs', answers: new Map(columns.map((id) => [id, '1a'])) };
  const large = [firstLogs, ...rows].map(withLargerNumbers).map(backwards).flatMap(restartingTwice);
  // `until idle` waits for heartbeats without entries. With `leaders probe first`, they always repeat some, so it's left
  // out.
  const probed = rows.filter(({ deed }) => !deed.endsWith('until idle'));
  return [
    // A moment for each row, so that a sentence's times show what came first.
    rows.flatMap((row) => [row, ...rowsWithoutCells('wait 1 ms')]),
    [...rowsWithoutCells('x is punctuation', 'y is 0'), ...rotated(large, columns, 1)],
    [
      ...rowsWithoutCells('x is 0', 'y is " "', 'leaders probe first'),
      ...rotated(probed, columns, 2),
    ],
  ];
}

const rowsWithoutCells = (...actions: string[]): Row[] =>
  actions.map((deed) => ({ deed, answers: new Map() }));

/** Doubles a restart, because some code survives only its first one. */
const restartingTwice = (row: Row) => (row.deed.endsWith('restarts') ? [row, row] : [row]);

/** Each server's part is played by one further to the right. */
function rotated(rows: readonly Row[], ids: readonly ProcessId[], by: number): Row[] {
  const rename = (text: string) =>
    text.replaceAll(/\bs\d\b/g, (id) => ids[(ids.indexOf(id) + by) % ids.length]!);
  return rows.map(({ deed, answers }) => ({
    deed: rename(deed),
    answers: new Map([...answers].map(([id, cell]) => [rename(id), cell])),
  }));
}

/** The commands that `withLargerNumbers` puts at the start of each log. */
const EARLIER = ['k', 'l', 'm', 'n', 'o', 'p', 'q', 'r'];

/** Moves a row eight terms and eight entries on. That catches numbers that are sorted as text, with 10 before 9. */
function withLargerNumbers({ deed, answers }: Row): Row {
  const raise = (term: string) => String(Number(term) + EARLIER.length);
  const extend = (cell: string) => {
    if (deed === 'applied' && cell !== 'nothing') return [...EARLIER, cell].join(' ');
    if (!/^\d/.test(cell)) return cell;
    return [...EARLIER.map((command) => `1${command}`), cell.replaceAll(/\d+/g, raise)].join(' ');
  };
  return {
    deed: deed.replace(/(?<=leads )\d+/, raise),
    answers: new Map([...answers].map(([id, cell]) => [id, extend(cell)])),
  };
}
