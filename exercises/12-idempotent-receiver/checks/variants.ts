// The variants in which each example is played. Its cells have to be true in both.
import type { Row, Schedule } from '#harness';

/** As drawn, and with servers that restart twice, while times and request numbers get another digit. */
export function variants({ rows }: Schedule): readonly (readonly Row[])[] {
  const later = ['8000 ms later', 'all request numbers are 8 higher'].map((deed) => ({
    deed,
    answers: new Map(),
  }));
  const twice = rows.map((row) => ({
    ...row,
    deed: row.deed.replace(/restarts$/, 'restarts twice'),
  }));
  return [rows, [...later, ...twice]];
}
