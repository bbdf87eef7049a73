import { type Draw, LARGE, type ProcessId, walksOfMoves } from '#harness';
import { Kiosk } from './client.ts';
import { ANSWER_MS, COLLECT_MS, Network } from './network.ts';
import { FIVE, judgeValues } from './scripts.ts';

// Random walks in which s1 stays the leader. So whatever the order of the messages, each read has to get its value.

const KIOSKS = ['kiosk1', 'kiosk2'];
/** Few, so that an old value comes back. */
const VALUES = ['x', 'y'];
/** Twenty times the true speed, and it leaps as well. With a slow clock, collecting reads would take longer than the brief allows. */
const FAST_PPM = 19_000_000;

const MIX = [
  'a client reads',
  'a client reads',
  'questions arrive',
  'answers overtake',
  'old answers come again',
  'a write is done',
  'a write waits',
  'a write is done, and another waits',
  'the leader lags or catches up',
  'the leader applies some',
  'all arrives',
] as const;

type Name = (typeof MIX)[number] | 'messages get lost';

export function withAnyOrder(): void {
  walksOfMoves<Name>({ count: 10, length: 24, mix: MIX, begin: movesIn });
}

/** Clients ask again, with the same numbers. */
export function withAnyLosses(): void {
  const mix: readonly Name[] = [...MIX, 'messages get lost', 'messages get lost'];
  walksOfMoves({ count: 6, length: 24, mix, begin: movesIn });
}

/** After the others, so that the clock is only named if it's to blame. */
export function withAFastClock(): void {
  walksOfMoves<Name>({ count: 3, length: 24, mix: MIX, begin: (first) => movesIn(first, true) });
}

function movesIn(first: Draw, isFast = false): Record<Name, (draw: Draw) => void> {
  const ids = FIVE.slice(0, first.pick([3, 4, 5, 5]));
  const followers = ids.slice(1);
  const cast = Object.fromEntries(KIOSKS.map((id) => [id, Kiosk]));
  const network = new Network(ids, ['alice', ...KIOSKS], 1, cast);
  const { world } = network;
  if (isFast) world.driftClock('s1', FAST_PPM);
  network.elect('s1', followers);
  network.replicate('s1', followers);
  const lags = first.chance(2);
  const some = (draw: Draw) => followers.filter(() => draw.chance(2));
  const judge = () => judgeValues(network);
  const open: { kiosk: ProcessId; id: number; sinceMs: number }[] = [];
  let [reads, writes, hasLost] = [0, 0, false];
  const write = () => network.write('alice', VALUES[writes++ % VALUES.length] ?? '', 's1');
  const commit = () => {
    write();
    network.replicate('s1', followers);
  };
  const finish = () => {
    // The worst order: the oldest answers come last, and all of them before the leader has caught up.
    network.ask('s1', followers);
    for (const id of followers) network.overtake(id, 's1');
    judge();
    network.apply('s1');
    const clock = isFast
      ? "s1's clock is racing. If it gives up on a read, it has to refuse it."
      : '';
    const more = `${hasLost ? 'Messages got lost at first.' : 'No message was lost.'} ${clock}`;
    for (const { kiosk, id } of open.splice(0))
      network.serve(kiosk, 's1', followers, { id, asksAgain: hasLost, more });
    hasLost = false;
    judge();
    if (lags) network.lagging.add('s1');
  };
  const ask = (to: readonly ProcessId[]) => {
    // After half a second, a leader may have given up.
    if (world.nowMs - (open[0]?.sinceMs ?? Infinity) > ANSWER_MS - 2 * COLLECT_MS) finish();
    network.ask('s1', to);
  };
  return {
    'a client reads': (draw) => {
      const [kiosk, id] = [draw.pick(KIOSKS), ++reads];
      open.push({ kiosk, id, sinceMs: world.nowMs });
      if (isFast) world.stepClock('s1', LARGE.clockMs);
      network.open([[kiosk, id]], 's1');
      ask(some(draw));
      world.runFor(draw.pick([0, COLLECT_MS]));
    },
    'questions arrive': (draw) => ask(some(draw)),
    'answers overtake': (draw) => {
      for (const id of some(draw)) network.overtake(id, 's1');
      judge();
    },
    'old answers come again': (draw) => {
      network.replay(some(draw), ['s1'], { newest: 8, backwards: true });
      judge();
    },
    'a write is done': commit,
    'a write waits': write,
    'a write is done, and another waits': () => {
      commit();
      write();
    },
    'the leader lags or catches up': () => {
      if (network.lagging.has('s1')) network.apply('s1');
      else network.lagging.add('s1');
    },
    'the leader applies some': () => void network.applySome('s1'),
    'all arrives': finish,
    'messages get lost': (draw) => {
      // One follower gets through, so the leader is left with a part of its majority.
      const spared = draw.pick(followers);
      ask([spared]);
      network.hear('s1', [spared]);
      for (const id of followers) {
        network.lose('s1', id);
        network.lose(id, 's1');
      }
      hasLost = true;
    },
  };
}
