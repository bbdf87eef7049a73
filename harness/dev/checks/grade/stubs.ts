// Stand-ins for the slow parts of `grade`, which other tests run for real.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { vi } from 'vitest';
import type { Exercise } from '../../../workspace/exercises/catalog.ts';

/** A hand-in states its points, or has none if it's a stub. It's unsafe unless it has all of them. */
export const run = vi.fn(async (exercises: readonly Exercise[], { from = '' }) =>
  exercises.map((exercise) => {
    const code = readFileSync(join(from, exercise.id, exercise.file), 'utf8');
    const points = Number(/points = (\d+)/.exec(code)?.[1] ?? (code.includes('todo(') ? 0 : 100));
    const verdict = points === 100 ? 'holds' : 'violated';
    const guarantees = [{ id: 'safety', verdict, points, of: 100, story: '' }];
    return { exercise, points, guarantees, unsafe: points === 100 ? undefined : 'safety' };
  }),
);
export const ownTestsLeftOut = vi.fn(async () => []);
export const writeFeedback = vi.fn(async () => []);
export const writeQuiz = vi.fn(async () => true);

/** Where the course file is, and what a private guarantee of exercise 00 is worth. With 0 points, there's none. */
export const lecturersCheckout = { root: undefined as string | undefined, privatePoints: 0 };
export const privateGuarantees = async ({ id }: Exercise) => {
  const points = id.startsWith('00') ? lecturersCheckout.privatePoints : 0;
  return points > 0 ? [{ id: 'private', points }] : [];
};
export const checkedPrivatePoints = async (exercises: readonly Exercise[]) =>
  new Map(
    exercises.flatMap(({ id }) =>
      id.startsWith('00') ? [[id, lecturersCheckout.privatePoints] as const] : [],
    ),
  );
export const privateOutcomes = async (result: { exercise: Exercise; points: number }) =>
  (await privateGuarantees(result.exercise)).map(({ id, points: of }) =>
    result.points === 100
      ? { id, verdict: 'holds', points: of, of, story: '' }
      : { id, verdict: 'violated', points: 0, of, story: '' },
  );
