// Measures what a right design costs in time, messages, flushes and disk space. The figures change no mark.
import { achieves, type Figures, quantile, scorecard, type Simulation } from '#harness';
import { diskBytes, type ServerClass } from './invariants.ts';
import { OUR_FIGURES } from './our-figures.ts';
import { ask, started } from './runs.ts';

const CLUSTER = ['s1', 's2', 's3'];
/** The seeds are fixed, so that `--seed` changes no figure. */
const SEEDS = [1, 2, 3];
/** So many appends are measured, and as many gets. That's enough for a log to be compacted. */
const REQUESTS = 50;
/** The longest timeout that the brief allows, so that each periodic message is seen. */
const IDLE_MS = 2_000;

/** Shows what this design costs beside ours, if the running guarantee holds. */
export function showScorecard(Server: ServerClass): void {
  achieves(() => ({
    sentence: 'The costs with three servers and 10 ms a message. Lower is better.',
    scorecard: scorecard(measure({ Server }), OUR_FIGURES),
  }));
}

/** The median of each figure over the seeds. One client makes one request at a time. */
export function measure({ Server }: { readonly Server: ServerClass }): Figures {
  const runs = SEEDS.map((seed) => figuresOf(() => warmedUp(Server, seed)));
  const median = (label: string) => {
    const values = runs.map((figures) => figures[label] ?? NaN);
    return [label, quantile(values, 0.5)] as const;
  };
  return Object.fromEntries(Object.keys(runs[0] ?? {}).map(median));
}

function figuresOf(newCluster: () => Simulation): Figures {
  const world = newCluster();
  let disk = 0;
  const appends = costOf(world, REQUESTS, () => {
    append(world);
    disk = Math.max(disk, ...CLUSTER.map((id) => diskBytes(world, id)));
  });
  const gets = costOf(world, REQUESTS, () => ask(world, { type: 'get', key: 'x' }));
  const idle = costOf(world, IDLE_MS / 1_000, () => world.runFor(1_000));
  return {
    'append, ms': appends.ms,
    'append, messages': appends.messages,
    'append, flushes': appends.flushes,
    'get, ms': gets.ms,
    'get, messages': gets.messages,
    'get, flushes': gets.flushes,
    'idle second, messages': idle.messages,
    // The server that answers needn't be the one that leads, so each is lost once.
    'failover, ms': Math.max(...CLUSTER.map((id) => failoverMs(newCluster(), id))),
    'fullest disk, bytes': disk,
  };
}

/** A cluster whose first election, if it has one, is over. */
function warmedUp(Server: ServerClass, seed: number): Simulation {
  const world = started(Server, CLUSTER.length, seed);
  append(world);
  append(world);
  return world;
}

/** The mean cost of an action. Messages include heartbeats and the clients', but not those of a server to itself. */
function costOf(world: Simulation, times: number, act: () => void) {
  // What an earlier request still causes isn't counted.
  world.runFor(IDLE_MS);
  const [from, fromMs] = [world.trace.length, world.nowMs];
  for (let i = 0; i < times; i++) act();
  const events = world.trace.events.slice(from);
  const sent = events.filter((event) => event.kind === 'send' && event.from !== event.to);
  return {
    ms: (world.nowMs - fromMs) / times,
    messages: sent.length / times,
    flushes: events.filter(({ kind }) => kind === 'flush').length / times,
  };
}

/** From a server's crash to the answer to the next append. */
function failoverMs(world: Simulation, id: string): number {
  const crashMs = world.crash(id).nowMs;
  append(world);
  return world.nowMs - crashMs;
}

function append(world: Simulation): void {
  ask(world, { type: 'append', key: 'x' });
}
