// Keeps in `.kata/green-steps.json` which guarantees were green before later steps were written (see green-before.ts).
// Only whole runs of the attendee's own file with the usual seed may be added or explained: another search can find a
// mistake that was there all along.
import * as v from 'valibot';
import {
  type GreenBefore,
  greenBeforeSentence,
  updateGreenBefore,
} from '../../teaching/attempt/green-before.ts';
import { hasSteps, writtenSteps } from '../../teaching/attempt/steps.ts';
import type { Exercise } from '../exercises/catalog.ts';
import { workIn } from '../exercises/work.ts';
import { findUnreadable } from '../runner/half-typed.ts';
import type { ExerciseResult } from '../runner/run.ts';
import { remember, rememberedJson } from '../system/state-dir.ts';
import { versionOf } from './last-failure.ts';
import { readonlyList } from '../../teaching/attempt/parse-json.ts';

/** By an exercise's id. `tests` is the version of the tests that gave the verdicts. */
type Stored = v.InferOutput<typeof Stored>;
const Stored = v.record(
  v.string(),
  v.optional(
    v.object({ tests: v.string(), steps: v.record(v.string(), readonlyList(v.number())) }),
  ),
);

/** Adds the result for this code. */
export async function rememberGreenSteps(result: ExerciseResult, code = ''): Promise<void> {
  const { exercise, guarantees } = result;
  if (guarantees.length === 0 || findUnreadable(result)) return;
  const known = greenStepsOf(exercise);
  const steps = updateGreenBefore(known, guarantees, await workIn(code, exercise));
  if (Object.keys(steps).length === 0) forgetGreenSteps(exercise);
  else if (JSON.stringify(steps) !== JSON.stringify(known))
    store({ ...stored(), [exercise.id]: { tests: versionOf(exercise), steps } });
}

/** By a guarantee's id: what to say if it's red with this code. */
export function greenBeforeSentences(
  exercise: Exercise,
  code = '',
): ReadonlyMap<string, string | undefined> {
  const known = Object.entries(greenStepsOf(exercise));
  if (known.length === 0 || !hasSteps(code, exercise.steps)) return new Map();
  const written = writtenSteps(code, exercise.steps);
  return new Map(known.map(([id, steps]) => [id, greenBeforeSentence(steps, written)]));
}

/** Forgets an exercise's verdicts, as when its file is replaced. */
export function forgetGreenSteps({ id }: Exercise): void {
  const all = stored();
  if (id in all) store({ ...all, [id]: undefined });
}

/** Empty if the tests have changed since, or if the file is damaged. */
function greenStepsOf(exercise: Exercise): GreenBefore {
  const { tests, steps } = stored()[exercise.id] ?? {};
  return steps && tests === versionOf(exercise) ? steps : {};
}

function stored(): Stored {
  return rememberedJson(FILE, Stored) ?? {};
}

function store(all: Stored): void {
  remember(FILE, `${JSON.stringify(all)}\n`);
}

const FILE = 'green-steps.json';
