// How diagrams show this exercise: each city with the time of its clock.
import type { Formatter } from '#harness';
import type { Timestamp } from '../lamport-clock.ts';
import type { Letter, Stamped } from './cluster.ts';

export const nameOf = ({ time, process }: Timestamp) => `${time}.${process}`;

export const clocks: Formatter<Letter> = {
  says: { letter: ({ stamp }) => `letter ${nameOf(stamp)}` },
  stands({ noted, fields, before }) {
    const { stamp } = noted as Partial<Stamped>;
    // Only the tour's cities keep their letters.
    const letters: readonly Timestamp[] = fields['letters'] ?? [];
    return {
      is: stamp ? `clock at ${stamp.time}` : before.is || 'no event yet',
      also: letters.length > 0 ? `letters: ${letters.map(nameOf).join(', ')}` : '',
    };
  },
};
