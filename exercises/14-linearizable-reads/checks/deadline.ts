import type { ProcessId } from '#harness';
import { Insistent } from './client.ts';
import type { AnyMessage } from './messages.ts';
import { ANSWER_MS, Network } from './network.ts';
import { judgeValues, serve, THREE } from './scripts.ts';
import { Scripted, TIMERS } from './server.ts';

// Runs at the edge of the brief's deadline. Nothing is lost and s1 leads, so each read has to get its value in time.

const FOLLOWERS = THREE.slice(1);
/** Together, they're just under the 200 ms after which a client asks again. */
const DELAYS = [
  { replyMs: 196, applyMs: 0 },
  { replyMs: 100, applyMs: 96 },
  { replyMs: 2, applyMs: 194 },
];
/** How often a write comes, and how many reads with it. At first there's only one of each. */
const LOADS = [
  { gapMs: Infinity, reads: 1 },
  { gapMs: 130, reads: 1 },
  { gapMs: 45, reads: 2 },
  { gapMs: 10, reads: 1 },
];
/** It's never quiet for a millisecond, and hundreds of questions are on their way. Nobody writes. */
const RUSH = { gapMs: 0.5, reads: 1 };
/** Whatever the leader has learned from quick answers no longer holds. */
const AFTER_GOOD_TIMES = { gapMs: 130, reads: 1, quickReads: 150 };
const STEP_MS = 5;
/** For the way to the leader and back. */
const TRAVEL_MS = 2;

type Delays = (typeof DELAYS)[number];

export function withLongDelays(): void {
  for (const load of LOADS) for (const delays of DELAYS) play(load, delays, 2 * ANSWER_MS);
  for (const delays of DELAYS) play(AFTER_GOOD_TIMES, delays, 2 * ANSWER_MS);
  play(RUSH, DELAYS[0] as Delays, ANSWER_MS + 4 * STEP_MS);
}

interface Load {
  readonly gapMs: number;
  readonly reads: number;
  /** Before anything is slow. */
  readonly quickReads?: number;
}

function play(
  { gapMs, reads, quickReads = 0 }: Load,
  { replyMs, applyMs }: Delays,
  forMs: number,
): void {
  const cast = { s1: applyingAfter(applyMs), kiosk: Insistent };
  const network = new Network(THREE, ['alice', 'bob', 'kiosk'], 1, cast);
  const { world } = network;
  network.elect('s1', FOLLOWERS);
  network.replicate('s1', FOLLOWERS);
  for (let n = 0; n < quickReads; n++) serve(network, 'bob', FOLLOWERS);
  world.runFor(applyMs).release();
  for (const id of FOLLOWERS) world.slow(id, 's1', replyMs - TRAVEL_MS);
  const isRush = gapMs === RUSH.gapMs;
  const began: number[] = [];
  const startMs = world.nowMs;
  for (let ms = 0; ms < forMs; ms += gapMs) {
    if (!isRush)
      world.callAt(
        startMs + ms,
        'alice',
        'goes on',
        (it) => 'writes' in it && it.writes(`v${ms}`, 's1'),
      );
    world.callAt(startMs + ms, 'kiosk', 'turns to s1', (it) => {
      for (let n = 0; n < reads && it instanceof Insistent; n++) it.asks(began.push(ms), 's1');
    });
  }
  for (let ms = 0, judged = 0; ms < forMs; ms += STEP_MS) {
    world.runFor(STEP_MS);
    while (ms - (began[judged] ?? Infinity) >= ANSWER_MS + TRAVEL_MS) {
      const id = ++judged;
      if (network.hasValue('kiosk', id)) continue;
      const often = isRush ? 'without a pause' : `every ${gapMs} ms`;
      const load = gapMs === Infinity ? '' : ` New reads came ${often}.`;
      const past = quickReads === 0 ? '' : ` Before, ${quickReads} reads were quick.`;
      const more = `Replies took ${replyMs} ms, and applying ${applyMs}. kiosk asked again.${load}${past}`;
      network.neverAnswered('kiosk', 's1', FOLLOWERS, more, { id });
    }
  }
  judgeValues(network);
}

/** A leader that applies each entry this long after it's committed. Under load, it never catches up. */
function applyingAfter(applyMs: number): typeof Scripted {
  return class extends Scripted {
    override receive(message: AnyMessage, from: ProcessId): void {
      const before = this.commitIndex;
      super.receive(message, from);
      if (this.commitIndex > before) this.setTimer(`${APPLY}${this.commitIndex}`, applyMs);
    }

    override timeout(timer: string): void {
      // An attempt may call its own `timeout` without a name.
      if (!String(timer).startsWith(APPLY)) super.timeout(timer);
      else this.raftApply(Math.max(this.lastApplied, Number(timer.slice(APPLY.length))));
    }
  };
}

const APPLY = `${TIMERS.apply} up to `;
