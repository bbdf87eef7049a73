import { simulate } from '../../harness/engine/faults/simulate.ts';
import { Process, type ProcessId } from '../../harness/engine/simulator/process.ts';
import { still } from '../../harness/web/stage/still.ts';
import { timeLine } from '../../harness/web/stage/time-line.ts';
import { Coordinator, type Message } from '../../solutions/00-majority-quorum/majority-quorum.ts';
import { LamportClock, type Timestamp } from '../../solutions/01-lamport-clock/lamport-clock.ts';
import { Client, Replica, type Versioned } from '../../solutions/02-quorum-reads/quorum-reads.ts';

/** The pictures that open the first briefs, by name. Each runs a solution, and draws what happened. */
export const firstRuns: Readonly<Record<string, () => string>> = {
  'three-of-four': drawVote,
  'own-counters': () => drawLetter((clock) => clock.tick()),
  'counter-jumps': () => drawLetter((clock, stamp) => clock.receive(stamp)),
  'read-misses-write': drawStaleRead,
};

/** Two coordinators ask four replicas, of which three back anna. */
function drawVote(): string {
  const votes: Record<ProcessId, ProcessId> = { r1: 'anna', r2: 'anna', r3: 'anna', r4: 'ben' };
  class Voter extends Process<Message> {
    receive(_: Message, from: ProcessId): void {
      this.send(from, { type: 'answer', answer: votes[this.id] === from ? 'yes' : 'no' });
    }
  }
  const people = ['anna', 'ben'];
  const servers = Object.keys(votes);
  const world = simulate<Coordinator | Voter>({
    processes: { anna: Coordinator, ben: Coordinator, r1: Voter, r2: Voter, r3: Voter, r4: Voter },
  });
  for (const id of people) world.call(id, 'asks', (each) => (each as Coordinator).ask(servers));
  const wins = world
    .run()
    .trace.all('note')
    .filter(({ text }) => text === 'reached');
  const votersOf = (id: ProcessId) => servers.filter((server) => votes[server] === id);
  return still({
    people,
    servers,
    has: { ...votes, anna: `${votersOf('anna').length}/4`, ben: `${votersOf('ben').length}/4` },
    shapes: { ben: 'burst' },
    heard: { anna: votersOf('anna'), ben: votersOf('ben') },
    order: { word: `✓ ${wins.map(({ process }) => process).join(', ')} wins`, look: 'good' },
  });
}

/** A letter goes to a city whose clock is behind. `read` gives the arrival its timestamp. */
function drawLetter(read: (clock: LamportClock, stamp: Timestamp) => Timestamp): string {
  type Letter = { readonly type: 'letter'; readonly stamp: Timestamp };
  class City extends Process<Letter> {
    clock = new LamportClock(this.id);

    work(): void {
      this.note('works', this.clock.tick());
    }

    write(to: ProcessId): void {
      const stamp = this.clock.send();
      this.note('writes', stamp);
      this.send(to, { type: 'letter', stamp });
    }

    receive({ stamp }: Letter): void {
      this.note('reads', read(this.clock, stamp));
    }
  }
  const events = simulate<City>({ processes: { athens: City, byzantium: City }, latencyMs: 25 })
    .callAt(10, 'athens', 'works', (city) => city.work())
    .callAt(30, 'athens', 'works', (city) => city.work())
    .callAt(40, 'byzantium', 'works', (city) => city.work())
    .callAt(55, 'athens', 'writes', (city) => city.write('byzantium'))
    .run()
    .trace.all('note')
    .map(({ at, text, about }) => ({ at, text, ...(about as Timestamp) }));
  const sent = events.find(({ text }) => text === 'writes')!;
  const got = events.find(({ text }) => text === 'reads')!;
  const [sign, look] = got.time > sent.time ? (['✓', 'good'] as const) : (['✗', 'bad'] as const);
  return timeLine({
    rows: [sent.process, got.process],
    marks: events.map(({ process, at, time }) => [process, at, String(time)]),
    letters: [[sent.process, sent.at, got.process, got.at]],
    words: [
      [sent.process, sent.at, `writes a letter at ${sent.time}`],
      [got.process, got.at, `${sign} reads it at ${got.time}`, look, 'below'],
    ],
  });
}

/** r3 is down during a write. Then it's the first to answer a read with R = 1. */
function drawStaleRead(): string {
  const servers = ['r1', 'r2', 'r3'];
  const quorum = { replicas: servers.toReversed(), R: 1, W: 2 };
  const world = simulate<Client | Replica>({
    processes: { alice: Client, bob: Client, r1: Replica, r2: Replica, r3: Replica },
  });
  const write = (value: string) =>
    world.call('alice', 'writes', (alice) => (alice as Client).write('x', value, quorum)).run();
  write('old').crash('r3');
  write('new').restart('r3');
  const { trace } = world.call('bob', 'reads', (bob) => (bob as Client).read('x', quorum)).run();
  const replies = trace
    .all('deliver')
    .filter(({ to }) => to === 'bob')
    .map(({ from, message }) => ({ from, ...(message as Versioned) }));
  const held = replies.map(
    ({ from, value, version }) => [from, `${value} ${version.counter}`] as const,
  );
  const result = trace.all('note').at(-1)!.about as { value: string };
  return still({
    people: ['alice', 'bob'],
    servers,
    has: { ...Object.fromEntries(held), alice: 'new', bob: result.value },
    shapes: { new: 'burst' },
    heard: {
      alice: replies.filter(({ value }) => value === 'new').map(({ from }) => from),
      bob: replies.slice(0, quorum.R).map(({ from }) => from),
    },
    order: { word: '✗ nothing in common', look: 'bad' },
  });
}
