import { LARGE, type ProcessId } from '#harness';
import { Kiosk, SILENCE_MS } from './client.ts';
import { clients } from './figures.ts';
import { ANSWER_MS, COLLECT_MS, Network, type Serving, TICK_MS } from './network.ts';
import {
  FIVE,
  FOLLOWERS,
  judgeValues,
  LOST,
  OUT,
  serve,
  THREE,
  TWO_TRIES,
  withASilentKiosk,
  withOneWrite,
  write,
} from './scripts.ts';

// Something goes wrong, again and again. Whatever a leader counts or adapts meanwhile, it serves the next read in time.

const BACK = FOLLOWERS.map((id) => [id, 's1'] as const);

/** Each happens to one read of bob's. */
const SETBACKS: Readonly<Record<string, (network: Network) => void>> = {
  'questions got lost': (network) => readWhileCut(network, OUT),
  'answers got lost': (network) => readWhileCut(network, BACK),
  'value got lost': (network) => readWhileCut(network, [['s1', 'bob']]),
  'answers were late': (network) => {
    network.read('bob', 's1');
    network.ask('s1', FOLLOWERS);
    network.world.runFor(ANSWER_MS);
  },
  'leader was replaced during a read': (network) => {
    network.read('bob', 's1');
    network.elect('s2', ['s1', 's3'], 0);
    network.elect('s1', FOLLOWERS, 0);
    network.replicate('s1', FOLLOWERS);
  },
  'leader was slow to apply': (network) => {
    network.lagging.add('s1');
    write(network, 's1', `v${network.world.nowMs}`, FOLLOWERS);
    readWhileCut(network, []);
    network.apply('s1');
  },
};

/** The questions for a read get lost, or its value does. The client asks again, with the same number. */
export function withASecondTry(withinMs: number): void {
  for (const lost of LOSSES) judgeValues(afterLosses(lost, 0, { withinMs }).network);
}

export const LOSSES = [['s2', 's3'], ['bob']];

/** Nothing from s1 reaches the `lost`, while bob reads and asks again so many times. Then he's served. */
export function afterLosses(lost: readonly ProcessId[], repeats: number, serving: Serving) {
  const network = withOneWrite(THREE);
  const { world } = network;
  const since = world.trace.length;
  const links = lost.map((id) => ['s1', id] as const);
  world.cut(links, LOST);
  network.read('bob', 's1');
  for (let n = 0; n < 2 + repeats; n++) {
    network.ask('s1', ['s2', 's3']);
    network.hear('s1', ['s2', 's3']);
    if (n < repeats) world.call('bob', 'asks again', (it) => it.timeout('refused')).runFor(TICK_MS);
  }
  world.heal(links, LOST);
  network.serve('bob', 's1', ['s2', 's3'], {
    ...serving,
    asksAgain: true,
    more: 'Messages got lost at first.',
  });
  return { network, since };
}

/** Each happens once, to a value that may look like none. */
export function withOddValues(): void {
  for (const value of [null, '', '0']) {
    for (const [name, setback] of Object.entries(SETBACKS)) {
      const network = new Network(THREE, clients);
      network.elect('s1', FOLLOWERS);
      if (value === null) network.replicate('s1', FOLLOWERS);
      else write(network, 's1', value, FOLLOWERS);
      setback(network);
      network.serve('bob', 's1', FOLLOWERS, { ...TWO_TRIES, more: `Before, the ${name}.` });
      judgeValues(network);
    }
  }
}

/** The answers to one read take minutes, or the leader stands still for that long. The next read is calm, or isn't. */
export function withVeryLateAnswers(): void {
  for (const [pauses, isCalm] of [
    [false, true],
    [true, true],
    [true, false],
  ]) {
    const network = withOneWrite(THREE);
    network.read('bob', 's1');
    network.ask('s1', FOLLOWERS);
    if (pauses) network.world.pause('s1');
    network.world.runFor(LARGE.quietMs).resume('s1');
    network.hear('s1', FOLLOWERS);
    network.serve('bob', 's1', FOLLOWERS, TWO_TRIES);
    const more = `Before, the answers to a read took ${LARGE.quietMs / 1_000} seconds.`;
    if (isCalm) network.read('bob', 's1');
    else readWhileCut(network, OUT);
    network.serve('bob', 's1', FOLLOWERS, { ...(!isCalm && TWO_TRIES), more });
    judgeValues(network);
  }
}

