// The variants in which each example is played: one for each way in which a crash can hit unflushed data.
import type { Row, Schedule } from '#harness';
import { LOSSES } from './cluster.ts';

export function variants({ rows }: Schedule): readonly (readonly Row[])[] {
  if (!rows.some(isCrash)) return [rows];
  // In two of the variants, the store crashes again as soon as it's back.
  const twice = rows.flatMap((row) => (isCrash(row) ? [row, row] : [row]));
  return LOSSES.map((loss) => [
    { deed: `each crash loses ${loss}`, answers: new Map() },
    ...(loss === 'nothing' || loss === 'zeros' ? twice : rows),
  ]);
}

const isCrash = ({ deed }: Row) => deed === 'db crashes';
