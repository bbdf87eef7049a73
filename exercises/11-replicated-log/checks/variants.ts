// The tables have small numbers, plain commands, and s1 as the leader. So each is played in two more variants, with other
// roles, larger numbers, odd commands and another style of leader, and has to come out the same. A row's `deed` is its
// text, and `answers` are its cells. A log like `1a 2b` has the command a from term 1, and b from term 2. A row like `y
// is 0` puts another command behind a letter.
import { backwards, type Row, type Schedule } from '#harness';
import { restartingTwice, rotated, rowOf } from '../../shared/rows.ts';

export function variants(schedule: Schedule): (readonly Row[])[] {
  const { columns, rows } = schedule;
  // `until idle` waits for heartbeats without entries. With `leaders probe first`, they always repeat some, so it's left
  // out.
  const probed = rows.filter(({ deed }) => !deed.endsWith('until idle'));
  return [
    ...variantsWithOwnLeader(schedule),
    [...['y is " "', 'leaders probe first'].map(rowOf), ...rotated(probed, columns, 2)],
  ];
}

/** The variants for the first three steps. Another style of leader would need the replies of step 4. */
export function variantsWithOwnLeader({ columns, rows }: Schedule): (readonly Row[])[] {
  const firstLogs = { deed: 'logs', answers: new Map(columns.map((id) => [id, '1a'])) };
  const large = [firstLogs, ...rows].map(withLargerNumbers).map(backwards).flatMap(restartingTwice);
  return [
    // A moment for each row, so that a sentence's times show what came first.
    rows.flatMap((row) => [row, rowOf('wait 1 ms')]),
    [rowOf('x is punctuation'), rowOf('y is 0'), ...rotated(large, columns, 1)],
  ];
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
