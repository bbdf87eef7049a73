// The system for the model checker: two writes and a rewind in any order, with two crashes at any point.
import { covered, type Exploration, type Process, StubPeer } from '#harness';
import { type Message, Store } from '../write-ahead-log.ts';
import { KINDS } from './actions.ts';
import { clients, type LogProtocol } from './cluster.ts';
import { EMPTY, type Past } from './state.ts';

/** A call in which a client sends the store this request. */
const sends = (message: Message) => ({
  label: `sends ${message.type}`,
  act: (client: Process<Message>) => void (client instanceof StubPeer && client.say('db', message)),
});

/** No client reads here: a read never reaches the log, and multiplies the states. */
export function smallSystem(
  wal: LogProtocol,
): Exploration<Process<Message>, Past, (typeof KINDS)[number]> {
  const judge = wal.stateMonitor(['db']);
  return {
    processes: { db: Store },
    clients,
    calls: {
      alice: [
        sends({ type: 'set', key: 'a', value: 'blue' }),
        sends({ type: 'set', key: 'b', value: 'red' }),
      ],
      bob: [sends({ type: 'rewind', to: 1 })],
    },
    crashes: 2,
    timeouts: 2,
    // What a crash may do to unflushed data. Each loss multiplies the states, so the guarantee `torn-write` has the other
    // tears. 'hole' also stands for a crash that loses nothing, which it does unless several appends are unflushed.
    losses: ['unflushed', 'garbage', 'hole'],
    // However many states an attempt has, all runs of this many steps are tried.
    deepEnough: 4,
    watch: {
      kinds: KINDS,
      start: EMPTY,
      next: (past, event, trace) => {
        if (event.kind === 'note') covered('entries were recovered');
        return judge(past, event, trace);
      },
    },
  };
}
