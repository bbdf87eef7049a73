import type { LabMark } from '#harness';

/** Turns samples, one for each `stepMs`, into bars. Neighbours that say the same become one bar. */
export function joinIntoBars(
  samples: readonly (Omit<LabMark, 'from' | 'to'> | undefined)[],
  stepMs: number,
  fromMs = 0,
): readonly LabMark[] {
  const bars: LabMark[] = [];
  for (let first = 0, end = 1; end <= samples.length; end++) {
    const sample = samples[first];
    if (end < samples.length && samples[end]?.says === sample?.says) continue;
    if (sample) bars.push({ ...sample, from: fromMs + first * stepMs, to: fromMs + end * stepMs });
    first = end;
  }
  return bars;
}
