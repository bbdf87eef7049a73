// The run of `npm run trace 00 -- --good`: two people want one seat, and a server crashes.
import { type Tour, violationOf } from '#harness';
import { withFirstViews } from '../../shared/process-views.ts';
import { askingCall, Replica } from './cluster.ts';
import { votes } from './formatter.ts';
import { Coordinator, type Message } from '../majority-quorum.ts';
import { mainProperty } from '../majority-quorum.test.ts';

const replicas = ['r1', 'r2', 'r3', 'r4'];

export const tour: Tour<Coordinator | Replica, Message> = {
  world: {
    processes: { r1: Replica, r2: Replica, r3: Replica, r4: Replica },
    clients: { anna: Coordinator, ben: Coordinator },
  },
  formatter: withFirstViews(votes, (id) =>
    replicas.includes(id) ? "hasn't said yes" : 'wants the seat',
  ),

  script({ world, waitFor, check, seen, scene, crash }) {
    const answerOf = (id: string) =>
      waitFor(`the answer of ${id}`, 'deliver', ({ from }) => from === id);
    const outcome = (id: string, wanted: string) =>
      waitFor(
        `the outcome '${wanted}' at ${id}`,
        'note',
        ({ process, about }) => process === id && about?.['outcome'] === wanted,
        50,
      );
    const hasOutcome = () => seen('note', ({ about }) => about?.['outcome']).length > 0;

    world.hold('anna', 'r3').hold('anna', 'r4').hold('ben');
    world.call('anna', ...askingCall(replicas));
    waitFor('anna to ask', 'send');
    scene(
      'calm',
      'Anna wants the last seat, and asks all four servers. Each server says yes to only one person.',
    );

    answerOf('r1');
    answerOf('r2');
    check('anna to go on waiting with two of four votes', !hasOutcome());
    scene(
      'calm',
      "r1 and r2 say yes, but Anna keeps waiting. Half isn't enough, because a rival could get the other half.",
    );

    world.call('ben', ...askingCall(replicas)).release('ben', 'r4');
    answerOf('r4');
    check('ben to go on waiting with one vote', !hasOutcome());
    scene(
      'fault',
      "Ben wants the same seat. Anna's question is slow, so his reaches r4 first, and he gets that yes.",
    );

    crash('r4');
    world.release('anna', 'r4');
    waitFor("anna's question to r4 to get lost", 'lose');
    scene(
      'fault',
      'r4 crashes, and never answers Anna. If she needed all four servers, she could never book.',
    );

    world.release('anna', 'r3');
    outcome('anna', 'reached');
    scene(
      'recovery',
      "r3 says yes. Three of four are a majority, so Anna has the seat, and doesn't need r4.",
    );

    world.release();
    outcome('ben', 'failed');
    world.runFor(0);
    scene(
      'recovery',
      "Ben fails. Any three servers include one of Anna's, and that one says no. So the seat is only sold once.",
    );
  },

  takeOver: {
    challenge: 'Try to sell one seat to both Anna and Ben.',
    crashes: replicas,
    calls: (trace) =>
      ['anna', 'ben']
        .filter((id) => !trace.all('step').some(({ process }) => process === id))
        .map((id) => [id, ...askingCall(replicas)]),
    findViolation: violationOf(mainProperty),
  },
};
