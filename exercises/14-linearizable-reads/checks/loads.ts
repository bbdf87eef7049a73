import { flow, LARGE, type ProcessId, PUNCTUATION } from '#harness';
import { lastOf } from '../../shared/client-operations.ts';
import { Kiosk } from './client.ts';
import { clients } from './figures.ts';
import { ANSWER_MS, Network } from './network.ts';
import {
  afterManyReads,
  afterTwelveReads,
  CROWD,
  judgeValues,
  serve,
  THREE,
  withASilentKiosk,
  withOneWrite,
  write,
} from './scripts.ts';
import { Server } from './server.ts';

// Runs with many reads, clients and terms. They go past the limits that people give their batches, caches and queues.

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
