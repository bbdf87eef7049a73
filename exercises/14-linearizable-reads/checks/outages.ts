import { SILENCE_MS } from './client.ts';
import { questionsOf } from './laws.ts';
import { ANSWER_MS, type Network, TICK_MS } from './network.ts';
import { FOLLOWERS, judgeValues, LOST, OUT, THREE, TWO_TRIES, withOneWrite } from './scripts.ts';

// The leader reaches nobody, for seconds or for minutes. However far it backs off, it's there when the network is.

/** For how many seconds a client keeps asking, and for how many more it doesn't. */
const OUTAGES = [
  [3, 0],
  [3, 2],
  [7, 0],
  [30, 0],
  [30, 2],
  [120, 0],
  [0, 100],
  [0, 1_500],
] as const;

/** It ends right after a question got lost. The client has its value within a second, and the next one in time. */
export function withLongOutages(): void {
  for (const [asking, silent] of OUTAGES) {
    const { network, more } = during(asking, silent);
    const { world } = network;
    const { length } = world.trace;
    const hasAsked = () => questionsOf(world.trace, 's1', length).length > 0;
    for (let ms = 0; ms < 8 * ANSWER_MS && !hasAsked(); ms += 4 * TICK_MS)
      world.runFor(4 * TICK_MS);
    world.heal(OUT, LOST);
    network.catchUp('s1', FOLLOWERS);
    network.serve('bob', 's1', FOLLOWERS, { ...TWO_TRIES, more });
    network.read('carol', 's1');
    network.serve('carol', 's1', FOLLOWERS, { more });
    judgeValues(network);
  }
}

/** It has been over for a while when the next read comes. So that one has no more time than any other. */
export function withAnOutageLongAgo(): void {
  for (const [asking, silent] of OUTAGES.filter((each) => each.every((seconds) => seconds > 0))) {
    const { network, more } = during(asking, silent);
    network.world.heal(OUT, LOST);
    network.catchUp('s1', FOLLOWERS);
    for (let n = 0; n < 8; n++) {
      network.world.runFor(ANSWER_MS);
      network.ask('s1', FOLLOWERS);
      network.hear('s1', FOLLOWERS);
    }
    network.read('carol', 's1');
    network.serve('carol', 's1', FOLLOWERS, { asksAgain: true, more });
    judgeValues(network);
  }
}

function during(asking: number, silent: number): { network: Network; more: string } {
  const network = withOneWrite(THREE);
  const { world } = network;
  const startMs = world.nowMs;
  world.cut(OUT, LOST);
  network.read('bob', 's1');
  for (let ms = 0; ms < asking * 1_000; ms += SILENCE_MS)
    world.runFor(SILENCE_MS).call('bob', 'asks again', (it) => it.timeout('refused'));
  network.rest(silent * 1_000);
  const seconds = Math.round((world.nowMs - startMs) / 1_000);
  return { network, more: `Before, s1 reached no follower for ${seconds} seconds.` };
}
