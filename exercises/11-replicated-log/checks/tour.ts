// The run of `npm run trace 11 -- --good`: a network partition leaves three different logs, and a new leader repairs them.
import { type Tour, violationOf } from '#harness';
import { withFirstViews } from '../../shared/process-views.ts';
import { Client } from './client.ts';
import { replicatedLog } from './formatter.ts';
import { type Entry, type Message, RaftServer } from '../replicated-log.ts';
import { mainProperty } from '../replicated-log.test.ts';

const server = () => new RaftServer({ currentTerm: 3, log: [{ term: 1, command: 'a' }] });

const carries = (message: Message, command: string) =>
  message.type === 'AppendEntries' && message.entries.some((entry) => entry?.command === command);

export const tour: Tour<RaftServer | Client, Message> = {
  world: {
    processes: { s1: server, s2: server, s3: server },
    clients: { alice: Client, bob: Client },
    // With this seed, s1 is elected first, as in the lesson.
    seed: 41,
  },
  formatter: withFirstViews(replicatedLog, () => 'is idle'),
  shows: ({ kind }) => kind !== 'timer-set' && kind !== 'timer-cancel',

  script({ world, waitFor, check, scene, skip, lose, partition, heal }) {
    const win = () =>
      waitFor('a candidate to win', 'note', ({ about }) => about?.['leads']).process;
    const write = (id: string, command: string, target: string) =>
      world.call(
        id,
        `writes ${command}`,
        (it) => it instanceof Client && it.writes(command, target),
      );
    const isSent = (command: string, id: string) =>
      waitFor(
        `the leader to send ${command} to ${id}`,
        'send',
        ({ to, message }) => to === id && carries(message, command),
      );
    const answers = (id: string, success: boolean) =>
      waitFor(
        `${id} to say ${success ? 'yes' : 'no'} to the leader`,
        'send',
        ({ from, message }) =>
          from === id && message.type === 'AppendEntriesReply' && message.success === success,
      );
    const applies = (id: string, command: string) =>
      waitFor(
        `${id} to apply ${command}`,
        'note',
        ({ process, about }) =>
          process === id && (about?.['entry'] as Entry | undefined)?.command === command,
      );
    const isNotApplied = (command: string) =>
      check(
        `${command} to stay unapplied without a majority`,
        world.trace.all('note').every(({ text }) => text !== `applies ${command}`),
      );
    const hearsDone = (id: string) =>
      waitFor(
        `${id} to hear "done"`,
        'note',
        ({ process, about }) => process === id && about?.['responded'],
      );

    const leader = win();
    const [quick, slow] = world.ids.filter((id) => id !== leader) as [string, string];
    world.runFor(20).hold(leader, slow);
    skip();

    write('alice', 'x', leader);
    isSent('x', quick);
    isNotApplied('x');
    scene(
      'calm',
      `Alice writes x. The leader ${leader} gives it the next place in its log, and sends it on. One copy isn't safe, so Alice has to wait.`,
    );

    answers(quick, true);
    scene(
      'calm',
      `The message names the entry before x. ${quick} has that entry, so their logs agree, and it adds x. The message for ${slow} is slow.`,
    );

    applies(leader, 'x');
    hearsDone('alice');
    scene(
      'calm',
      `Two of three servers have the leader's new entry x, so it's committed. Only now does ${leader} apply it, and Alice hears "done".`,
    );

    partition([leader], [quick, slow]);
    lose(`${leader} to send x to ${slow}`, ({ from, to }) => from === leader && to === slow);
    world.release();
    write('alice', 'y', leader);
    isSent('y', quick);
    isNotApplied('y');
    scene(
      'fault',
      `A network partition cuts ${leader} off. ${slow} never gets x, and Alice's next write, y, is stuck at ${leader}. Now all three logs differ.`,
    );

    waitFor('a server to campaign', 'send', ({ message }) => message.type === 'RequestVote');
    skip();
    check(`${quick} to win, because only it has x`, win() === quick);
    scene(
      'recovery',
      `The other two elect ${quick}. ${slow} couldn't have won, because ${quick} votes for no log that's older than its own. So x survives.`,
    );

    answers(slow, false);
    scene(
      'recovery',
      `${quick} names x as the previous entry, but ${slow} lacks that entry. A log can't have a gap, so ${slow} says no, and tells ${quick} to go back.`,
    );

    isSent('x', slow);
    answers(slow, true);
    scene(
      'recovery',
      `${quick} goes back to where their logs agree, and sends entries from there. That's how ${slow} gets x after all.`,
    );

    write('bob', 'z', quick);
    hearsDone('bob');
    scene(
      'recovery',
      `Bob writes z, and ${quick} commits it with ${slow}. After x, the old leader's log now differs from theirs: it has y, from an older term.`,
    );

    heal();
    applies(leader, 'z');
    isNotApplied('y');
    // A leader may have told Alice earlier, when it stopped leading.
    world.runFor(10);
    check(
      'alice to hear "unknown"',
      world.trace
        .all('note')
        .some(({ process, text }) => process === 'alice' && text.startsWith('gives up')),
    );
    scene(
      'recovery',
      `The network heals. ${leader} follows the new leader, and takes z. It may drop y, which was never committed. Alice hears "unknown".`,
    );
  },

  takeOver: {
    challenge: 'Try to make two servers apply conflicting entries.',
    crashes: ['s1', 's2', 's3'],
    // Each client writes to the server that was elected last.
    calls(trace) {
      const leader = trace.all('note').findLast(({ about }) => Object(about).leads)?.process;
      return Object.entries(leader ? { alice: 'x', bob: 'y' } : {})
        .filter(
          ([id]) =>
            !Object(trace.all('note').findLast(({ process }) => process === id)?.about).invoked,
        )
        .map(([id, command]) => [
          id,
          `writes ${command} to ${leader}`,
          (it) => it instanceof Client && it.writes(command, leader),
        ]);
    },
    findViolation: violationOf(mainProperty),
  },
};
