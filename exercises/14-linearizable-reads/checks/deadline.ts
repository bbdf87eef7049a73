import { type Draw, LARGE, walksOfMoves } from '#harness';
import { ANSWER_MS, SILENCES_MS } from './network.ts';
import { FIVE, readsThroughTheLog } from './scripts.ts';
import { type Delays, QUICK, Traffic } from './traffic.ts';

// Runs at the edge of the brief's deadline, under any load. Whatever a leader has learned from the last one may be wrong.

const SLOW_REPLIES = { replyMs: 196, applyMs: 0 };
/** Together, they're just under the 200 ms after which a client asks again. */
const DELAYS: readonly Delays[] = [
  SLOW_REPLIES,
  { replyMs: 100, applyMs: 96 },
  { replyMs: 2, applyMs: 194 },
];
const STEADY = { forMs: ANSWER_MS + 100, writes: true };
const LOADS = [
  { writes: true },
  { ...STEADY, gapMs: 130 },
  { ...STEADY, gapMs: 45, reads: 2 },
  { ...STEADY, gapMs: 10 },
];

export function withLongDelays(): void {
  for (const load of LOADS) for (const delays of DELAYS) new Traffic().change(delays).bear(load);
  for (const delays of DELAYS) {
    const traffic = new Traffic();
    for (let n = 0; n < 150; n++) traffic.bear({});
    traffic.change(delays).bear({ ...STEADY, gapMs: 130 });
  }
}

/** Each of these is followed by a single read. The log only sends a few entries at a time, so it couldn't bear them. */
export function withHeavyLoads(): void {
  if (readsThroughTheLog()) return;
  // It's never quiet for a millisecond, and hundreds of questions are on their way.
  new Traffic().change(SLOW_REPLIES).bear({ gapMs: 0.5, forMs: ANSWER_MS }).bear({});
  new Traffic().change(SLOW_REPLIES).bear({ reads: LARGE.many }).bear({});
  new Traffic().bear({ gapMs: 4, forMs: 5_000 }).bear({});
  new Traffic().bear({ gapMs: 40, forMs: 20_000 }).bear({});
}

/** Some questions, answers or values get lost. The load goes on, so no quiet moment helps. */
export function withLossesUnderLoad(): void {
  // The log only sends its entries again when a script says so.
  if (readsThroughTheLog()) return;
  for (const delays of [QUICK, SLOW_REPLIES]) {
    for (const loses of ['questions', 'answers', 'values'] as const) {
      const traffic = new Traffic().change(delays);
      for (const gapMs of [15, 70])
        traffic.bear({ gapMs, forMs: 4 * ANSWER_MS, loses, lossMs: 100 });
      traffic.bear({ gapMs: 250, forMs: 10 * ANSWER_MS, loses, lossMs: 5 * ANSWER_MS });
      traffic.bear({});
    }
  }
}

const MIX = ['a read', 'a burst', 'a steady load', 'other delays', 'a silence'] as const;

export function withAnyLoads(): void {
  const most = readsThroughTheLog() ? 12 : 150;
  walksOfMoves({ count: 6, length: 8, mix: MIX, begin: (first) => movesIn(first, most) });
}

function movesIn(first: Draw, most: number): Record<(typeof MIX)[number], (draw: Draw) => void> {
  const traffic = new Traffic(FIVE.slice(0, first.pick([3, 4, 5])));
  return {
    'a read': (draw) => traffic.bear({ writes: draw.chance(2) }),
    'a burst': (draw) => traffic.bear({ reads: draw.pick([2, 12, most]), writes: draw.chance(2) }),
    'a steady load': (draw) => {
      const gapMs = draw.pick([15, 30, 70, 110, 190, 250]);
      traffic.bear({ gapMs, forMs: gapMs * draw.pick([3, 12, 40]), writes: draw.chance(2) });
    },
    'other delays': (draw) => traffic.change(draw.pick([QUICK, QUICK, ...DELAYS])),
    'a silence': (draw) => traffic.network.rest(draw.pick(SILENCES_MS)),
  };
}
