import { Insistent } from './client.ts';
import { ANSWER_MS, Network } from './network.ts';
import { judgeValues, THREE } from './scripts.ts';
import { Scripted } from './server.ts';

// Runs at the edge of the brief's deadline. Nothing is lost and s1 leads, so each read has to get its value in time.

const FOLLOWERS = THREE.slice(1);
/** Together, they're just under the 200 ms after which a client asks again. */
const DELAYS = [
  { replyMs: 196, applyMs: 0 },
  { replyMs: 100, applyMs: 96 },
  { replyMs: 2, applyMs: 194 },
];
/** From one read and write to the next. At first there's only one. */
const GAPS_MS = [Infinity, 130, 45, 10];
const STEP_MS = 5;
/** For the way to the leader and back. */
const TRAVEL_MS = 2;

export function withLongDelays(): void {
  for (const gapMs of GAPS_MS) for (const delays of DELAYS) play(gapMs, delays);
}

function play(gapMs: number, { replyMs, applyMs }: (typeof DELAYS)[number]): void {
  class Slow extends Scripted {
    protected override raftApplyMs(): number {
      return applyMs;
    }
  }
  const network = new Network(THREE, ['alice', 'kiosk'], 1, { s1: Slow, kiosk: Insistent });
  const { world } = network;
  network.elect('s1', FOLLOWERS);
  network.replicate('s1', FOLLOWERS);
  world.runFor(applyMs).release();
  for (const id of FOLLOWERS) world.slow(id, 's1', replyMs - TRAVEL_MS);
  const began: number[] = [];
  for (let ms = 0, oldest = 0; ms < 2 * ANSWER_MS; ms += STEP_MS) {
    if (ms % gapMs === 0) {
      const id = began.push(ms);
      world.call('alice', 'goes on', (it) => 'writes' in it && it.writes(`v${id}`, 's1'));
      world.call('kiosk', 'turns to s1', (it) => it instanceof Insistent && it.asks(id, 's1'));
    }
    world.runFor(STEP_MS);
    if (ms - (began[oldest] ?? Infinity) < ANSWER_MS + TRAVEL_MS) continue;
    const id = ++oldest;
    if (network.hasValue('kiosk', id)) continue;
    const load = gapMs === Infinity ? '' : ` A read and a write came every ${gapMs} ms.`;
    const more = `Replies took ${replyMs} ms, and applying ${applyMs}. kiosk asked again.${load}`;
    network.neverAnswered('kiosk', 's1', FOLLOWERS, more, { id });
  }
  judgeValues(network);
}
