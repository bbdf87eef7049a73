// The run of `npm run trace 12 -- --good`: Alice gets no receipt and pays again, and her payment counts once.
import { type Tour, violationOf } from '#harness';
import { withFirstViews } from '../../shared/process-views.ts';
import { askingCall, cluster } from './cluster.ts';
import { sameLog } from './formatter.ts';
import type { Client, Log, Message, Server } from './server.ts';
import { mainProperty } from '../idempotent-receiver.test.ts';

const servers = ['s1', 's2'];

export const tour: Tour<Server | Log | Client, Message> = {
  world: cluster(servers, ['alice']),
  formatter: withFirstViews(sameLog, (id) => (id === 'log' ? 'is empty' : 'is idle')),

  script({ world, waitFor, scene, crash, lose }) {
    const pay = (server: string, seq: number) =>
      world.call('alice', ...askingCall(server, seq, 10));
    const isSent = (type: Message['type']) =>
      waitFor(`the next ${type}`, 'send', ({ message }) => message.type === type);
    const handles = (id: string, entry: number, balance: number) =>
      waitFor(
        `${id} to have a balance of ${balance} after entry ${entry}`,
        'note',
        ({ process, about }) =>
          process === id && about?.['n'] === entry && about['balance'] === balance,
      );
    const isTold = (balance: number) =>
      waitFor(
        `alice to get the reply ${balance}`,
        'deliver',
        ({ message }) => message.type === 'reply' && message.reply === balance,
      );

    pay('s1', 1);
    isSent('request');
    scene(
      'calm',
      'Alice asks s1 to add 10 to an empty account. She numbers her request, so that servers can recognise it if it comes again.',
    );

    isSent('entry');
    scene(
      'calm',
      's1 puts the request into the log first. That way, both servers get the same requests in the same order.',
    );

    handles('s1', 1, 10);
    handles('s2', 1, 10);
    scene(
      'calm',
      'Each server adds 10 to its own copy of the account. Alice has asked s1, so s1 sends the reply.',
    );

    lose('s1 to reply', ({ to }) => to === 'alice');
    crash('s1');
    scene(
      'fault',
      'The reply is lost, and s1 crashes. The payment has counted, but to Alice, it looks just as if it had never arrived.',
    );

    world.runFor(200);
    pay('s2', 1);
    isSent('entry');
    scene(
      'fault',
      'So she asks s2, with the same number. Now the log has request 1 twice. A server that carries out every entry would end at 20.',
    );

    handles('s2', 2, 10);
    isTold(10);
    scene(
      'recovery',
      "But s2 recognises Alice's request 1. It adds nothing, and only replies. She has asked twice, and paid once.",
    );

    world.restart('s1');
    handles('s1', 2, 10);
    scene(
      'recovery',
      's1 restarts, and finds the repeated request in the log. What it remembers was saved with its balance, so it stays at 10, too.',
    );

    pay('s2', 2);
    handles('s1', 3, 20);
    handles('s2', 3, 20);
    isTold(20);
    scene(
      'recovery',
      'Now Alice really wants to pay another 10. The amount is the same, but the number is new, so both servers count it.',
    );
  },

  takeOver: {
    challenge: "Try to make a server miscount Alice's payments.",
    crashes: servers,
    calls(trace) {
      const requests = trace.all('send').filter(({ from }) => from === 'alice');
      const last = Math.max(0, ...requests.map(({ message }) => Object(message).seq));
      const asks = (label: string, server: string, seq: number) =>
        ['alice', label, askingCall(server, seq, 10)[1]] as const;
      const repeats = servers.map((id) => asks(`repeats request ${last} at ${id}`, id, last));
      return [
        asks(last > 0 ? 'pays another 10' : 'pays 10', 's1', last + 1),
        ...(last > 0 ? repeats : []),
      ];
    },
    findViolation: violationOf(mainProperty),
  },
};
