import { type Draw, listOfMoves, walk, walksOfMoves } from '#harness';
import type { Entry } from '../replicated-log.ts';
import { needsAllSteps, servers } from './cluster.ts';
import type { Topic } from './duties.ts';
import { LOG_LAWS, type Log, type Name } from './laws.ts';
import { type MoveName, Network, type Setting } from './network.ts';
import { Eager, Flooded, Patient, Thrifty } from './partners.ts';

// Random walks in which leaders change often, and reach few followers.

const TALKING: readonly MoveName[] = [
  'another server is elected',
  'a leader gets writes',
  'a leader talks to a follower',
  'a leader talks to a follower',
  'a follower gets a message',
];
const USUAL: readonly MoveName[] = [
  ...TALKING,
  ...TALKING,
  'a majority catches up',
  'a heartbeat is due',
];
const LATE: readonly MoveName[] = [...USUAL, 'old messages arrive', 'old messages arrive'];

/** A move that's listed twice is twice as likely. */
const MIXES = {
  'elections and writes': USUAL,
  'late messages': LATE,
  'many leaders': [...LATE, ...TALKING, 'another server is elected', 'another server is elected'],
  crashes: [
    ...LATE,
    'a server restarts',
    'a server restarts',
    'a server will crash between two lines',
  ],
  'writes at any server': [
    ...LATE,
    ...Array<MoveName>(3).fill('a server gets a write'),
    'a server campaigns in vain',
    'a majority catches up',
    'a server restarts',
  ],
} satisfies Record<string, readonly MoveName[]>;

/** More writes than fit into any batch or queue, and a longer silence than any back-off should grow with. */
export function longLife(): void {
  needsAllSteps();
  const logs = { s1: [], s2: [], s3: [] };
  const setting = { logs, firstTerm: 0, server: Flooded };
  for (const does of [
    'a leader gets a flood of writes',
    'a follower is silent for long',
  ] as const) {
    const { moves } = new Network({ ...setting, laws: [], duties: 'clients' });
    walk(moves, [{ does, seed: 1 }]);
  }
}

/** For the random runs. */
export const anyMoves = listOfMoves(40, MIXES.crashes);

/** Plays so many walks of so many moves. After each event, it checks the laws and duties up to a topic. */
export function walks(
  count: number,
  length: number,
  mix: keyof typeof MIXES,
  duties: Topic,
): () => void {
  const laws = LAWS[duties] ?? [];
  const begin = (draw: Draw) => new Network({ ...clusterFrom(draw), laws, duties }).moves;
  return () => {
    if (duties !== 'logs') needsAllSteps();
    walksOfMoves<MoveName>({ count, length, mix: MIXES[mix], begin });
  };
}

/** Three leaders in a row have added entries to a part of an earlier log. Each server has a part of one of these. */
function clusterFrom(draw: Draw): Omit<Setting, 'laws' | 'duties'> {
  const ids = servers.slice(0, draw.pick([3, 3, 3, 4, 5]));
  const firstTerm = draw.pick([0, 4, 4, 8, 11, 98]);
  const commands = draw.pick(COMMANDS);
  const entries = (length: number, term: number) =>
    Array.from({ length }, (): Entry => ({ term, command: draw.pick(commands) }));
  const common = entries(firstTerm === 0 ? 0 : draw.pick([0, 0, 1, 7, 8]), 1);
  const led: Log[] = [common];
  const part = () => {
    const log = draw.pick(led);
    return log.slice(0, Math.max(common.length, log.length - draw.pick([0, 0, 1, 2])));
  };
  for (const term of firstTerm === 0 ? [] : [firstTerm - 2, firstTerm - 1, firstTerm]) {
    const own = draw.chance(3) ? [{ term, command: '' }] : [];
    led.push([...part(), ...own, ...entries(draw.integer(1, 3), term)]);
  }
  const logs = Object.fromEntries(ids.map((id) => [id, draw.chance(10) ? [] : part()]));
  return { logs, firstTerm, commands, server: draw.pick([Patient, Eager, Thrifty]) };
}

/** Few, so that different writes look the same. */
const COMMANDS = [['x'], ['x', 'y'], ['x', 'y', 'z'], ['x', ' x ', 'X', '0', 'a:b|c=1, 🦉']];

/** The early guarantees leave out the laws that a later one teaches. */
const LAWS: Partial<Record<Topic, readonly Name[]>> = {
  logs: LOG_LAWS,
  commits: [...LOG_LAWS, 'order', 'majority'],
};
