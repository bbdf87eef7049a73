// Plays an exercise's compiled tour with somebody's code, in a browser's worker or in Node.
import { attempted } from '../engine/guarantee/attempted.ts';
import { type Detour, type PlayedTour, playTour } from '../engine/tour/play-tour.ts';
import type { Tour } from '../engine/tour/tour.ts';
import { type Attempt, type CompiledTests, type Evaluate, exportsOf, moduleOf } from './load.ts';
import { classifyFailure } from '../engine/guarantee/failure.ts';
import { nameOf } from './syntax.ts';

/** What a page needs to show a tour, and to play it with other code. */
export interface TourOnPage {
  readonly script: CompiledTests;
  /** The tour as the solution plays it. */
  readonly recording: PlayedTour;
  /** The solution's code, to take over with. A hand-out has none. */
  readonly solution?: string | undefined;
}

export interface TourJob {
  readonly script: CompiledTests;
  readonly attempt: Attempt;
  readonly detour?: Detour | undefined;
}

/** The tour of a compiled `tour.ts`, for these exports of an attempt. */
export function loadTour(
  script: CompiledTests,
  exported: Record<string, unknown>,
  evaluate: Evaluate,
): Tour {
  return (moduleOf(script, evaluate)(exported) as { readonly tour: Tour }).tour;
}

/** Plays a tour with an attempt. If the run can't even begin, the result only has its `trouble`. */
export async function playTourJob(
  { script, attempt, detour }: TourJob,
  evaluate: Evaluate,
): Promise<PlayedTour> {
  try {
    const load = async () => exportsOf(attempt, evaluate);
    const exported = await attempted(load, script.names, nameOf(attempt.path));
    return playTour(loadTour(script, exported, evaluate), detour);
  } catch (error) {
    const trace = { processes: [], entries: [], marks: [] };
    return { trace, scenes: [], clients: [], timers: [], trouble: classifyFailure(error).sentence };
  }
}
