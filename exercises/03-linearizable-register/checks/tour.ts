// The run of `npm run trace 03 -- --good`: Alice reads an unfinished write, and Bob mustn't get an older value.
import { type Tour, violationOf } from '#harness';
import { operations } from '../../shared/client-operations.ts';
import { withFirstViews } from '../../shared/process-views.ts';
import { NO_VALUE } from '../../shared/replica-views.ts';
import { beginRequest } from './cluster.ts';
import { oneRegister } from './formatter.ts';
import { AbdRegister, type Message, Replica } from '../linearizable-register.ts';
import { mainProperty } from '../linearizable-register.test.ts';

const replicas = ['r1', 'r2', 'r3'];

export const tour: Tour<AbdRegister | Replica, Message> = {
  world: {
    processes: { r1: Replica, r2: Replica, r3: Replica },
    clients: { alice: AbdRegister, bob: AbdRegister, carol: AbdRegister },
  },
  formatter: withFirstViews(oneRegister, (id) => (replicas.includes(id) ? NO_VALUE : 'is idle')),

  script({ world, waitFor, check, seen, scene, crash }) {
    const write = (value: string) =>
      world.call('carol', `writes '${value}'`, beginRequest('write', value));
    const read = (id: string) => world.call(id, 'reads', beginRequest('read', null));
    const sends = (id: string, type: 'store' | 'fetched', value: string) =>
      waitFor(
        `${id} to send ${type} with '${value}'`,
        'send',
        ({ from, message }) => from === id && message.type === type && message.value === value,
      );
    const stores = (id: string) =>
      waitFor(
        `'new' to reach ${id}`,
        'deliver',
        ({ to, message }) => to === id && message.type === 'store' && message.value === 'new',
      );
    const finishes = (id: string, value?: string) => {
      const end = waitFor(
        value ? `${id} to get '${value}'` : `${id} to finish the write`,
        'note',
        ({ process, about }) => process === id && about?.['responded'] && about['value'] === value,
      );
      world.runFor(0);
      return end;
    };
    const heardMajority = (type: Message['type'], before: { index: number }) => {
      const replies = seen(
        'deliver',
        ({ index, message }) => index < before.index && message.type === type,
      );
      check('carol to wait for two replicas', replies.length >= 2);
    };

    write('old');
    heardMajority('fetched', sends('carol', 'store', 'old'));
    world.runFor(0);
    scene(
      'calm',
      "Carol writes 'old'. She has asked a majority for their versions first, so that she can send her value with a higher one.",
    );

    heardMajority('stored', finishes('carol'));
    scene(
      'calm',
      'Her write is done once a majority has stored it. Any two majorities overlap, so no later read can miss a finished write.',
    );

    write('new');
    // Her questions are on their way already, so only what she sends next is delayed.
    world.hold('carol', 'r2').hold('carol', 'r3');
    stores('r1');
    world.runFor(10);
    scene(
      'fault',
      "Carol writes 'new', but the network delays it for r2 and r3. Only r1 has it, so what a reader finds depends on who answers.",
    );

    crash('r3');
    read('alice');
    sends('r1', 'fetched', 'new');
    sends('r2', 'fetched', 'old');
    world.runFor(0);
    scene(
      'fault',
      "r3 crashes, so Alice reads from r1 and r2. Their replies differ, and she takes 'new', because its version is higher.",
    );

    sends('alice', 'store', 'new');
    check(
      'alice to write back before she returns',
      seen('note', ({ about }) => about?.['responded']).length === 0,
    );
    scene(
      'recovery',
      "Alice can't count on Carol to finish, so she passes 'new' on herself. That's the write-back.",
    );

    const copy = stores('r2');
    check("alice to wait until r2 has 'new'", finishes('alice', 'new').index > copy.index);
    world.runFor(10);
    scene(
      'recovery',
      "Alice's read returns 'new', and she tells Bob. From now on, no read that begins may get 'old'.",
    );

    world.restart('r3');
    crash('r1');
    read('bob');
    sends('r2', 'fetched', 'new');
    sends('r3', 'fetched', 'old');
    scene(
      'fault',
      "r3 is back, and r1 crashes. Bob reads from the two replicas that Carol hasn't reached. But thanks to Alice, r2 has 'new'.",
    );

    stores('r3');
    finishes('bob', 'new');
    scene(
      'recovery',
      "Bob passes 'new' on to r3, and returns it, too. His read began after Alice's had ended, and it didn't get an older value.",
    );

    world.release();
    finishes('carol');
    scene(
      'recovery',
      "At last, Carol's write ends. To all clients, it seems to have happened at one instant before Alice's read, so the run is linearizable.",
    );
  },

  takeOver: {
    challenge: 'Try to make a read return an outdated value.',
    crashes: replicas,
    calls(trace) {
      const writes = operations(trace).filter(({ op }) => op === 'write').length;
      const nextValue = ['old', 'new'][writes] ?? `new ${writes}`;
      return [
        ['alice', 'starts a read', beginRequest('read', null)],
        ['bob', 'starts a read', beginRequest('read', null)],
        ['carol', 'starts a write', beginRequest('write', nextValue)],
      ];
    },
    findViolation: violationOf(mainProperty),
  },
};
