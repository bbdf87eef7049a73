import { flow, LARGE, type ProcessId, PUNCTUATION } from '#harness';
import { lastOf } from '../../shared/client-operations.ts';
import { Kiosk } from './client.ts';
import { clients } from './figures.ts';
import { ANSWER_MS, COLLECT_MS, Network, type Serving, TICK_MS } from './network.ts';
import {
  CROWD,
  FIVE,
  FOUR,
  judge,
  judgeValues,
  serve,
  THREE,
  withASilentKiosk,
  withOneWrite,
  write,
} from './scripts.ts';
import { Server } from './server.ts';

// Runs that are too long to draw. They go past the limits that people give their batches, caches, queues and timers.

/** Past 10, so that round 11 of term 1 meets round 1 of term 11. */
const TERMS = 12;

// ── The empty entry ──────────────────────────────────────────────────────────────────────────────

/** No client writes, so the log ends in more and more empty entries. Every third leader reaches no follower. */
export function withManyTerms(): void {
  const network = new Network(THREE, clients);
  // Applying would call step 5, and this guarantee only needs step 1.
  network.lagging.add('s1');
  network.elect('s1', ['s2', 's3']);
  write(network, 's1', 'x', ['s2', 's3']);
  for (let n = 1; n <= TERMS; n++) {
    network.world.crash('s1').restart('s1');
    network.elect('s1', ['s2']);
    if (n % 3 !== 0) network.mustCommit('s1', ['s2', 's3']);
  }
}

// ── Getting a value ──────────────────────────────────────────────────────────────────────────────

/** Many clients read at the same moment, all with the same number. One entry makes all of them ready. */
export function withACrowd(): void {
  const network = withOneWrite(THREE, [...clients, ...CROWD]);
  network.lagging.add('s1');
  write(network, 's1', 'y', ['s2']);
  network.readAtOnce(CROWD, 's1');
  network.ask('s1', ['s2']);
  network.hear('s1', ['s2']);
  network.apply('s1');
  for (const id of CROWD) network.serve(id, 's1', ['s2']);
  judgeValues(network);
}

/** Read 11 of c1 isn't read 1 of c11, whichever comes first in a key. And no value is special. */
export function withOddNames(): void {
  const names = ['c1', 'c11', 'c', '1c'];
  const values = ['', '0', 'null', ' X ', PUNCTUATION, 'x', 'y'.repeat(LARGE.characters)];
  const network = withOneWrite(THREE, [...clients, ...names]);
  for (let n = 0; n < 12; n++) {
    network.readAtOnce(names, 's1');
    for (const id of names) network.serve(id, 's1', ['s2', 's3']);
    write(network, 's1', values[n] ?? `v${n}`, ['s2', 's3']);
  }
  judgeValues(network);
}

/** Clients have several reads open, in any order. Names and numbers run together, and messages overtake each other. */
export function withOpenReads(): void {
  const network = withKiosks('kiosk1', 'kiosk11', '1kiosk1');
  const of = (kiosk: ProcessId, ...ids: number[]) => ids.map((id) => [kiosk, id] as const);
  const waves = [
    of('kiosk1', 8, 9, 7),
    // Lower than those that have their values.
    of('kiosk1', 2, 0),
    [...of('kiosk1', 11), ...of('kiosk11', 1), ...of('1kiosk1', 1)],
    of('kiosk11', LARGE.clockMs, 2 ** 32 + 2, 2),
    of('1kiosk1', ...Array.from({ length: LARGE.setbacks }, (_, i) => 100 - i)),
    of('kiosk11', 3, LARGE.many, LARGE.clockMs + 1),
  ];
  for (const [n, reads] of waves.entries()) {
    if (n > 0) network.lagging.add('s1');
    network.open(reads.slice(0, -1), 's1');
    write(network, 's1', `v${n}`, ['s2']);
    network.open(reads.slice(-1), 's1');
    if (n % 2 === 1) network.overtake('s1', 's2');
    else network.ask('s1', ['s2']);
    network.overtake('s2', 's1');
    network.apply('s1');
    for (const [kiosk, id] of reads) network.serve(kiosk, 's1', ['s2'], { id });
  }
  judgeValues(network);
}

