import {
  anyCrash,
  checkSmallest,
  type Crash,
  crashes,
  type Draw,
  fails,
  LARGE,
  type Process,
  type ProcessId,
  Puppet,
  RESTART,
  says,
  simulate,
  VALUES,
  walks,
} from '#harness';
import { type Message, Replica } from '../generation-clock.ts';
import { checkReplies, messages } from './replies.ts';
import { judge } from './laws.ts';
import { coordinators, idles } from './runs.ts';

interface Request {
  readonly does: 'prepare' | 'accept';
  readonly who: ProcessId;
  readonly generation: number;
  readonly value?: unknown;
  /** How many copies of it arrive in the same ms. */
  readonly copies?: number;
  /** What an example says. */
  readonly answer?: string | undefined;
}

export type Move = Request | Crash | { readonly does: 'waits' };
type Trouble = 'values' | 'crashes';

/** One replica gets requests around its promise: new ones, late ones and repeated ones. */
export function loneReplica(count: number, ...troubles: readonly Trouble[]): () => void {
  return () =>
    walks(
      count,
      (draw) => movesOf(draw, troubles),
      (moves, nth) => walk(moves, VARIANTS[Math.floor((nth / count) * VARIANTS.length)]),
    );
}

/** All generations are higher by `earlier`, and east, west and north have other `names`. */
interface Variant {
  readonly earlier?: number;
  readonly names?: readonly ProcessId[];
}

/** Generations soon get another digit, and names look alike. The plain ones come first, for the story. */
const VARIANTS: readonly Variant[] = [
  {},
  {},
  { earlier: 7, names: ['east', 'northeast', 'north'] },
  { earlier: 97, names: ['east', 'East', 'west'] },
  { earlier: 997, names: ['c1', 'c11', 'c21'] },
  { earlier: LARGE.clockMs },
];

/** A replica remembers the last of more generations than fit into a ring of 256. */
export function longLife(): void {
  checkSmallest(300, (last) => {
    const moves = Array.from({ length: last }, (_, i): Move => ({
      does: 'prepare',
      who: 'east',
      generation: i + 1,
    }));
    walk([...moves, RESTART, { does: 'prepare', who: 'west', generation: Math.max(1, last) }]);
  });
}

/** Torn appends are the subject of exercise 10. */
export function cleanCrash(draw: Draw): Crash {
  const crash = anyCrash(draw);
  return crash.loss === 'nothing' ? crash : { ...crash, loss: 'unflushed' };
}

const WRITTEN = VALUES.flatMap(Object.values<unknown>);

function movesOf(draw: Draw, troubles: readonly Trouble[]): readonly Move[] {
  const leaders = new Map<number, ProcessId>();
  const requests: Request[] = [];
  let top = 0;
  const [length, crashesOneIn] = draw.pick([
    [15, 3],
    [20, 3],
    [25, 4],
    [60, 15],
  ] as const);
  const asks = (generation: number, rival: ProcessId = draw.pick(coordinators)): Request => {
    const does = troubles.includes('values') && draw.chance(2) ? 'accept' : 'prepare';
    top = Math.max(top, generation);
    // A generation has one leader, but this replica may have promised it to a rival.
    if (!leaders.has(generation)) leaders.set(generation, draw.pick(coordinators));
    const who = does === 'accept' ? leaders.get(generation)! : rival;
    requests.push({ does, who, generation, value: draw.pick(WRITTEN) });
    return requests.at(-1)!;
  };
  const anyMove = (): Move | readonly Move[] => {
    if (draw.chance(20)) return { does: 'waits' };
    if (troubles.includes('crashes') && draw.chance(crashesOneIn)) {
      if (draw.chance(2)) return cleanCrash(draw);
      // The crash hits a new generation. Half of a record would give it to the old owner, or the old one to the new.
      const [old, next] = [asks(top + 1), asks(top + 1)];
      return [
        old,
        cleanCrash(draw),
        next,
        asks(old.generation, next.who),
        asks(next.generation, next.who),
        asks(next.generation, old.who),
      ];
    }
    // A recent or an old request comes again, sometimes many times at once.
    if (requests.length > 0 && draw.chance(4)) {
      const again = draw.pick(requests.slice(-draw.pick([1, 3, 60])));
      return { ...again, copies: draw.chance(4) ? draw.pick([2, 12]) : 1 };
    }
    return asks(Math.max(1, top + draw.pick([-12, -2, -1, -1, 0, 0, 0, 1, 1, 1, 2, 12])));
  };
  return Array.from({ length }, anyMove).flat();
}

export function walk(
  moves: readonly Move[],
  { earlier = 0, names = coordinators }: Variant = {},
): void {
  const nameOf = new Map<ProcessId, ProcessId>(coordinators.map((id, i) => [id, names[i]!]));
  const clients = Object.fromEntries(names.map((id) => [id, Puppet]));
  const world = simulate<Process<Message>>({ processes: { r1: Replica }, clients, messages });
  const judged = judge(world.trace, 'replicas');
  /** The highest generation of any request. The laws know when it must say no, and this when it must say yes. */
  let top = 0;
  /** Requests that a crash cut off, so it may have saved a promise that the laws never saw. */
  const unheard = new Set<string>();
  const led = new Set<number>();

  const asks = ({ does: type, who, generation, value, copies = 1, answer }: Request): void => {
    if (type === 'accept') led.add(generation);
    else if (led.has(generation) && unheard.has(`${who} ${generation}`)) return;
    const message: Message = type === 'accept' ? { type, generation, value } : { type, generation };
    const yes = type === 'accept' ? generation >= top && 'accepts' : generation > top && 'promises';
    top = Math.max(top, generation);
    for (let i = 0; i < copies; i++) says(world, who, 'r1', message);
    const { length } = world.trace;
    const events = world.runFor(ROUND_TRIP_MS).trace.events.slice(length);
    judged();
    if (events.some(({ kind }) => kind === 'crash'))
      return void unheard.add(`${who} ${generation}`);
    const replies = events.filter((event) => event.kind === 'send');
    const arrivals = events.filter(({ kind, process }) => kind === 'deliver' && process === 'r1');
    for (const [i, { index }] of arrivals.entries()) {
      const own = replies.filter(({ cause }) => cause === index);
      checkReplies(world, 'r1', who, message, own, answer ?? ((i === 0 && yes) || 'any answer'));
    }
    const reply = replies.find(({ to }) => to === who)?.message as Message;
    if (reply.type !== 'reject' || reply.promised <= top) return;
    fails(
      world,
      'r1',
      `r1 told ${who} that it had promised generation ${reply.promised}, but no request was above ${top}.`,
    );
  };

  for (const move of moves) {
    if (move.does === 'crashes') crashes(world, 'r1', move);
    else if (move.does === 'waits') idles(world);
    else asks({ ...move, who: nameOf.get(move.who)!, generation: earlier + move.generation });
  }
}

const ROUND_TRIP_MS = 20;
