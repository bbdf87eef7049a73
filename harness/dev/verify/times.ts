// The table of `npm run verify -- --slowest`.
import { plural } from '../../engine/text/plural.ts';

/** How long a test file took by the clock, with its imports and hooks. */
export interface FileTime {
  readonly file: string;
  readonly tier: string;
  readonly ms: number;
}

/** The lines that give each tier's time, and then the `count` slowest files. */
export function describeTimes(times: readonly FileTime[], count: number): readonly string[] {
  const totalMs = sumOf(times);
  const row = (ms: number, name: string) =>
    `${(ms / 1_000).toFixed(1).padStart(7)} s ${((100 * ms) / totalMs).toFixed(0).padStart(3)} %  ${name}`;
  const tiers = [...new Set(times.map(({ tier }) => tier))]
    .map((name) => ({ name, files: times.filter(({ tier }) => tier === name) }))
    .toSorted((a, b) => sumOf(b.files) - sumOf(a.files));
  const slowest = times.toSorted((a, b) => b.ms - a.ms).slice(0, count);
  return [
    'The tiers. Files run side by side, so their times add up to more than the run:',
    ...tiers.map(({ name, files }) =>
      row(sumOf(files), `${name}, ${plural(files.length, 'file')}`),
    ),
    'The slowest files:',
    ...slowest.map(({ file, ms }) => row(ms, file)),
  ];
}

function sumOf(times: readonly FileTime[]): number {
  return times.reduce((sum, { ms }) => sum + ms, 0);
}