/** The followers take turns to be out of reach, for seconds each. One of them is always there. */
export function withFollowersInTurns(): void {
  const network = withOneWrite(THREE);
  for (let turn = 0; turn < 24; turn++) {
    const [there = '', away = ''] = turn % 2 === 0 ? FOLLOWERS : FOLLOWERS.toReversed();
    for (let n = 0; n < 5; n++) {
      network.read('bob', 's1');
      network.serve('bob', 's1', [there], { more: 'The followers took turns to be out of reach.' });
      network.world.runFor(2 * ANSWER_MS);
      network.lose('s1', away);
    }
    serve(network, 'bob', FOLLOWERS);
  }
  judgeValues(network);
}

/** One after the other, with a success in between. */
export function withManyInARow(): void {
  const times = 3 * LARGE.setbacks;
  for (const [name, setback] of Object.entries(SETBACKS)) {
    const network = withOneWrite(THREE);
    for (let n = 1; n <= times; n++) {
      setback(network);
      const more = `Before, the ${name} ${n === 1 ? 'once' : `${n} times`}.`;
      network.serve('bob', 's1', FOLLOWERS, { ...TWO_TRIES, more });
    }
    network.read('carol', 's1');
    network.serve('carol', 's1', FOLLOWERS, { more: `Before, the ${name} ${times} times.` });
    judgeValues(network);
  }
}

function readWhileCut(network: Network, links: readonly (readonly [string, string])[]): void {
  const { world } = network;
  if (links.length > 0) world.cut(links, 'messages get lost');
  network.read('bob', 's1');
  network.ask('s1', FOLLOWERS);
  network.hear('s1', FOLLOWERS);
  world.runFor(ANSWER_MS);
  if (links.length > 0) world.heal(links, 'messages get lost');
}

/** Its questions are so late that it leads a new term by then. All followers say no, before any new read arrives. */
export function withNoesFromEverybody(): void {
  for (const ids of [THREE, FIVE]) {
    for (const restarts of [false, true]) {
      const network = withASilentKiosk(ids);
      const followers = ids.slice(1);
      for (let id = 1; id <= 12; id++) {
        network.open([['kiosk', id]], 's1');
        network.world.runFor(COLLECT_MS);
      }
      if (restarts) network.world.crash('s1').restart('s1');
      else network.elect('s2', ['s1', ...ids.slice(2)]);
      network.elect('s1', followers);
      network.replicate('s1', followers);
      network.ask('s1', followers);
      network.hear('s1', followers);
      serve(network, 'bob', followers);
      judgeValues(network);
    }
  }
}

/** Minutes pass for s1 while some reads wait for 190 ms, at any stage. Their client only asks again if it's refused. */
export function withALeapInTime(): void {
  for (const awaited of ['answers', 'a commit', 'its state']) {
    const network = withOneWrite(THREE, [...clients, 'kiosk'], { kiosk: Kiosk });
    const { world } = network;
    if (awaited === 'a commit') network.elect('s1', FOLLOWERS);
    if (awaited === 'its state') {
      network.lagging.add('s1');
      write(network, 's1', 'y', FOLLOWERS);
    }
    world.driftClock('s1', RACING_PPM);
    const untilMs = world.nowMs + SILENCE_MS - 10;
    for (const wave of WAVES)
      network.open(
        wave.map((id) => ['kiosk', id]),
        's1',
      );
    network.ask('s1', FOLLOWERS);
    if (awaited !== 'answers') network.hear('s1', FOLLOWERS);
    world.runFor(untilMs - world.nowMs);
    // It slows down again, and doesn't go back.
    world.driftClock('s1', 0).stepClock('s1', Math.ceil((world.nowMs * RACING_PPM) / 1e6));
    network.apply('s1');
    const more = `s1's clock raced while it waited for ${awaited}. If it gives up on a read, it has to refuse it.`;
    for (const id of WAVES.flat()) network.serve('kiosk', 's1', FOLLOWERS, { id, more });
    judgeValues(network);
  }
}

/** Those of a wave get old at the same moment. */
const WAVES = [[1], [2, 3, 4, 5, 6, 7], [8, 9]];
/** A thousand times the true speed. */
const RACING_PPM = 999_000_000;
