// Generated runs for three or four servers: clients tell numbers, while messages get lost and servers crash.
import {
  describeFault,
  type Draw,
  type Fault,
  lengthOf,
  Lists,
  type ProcessId,
  shuffled,
  within,
} from '#harness';
import { Server } from '../gossip.ts';
import { Cluster, serverIds } from './cluster.ts';

interface Tell {
  readonly kind: 'tell';
  readonly process: ProcessId;
  readonly atMs: number;
  readonly n: number;
}

/** A crash and a restart. With `n`, a client tells the server that number before any message can reach it. */
interface Restart {
  readonly kind: 'restart';
  readonly process: ProcessId;
  readonly atMs: number;
  readonly downMs: number;
  readonly n?: number;
}

export type Event = Tell | Restart | Fault;
/** Draws some events. `fresh` returns a number that this run hasn't used. */
type DrawEvents = (draw: Draw, fresh: () => number) => readonly Event[];

export const SIZES = [3, 4];
const IDS = serverIds(Math.max(...SIZES));
/** The numbers that clients tell. They're short, and no two sets of them have the same sum or XOR, so a simple checksum will do. */
const NUMBERS = [41, 7, 300, 18, 650, 90, 1_234];

const some = <T>(draw: Draw, most: number, make: () => T) =>
  Array.from({ length: draw.integer(1, most) }, make);
/** Picks one of the limits, and a time from 0 up to it. Times are tenths of the limit, which shrink in fewer steps. */
const anyMsUpTo = (draw: Draw, ...limitsMs: number[]) =>
  (draw.integer(0, 10) * draw.pick(limitsMs)) / 10;

const tells: DrawEvents = (draw, fresh) =>
  some(draw, 4, () => ({
    kind: 'tell',
    process: draw.pick(IDS),
    atMs: anyMsUpTo(draw, 100, 1_000),
    n: fresh(),
  }));

/** Messages are lost, late or repeated, and links lose everything for a moment. */
export const losses: DrawEvents = (draw) =>
  some(draw, draw.pick([4, 24]), () => {
    const [from, to] = shuffled(IDS, draw) as [ProcessId, ProcessId];
    const message = { from, to, nth: draw.integer(1, draw.pick([2, 8])) };
    return draw.pick<Fault>([
      { kind: 'lose', ...message },
      { kind: 'delay', ...message, byMs: anyMsUpTo(draw, 1_000) },
      { kind: 'duplicate', ...message, afterMs: anyMsUpTo(draw, 1_000) },
      { kind: 'cut', from, to, atMs: anyMsUpTo(draw, 0, 500), forMs: anyMsUpTo(draw, 500) },
    ]);
  });

export const partition =
  (...lengthsMs: number[]): DrawEvents =>
  (draw) => {
    const side = shuffled(IDS, draw).slice(0, draw.integer(1, 2));
    const groups = [side.toSorted(), IDS.filter((id) => !side.includes(id))];
    return [
      { kind: 'partition', groups, atMs: anyMsUpTo(draw, 0, 500), forMs: draw.pick(lengthsMs) },
    ];
  };

/** One server dies. Until then it can't reach one of the others, so it leaves its work half done. */
export const death: DrawEvents = (draw, fresh) => {
  const [process, to] = shuffled(IDS, draw) as [ProcessId, ProcessId];
  const atMs = anyMsUpTo(draw, 500, 2_000);
  return [
    { kind: 'tell', process, atMs: 0, n: fresh() },
    { kind: 'cut', from: process, to, atMs: 0, forMs: atMs },
    { kind: 'crash', process, atMs },
  ];
};

/** Servers restart, while the news spreads or long after that. */
export const restarts: DrawEvents = (draw, fresh) => {
  const favourite = draw.pick(IDS);
  return some(draw, 2, () => ({
    kind: 'restart',
    process: draw.chance(2) ? favourite : draw.pick(IDS),
    atMs: anyMsUpTo(draw, 500, 2_000, 6_000),
    downMs: anyMsUpTo(draw, 0, 500),
    ...(draw.chance(2) ? { n: fresh() } : {}),
  }));
};

/** Generates runs in which clients tell numbers. Each has the faults of `always`, and may have those of `sometimes`. */
export function eventsWith(always: DrawEvents, ...sometimes: readonly DrawEvents[]): Lists<Event> {
  return new Lists('event', describe, (draw) => {
    let used = 0;
    const sources = [tells, always, ...sometimes.filter(() => draw.chance(3))];
    return sources.flatMap((source) => source(draw, () => NUMBERS[used++]!));
  });
}

function describe(event: Event, ids: readonly ProcessId[] = IDS): string {
  if (event.kind === 'tell') return `${event.process} is told ${event.n} at ${event.atMs} ms`;
  if (event.kind !== 'restart') return describeFault(within(ids, [event])[0] ?? event);
  const told = event.n === undefined ? '' : `, and is told ${event.n} at once`;
  return describeFault({ ...event, kind: 'crash' }) + told;
}

/** Plays the events that concern a cluster of this size, and then gives it time for repairs. */
export function play({ events }: { readonly events: readonly Event[] }, size: number): Cluster {
  const ids = serverIds(size);
  const faults = within(ids, events.flatMap(faultsOf));
  const cluster = new Cluster(Server, { size, faults, isDrawn: true });
  const { world, trace } = cluster;
  const crashes = faults.filter((fault) => fault.kind === 'crash');
  for (const { process } of crashes)
    for (let nth = 1; nth <= crashes.length; nth++) world.loseAtCrash(process, nth, 'unflushed');

  // When the last fault is over, and the last number is told. The time for repairs begins then.
  let calmMs = Math.max(
    0,
    ...faults.map((fault) => ('atMs' in fault ? fault.atMs + lengthOf(fault) : 0)),
  );
  // The design decides when a link carries its nth message, so only the run shows when such a fault is over.
  world.beforeSend((sent, nth) => {
    const due = faults.filter((fault) => 'nth' in fault && fault.nth === nth);
    if (due.length === 0) return;
    const link = linkOf(trace.at(sent));
    const delaysMs = due.filter((fault) => linkOf(fault) === link).map(lengthOf);
    if (delaysMs.length > 0)
      calmMs = Math.max(
        calmMs,
        delaysMs.reduce((a, b) => a + b, world.nowMs),
      );
  });

  for (const { process, atMs, n } of events.flatMap(tellsOf).toSorted((a, b) => a.atMs - b.atMs)) {
    if (!ids.includes(process)) continue;
    cluster.runUntil(atMs);
    cluster.tell(process, n);
    calmMs = Math.max(calmMs, atMs);
  }
  cluster.settle(() => calmMs);
  return cluster;
}

function faultsOf(event: Event): readonly Fault[] {
  if (event.kind === 'tell') return [];
  return [event.kind === 'restart' ? { ...event, kind: 'crash' } : event];
}

function tellsOf(event: Event): readonly Tell[] {
  if (event.kind === 'tell') return [event];
  if (event.kind !== 'restart' || event.n === undefined) return [];
  return [{ kind: 'tell', process: event.process, atMs: event.atMs + event.downMs, n: event.n }];
}

function linkOf(it: object): string {
  return 'from' in it && 'to' in it ? `${it.from} ${it.to}` : '';
}
