import {
  cover,
  type FaultPlan,
  faultPlans,
  given,
  list,
  percentsOf,
  type ProcessId,
  simulate,
  type Situations,
  type Trace,
  within,
} from '#harness';
import { lastOf, operations } from '../../shared/client-operations.ts';
import { checkCauses } from './causes.ts';
import { Client } from './client.ts';
import { clients } from './figures.ts';
import { checkReads, neverServed, notes, questionsOf } from './laws.ts';
import { messages } from './messages.ts';
import type { World } from './network.ts';
import { FIVE, THREE } from './scripts.ts';
import { Server } from './server.ts';
import { withASecondTry } from './setbacks.ts';

/** Alice writes. Bob stays with the server that answered him last, and carol tries one after the other. */
function busy(ids: readonly ProcessId[], faults: FaultPlan, untilMs: number): World {
  const world = simulate<Server | Client>({
    processes: Object.fromEntries(ids.map((id) => [id, Server])),
    clients: Object.fromEntries(clients.map((id) => [id, Client])),
    faults: within([...ids, ...clients], faults),
    latencyMs: [1, 12],
    messages,
  });
  for (let at = FIRST_MS, n = 1; at < untilMs; at += EVERY_MS, n++) {
    const ask = (ms: number, id: ProcessId, act: (client: Client) => void) =>
      world.callAt(at + ms, id, 'goes on', (it) => it instanceof Client && act(it));
    ask(0, 'alice', (it) => it.writes(`v${n}`, it.request && ids[n % ids.length]));
    ask(30, 'bob', (it) => it.reads());
    ask(60, 'carol', (it) => it.reads(ids[n % ids.length]));
  }
  return world;
}

/** There's hardly a leader before that. */
const FIRST_MS = 200;
const EVERY_MS = 90;

// ── Whatever happens ─────────────────────────────────────────────────────────────────────────────

const TROUBLE_MS = 1_300;

const anything = faultPlans({
  processes: THREE,
  kinds: [
    'lose',
    'delay',
    'duplicate',
    'partition',
    'cut',
    'pause',
    'crash',
    'crash-mid-step',
    'clock-drift',
    'clock-step',
  ],
  crashes: 3,
  messagesPerLink: 30,
  untilMs: TROUBLE_MS,
});

/** Chance seldom hits a leader for long enough. So the first one is also cut off, but not from the clients. */
export const anyRun = given(anything, (faults) => {
  const world = busy(THREE, faults, TROUBLE_MS);
  world.runFor(CUT_MS.from);
  const leader = notes(world.trace, 'leads').at(-1)?.process ?? 's1';
  const links = THREE.flatMap((id) => [[leader, id] as const, [id, leader] as const]);
  world.cut(links, `${leader} is cut off`).runFor(CUT_MS.for);
  world.heal(links, `${leader} is cut off`).runFor(TROUBLE_MS - world.nowMs);
  checkReads(world.trace);
  checkCauses(world.trace, THREE);
  cover(situations, world.trace);
});

const CUT_MS = { from: 450, for: 650 } as const;

const situations: Situations<Trace> = {
  'a read got a value': [
    50,
    (trace) => operations(trace).some(({ op, end }) => op === 'read' && end?.how === 'responded'),
  ],
  'two servers led': [40, (trace) => notes(trace, 'leads').length > 1],
};

export const covers = percentsOf(situations);

// ── In the end ───────────────────────────────────────────────────────────────────────────────────

const CALM_MS = 700;
/** Enough for a few elections, and for a client that first asks the servers that are down. */
const SETTLED_MS = 1_500;
const READ_MS = 1_000;

const troubles = faultPlans({
  processes: FIVE,
  kinds: ['lose', 'delay', 'duplicate', 'partition', 'pause', 'crash'],
  messagesPerLink: 8,
  untilMs: CALM_MS,
});

/** After the faults, a minority goes down for good. Once it's the leader, and once two followers. No client writes. */
export const inTheEnd = given(troubles, (faults) => {
  for (const ids of [THREE, FIVE]) {
    const world = busy(ids, faults, CALM_MS).runFor(CALM_MS);
    const leader = notes(world.trace, 'leads').at(-1)?.process ?? 's1';
    const down = ids === THREE ? [leader] : ids.filter((id) => id !== leader).slice(0, 2);
    for (const id of down) world.crash(id);
    world.runFor(SETTLED_MS).call('bob', 'goes on', (it) => it instanceof Client && it.reads());
    const waits = () => lastOf(world.trace, 'bob')?.end === undefined;
    for (let ms = 0; ms < READ_MS && waits(); ms += 50) world.runFor(50);
    checkReads(world.trace);
    if (!waits()) continue;
    const last = notes(world.trace, 'leads').at(-1)?.process ?? leader;
    const calm = `The network is calm, ${ids.length - down.length} of ${ids.length} servers are up, and ${last} leads.`;
    const questions = questionsOf(world.trace, last, lastOf(world.trace, 'bob')?.index ?? 0);
    const asked = list([...new Set(questions.map(({ to }) => to))]) || 'no server';
    const why = `Since the read began, it has asked ${asked}.`;
    neverServed(world, 'bob', last, `bob's read got no value in ${READ_MS} ms. ${calm} ${why}`);
  }
  withASecondTry(READ_MS);
});
