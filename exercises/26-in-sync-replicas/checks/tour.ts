// The run of `npm run trace 26 -- --good`: a follower falls behind and returns, and then the leader crashes.
import type { Process, Tour, Trace } from '#harness';
import { type Controller, type Producer, system } from './cluster.ts';
import { inSyncReplicas } from './formatter.ts';
import { takeControl } from './moves.ts';
import {
  Broker,
  type Entry,
  type Message,
  type Partition,
  PERIOD_MS,
} from '../in-sync-replicas.ts';

/** Each running timer is a button in "Break it", so this broker stops the one that does nothing in its role. */
class TourBroker extends Broker {
  override start(): void {
    super.start();
    this.cancelTimer(this.isLeader ? 'fetch' : 'lag');
  }

  override onNewEpoch(): void {
    this.cancelTimer(this.isLeader ? 'fetch' : 'lag');
    if (this.isLeader) this.setTimer('lag', PERIOD_MS.lag);
    else this.setTimer('fetch', PERIOD_MS.fetch);
    super.onNewEpoch();
  }
}

/** Links to a game contain these names. */
const nameRecord = (nth: number) => `r${nth}`;

export const tour: Tour<Process<never>, Message> = {
  world: { ...system(2), processes: { a: TourBroker, b: TourBroker, c: TourBroker }, latencyMs: 1 },
  formatter: inSyncReplicas,

  script({ world, waitFor, check, scene, crash }) {
    const { cluster, play } = takeControl(world, { nameRecord });
    const { controller, producer } = cluster;
    const gets = (id: string, type: Message['type']) =>
      waitFor(
        `${id} to get ${type}`,
        'deliver',
        ({ to, message }) => to === id && message.type === type,
        0,
      );
    const isConfirmed = (record: string) =>
      producer.confirmed.some(({ value }) => value === record);

    play('a gets a record', 'b fetches', 'c fetches');
    gets('c', 'Records');
    check('a to wait with its confirmation', !isConfirmed('r1'));
    scene(
      'calm',
      "The leader a appends r1, and b and c fetch it. The leader can't confirm it yet, because its answers might have been lost.",
    );

    play('b fetches', 'c fetches');
    gets('producer', 'Confirmed');
    scene(
      'calm',
      'Now b and c fetch from offset 1, which proves that they have r1. So a raises its high-water mark, and confirms r1.',
    );

    crash('c');
    play('a gets a record', 'b fetches', 'b fetches');
    check('a to wait for c', cluster.b.log.length === 2 && !isConfirmed('r2'));
    scene(
      'fault',
      'c crashes. Both a and b have r2, but that record has to wait, because c is still listed as in sync, and could be elected.',
    );

    play('a checks for lag', 'a checks for lag');
    waitFor(
      'a to propose an ISR without c',
      'send',
      ({ message }) => message.type === 'AlterIsr' && !message.isr.includes('c'),
      0,
    );
    scene(
      'recovery',
      'At two checks in a row, c lacks r2. So a asks the controller to take it off the list of in-sync replicas, the ISR.',
    );

    play('a reaches the controller', 'a hears the news');
    gets('producer', 'Confirmed');
    scene(
      'recovery',
      'The controller agrees. Everybody who can still be elected has r2, so a confirms it.',
    );

    play('c restarts', 'c fetches', 'c fetches', 'a reaches the controller', 'a hears the news');
    gets('controller', 'AlterIsr');
    check('c to be back in the ISR', controller.partition.isr.includes('c'));
    scene(
      'recovery',
      'c restarts, and fetches what it has missed. Once it has caught up, a has the controller put it back into the ISR.',
    );

    play('a gets a record');
    crash('a');
    check('r3 to stay unconfirmed', !isConfirmed('r3'));
    scene(
      'fault',
      'The leader a appends r3, and crashes with the only copy. It has never confirmed that record.',
    );

    play('b replaces the leader', 'c hears the news', 'b gets a record', 'c fetches', 'c fetches');
    gets('producer', 'Confirmed');
    scene(
      'recovery',
      'The controller elects b for epoch 2. As a member of the ISR, b has all confirmed records, and goes on with r4.',
    );

    play('a restarts', 'a fetches, but the answer is slow');
    waitFor(
      'b to tell a that their logs differ',
      'send',
      ({ message }) => message.type === 'Diverged',
      0,
    );
    scene(
      'recovery',
      'When a returns, its log is as long as that of b, but has r3 where b has r4. So b answers its fetch by saying that their logs differ.',
    );

    play('a gets late messages', 'a fetches');
    gets('a', 'Records');
    check('a to replace r3 with r4', cluster.a.log[2]?.value === 'r4');
    scene(
      'recovery',
      'So a cuts off r3, and fetches r4 in its place. All logs agree again, and no confirmed record was lost.',
    );
  },

  takeOver: {
    challenge: 'Try to lose a confirmed record.',
    crashes: ['a', 'b', 'c'],
    calls(trace) {
      const { leader, isr } = findPartition(trace);
      const value = nameRecord(
        trace.all('step').filter(({ process }) => process === 'producer').length + 1,
      );
      return [
        ['producer', `writes ${value}`, (it) => (it as Producer).write(value, [leader])],
        ...isr
          .filter((id) => id !== leader)
          .map(
            (id) =>
              [
                'controller',
                `elects ${id}`,
                (it: unknown) => (it as Controller).elect(id),
              ] as const,
          ),
      ];
    },
    findViolation: findLoss,
  },
};

/**
 * The sentence for a confirmed record that isn't on the disk of the controller's leader. The game ends at once, so the
 * producer may not have the confirmation yet, and the brokers may not know of the election.
 */
function findLoss(trace: Trace) {
  const { leader } = findPartition(trace);
  const saved = trace
    .all('write')
    .findLast(({ process, key }) => process === leader && key === 'log');
  const log = (saved?.value ?? []) as Entry[];
  for (const sent of trace.all('send')) {
    const message = sent.message as Message;
    if (message.type === 'Confirmed' && log[message.offset]?.value !== message.value)
      return `The confirmation of ${message.value} has gone out, but ${leader} is elected as the next leader without that record.`;
  }
  return undefined;
}

/** The controller's latest decision. */
function findPartition(trace: Trace): Pick<Partition, 'leader' | 'isr'> {
  const change = trace.all('note').findLast(({ process }) => process === 'controller');
  return (change?.about as Partition | undefined) ?? { leader: 'a', isr: ['a', 'b', 'c'] };
}
