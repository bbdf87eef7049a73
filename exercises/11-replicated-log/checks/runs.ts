// Generates schedules from the rows of verbs.ts. `row(text, ids)` is a row whose messages reach these servers. Leaders
// change often, and reach few followers, so that logs diverge.
import { type AnyRow, anyRow, type Draw, drawFor, LARGE, row, shuffled } from '#harness';
import { electionTimeoutMs, heartbeatMs } from '../replicated-log.ts';
import { clients, servers } from './cluster.ts';

const times = <T>(length: number, make: (nth: number) => T) =>
  Array.from({ length }, (_, nth) => make(nth));

/** A schedule takes its commands from one of these sets. They're small, so that different writes look the same. */
const COMMANDS = [
  ['x'],
  ['x', 'y'],
  ['x', 'y', 'z'],
  ['x', "' x '", "'X'", "'0'", "'a:b|c=1, 🦉'"],
];

/** The moves that schedules are made of, by name. Each returns a few random rows. */
function movesFor(draw: Draw, ids: readonly string[], commands: readonly string[]) {
  const any = () => draw.pick(ids);
  const some = (min: number, max = ids.length) =>
    shuffled(ids, draw).slice(0, draw.integer(min, max));
  const most = () => some(ids.length - 1);
  const leader = () => (draw.chance(5) ? 'oldest-leader' : 'leader');
  const write = (id: string, count = 1) => {
    const all = times(count, () => draw.pick(commands)).join(' and ');
    return row(`${id} gets ${all} from ${draw.pick(clients)}`);
  };
  const elect = () => row(`${any()} leads`, most());
  const talk = () => row(`${leader()} sends ${draw.pick(AMOUNTS)}`, some(1, 2));
  const commit = () => row(`${leader()} replicates until applied`, most());
  const repeat = (id: string) => row(`${id} repeats`, some(1, 2));
  return {
    'another server is elected': () => [elect()],
    'a server leads briefly': () => [elect(), write('leader'), talk()],
    'a server campaigns in vain': () => [row(`${any()} campaigns`, [any()]), write(any())],
    'a leader gets writes': () => [write(leader(), draw.pick([1, 1, 2, 3, 6]))],
    'a leader talks to a follower': () => [talk()],
    'a follower gets a message': () => [row(`${leader()} sends one message, no ack`, some(1, 2))],
    'a follower gets one entry': () => [
      row(`${leader()} offers entry ${draw.pick([1, 2, 3, 4, 9, 10])}`, some(1)),
    ],
    'a heartbeat is due': () => [row(`wait ${heartbeatMs} ms`)],
    'a leader comes to rest': () => [row(`${leader()} replicates until idle`, most())],
    'old messages arrive': () =>
      times(3, () => anyRow.oldMessage(draw, draw.pick([any(), any(), 'leader']))),
    'a server repeats everything': () => [repeat(draw.pick([any(), leader()]))],
    'a majority catches up': () => [commit()],
    'a leader hands over': () => [write('leader'), commit(), repeat('leader'), elect(), commit()],
    'a server restarts': () => Array<AnyRow>(draw.pick([1, 1, 2])).fill(row(`${any()} restarts`)),
    'a server will crash between two lines': () => [
      row(
        `${any()} crashes after ${draw.integer(1, 6)} more effects, and loses ${draw.pick(LOSSES)}`,
      ),
    ],
    'servers get writes': () => some(1).map((id) => write(id)),
    'a client retries': () => [
      row(`${draw.pick(clients)} retries ${draw.pick([1, 1, 2, 4])} back`),
    ],
    'clients are served': () => [row(`${leader()} replicates until answered`, most())],
  };
}

const AMOUNTS = ['one message', 'one message', 'its log, no ack', 'its log', 'its log'];
const LOSSES = ['unflushed', 'nothing', 'torn-tail'];

type Move = keyof ReturnType<typeof movesFor>;

/** Groups of moves that a guarantee can add to the usual ones. A move that's listed twice is twice as likely. */
// prettier-ignore
const MIXES = {
  usual: [
    'another server is elected', 'a server leads briefly', 'a leader gets writes', 'a leader talks to a follower',
    'another server is elected', 'a server leads briefly', 'a leader gets writes', 'a leader talks to a follower',
    'a leader talks to a follower', 'a follower gets a message', 'a heartbeat is due',
  ],
  'late messages': ['old messages arrive', 'old messages arrive', 'a follower gets one entry', 'a server repeats everything'],
  commits: ['a majority catches up', 'a leader hands over'],
  'many leaders': ['another server is elected', 'a server leads briefly', 'a server leads briefly', 'a server leads briefly'],
  crashes: ['a server restarts', 'a server restarts', 'a server will crash between two lines'],
  clients: [
    'servers get writes', 'a client retries', 'clients are served', 'a server campaigns in vain',
    'servers get writes', 'a client retries', 'clients are served', 'old messages arrive',
  ],
} satisfies Record<string, Move[]>;

