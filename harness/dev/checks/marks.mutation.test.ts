import { describe, expect, test } from 'vitest';
import type { Outcome } from '../../teaching/guarantee/judge.ts';
import { askedExercises } from './asked.ts';
import { markCode, unwrittenFrom } from './mark-code.ts';
import { sampleById } from './sample.ts';

// The marks of unfinished solutions.

/** Some lessons ask for an unsafe draft, so that people see it fail. This is the step that mends it. */
const MAKES_DRAFT_SAFE: Readonly<Record<string, number>> = { '06-raft-leader-election': 9 };

describe.each(sampleById(askedExercises, '00 01 02 12'))('the marks of $id', (exercise) => {
  // A guarantee that holds has reached no placeholder, so it doesn't matter what replaces those.
  const held = new Map<string, Outcome>();

  test.for(exercise.steps.map((_, i) => i + 1))(
    'with placeholders from step %i on, it is as safe as its lesson says, and has no less than with empty bodies',
    async (first) => {
      const code = await unwrittenFrom(first, exercise);
      const placeholders = await markCode(code, exercise, held);
      const empty = await markCode(
        code.replaceAll(/(return )?todo\([^]*?\);\n/g, '\n'),
        exercise,
        new Map(held),
      );
      // An empty body can really be unsafe, such as a recovery that recovers nothing.
      expect(placeholders.unsafe !== undefined).toBe(first === MAKES_DRAFT_SAFE[exercise.id]);
      expect(placeholders.points).toBeGreaterThanOrEqual(empty.points);
      expect(placeholders.points).toBeLessThanOrEqual(first === 1 ? 0 : 99);
    },
  );
});