/** A read has its majority, and waits for the state. Then its client sends the next one. */
export function withAConfirmedReadOpen(): void {
  const network = withKiosks('kiosk1');
  network.lagging.add('s1');
  write(network, 's1', 'y', ['s2']);
  for (const id of [1, 2]) {
    network.open([['kiosk1', id]], 's1');
    network.ask('s1', ['s2']);
    network.hear('s1', ['s2']);
    write(network, 's1', `v${id}`, ['s2']);
  }
  network.apply('s1');
  for (const id of [1, 2]) network.serve('kiosk1', 's1', ['s2'], { id });
  judgeValues(network);
}

function withKiosks(...kiosks: readonly ProcessId[]): Network {
  const cast = Object.fromEntries(kiosks.map((id) => [id, Kiosk]));
  return withOneWrite(THREE, [...clients, ...kiosks], cast);
}

/** Reads come in pairs for a long time, so a wait that grows with each batch gets too long. */
export function withManyPairs(): void {
  const network = withOneWrite(THREE);
  for (let n = 0; n < 60; n++) {
    network.readAtOnce(['bob', 'carol'], 's1');
    for (const client of ['bob', 'carol']) network.serve(client, 's1', ['s2', 's3']);
  }
  judgeValues(network);
}

/** Two of five fall silent before round 10. As text, their rounds stay the highest. */
export function withTwoLeftBehind(): void {
  judgeValues(afterTwelveReads(['s4', 's5']));
}

function afterTwelveReads(lastThree: readonly ProcessId[]): Network {
  const network = withOneWrite(FIVE);
  for (let n = 1; n <= 12; n++) serve(network, 'bob', n <= 9 ? FIVE.slice(1) : lastThree);
  return network;
}

/** A follower that has answered many reads goes down, and then the leader restarts. Each next read gets its value without a second try. */
export function withAFollowerLost(): void {
  for (const [lost, left] of [
    ['s2', 's3'],
    ['s3', 's2'],
  ] as const) {
    const network = withOneWrite(THREE);
    for (let n = 0; n < 40; n++) serve(network, 'bob', [lost, left]);
    network.world.crash(lost);
    serve(network, 'bob', [left]);
    network.world.crash('s1').restart('s1');
    network.elect('s1', [left]);
    serve(network, 'bob', [left]);
    judgeValues(network);
  }
}

/** A follower has missed many questions, for minutes. Then it's the only one that's left. */
export function withAFollowerBack(): void {
  const { network } = afterManyReads(LARGE.many / 4, ANSWER_MS);
  network.world.crash('s2');
  serve(network, 'bob', ['s3']);
  judgeValues(network);
}

/** Each turn brings a read and a write. So there's always a newer round and entry. */
export function withSteadyLoad(behind = 0): Network {
  const network = withOneWrite(THREE);
  const { world } = network;
  const followers = ['s2', 's3'];
  if (behind > 0) network.lagging.add('s1');
  for (let n = 0; n < behind; n++) write(network, 's1', `w${n}`, followers);
  const untilMs = world.nowMs + ANSWER_MS;
  world.call('bob', 'turns to s1', (it) => 'reads' in it && it.reads('s1'));
  while (lastOf(world.trace, 'bob')?.end === undefined) {
    if (world.nowMs > untilMs) {
      network.neverAnswered('bob', 's1', followers, 'Other reads and writes kept arriving.');
    }
    world.call('alice', 'goes on', (it) => 'writes' in it && it.writes(`v${world.nowMs}`, 's1'));
    network.readAtOnce(['carol'], 's1');
    flow(world, followers, ['s1']);
    world.call('s1', 'gets round to applying', (it) => {
      if (it instanceof Server) it.raftApply(Math.max(it.lastApplied, it.commitIndex - behind));
    });
    flow(world, ['s1'], followers);
  }
  judgeValues(network);
  return network;
}

