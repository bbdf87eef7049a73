// An edit that's a mistake in our solution may do no harm in another design, and then the tests have to let it pass.
import type { Exercise } from '../../workspace/exercises/catalog.ts';
import { loadData } from '../../workspace/exercises/data-in.ts';
import { graderFile } from '../../workspace/exercises/places.ts';

/** An entry of an exercise's `grader/harmless.ts`. */
export interface Harmless {
  /** Words from the title of a right answer, the name of its file, or the name of one of the rewrites in rewrites.ts. */
  readonly design: string;
  /** The titles of the known mistakes. */
  readonly mistakes: readonly string[];
  /** What makes up for them in that design. */
  readonly because: string;
}

export async function loadHarmless(exercise: Exercise): Promise<readonly Harmless[]> {
  return (await loadData<readonly Harmless[]>(exercise, graderFile(exercise, 'harmless.ts'))) ?? [];
}
