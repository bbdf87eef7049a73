import {
  cover,
  covered,
  type Exploration,
  type FaultPlan,
  type Happened,
  LARGE,
  percentsOf,
  type Process,
  type ProcessId,
  simulate,
  type Simulation,
  type Situations,
  type Trace,
  type Violation,
  within,
} from '#harness';
import { Coordinator, type Message, Replica } from '../generation-clock.ts';
import { messages } from './replies.ts';
import { judge, lawsFor, type Past } from './laws.ts';

export const replicas = ['r1', 'r2', 'r3', 'r4', 'r5'] as const;
export const coordinators = ['east', 'west', 'north'] as const;

// ── Any coordinators, any network, any crashes ───────────────────────────────────────────────────

type World = Simulation<Process<Message>>;

/** Some replicas, and three coordinators that wait for a call of `run`. */
function cluster(n: number, faults: FaultPlan = []): World {
  const ids = replicas.slice(0, n);
  return simulate<Process<Message>>({
    processes: Object.fromEntries(ids.map((id) => [id, Replica])),
    clients: Object.fromEntries(coordinators.map((id) => [id, Coordinator])),
    messages,
    faults: within([...coordinators, ...ids], faults),
  });
}

export const calls = {
  runs: (process: Process<Message>) => process instanceof Coordinator && process.run(),
  writes: (process: Process<Message>) => process instanceof Coordinator && process.write('x'),
};

/** A long silence, in which nothing may expire. It ends early for code that keeps a timer running. */
export function idles(world: World): void {
  const most = world.trace.length + 1_000;
  for (let ms = 0; ms < LARGE.quietMs && world.trace.length < most; ms += 1_000)
    world.runFor(1_000);
}

interface Step {
  readonly atMs: number;
  readonly who: ProcessId;
  readonly does: keyof typeof calls;
}

export const inWords = ({ atMs, who, does }: Step) => `at ${atMs} ms ${who} ${does}`;

interface Generated {
  readonly faults: FaultPlan;
  readonly steps: readonly Step[];
}

/** Plays the steps with `n` replicas, until the faults are over. */
export function inCluster({ faults, steps }: Generated, n: number): World {
  const world = cluster(n, faults);
  for (const { atMs, who, does } of steps) world.callAt(atMs, who, does, calls[does]);
  cover(racing, world.runFor(1_000).trace);
  return world;
}

/** After that, a minority goes down for good, and east runs twice. */
export function thenEastAlone(generated: Generated, n: number): World {
  const world = inCluster(generated, n);
  for (const id of replicas.slice(Math.floor(n / 2) + 1, n)) world.crash(id);
  for (let tries = 0; tries < 2; tries++) world.call('east', 'runs', calls.runs).runFor(40);
  return world;
}

export function eastLeads({ trace }: World): Violation {
  const last = judge(trace)().findLast(({ by, does }) => by === 'east' && does !== 'hears');
  if (last?.does === 'leads') return undefined;
  return [
    "east ran twice and still doesn't lead, although a majority is up and nobody else runs.",
    trace.events.findLast(({ process }) => process === 'east'),
  ];
}

const racing: Situations<Trace> = {
  'a generation had a leader': [60, (trace) => trace.all('note').length > 0],
  'a replica restarted after it had promised': [10, restartedAfterPromise],
};

function restartedAfterPromise(trace: Trace): boolean {
  const promises = trace
    .all('send')
    .filter(({ message }) => (message as Message).type === 'promise');
  return trace
    .all('restart')
    .some(({ process, index }) =>
      promises.some((sent) => sent.process === process && sent.index < index),
    );
}

/** For the `covers` of each guarantee. */
export const covers = percentsOf(racing);

// ── Every order of events ────────────────────────────────────────────────────────────────────────

type Small = Exploration<Process<Message>, Past, 'note' | 'send' | 'restart'>;

/** There's room for more states than our solution has. */
export const smallSystems = (): readonly Small[] => {
  const running = { label: 'runs', act: calls.runs };
  const both = [running, { label: 'writes', act: calls.writes }];
  return [
    small(3, { east: both, west: [running] }, { firstStates: 50_000 }),
    small(3, { east: [running], west: [running] }, { crashes: 1, firstStates: 40_000 }),
    small(2, { east: [running, running] }, { crashes: 1, copies: 2, firstStates: 80_000 }),
  ];
};

function small(n: number, calls: NonNullable<Small['calls']>, budgets: Partial<Small>): Small {
  const laws = lawsFor(n);
  return {
    processes: Object.fromEntries(replicas.slice(0, n).map((id) => [id, Replica])),
    clients: { east: Coordinator, west: Coordinator },
    calls,
    deepEnough: 9,
    ...budgets,
    watch: {
      kinds: ['note', 'send', 'restart'],
      start: [],
      next: (past, event: Happened, trace) => {
        if (event.kind === 'note') covered('a generation had a leader');
        return laws.after(past, event, trace, ['replicas', 'leaders']);
      },
    },
  };
}
