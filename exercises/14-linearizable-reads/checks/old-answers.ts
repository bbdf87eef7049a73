import { LARGE, type ProcessId } from '#harness';
import { clients } from './figures.ts';
import { afterALongTerm } from './long-lives.ts';
import { COLLECT_MS, Network } from './network.ts';
import {
  afterManyReads,
  afterTwelveReads,
  CROWD,
  FIVE,
  FOUR,
  judge,
  readsThroughTheLog,
  serve,
  TERMS,
  THREE,
  withASilentKiosk,
  withOneWrite,
  write,
} from './scripts.ts';
import { withInterruptedReads, withSteadyLoad } from './loads.ts';

// Runs in which answers to earlier questions arrive, however long ago those were asked.

/** No round may look like an earlier one, as 10 does like 1. Nor like one of an earlier term. */
export function withManyRounds(): void {
  throughManyTerms(afterManyReads(10 * TERMS).network);
}

/** Nor as 8,192 does like 0. And rounds that seemed far off at first have been used. */
export function withALongTerm(): void {
  if (readsThroughTheLog()) return;
  const network = afterALongTerm();
  network.read('carol', 's1');
  network.world.runFor(COLLECT_MS);
  network.replay(['s2'], ['s1']);
  network.catchUp('s1', ['s2']);
  network.elect('s1', ['s2']);
  network.replicate('s1', ['s2']);
  network.read('bob', 's1');
  network.world.runFor(COLLECT_MS);
  network.replay(['s2'], ['s1'], { newest: 3 });
  judge(network);
}

function throughManyTerms(network: Network): void {
  for (let term = 1; term <= TERMS; term++) {
    network.read('carol', 's1');
    network.world.runFor(COLLECT_MS);
    // Each answer may make an attempt look at all reads, so the whole past only comes three times.
    if (term <= 3) network.replay(['s2'], ['s1']);
    network.lose('s1', 's2');
    network.lose('s1', 's3');
    if (term === 1 || term === TERMS) judge(network);
    if (term === TERMS) network.world.crash('s1').restart('s1');
    network.elect('s1', ['s2', 's3']);
    network.replicate('s1', ['s2', 's3']);
  }
  serve(network, 'bob', ['s2']);
  replaceAndReplay(network);
}

/** One of five falls silent before round 10. Later, only one other server answers. */
export function withOneLeftBehind(): void {
  const network = afterTwelveReads(['s3', 's4', 's5']);
  network.read('carol', 's1');
  network.ask('s1', ['s3']);
  network.hear('s1', ['s3']);
  judge(network);
}

const FOUR_FOLLOWERS = FIVE.slice(1);

/** Of five, one says yes to a read. Some reads, seconds, a repeat or a term later, only another one does. The two don't add up. */
export function withSingleYeses(): void {
  for (const answering of [[], ['s4', 's5']]) {
    for (let gap = 0; gap < 9; gap++) betweenTwoYeses(() => {}, gap, answering);
  }
  for (const happens of [losesATerm, isAskedAgain, timePasses]) {
    for (let gap = 0; gap < 3; gap++) betweenTwoYeses(happens, gap, []);
  }
}

/** The same after any number of reads, past 1,024. For each, s3's yes comes first. */
export function withAYesLeftOver(): void {
  const network = withASilentKiosk(FIVE);
  const count = readsThroughTheLog() ? TERMS : LARGE.many;
  for (let id = 0; id < count; id++) {
    network.open([['kiosk', id]], 's1');
    for (const follower of id === 0 ? ['s2'] : ['s3', 's4']) {
      network.ask('s1', [follower]);
      network.hear('s1', [follower]);
    }
    for (const follower of FOUR_FOLLOWERS) network.lose('s1', follower);
  }
  judge(network);
}

/** Something happens, and then come so many other reads. */
function betweenTwoYeses(
  happens: (network: Network) => void,
  gap: number,
  answering: readonly ProcessId[],
): void {
  const network = withASilentKiosk(FIVE);
  let id = 0;
  const read = (reached: readonly ProcessId[]) => {
    network.open([['kiosk', ++id]], 's1');
    network.ask('s1', reached);
    network.hear('s1', reached);
    for (const follower of FOUR_FOLLOWERS) network.lose('s1', follower);
  };
  read(['s2']);
  happens(network);
  for (let n = 0; n < gap; n++) read(answering);
  read(['s3']);
  judge(network);
}

function isAskedAgain(network: Network): void {
  network.open([['kiosk', 1]], 's1');
  for (const follower of FOUR_FOLLOWERS) network.lose('s1', follower);
}

function timePasses({ world }: Network): void {
  world.runFor(LARGE.quietMs / 4);
}

function losesATerm(network: Network): void {
  network.elect('s2', ['s1', 's3']);
  network.elect('s1', FOUR_FOLLOWERS);
  network.replicate('s1', FOUR_FOLLOWERS);
}

/** Neither load nor a lost term lets a read do without its own answers. */
export function withNoShortcuts(): void {
  judge(withSteadyLoad());
  judge(withInterruptedReads());
}

/** Many reads wait, and all answers are late. */
export function withALongQueue(): void {
  const network = withOneWrite(THREE, [...clients, ...CROWD]);
  for (let n = 0; n < LARGE.many; n += CROWD.length) network.readAtOnce(CROWD, 's1');
  network.world.runFor(COLLECT_MS);
  network.ask('s1', ['s2']);
  network.read('bob', 's1');
  // Only the newest few, because each may make an attempt look at all reads.
  network.replay(['s2'], ['s1'], { newest: 3 });
  judge(network);
}

/** The same server leads many terms, with and without restarts. In each, all that was ever said arrives again. */
export function withManyLives(): void {
  for (const [ids, terms] of [
    [THREE, TERMS],
    [FOUR, 3],
    [FIVE, 3],
  ] as const) {
    const network = withOneWrite(ids);
    const followers = ids.slice(1);
    for (const id of ids) network.world.stepClock(id, LARGE.clockMs);
    for (let n = 0; n < terms + 2; n++) serve(network, 'bob', followers);
    for (let term = 2; term <= terms; term++) {
      if (term % 3 !== 1) network.world.crash('s1').restart('s1');
      if (term % 6 === 0) network.world.crash('s2').restart('s2');
      network.elect('s1', followers);
      network.replicate('s1', followers);
      if (term <= 3) network.replay(['s1'], followers);
      for (const client of ['bob', 'carol']) {
        network.read(client, 's1');
        network.replay(followers, ['s1']);
        network.serve(client, 's1', followers);
      }
    }
    replaceAndReplay(network);
  }
}

/** S1 is replaced while answers are on the way. Then it gets reads, hears the past again, and waits for long. */
function replaceAndReplay(network: Network): void {
  const { world, ids } = network;
  const followers = ids.slice(1);
  const loyal = followers.slice(0, ids.length === 5 ? 1 : 0);
  const [next = '', ...voters] = followers.slice(loyal.length);
  network.read('bob', 's1');
  network.ask('s1', followers);
  const before = world.trace.length;
  network.elect(next, voters);
  write(network, next, 'y', voters);
  world.stepClock('s1', -LARGE.quietMs);
  for (const client of ['carol', 'bob', 'alice']) {
    network.read(client, 's1');
    network.ask('s1', loyal);
    network.hear('s1', loyal, 2);
  }
  network.replay(followers, ['s1'], { before });
  if (loyal.length > 0) world.runFor(LARGE.quietMs);
  network.read('carol', 's1');
  network.ask('s1', loyal);
  network.hear('s1', loyal);
  judge(network);
}
