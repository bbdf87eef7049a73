import { LARGE } from '#harness';
import { lastOf } from '../../shared/client-operations.ts';
import { clients } from './figures.ts';
import { Network } from './network.ts';
import {
  judgeValues,
  serve,
  TERMS,
  THREE,
  withASilentKiosk,
  withOneWrite,
  write,
} from './scripts.ts';
import { Server } from './server.ts';

// Runs in which a leader hasn't committed or applied all of its log yet.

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
