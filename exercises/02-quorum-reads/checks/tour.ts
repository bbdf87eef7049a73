// The run of `npm run trace 02 -- --good`: a replica misses a write, and a read still finds that write.
import { show, type Tour, violationOf } from '#harness';
import { withFirstViews } from '../../shared/process-views.ts';
import { NO_VALUE } from '../../shared/replica-views.ts';
import { quorumReads } from './formatter.ts';
import { Client, type Message, type Operation, Replica, type Value } from '../quorum-reads.ts';
import { mainProperty } from '../quorum-reads.test.ts';

const quorum = { replicas: ['r1', 'r2', 'r3'], R: 2, W: 2 };
const aliceWrites = (value: string) =>
  [
    'alice',
    'starts a write',
    (it: Client | Replica) => (it as Client).write('x', value, quorum),
  ] as const;
const bobReads = [
  'bob',
  'starts a read',
  (it: Client | Replica) => (it as Client).read('x', quorum),
] as const;

/** The notes with which the given code begins and ends an operation. */
type Noted = Partial<{ invoked: Operation; responded: number; value: Value }>;

export const tour: Tour<Client | Replica, Message> = {
  world: {
    processes: { r1: Replica, r2: Replica, r3: Replica },
    clients: { alice: Client, bob: Client },
  },
  formatter: withFirstViews(quorumReads, (id) =>
    quorum.replicas.includes(id) ? NO_VALUE : 'is idle',
  ),

  script({ world, waitFor, check, seen, scene, crash, outline }) {
    const answerOf = (id: string, value: Value) =>
      waitFor(
        `${id} to answer with ${show(value)}`,
        'send',
        ({ from, message }) => from === id && message.type === 'fetched' && message.value === value,
      );
    const writeDone = () => {
      waitFor("alice's write to be done", 'note', ({ text }) => text === 'done');
      const acks = seen('deliver', ({ message }) => message.type === 'stored');
      check('alice to hear from two replicas before she is done', acks.length >= quorum.W);
      world.runFor(0);
    };

    world.call(...aliceWrites('old'));
    for (let answers = 0; answers < quorum.R; answers++)
      waitFor('two replicas to answer', 'send', ({ message }) => message.type === 'fetched');
    world.runFor(0);
    scene(
      'calm',
      "Alice writes x = 'old'. First she asks the replicas what they have, because her version has to be higher.",
    );

    waitFor('alice to send her value', 'send', ({ message }) => message.type === 'store');
    check('alice to wait for two replies', seen('deliver').length >= quorum.R);
    world.runFor(0);
    scene(
      'calm',
      "R = 2 replies are enough to choose the version. She sends it to the replicas, together with 'old'.",
    );

    writeDone();
    scene(
      'calm',
      'The write is done once W = 2 of the 3 replicas confirm it. So no single replica can hold it up.',
    );

    crash('r3');
    world.call(...aliceWrites('new'));
    writeDone();
    scene(
      'fault',
      "r3 crashes, and misses Alice's next write, 'new'. That write is done anyway, because r1 and r2 confirm it.",
    );

    world.runFor(20).restart('r3');
    crash('r1');
    scene(
      'fault',
      "r3 is back, and doesn't know what it missed. Then r1 crashes. Of the running replicas, only r2 was told 'new'.",
    );

    world.call(...bobReads);
    world.hold(undefined, 'bob');
    answerOf('r2', 'new');
    answerOf('r3', 'old');
    outline("Alice's write", ['r1', 'r2']);
    outline("Bob's read", ['r2', 'r3']);
    scene(
      'recovery',
      "Bob reads. r3 alone would give him 'old'. But R + W > N: any two replicas include one that has Alice's write.",
    );

    world.release();
    waitFor("bob to get 'new'", 'note', ({ text }) => text === "gets 'new'");
    check('bob to wait for two replies', seen('deliver').length >= quorum.R);
    scene(
      'recovery',
      "Bob waits for R = 2 replies, and takes the one with the higher version. So he gets 'new', despite both crashes.",
    );

    // A right client may also repair before it responds.
    const isRepair = (message: Message) => message.type === 'store' && message.value === 'new';
    const hasRepaired = () =>
      world.trace
        .all('deliver')
        .some(
          ({ from, to, message }) => from === 'bob' && to === 'r3' && isRepair(message as Message),
        );
    if (!hasRepaired()) waitFor("bob to send 'new' to r3", 'deliver', hasRepaired);
    world.runFor(10).call(...bobReads);
    answerOf('r3', 'new');
    scene(
      'recovery',
      "Bob saw that r3 was behind, and has passed 'new' on to it: read repair. When he reads again, r3 has caught up.",
    );
  },

  takeOver: {
    challenge: "Try to make Bob's read miss a finished write.",
    crashes: quorum.replicas,
    calls(trace) {
      const writes = trace
        .all('note')
        .flatMap(({ about }) => (about as Noted | undefined)?.invoked ?? [])
        .filter(({ op, value }) => op === 'write' && value !== 'old');
      // Only the script writes 'old', because that's the lesson's name for the wrong answer.
      const nextValue = writes.length === 0 ? 'new' : `new ${writes.length + 1}`;
      return [aliceWrites(nextValue), bobReads];
    },
    findViolation: violationOf(mainProperty),
  },
};
