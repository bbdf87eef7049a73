import { readFileSync } from 'node:fs';
import { assert, type TestContext } from 'vitest';
import type { Exercise } from '../../workspace/exercises/catalog.ts';
import { isOurs } from '../../workspace/exercises/curriculum.ts';
import { type PlacedSlip, slipLines } from '../verify/slip-places.ts';

/**
 * Fails the test if an exercise has slips, which are mistakes in its checks. An instructor's exercise only gets
 * warnings if its slips are all tolerated, or if its lesson lacks the line `slips: fail`.
 */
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
