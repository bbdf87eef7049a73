import { formatCsv } from '../../workspace/system/csv.ts';
import type { Result } from '../../teaching/lab/tables.ts';

/**
 * Writes all samples as CSV, so that people can draw their own charts.
 *
 * ```ts
 * csv([{ job: 'a, b', samples: [{ virtualMs: 5, tries: 2 }] }]); // → '"job","seed","virtualMs","tries"\n"a, b",1,5,2\n'
 * ```
 */
export function csv(results: readonly Result[]): string {
  const columns = [
    ...new Set(results.flatMap(({ samples }) => samples.flatMap((each) => Object.keys(each)))),
  ];
  const lines = results.flatMap(({ job, samples }) =>
    samples.map((sample, i) => [job, i + 1, ...columns.map((column) => toCell(sample[column]))]),
  );
  return formatCsv([['job', 'seed', ...columns], ...lines]);
}

/** A lab's facts may also be booleans. */
function toCell(value: unknown = ''): string | number {
  return typeof value === 'number' ? value : `${value}`;
}
