import {
  cover,
  covered,
  type Draw,
  type Exploration,
  faultPlans,
  given,
  type Happened,
  listOf,
  percentsOf,
  type Process,
  Puppet,
  simulate,
  type Situations,
  type Trace,
} from '#harness';
import { type Message, Store } from '../write-ahead-log.ts';
import { clients, LegibleStore, LOSSES, messages, recordIn, TEXTS } from './figures.ts';
import { laws } from './laws.ts';
import { KINDS, type Past } from './past.ts';

// ── Any writes, and any crashes ──────────────────────────────────────────────────────────────────

const steps = listOf(
  20,
  (draw: Draw) => ({
    atMs: draw.integer(0, 40) * 10,
    who: draw.pick(['alice', 'bob']),
    does: draw.pick(['set', 'set', 'set', 'get', 'rewind']),
    key: draw.pick(['a', 'b', 'c']),
    // Undefined stands for a copy of a record.
    value: draw.chance(2) ? `${draw.integer(1, 3)}` : draw.pick(TEXTS),
    to: draw.integer(0, 4),
  }),
  ({ atMs, who, does, key, to }) =>
    `at ${atMs} ms ${who} says ${does} ${does === 'rewind' ? to : key}`,
);

const faults = faultPlans({
  processes: ['db'],
  kinds: ['crash', 'crash-mid-step', 'disk-loss', 'garbage'],
  crashes: 4,
  untilMs: 400,
});

export const anyRun = given(faults, steps, (plan, todo) => {
  const world = simulate<Process<Message>>({
    processes: { db: LegibleStore },
    clients,
    messages,
    faults: plan,
  });
  for (const { atMs, who, does, key, value, to } of todo) {
    world.callAt(atMs, who, `sends ${does}`, (client) => {
      if (!(client instanceof Puppet)) return;
      if (does === 'set') {
        client.say('db', { type: does, key, value: value ?? recordIn(world.trace) });
      } else client.say('db', does === 'get' ? { type: does, key } : { type: does, to });
    });
  }
  laws.check(world.runFor(1_000).trace);
  cover(situations, world.trace);
});

const situations: Situations<Trace> = {
  'a write was saved': [
    60,
    (trace) => trace.all('send').some(({ message }) => typeOf(message) === 'saved'),
  ],
  'entries were recovered': [
    30,
    (trace) => trace.all('note').some(({ text }) => text.startsWith('recovers ')),
  ],
  'a write was torn': [2, (trace) => trace.all('forgot').some(({ left }) => left.length > 0)],
};

function typeOf(message: unknown): string {
  return (message as Message).type;
}

export const covers = percentsOf(situations);

// ── Every order of events, and the plug is pulled after every effect ─────────────────────────────

type Small = Exploration<Process<Message>, Past, (typeof KINDS)[number]>;

const calls = (...all: readonly Message[]) =>
  all.map((message) => ({
    label: `sends ${message.type}`,
    act: (client: Process<Message>) => {
      if (client instanceof Puppet) client.say('db', message);
    },
  }));

export const smallSystems = (): readonly Small[] => [
  small(
    calls({ type: 'set', key: 'a', value: 'blue' }, { type: 'set', key: 'b', value: 'red' }),
    calls({ type: 'get', key: 'a' }, { type: 'set', key: 'a', value: 'green' }),
  ),
  small(
    calls({ type: 'set', key: 'a', value: 'blue' }, { type: 'set', key: 'b', value: 'red' }),
    calls({ type: 'rewind', to: 1 }, { type: 'get', key: 'b' }),
  ),
];

function small(alice: ReturnType<typeof calls>, bob: ReturnType<typeof calls>): Small {
  return {
    processes: { db: Store },
    clients,
    calls: { alice, bob },
    crashes: 2,
    timeouts: 2,
    losses: LOSSES,
    deepEnough: 4,
    watch: {
      kinds: KINDS,
      start: laws.nothing,
      next: (past, event: Happened, trace) => {
        if (event.kind === 'note') covered('entries were recovered');
        return laws.after(past, event, trace);
      },
    },
  };
}
