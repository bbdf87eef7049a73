// The runs of the two property-based tests. All timers run, the servers elect their own leaders, and a generated plan
// injects the faults.
import {
  cover,
  type FaultPlan,
  percentsOf,
  type ProcessId,
  simulate,
  type Situations,
  type Trace,
  within,
} from '#harness';
import { lastOf, operations } from '../../shared/client-operations.ts';
import { lastLeaderIn, winsIn } from '../../shared/raft-log/elections.ts';
import { linksBetween } from '../../shared/raft-log/links.ts';
import { Client, clients } from './client.ts';
import { messages } from './messages.ts';
import { THREE } from './cluster.ts';
import { ANSWER_MS } from './conditions.ts';
import { Server } from './server.ts';
import type { ReadProtocol } from './state.ts';
import { failUnservedRead } from './stuck-reads.ts';

/**
 * Servers with real timers. Alice writes. Bob stays with the server that answered him last, and carol tries one after the
 * other.
 */
function busyCluster(ids: readonly ProcessId[], faults: FaultPlan, untilMs: number) {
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
    // If her last write is still open, alice picks a server by turns. Otherwise she stays with hers.
    ask(0, 'alice', (it) => it.writes(`v${n}`, it.request && ids[n % ids.length]));
    ask(EVERY_MS / 3, 'bob', (it) => it.reads());
    ask((2 * EVERY_MS) / 3, 'carol', (it) => it.reads(ids[n % ids.length]));
  }
  return world;
}

/** When the clients begin. There's hardly a leader before that. */
const FIRST_MS = 200;
/** Each client begins a request this often. The three take turns, evenly spaced. */
const EVERY_MS = 90;

// ── Whatever happens ─────────────────────────────────────────────────────────────────────────────

/** The length of a run of `readAndWrite`. Faults can come at any time in it. */
export const TROUBLE_MS = 1_300;
/** When the first leader is cut off, and for how long. */
const CUT_MS = { from: 450, for: 650 } as const;

/**
 * Three busy servers with these faults. Random faults seldom isolate a leader for long enough, so the first leader
 * is also cut off from the other servers, but not from the clients.
 */
export function readAndWrite({ faults }: { readonly faults: FaultPlan }) {
  const world = busyCluster(THREE, faults, TROUBLE_MS).runFor(CUT_MS.from);
  const leader = lastLeaderIn(world.trace) ?? 's1';
  const links = linksBetween(leader, THREE);
  world.cut(links, `${leader} is cut off`).runFor(CUT_MS.for);
  world.heal(links, `${leader} is cut off`).runFor(TROUBLE_MS - world.nowMs);
  cover(situations, world.trace);
  return world;
}

/** What has to occur, and in what percentage of the runs at least. Otherwise a green result wouldn't mean much. */
const situations: Situations<Trace> = {
  'a read got a value': [
    30,
    (trace) => operations(trace).some(({ op, end }) => op === 'read' && end?.how === 'responded'),
  ],
  'two servers led': [20, (trace) => winsIn(trace).length > 1],
};

export const covers = percentsOf(situations);

// ── In the end ───────────────────────────────────────────────────────────────────────────────────

/** When the faults of `readInTheEnd` are over. */
export const CALM_MS = 700;
/** The wait before the last read. Enough for a few elections, and for a client that first asks the servers that are down. */
const SETTLED_MS = 1_500;
/** How long the leader's messages get lost during the last read. Too short for a follower to campaign. */
const LAST_LOSS_MS = 30;

/**
 * After the faults, a minority goes down for good: of three the leader, and of five two followers. No client writes.
 * Then bob reads, and the leader's messages get lost one last time. The run ends a second later.
 */
export function readInTheEnd(
  { faults }: { readonly faults: FaultPlan },
  ids: readonly ProcessId[],
) {
  const world = busyCluster(ids, faults, CALM_MS).runFor(CALM_MS);
  const first = lastLeaderIn(world.trace) ?? 's1';
  const down = ids.length === 3 ? [first] : ids.filter((id) => id !== first).slice(0, 2);
  for (const id of down) world.crash(id);
  const leader = lastLeaderIn(world.runFor(SETTLED_MS).trace) ?? first;
  const followers = ids.filter((id) => id !== leader && !down.includes(id));
  const links = followers.map((id) => [leader, id] as const);
  world.call('bob', 'goes on', (it) => it instanceof Client && it.reads(leader));
  world.cut(links, 'messages get lost').runFor(LAST_LOSS_MS).heal(links, 'messages get lost');
  const withinMs = 2 * ANSWER_MS;
  const read = () => lastOf(world.trace, 'bob');
  for (let ms = 0; ms < withinMs && read()?.end === undefined; ms += 50) world.runFor(50);
  const unserved = { client: 'bob', since: read()?.index ?? 0, leader, followers, withinMs };
  return {
    trace: world.trace,
    hasValue: read()?.end !== undefined,
    whyNot: (protocol: ReadProtocol) => {
      const run = { trace: world.trace, messages, history: protocol.check(world.trace, ids, []) };
      return failUnservedRead(run, unserved, 'bob kept asking. Messages got lost at first.');
    },
  };
}
