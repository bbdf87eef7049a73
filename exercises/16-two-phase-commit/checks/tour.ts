// The run of `npm run trace 16 -- --good`: the agency crashes when only half of a trip is booked.
import { type Tour, violationOf } from '#harness';
import { withFirstViews } from '../../shared/process-views.ts';
import { agency, begins, cluster, type Server, setsRoom } from './cluster.ts';
import { twoPhaseCommit } from './formatter.ts';
import type { Message } from '../two-phase-commit.ts';
import { mainProperty } from '../two-phase-commit.test.ts';

const participants = ['flight', 'hotel'];
/** A participant may back off, and ask only rarely. */
const RECOVERY_MS = 60_000;

export const tour: Tour<Server, Message> = {
  world: cluster(participants),
  formatter: withFirstViews(twoPhaseCommit, () => 'waits for nothing'),

  script({ world, waitFor, check, seen, scene, crash, lose }) {
    const prepares = (tx: string) => {
      const { label, act } = begins(tx);
      world.call(agency, label, act);
      for (const id of participants)
        waitFor(
          `a prepare for ${id}`,
          'send',
          ({ to, message }) => to === id && message.type === 'prepare',
        );
    };
    const bothVoteYes = () => {
      for (const id of participants) {
        waitFor(
          `${id} to vote yes`,
          'send',
          ({ from, message }) => from === id && message.type === 'vote' && message.vote === 'yes',
        );
        check(`${id} to save its vote`, seen('flush', ({ process }) => process === id).length > 0);
      }
    };
    const sendsCommit = (id: string, tx: string) =>
      waitFor(
        `the agency to tell ${id} to commit ${tx}`,
        'send',
        ({ to, message }) =>
          to === id &&
          message.type === 'decision' &&
          message.tx === tx &&
          message.outcome === 'commit',
        RECOVERY_MS,
      );
    const commits = (id: string, tx: string) =>
      waitFor(
        `${id} to commit ${tx}`,
        'note',
        ({ process, about }) =>
          process === id && about?.['finished'] === tx && about['outcome'] === 'commit',
      );

    prepares('T1');
    scene(
      'calm',
      'The trip T1 needs a flight and a hotel, or neither. So the agency books nothing yet, and first asks both to prepare.',
    );

    bothVoteYes();
    scene(
      'calm',
      "Both have room, save their votes, and say yes. A yes is a promise, so they're in doubt until they hear the decision.",
    );

    sendsCommit('flight', 'T1');
    check(
      'the agency to wait for both votes',
      seen('deliver', ({ message }) => message.type === 'vote').length >= 2,
    );
    check(
      'the agency to save its decision',
      seen('flush', ({ process }) => process === agency).length > 0,
    );
    for (const id of participants) commits(id, 'T1');
    scene(
      'calm',
      'All votes are yes, so the agency saves the decision to commit, and sends it. Both commit, and the whole trip is booked.',
    );

    world.runFor(20);
    prepares('T2');
    bothVoteYes();
    for (const id of participants) sendsCommit(id, 'T2');
    scene(
      'calm',
      'The next trip, T2, begins in the same way. Both have voted yes, so the decision to commit is on its way.',
    );

    lose('a decision for the hotel', ({ to }) => to === 'hotel');
    crash(agency);
    commits('flight', 'T2');
    scene(
      'fault',
      'The decision for the hotel is lost, and the agency crashes. The flight commits, so only half of the trip is booked.',
    );

    world.runFor(200);
    crash('hotel');
    world.runFor(20).restart('hotel').runFor(150);
    check(
      'the hotel to stay in doubt',
      seen('note', ({ process, about }) => process === 'hotel' && about?.['finished'] === 'T2')
        .length === 0,
    );
    scene(
      'fault',
      'The hotel stays in doubt, even across a restart. It keeps the room locked, and waits for the decision.',
    );

    world.restart(agency);
    sendsCommit('hotel', 'T2');
    scene(
      'recovery',
      'The agency restarts. Its decision has survived on its disk, so it tells the hotel the same as the flight: commit.',
    );

    commits('hotel', 'T2');
    scene(
      'recovery',
      'The hotel keeps its promise, and commits. The crashes have delayed T2, but it has committed everywhere.',
    );

    const { label, act } = setsRoom(false);
    world.runFor(20).call('hotel', label, act);
    prepares('T3');
    waitFor(
      'the hotel to vote no',
      'send',
      ({ from, message }) => from === 'hotel' && message.type === 'vote' && message.vote === 'no',
    );
    scene(
      'fault',
      'For the trip T3, the flight has room, but the hotel is full. So the hotel votes no.',
    );

    waitFor(
      'the flight to abort T3',
      'note',
      ({ process, about }) =>
        process === 'flight' && about?.['finished'] === 'T3' && about['outcome'] === 'abort',
    );
    world.runFor(0);
    scene(
      'recovery',
      'One no is enough to abort. The flight had only promised its seat, so it gives it up, and nothing is booked.',
    );
  },

  takeOver: {
    challenge: 'Try to get only half of a trip booked.',
    crashes: [agency, ...participants],
    calls(trace) {
      const steps = trace.all('step');
      const trip = begins(`T${steps.filter(({ process }) => process === agency).length + 1}`);
      const full = setsRoom(false);
      return [
        [agency, trip.label, trip.act],
        ['hotel', full.label, full.act],
      ];
    },
    findViolation: violationOf(mainProperty),
  },
};