type Mix = keyof typeof MIXES;

export const movesWith = (...also: Mix[]): Move[] => [
  ...MIXES.usual,
  ...also.flatMap((mix) => MIXES[mix]),
];

/** A generator of schedules: any style of leader, any logs, an election, and then `length` moves. */
export function anyRows(length: number, ...also: Mix[]) {
  const names: Move[] = [...movesWith(...also), 'a leader comes to rest'];
  return (draw: Draw, size: number): AnyRow[] => {
    const ids = servers.slice(0, size);
    const moves = movesFor(draw, ids, draw.pick(COMMANDS));
    return [
      ...draw.pick([[], [row('leaders add a no-op')], [row('leaders send small batches')]]),
      ...anyLogs(draw, ids),
      ...moves['another server is elected'](),
      ...times(length, () => moves[draw.pick(names)]()).flat(),
    ];
  };
}

/** The rows for moves that fast-check has chosen, for three servers. Small batches leave logs half repaired. */
export function rowsOf(moves: readonly { does: Move; seed: number }[]): AnyRow[] {
  const logs = { s1: '1a 1b 2c', s2: '1a 1b 3d', s3: '1a 1b 1e 1f' };
  const ids = Object.keys(logs);
  return [
    row('leaders send small batches'),
    ...Object.entries(logs).map(([id, log]) => row('logs', [id], log)),
    ...moves.flatMap(({ does, seed }) =>
      movesFor(drawFor(does, seed), ids, ['x', 'y', 'z'])[does](),
    ),
  ];
}

/** Three leaders in a row have added entries to a part of an earlier log. Each server has a part of one of these. */
function anyLogs(draw: Draw, ids: readonly string[]): AnyRow[] {
  if (draw.chance(6)) return [row('logs', ids, 'empty')];
  // Soon, indexes and terms have one more digit.
  const shared = times(draw.pick([0, 0, 1, 7, 8]), () => '1a');
  const lastTerm = draw.pick([4, 4, 8, 11, 98]);
  const led = [shared];
  const part = (log: string[]) =>
    log.slice(0, Math.max(shared.length, log.length - draw.pick([0, 0, 1, 2])));
  for (const term of [lastTerm - 2, lastTerm - 1, lastTerm]) {
    const written = times(draw.integer(1, 4), () => `${term}${draw.pick(['x', 'x', 'y'])}`);
    led.push([
      ...part(draw.pick([shared, ...led])),
      ...(draw.chance(3) ? [`${term}''`] : []),
      ...written,
    ]);
  }
  const logOf = (nth: number) => (draw.chance(10) ? [] : part(led.at(-1 - (nth % 4))!));
  return shuffled(ids, draw).map((id, nth) => row('logs', [id], logOf(nth).join(' ') || 'empty'));
}

/** A follower with a wrong entry catches up, and crashes after each send, write and flush in turn. */
export function crashWhileCatchingUp(): AnyRow[] {
  const write = (id: string) => [
    row('leader gets x'),
    row('leader replicates until applied', [id]),
  ];
  return [
    row('logs', ['s1'], '1a 2c'),
    row('logs', ['s2', 's3'], '1a 1b'),
    ...write('s2'),
    row('s3 crashes anywhere'),
    ...write('s3'),
    ...write('s3'),
  ];
}

/** More writes than fit into any batch. One follower gets them, and has to pass them on as the next leader. */
export const flood = (): AnyRow[] => [
  row('leaders wait for the heartbeat'),
  ...times(LARGE.many, (nth) => row(`leader gets w${nth} from ${clients[nth % 2]}`)),
  row(`alice retries ${LARGE.many / 2} back`),
  row('s1 replicates until answered', ['s2']),
  row('s1 repeats its first message', ['s2']),
  row('s2 leads', servers),
  row(`s2 gets ${'long'.padEnd(LARGE.characters, 'g')}`),
  row('s2 replicates until answered', servers),
];

/** s3 is silent for a thousand heartbeats, and then for 40 days. Both times, its leader has to keep trying. */
export function silence(): AnyRow[] {
  const talk = row('s1 sends one message', ['s2']);
  const back = [
    row('lose all'),
    row('s1 sends its log', servers),
    row('s1 gets x'),
    row('s1 replicates until answered', servers),
  ];
  // A leap looks like silence to the leader. After this wait, the rules allow it to step down for that.
  const day = [row(`wait ${electionTimeoutMs.min} ms`), row('1 days later'), talk];
  return [
    row('s1 leads', servers),
    ...times(LARGE.many / 2, () => [row(`wait ${2 * heartbeatMs} ms`), talk]).flat(),
    ...back,
    ...times(40, () => day).flat(),
    ...back,
  ];
}
