import { readFileSync } from 'node:fs';
import { assert, type TestContext } from 'vitest';
import type { Exercise } from '../../workspace/exercises/catalog.ts';
import { isOurs } from '../../workspace/exercises/curriculum.ts';
import { type PlacedSlip, slipLines } from '../verify/slip-places.ts';

/** Fails for slips. An exercise that was written for an older release lacks the line `slips: fail`, and gets warnings. */
export async function expectNoSlips(
  exercise: Exercise,
  slips: readonly PlacedSlip[],
  annotate: TestContext['annotate'],
): Promise<void> {
  if (slips.length === 0) return;
  const lines = slipLines(slips);
  const asksToFail = /^slips: *fail\s*$/m.test(readFileSync(exercise.readme, 'utf8'));
  const isStrict = isOurs(exercise) || (asksToFail && slips.some((slip) => !slip.isTolerated));
  assert(!isStrict, [...lines, HELP].join('\n'));
  for (const line of [...lines, HELP]) await annotate(line, 'warning');
}

const HELP =
  'If a line is right, but no known run uses it, say why above it: `// No slip: …`. See docs/checks.md#slips';
