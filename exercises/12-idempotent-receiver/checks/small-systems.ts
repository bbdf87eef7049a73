// The systems for the model checker: a retry that goes to another server, and a retry with another request in between.
import { covered, type Exploration, type Happened, type ProcessId } from '#harness';
import { request } from './cluster.ts';
import { Client, Log, Server } from './server.ts';
import { type AccountProtocol, isRetry, type Past, hasPair } from './state.ts';

/** A log whose time stands still, so no server has to forget anything. */
class TimelessLog extends Log {
  override timeMs(): number {
    return 0;
  }
}

type Small = Exploration<Server | Log | Client, Past, 'note'>;

export const smallSystems = (protocol: AccountProtocol): readonly Small[] => {
  const call = (client: string, seq: number, server: ProcessId) => {
    const [label, act] = request(client, seq, server);
    return { label, act };
  };
  const bothLeaders = [call('alice', 1, 's1'), call('alice', 1, 's2')];
  // Only a request in between lets the reply to a retry differ.
  const twice = [call('alice', 1, 's1'), call('alice', 1, 's1')];
  return [
    smallSystem(protocol, ['s1', 's2'], { alice: bothLeaders }, 1),
    {
      ...smallSystem(protocol, ['s1'], { alice: twice, bob: [call('bob', 1, 's1')] }, 0),
      // However many states it takes, the search tries all runs of this many steps.
      deepEnough: 12,
    },
  ];
};

/** These servers, the log, and the clients' calls, with at most so many crashes. */
function smallSystem(
  protocol: AccountProtocol,
  ids: readonly ProcessId[],
  calls: NonNullable<Small['calls']>,
  crashes: number,
): Small {
  const judge = protocol.stateMonitor(ids);
  return {
    processes: Object.fromEntries(ids.map((id) => [id, Server])),
    clients: { log: TimelessLog, alice: Client, bob: Client },
    calls,
    crashes,
    deepEnough: 6,
    watch: {
      kinds: ['note'],
      start: [],
      next: (past, event: Happened, trace) => {
        const after = judge(past, event, trace);
        if (hasPair(after, isRetry)) covered('a retry got into the log');
        return after;
      },
    },
  };
}