/** The leader always has a few entries left to apply. The first read comes when that's so already. */
export function withSteadyLag(): void {
  withSteadyLoad(3);
}

/** A server leads again without a restart, and its log is shorter than at its last election. */
export function withAShorterLog(): void {
  // A read of that time is confirmed or not, and is repeated in the end.
  for (const confirming of [[], ['s3']]) {
    const network = withASilentKiosk(THREE);
    for (let n = 0; n < 12; n++) network.write('alice', `lost${n}`, 's1');
    network.elect('s2', ['s1', 's3']);
    network.elect('s1', ['s3']);
    network.open([['kiosk', 1]], 's1');
    network.ask('s1', confirming);
    network.hear('s1', confirming);
    network.elect('s2', ['s3']);
    network.replicate('s2', ['s1', 's3']);
    network.elect('s1', ['s2', 's3']);
    serve(network, 'carol', ['s2', 's3']);
    network.serve('kiosk', 's1', ['s2', 's3'], { id: 1, asksAgain: true });
    judgeValues(network);
  }
}

/** The leader loses its term, or restarts, at each stage of a read. Once it leads again, reads work as before. */
export function withInterruptedReads(): Network {
  const network = withOneWrite(THREE);
  for (const restarts of [false, true]) {
    for (let stage = 0; stage < 4; stage++) {
      serve(network, 'carol', ['s2', 's3']);
      if (stage === 3) network.lagging.add('s1');
      write(network, 's1', `v${network.world.nowMs}`, ['s2', 's3']);
      network.read('bob', 's1');
      if (stage >= 2) network.ask('s1', ['s2', 's3']);
      if (stage === 3) network.hear('s1', ['s2', 's3']);
      if (restarts) network.world.crash('s1').restart('s1');
      else network.elect('s2', ['s1', 's3'], 0);
      // In stage 0, its timers are still running when it's elected.
      network.elect('s1', ['s2', 's3'], stage === 0 ? 0 : undefined);
      network.replicate('s1', ['s2', 's3']);
      network.apply('s1');
      serve(network, 'bob', ['s3']);
    }
  }
  judgeValues(network);
  return network;
}

/** The questions for a read get lost, or its value does. The client asks again, with the same number. */
export function withASecondTry(withinMs: number): void {
  for (const lost of LOSSES) judgeValues(afterLosses(lost, 0, { withinMs }).network);
}

const LOSSES = [['s2', 's3'], ['bob']];

/** Nothing from s1 reaches the `lost`, while bob reads and asks again so many times. Then he's served. */
function afterLosses(lost: readonly ProcessId[], repeats: number, serving: Serving) {
  const network = withOneWrite(THREE);
  const { world } = network;
  const since = world.trace.length;
  const links = lost.map((id) => ['s1', id] as const);
  world.cut(links, "s1's messages get lost");
  network.read('bob', 's1');
  for (let n = 0; n < 2 + repeats; n++) {
    network.ask('s1', ['s2', 's3']);
    network.hear('s1', ['s2', 's3']);
    if (n < repeats) world.call('bob', 'asks again', (it) => it.timeout('refused')).runFor(TICK_MS);
  }
  world.heal(links, "s1's messages get lost");
  network.serve('bob', 's1', ['s2', 's3'], {
    ...serving,
    asksAgain: true,
    more: 'Messages got lost at first.',
  });
  return { network, since };
}

// ── Late answers ─────────────────────────────────────────────────────────────────────────────────

