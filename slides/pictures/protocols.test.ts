import { expect, test } from 'vitest';
import { simulate } from '../../harness/engine/faults/simulate.ts';
import { Client, Replica, type Version } from '../../solutions/02-quorum-reads/quorum-reads.ts';
import {
  Acceptor,
  type Message,
  Proposer,
} from '../../solutions/05-single-value-paxos/single-value-paxos.ts';
import { protocols } from './protocols.ts';

// The briefs show these overviews as the run that works, so their arrows have to be those of a real run.

test('paxos-phases has the messages of a first ballot, in their order', () => {
  const { trace } = simulate<Acceptor | Proposer>({
    processes: { a1: Acceptor },
    clients: { p1: Proposer },
  })
    .call('p1', 'proposes', (p1) => (p1 as Proposer).propose('x'))
    .run();
  const arrows = trace.all('send').map(({ message }) => {
    const { type, ballot } = message as Message;
    return `>${type} [^<]*${ballot.round}\\.${ballot.proposer}`;
  });
  expect(arrows).toHaveLength(4);
  expect(protocols['paxos-phases']).toMatch(new RegExp(arrows.join('.*')));
});

test("write-phases has the versions of alice's write after bob's", () => {
  const world = simulate<Client | Replica>({
    processes: { r1: Replica },
    clients: { alice: Client, bob: Client },
  });
  for (const id of ['bob', 'alice'])
    world
      .call(id, 'writes', (it) =>
        (it as Client).write('x', 'new', { replicas: ['r1'], R: 1, W: 1 }),
      )
      .run();
  const versions = world.trace
    .all('send')
    .filter(({ from, to }) => from === 'alice' || to === 'alice')
    .flatMap(({ message }) => (message as { version?: Version }).version ?? [])
    .map(({ counter, writer }) => `${counter}.${writer}`);
  expect(protocols['write-phases']?.match(/\d\.[a-z]+/g)).toEqual(versions);
});
