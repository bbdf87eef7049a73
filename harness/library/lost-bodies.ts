// Decides whether a lost message of a connection is lost entirely, or is cut in the middle. The run's seed decides that,
// so a fault needs no field for it.
import { symptomOf } from '../engine/simulator/connection-faults.ts';
import { CUT, LOST } from '../engine/simulator/network.ts';
import { RandomStream } from '../engine/simulator/random.ts';
import { settings } from '../engine/simulator/run-settings.ts';

/**
 * Whether a lost message had already left, so that a part of it may have got through. `why` is the reason that the
 * trace gives. Nothing gets through a partition that was there before the message was sent.
 */
export function wasUnderWay(why: unknown, sentMs: number, stoppedMs: number): boolean {
  return why === LOST || symptomOf(why) === 'hang' || (why === CUT && sentMs < stoppedMs);
}

/**
 * Whether half of the lost message with this id still arrives, which the run's seed decides. Most runs treat all
 * messages alike, because some bugs take the same failure many times, and shrinking renumbers the requests.
 */
export function breaksWithinBody(id: string): boolean {
  const seed = settings.seed ?? 0;
  const arrives = lostBodiesWith(seed);
  return arrives ? arrives === 'half' : new RandomStream(seed, id).integer(0, 1) === 1;
}

/** How much of each lost response arrives in a run with this seed. It's undefined if that varies. */
function lostBodiesWith(seed: number): 'none' | 'half' | undefined {
  return (['none', 'none', 'half'] as const)[new RandomStream(seed, 'broken bodies').integer(0, 3)];
}

/** Finds a seed for a run in which each lost response is lost entirely (`none`), or breaks within its body (`half`). */
export function seedForLostBodies(arrives: 'none' | 'half', searchSeed: number): number {
  const seeds = new RandomStream(searchSeed, 'run seeds');
  for (;;) {
    const seed = seeds.integer(0, 2 ** 30);
    if (lostBodiesWith(seed) === arrives) return seed;
  }
}