/** No round may look like an earlier one, as 10 does like 1, or 4,096 like 0. Nor like one of an earlier term. */
export function withManyRounds(): void {
  for (const count of [10 * TERMS, 4 * LARGE.many]) throughManyTerms(afterManyReads(count).network);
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

/** Of five, one says yes to a read. Some reads, seconds or a term later, only another one does. The two don't add up. */
export function withSingleYeses(): void {
  for (const between of ['silence', 'majorities', 'an election', 'time']) {
    for (let gap = 0; gap < (['silence', 'majorities'].includes(between) ? 9 : 3); gap++) {
      const network = withASilentKiosk(FIVE);
      const followers = FIVE.slice(1);
      let id = 0;
      const read = (answering: readonly ProcessId[]) => {
        network.open([['kiosk', ++id]], 's1');
        network.ask('s1', answering);
        network.hear('s1', answering);
        for (const follower of followers) network.lose('s1', follower);
      };
      read(['s2']);
      if (between === 'time') network.world.runFor(LARGE.quietMs / 4);
      if (between === 'an election') {
        network.elect('s2', ['s1', 's3']);
        network.elect('s1', followers);
        network.replicate('s1', followers);
      }
      for (let n = 0; n < gap; n++) read(between === 'majorities' ? ['s4', 's5'] : []);
      read(['s3']);
      judge(network);
    }
  }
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

// ── A state that's new enough ────────────────────────────────────────────────────────────────────

/** Reads are confirmed, but the leader takes very long to commit its first entry, or to apply a write. */
export function withALongWait(): void {
  for (const isNew of [false, true]) {
    const network = withOneWrite(THREE);
    const [leader, other] = isNew ? ['s2', 's1'] : ['s1', 's2'];
    network.lagging.add('s1');
    write(network, 's1', 'y', ['s2', 's3']);
    if (isNew) network.elect('s2', ['s3']);
    for (let n = 0; n < LARGE.setbacks; n++) {
      network.read(n === 0 ? 'bob' : 'carol', leader);
      network.ask(leader, [other, 's3']);
      network.hear(leader, [other, 's3']);
      if (n === 1) network.world.runFor(LARGE.quietMs);
    }
    judgeValues(network);
    network.replicate(leader, ['s3']);
    network.apply(leader);
    serve(network, 'carol', ['s3'], leader);
    judgeValues(network);
  }
}

/** The clock of s1 hardly moves. So what it has planned for a read is done when it follows, or leads again. */
export function withTimersFromAnOldTerm(): void {
  for (const leadsAgain of [false, true]) {
    const network = withASilentKiosk(THREE);
    network.world.driftClock('s1', -999_000);
    network.elect('s2', ['s3']);
    write(network, 's2', 'y', ['s3']);
    for (const id of [1, 2, 3]) network.open([['kiosk', id]], 's1');
    for (const id of ['s2', 's3']) network.lose('s1', id);
    network.lagging.add('s1');
    network.replicate('s2', ['s1', 's3']);
    if (leadsAgain) network.elect('s1', ['s2', 's3']);
    for (let n = 0; n < 12; n++) {
      // By its own clock, that's from 5 ms to ten seconds.
      network.world.runFor(5_000 * 2 ** n);
      network.ask('s1', ['s2', 's3']);
      network.hear('s1', ['s2', 's3']);
    }
    judgeValues(network);
  }
}

/** A leader is elected again, with any three writes in its log: one applied, one only committed, and one not even that. */
export function withAnyThreeWrites(): void {
  const values = ['x', 'y', ''];
  for (const [committed = '', taken = ''] of values.flatMap((a) => values.map((b) => [a, b]))) {
    for (const restarts of [false, true]) {
      const network = withOneWrite(THREE);
      network.lagging.add('s1');
      write(network, 's1', committed, ['s2', 's3']);
      network.write('alice', taken, 's1');
      if (restarts) network.world.crash('s1').restart('s1');
      else network.elect('s2', ['s1', 's3']);
      network.elect('s1', ['s2', 's3']);
      network.read('bob', 's1');
      network.ask('s1', ['s2', 's3']);
      network.hear('s1', ['s2', 's3']);
      network.replicate('s1', ['s2', 's3']);
      while (network.applySome('s1', () => 1));
      judgeValues(network);
    }
  }
}

/** Two servers take turns. Each time, s1 begins with a write that it doesn't know to be done. */
export function withTurnsToLead(): void {
  const network = withOneWrite(THREE);
  for (let term = 2; term <= 2 * TERMS; term += 2) {
    network.elect('s2', ['s1', 's3']);
    network.replicate('s2', ['s1', 's3']);
    write(network, 's2', `v${term}`, ['s1', 's3']);
    network.apply('s1');
    network.elect('s1', ['s3']);
    network.read('bob', 's1');
    network.ask('s1', ['s3']);
    network.hear('s1', ['s3']);
    network.replicate('s1', ['s2', 's3']);
    network.serve('bob', 's1', ['s2', 's3']);
  }
  judgeValues(network);
}

/** A new leader knows of no commit, and applies one entry at a time. Earlier leaders have left empty entries among them. */
export function withOneEntryAtATime(): void {
  const network = withOneWrite(THREE);
  network.elect('s3', ['s1', 's2']);
  write(network, 's3', 'y', ['s1', 's2']);
  network.world.crash('s2').restart('s2');
  network.lagging.add('s2');
  network.elect('s2', ['s1']);
  network.read('bob', 's2');
  network.ask('s2', ['s1']);
  network.hear('s2', ['s1']);
  network.replicate('s2', ['s1']);
  while (network.applySome('s2', () => 1));
  network.apply('s2');
  network.serve('bob', 's2', ['s1']);
  judgeValues(network);
}

/** The leader has very many entries to apply, and does that in steps. It has committed them itself, or has restarted. */
export function withABacklog(): void {
  const network = withOneWrite(THREE);
  const { world } = network;
  network.lagging.add('s1');
  world.call('s1', `takes ${LARGE.many} writes`, (it) => {
    if (!(it instanceof Server)) return;
    const entry = (_: unknown, n: number) => ({ term: it.currentTerm, value: `v${n}` });
    it.raftSave(it.log.length, Array.from({ length: LARGE.many }, entry));
  });
  network.write('alice', 'y', 's1');
  const isDone = () => lastOf(world.trace, 'alice')?.end !== undefined;
  for (let n = 0; n < LARGE.many && !isDone(); n++) network.replicate('s1', ['s2']);
  for (const restarts of [false, true]) {
    if (restarts) {
      world.crash('s1').restart('s1');
      network.elect('s1', ['s2']);
      network.lagging.add('s1');
      network.replicate('s1', ['s2']);
    }
    network.read('bob', 's1');
    do {
      network.read('carol', 's1');
      network.ask('s1', ['s2']);
      network.hear('s1', ['s2']);
    } while (network.applySome('s1'));
    judgeValues(network);
    network.apply('s1');
    for (const client of ['bob', 'carol']) network.serve(client, 's1', ['s2']);
  }
  judgeValues(network);
}

// ── The disk ─────────────────────────────────────────────────────────────────────────────────────

/** Not every hundredth read may write, either, nor one that's asked again. */
export function withManyReads(): void {
  const many = afterManyReads(LARGE.many);
  many.network.mustNotHaveWritten(many.since);
  withAnEarlyReadRepeated();
  for (const lost of LOSSES) {
    const { network, since } = afterLosses(lost, LARGE.setbacks, { mayFail: true });
    network.mustNotHaveWritten(since);
  }
}

/** It's confirmed, but the first entry of the term takes its time. */
function withAnEarlyReadRepeated(): void {
  const network = withOneWrite(THREE);
  network.elect('s2', ['s1', 's3']);
  const since = network.world.trace.length;
  network.read('bob', 's2');
  for (let n = 0; n < LARGE.setbacks; n++) {
    network.ask('s2', ['s1', 's3']);
    network.hear('s2', ['s1', 's3']);
    network.world.call('bob', 'asks again', (it) => it.timeout('refused')).runFor(COLLECT_MS);
  }
  network.mustNotHaveWritten(since);
}

function afterManyReads(count: number, gapMs = 0) {
  const network = withOneWrite(THREE);
  const since = network.world.trace.length;
  for (let n = 0; n < count; n++) {
    serve(network, 'bob', ['s2']);
    network.world.runFor(gapMs);
    network.lose('s1', 's3');
  }
  return { network, since };
}
