// The variants in which each example is played: with new clocks, and with clocks that have ticked before.
import type { Row, Schedule } from '#harness';
import { rowOf } from '../../shared/rows.ts';

export function variants({ columns, rows }: Schedule): readonly (readonly Row[])[] {
  const beginnings = [
    [],
    // The times are about to get two digits.
    columns.map((id) => `${id} has ticked 8 times`),
    // A time that's kept in 8 or 10 bits is about to overflow, and an old clock may write to a new one.
    ['athens has ticked 1022 times'],
  ];
  // An example in which no letter is read has to pass before `receive` is written. A row that reads one has two cells.
  const readsLetters = rows.some(({ answers }) => answers.size > 1);
  // `gets the same times alone` replays a city's events on a new clock, to catch clocks that share a variable.
  const ending = [
    ...(readsLetters ? ['athens writes to itself'] : []),
    ...(columns.length > 1 ? columns.map((id) => `${id} gets the same times alone`) : []),
  ];
  return beginnings.map((beginning) => [...beginning.map(rowOf), ...rows, ...ending.map(rowOf)]);
}
