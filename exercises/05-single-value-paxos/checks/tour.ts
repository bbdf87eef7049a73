// The run of `npm run trace 05 -- --good`: pizza is chosen, and a rival that wants sushi has to find that out.
import { show, type Tour } from '#harness';
import { withFirstViews } from '../../shared/process-views.ts';
import { request } from './cluster.ts';
import { formatter } from './formatter.ts';
import { reportIn } from './state.ts';
import { ballotName } from './wording.ts';
import { Acceptor, type Message, Proposer } from '../single-value-paxos.ts';

const wants = (id: 'p1' | 'p2') => {
  const { label, act } = request(id === 'p1' ? 'pizza' : 'sushi');
  return [id, label, act] as const;
};

export const tour: Tour<Acceptor | Proposer, Message> = {
  world: {
    processes: { a1: Acceptor, a2: Acceptor, a3: Acceptor },
    clients: { p1: Proposer, p2: Proposer },
  },
  formatter: withFirstViews(formatter, (id) =>
    id.startsWith('a') ? 'promised nothing' : 'is idle',
  ),

  script({ world, waitFor, check, seen, scene, crash, outline }) {
    const prepares = (id: string) =>
      ballotName(
        waitFor(
          `${id} to send prepare`,
          'send',
          ({ from, message }) => from === id && message.type === 'prepare',
        ).message.ballot,
      );
    const promises = (id: string, vote?: string) =>
      waitFor(
        `${id} to promise, and to report ${vote ?? 'no vote'}`,
        'send',
        ({ from, message }) =>
          from === id && message.type === 'promise' && reportIn(message)?.value === vote,
      );
    const sendsPizza = (id: string, type: 'accept' | 'accepted') =>
      waitFor(
        `${id} to send ${type} for pizza`,
        'send',
        ({ from, message }) => from === id && message.type === type && message.value === 'pizza',
      );
    const heardPromises = (id: string) => {
      const answers = world.trace
        .all('deliver')
        .filter(({ to, message }) => to === id && (message as Message).type === 'promise');
      check(`${id} to wait for two promises`, answers.length >= 2);
    };
    const learnsPizza = (id: string) => {
      waitFor(
        `${id} to learn pizza`,
        'note',
        ({ process, about }) => process === id && about?.['learned'] === 'pizza',
      );
    };

    world.call(...wants('p1'));
    scene(
      'calm',
      `p1 wants pizza. But another lunch may be chosen already, so it first asks the acceptors, in ballot ${prepares('p1')}.`,
    );

    // A right proposer may only ask a majority at first.
    const asked = world.trace
      .all('send')
      .filter(({ message }) => (message as Message).type === 'prepare');
    for (const { to } of asked) promises(to);
    scene(
      'calm',
      "The acceptors report that they haven't voted. They also promise to ignore lower ballots, so that their reports stay true.",
    );

    // Acceptors may tell each other of their votes. Then only a1 hears of a majority.
    world.hold(undefined, 'a3').hold('a1', 'a2');
    sendsPizza('p1', 'accept');
    heardPromises('p1');
    world.runFor(0);
    scene(
      'calm',
      "A majority hasn't voted, so no lower ballot can have won. p1 is free to propose its own value, pizza.",
    );

    sendsPizza('a1', 'accepted');
    sendsPizza('a2', 'accepted');
    learnsPizza('p1');
    scene(
      'calm',
      'a1 and a2 accept. Two of three are a majority, so pizza is chosen, and p1 learns that. It must never change.',
    );

    const accepts = world.trace
      .all('send')
      .filter(({ message }) => (message as Message).type === 'accept');
    const slow = accepts.find(({ to }) => to === 'a3');
    for (const sent of world.onTheWay()) if (sent !== slow?.index) world.loseNow(sent);
    crash('p1');
    crash('a1');
    scene(
      'fault',
      'p1 and a1 crash, and no accept has reached a3. Of the acceptors that still run, only a2 has voted for pizza.',
    );

    for (const id of ['a1', 'a2', 'a3', 'p2']) world.release(id);
    world.runFor(20).call(...wants('p2'));
    scene(
      'fault',
      `A rival, p2, wants sushi, and starts ballot ${prepares('p2')}. Names break ties between ballots. Could a second lunch be chosen?`,
    );

    promises('a2', 'pizza');
    promises('a3');
    outline('voted for pizza', ['a1', 'a2']);
    outline('promised p2', ['a2', 'a3']);
    scene(
      'recovery',
      'p2 needs promises from a majority, and any two majorities share an acceptor. Here it is a2, which reports pizza.',
    );

    // A right proposer may only have asked a1 and a2. Then the network repeats a message.
    if (slow) world.deliverNow(slow.index);
    else world.deliverAgain(accepts.find(({ to }) => to === 'a2')!.index);
    const { to: late } = waitFor("p1's old accept to arrive", 'deliver');
    check(
      `${late} to refuse a ballot below its promise`,
      seen('send', ({ message }) => message.type === 'accepted').length === 0,
    );
    scene(
      'recovery',
      `An old accept from p1 reaches ${late}, which refuses it. It has promised p2's higher ballot, so its report has to stay true.`,
    );

    sendsPizza('p2', 'accept');
    heardPromises('p2');
    scene(
      'recovery',
      'For all that p2 knows, pizza may be chosen. So it drops sushi, and proposes pizza in its own ballot.',
    );

    sendsPizza('a2', 'accepted');
    sendsPizza('a3', 'accepted');
    learnsPizza('p2');
    scene(
      'recovery',
      'a2 and a3 accept, and p2 learns pizza, just as p1 did. Despite two crashes and a rival, there is only one lunch.',
    );
  },

  takeOver: {
    challenge: 'Try to make p1 and p2 learn different values.',
    crashes: ['a1', 'a2', 'a3', 'p1', 'p2'],
    // A proposer gets at most one request between restarts.
    calls: ({ events }) =>
      [wants('p1'), wants('p2')].filter(
        ([id]) =>
          events.findLast(
            ({ process, kind }) => process === id && ['step', 'restart'].includes(kind),
          )?.kind !== 'step',
      ),
    findViolation(trace) {
      const learned = trace
        .all('note')
        .flatMap(({ about }) => (about as { learned?: unknown } | undefined)?.learned ?? []);
      const values = [...new Set(learned)].map(show);
      return values.length > 1 ? `Both ${values.join(' and ')} were learned.` : undefined;
    },
  },
};
