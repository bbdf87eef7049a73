import {
  cover,
  covered,
  crashAnywhere,
  type Exploration,
  type FaultPlan,
  type Happened,
  percentsOf,
  type ProcessId,
  type Situations,
} from '#harness';
import { asks, cluster, servers, type World } from './cluster.ts';
import { type Deed, judge, laws, type Past } from './laws.ts';
import { Client, isSame, Log, Server } from './server.ts';

export const clients = ['alice', 'bob'] as const;

/** No two requests add the same, and after some of them the balance is 0. */
const AMOUNTS: Readonly<Record<string, readonly number[]>> = {
  alice: [10, -10, 5],
  bob: [20, -5, -20],
};

/** A client's request, for the first time or again. */
function request(client: string, seq: number, server: ProcessId) {
  return asks(server, seq, AMOUNTS[client]?.[seq - 1] ?? 0);
}

/** A crash after anything that a server writes to its disk or sends, and then everybody asks again. */
export function crashesAnywhere(): void {
  crashAnywhere('s1', (prepared) => {
    const world = prepared(cluster(['s1', 's2'], clients));
    for (const [client, seq] of [
      ['alice', 1],
      ['bob', 1],
      ['alice', 1],
      ['bob', 1],
    ] as const) {
      world.call(client, ...request(client, seq, 's2')).runFor(50);
    }
    judge(world.trace)();
  });
}

// ── Any requests, to any server, over any network ────────────────────────────────────────────────

interface Asked {
  readonly atMs: number;
  readonly client: ProcessId;
  readonly seq: number;
  readonly server: ProcessId;
}

export const inWords = ({ atMs, client, seq, server }: Asked) =>
  `at ${atMs} ms ${client} asks ${server}: request ${seq}`;

/** Everything is over before the log has counted its first second, so nobody has to forget anything. */
export function inCluster(generated: { faults: FaultPlan; requests: readonly Asked[] }): World {
  const world = cluster(servers, clients, generated.faults);
  for (const { atMs, client, seq, server } of generated.requests) {
    world.callAt(atMs, client, ...request(client, seq, server));
  }
  cover(retrying, judge(world.runFor(900).trace)());
  return world;
}

/** Whether two entries of the log fit a condition, the first one being the later one. */
function some(past: Past, isTrue: (later: Deed, earlier: Deed) => boolean): boolean {
  return past.some((later) =>
    past.some((earlier) => later.n > earlier.n && isTrue(later, earlier)),
  );
}

const isRetry = (later: Deed, earlier: Deed) => isSame(later.request, earlier.request);

const retrying: Situations<Past> = {
  'a retry went to another server': [
    25,
    (past) => some(past, (later, earlier) => isRetry(later, earlier) && later.via !== earlier.via),
  ],
  'a request was overtaken by the next one': [
    25,
    (past) =>
      some(past, (later, earlier) => {
        const [a, b] = [later.request, earlier.request];
        const isNew = !past.some((each) => each.n < later.n && isRetry(later, each));
        return isNew && a.client === b.client && a.seq < b.seq;
      }),
  ],
};

/** For the `covers` of a guarantee. */
export const covers = percentsOf(retrying);

// ── Every order of events ────────────────────────────────────────────────────────────────────────

/** Its time stands still, so nobody has to forget anything. */
class TimelessLog extends Log {
  override timeMs(): number {
    return 0;
  }
}

type Small = Exploration<Server | Log | Client, Past, 'note'>;

export const smallSystems = (): readonly Small[] => {
  const call = (client: string, seq: number, server: ProcessId) => {
    const [label, act] = request(client, seq, server);
    return { label, act };
  };
  const bothLeaders = [call('alice', 1, 's1'), call('alice', 1, 's2')];
  // Only a request in between lets the reply to a retry differ.
  const twice = [call('alice', 1, 's1'), call('alice', 1, 's1')];
  return [
    small(['s1', 's2'], { alice: bothLeaders }, 1),
    { ...small(['s1'], { alice: twice, bob: [call('bob', 1, 's1')] }, 0), deepEnough: 12 },
  ];
};

function small(
  ids: readonly ProcessId[],
  calls: NonNullable<Small['calls']>,
  crashes: number,
): Small {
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
        const now = laws.after(past, event, trace);
        if (some(now, isRetry)) covered('a retry got into the log');
        return now;
      },
    },
  };
}
