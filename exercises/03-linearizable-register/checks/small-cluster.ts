// For model checking: clusters that are small enough to try every order of events.
import {
  type Call,
  type ClientEvent,
  covered,
  endingIn,
  type Exploration,
  type ProcessId,
  type Process,
} from '#harness';
import { deferredWork } from '../../shared/deferred-work.ts';
import { historyAfter, type HistoryInvariant } from '../../shared/linearizable-history.ts';
import { versionOf } from '../../shared/versions.ts';
import { AbdRegister, type Message, Replica } from '../linearizable-register.ts';
import { beginRequest } from './cluster.ts';

type System = Exploration<Replica | AbdRegister, readonly ClientEvent[], 'note'>;

/** What alice can do. Her time can be up at any moment, whatever timers the attempt sets. */
export const aliceCan = {
  read: { label: 'reads', act: beginRequest('read', null) },
  write: { label: "writes 'hers'", act: beginRequest('write', 'hers') },
  timeOut: {
    label: 'time is up',
    act: (process) => {
      if (process instanceof AbdRegister && process.operation)
        (process as Process<never>).timeout('operation');
    },
  },
} satisfies Record<string, Call<Replica | AbdRegister>>;

/** Three replicas, of which r1 has carol's write. Alice makes these calls, and when she has ended, bob reads. */
export function smallCluster(
  invariant: HistoryInvariant,
  calls: readonly Call<Replica | AbdRegister>[],
): System {
  return {
    processes: { r1: PreloadedReplica, r2: Replica, r3: Replica },
    clients: { alice: TurnTakingClient, bob: TurnTakingClient, carol: TurnTakingClient },
    calls: { alice: calls },
    // However many states an attempt has, the search has to try all runs of this many steps.
    deepEnough: 20,
    deferredWork,
    watch: {
      kinds: ['note'],
      start: [{ kind: 'invoked', client: 'carol', op: 'write', argument: 'new' }],
      next: (history, event) => {
        const how = endingIn(event)?.how;
        if (how === 'responded' && 'value' in Object(event.about)) covered('a read returned');
        if (how === 'pending') covered('an operation was given up');
        return historyAfter(history, event, undefined, undefined, invariant);
      },
    },
  };
}

/** A replica that starts with the value of carol's write. That write stays pending. */
class PreloadedReplica extends Replica {
  override start(): void {
    super.start();
    this.receive(
      { type: 'store', request: 1, version: versionOf('2.carol'), value: 'new' },
      'carol',
    );
  }
}

/** The attempt's client, with one more message: when alice's operation ends, she tells bob to read. */
class TurnTakingClient extends AbdRegister {
  override end(text: string, about: object): void {
    super.end(text, about);
    if (this.id === 'alice') this.send('bob', YOUR_TURN);
  }

  override receive(message: Message, from: ProcessId): void {
    if (message.type === YOUR_TURN.type) this.read();
    else super.receive(message, from);
  }
}

const YOUR_TURN = { type: 'your turn' } as unknown as Message;
