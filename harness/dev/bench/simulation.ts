import { median } from '../../teaching/lab/median.ts';
import { EventQueue } from '../../engine/simulator/event-queue.ts';
import { Process } from '../../engine/simulator/process.ts';
import { RandomStream } from '../../engine/simulator/random.ts';
import { Simulation } from '../../engine/simulator/simulation.ts';
import { type Bench, formatRow, NODE } from './bench.ts';
import { cpuNs } from './cpu-time.ts';

/**
 * The speed of the simulation. It compares gossiping processes with a bare loop that pushes and pops the same
 * events in the same queue, and does nothing else.
 */
export const simulation: Bench = (print, effort) => {
  print(TITLE);
  print('');
  print(formatRow(COLUMN, HEADINGS));
  for (const size of SIZES[effort]) print(formatRow(COLUMN, measure(size, EFFORTS[effort])));
  print('');
  for (const note of NOTES) print(note);
};

interface Effort {
  readonly runs: number;
  readonly slices: number;
  readonly eventsInSlice: number;
}

/**
 * Measures the simulation and the bare loop in turns, in short slices, so that a busy machine slows down both. We take
 * medians, because some slices include compilation or garbage collection. Returns the cells of a row.
 */
function measure(processes: number, effort: Effort): readonly string[] {
  const slices = Array.from({ length: effort.runs + 1 }, () => measureRun(processes, effort));
  // The first run warms up.
  const measured = slices.slice(1).flat();
  const sum = (of: 'pending' | 'events') => measured.reduce((all, slice) => all + slice[of], 0);
  const medianOf = (of: (slice: Slice) => number) => median(measured.map(of)) ?? 0;
  const pending = sum('pending') / measured.length;
  const nsPerEvent = medianOf(({ ns, events }) => ns / events);
  return [
    ...[processes, Math.round(pending), sum('events')].map((n) => n.toLocaleString('en')),
    nsPerEvent.toFixed(0),
    medianOf(({ bareNs, events }) => bareNs / events).toFixed(0),
    medianOf(({ bareNs, ns }) => bareNs / ns).toFixed(2),
    (nsPerEvent / Math.log2(pending)).toFixed(0),
  ];
}

interface Slice {
  readonly events: number;
  /** The number of events in the queue. */
  readonly pending: number;
  readonly ns: number;
  readonly bareNs: number;
}

function measureRun(processes: number, { slices, eventsInSlice }: Effort): readonly Slice[] {
  const world = simulateGossip(processes).runFor(GOSSIP_EVERY_MS);
  const bare = new BareLoop(processes);
  bare.run(processes * EVENTS_IN_ROUND);
  const sliceMs = Math.ceil((eventsInSlice / processes / EVENTS_IN_ROUND) * GOSSIP_EVERY_MS);
  return Array.from({ length: slices }, () => {
    const before = world.trace.length;
    const ns = cpuNs(() => world.runFor(sliceMs));
    const events = Math.round((world.trace.length - before) / ENTRIES_AN_EVENT);
    const bareNs = cpuNs(() => bare.run(events));
    return { events, pending: bare.pending, ns, bareNs };
  });
}

/** A world in which every process tells a rumour to a random one, ten times a second. */
export function simulateGossip(processes: number): Simulation<Gossip> {
  const names = Array.from({ length: processes }, (_, i) => `p${i + 1}`);
  return new Simulation({
    processes: Object.fromEntries(names.map((name) => [name, Gossip])),
    latencyMs: [MIN_LATENCY_MS, MAX_LATENCY_MS],
    maxEvents: Infinity,
  });
}

interface Rumour {
  readonly type: 'rumour';
  readonly hops: number;
}

class Gossip extends Process<Rumour> {
  heard = 0;

  override start(): void {
    this.setTimer('gossip', Math.floor(this.random() * GOSSIP_EVERY_MS));
  }

  override timeout(): void {
    const to = this.everyone[Math.floor(this.random() * this.everyone.length)] as string;
    this.send(to, { type: 'rumour', hops: 1 });
    this.setTimer('gossip', GOSSIP_EVERY_MS);
  }

  receive(rumour: Rumour): void {
    this.heard += rumour.hops;
  }
}

/**
 * Does the same to its queue as the simulation, and nothing else. A timer pushes a message and the next timer, and
 * a message pushes nothing. The times are drawn beforehand.
 */
class BareLoop {
  readonly #queue = new EventQueue();
  readonly #latencies: Float64Array;

  constructor(processes: number) {
    const random = new RandomStream(1, 'bare loop');
    for (let i = 0; i < processes; i++) {
      this.#queue.push(random.integer(0, GOSSIP_EVERY_MS - 1), TIMER);
    }
    this.#latencies = Float64Array.from({ length: LATENCIES }, () =>
      // A message to itself arrives at once.
      random.integer(1, processes) === 1 ? 0 : random.integer(MIN_LATENCY_MS, MAX_LATENCY_MS),
    );
  }

  get pending(): number {
    return this.#queue.size;
  }

  run(events: number): void {
    const queue = this.#queue;
    const latencies = this.#latencies;
    for (let i = 0; i < events; i++) {
      const now = queue.nextAt;
      if (queue.pop() === MESSAGE) continue;
      queue.push(now + (latencies[i & (LATENCIES - 1)] as number), MESSAGE);
      queue.push(now + GOSSIP_EVERY_MS, TIMER);
    }
  }
}

const SIZES = { full: [3, 100, 1_000, 10_000], tiny: [3, 10] } as const;
const EFFORTS: Readonly<Record<'full' | 'tiny', Effort>> = {
  full: { runs: 6, slices: 10, eventsInSlice: 10_000 },
  tiny: { runs: 1, slices: 2, eventsInSlice: 100 },
};

const GOSSIP_EVERY_MS = 100;
const MIN_LATENCY_MS = 5;
const MAX_LATENCY_MS = 15;
/** A timeout and a delivery for each process in a round. */
const EVENTS_IN_ROUND = 2;
/** The two events leave four entries in the trace: timeout, send, timer-set and deliver. */
const ENTRIES_AN_EVENT = 2;

/** A power of two, so that the bare loop doesn't have to divide. */
const LATENCIES = 4096;

const MESSAGE = 0;
const TIMER = 1;

const COLUMN = 11;
const TITLE = `Simulation speed: processes that gossip, with the trace on (${NODE})`;
const HEADINGS = ['processes', 'pending', 'events', 'ns/event', 'bare ns', 'fraction', 'ns/level'];
const NOTES = [
  'bare ns:  a loop that only pushes and pops the same events in the same queue.',
  'fraction: events a second as a fraction of that loop; the goal is 0.33.',
  'ns/level: ns/event divided by log2 of the pending events: from 100 processes on',
  '          it is level if a run grows as n log n. Ten thousand processes do not',
  '          fit the cache of most machines; what they take beyond that is memory.',
];
