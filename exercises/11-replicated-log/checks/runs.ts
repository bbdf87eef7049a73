import {
  cover,
  crashAnywhere,
  type FaultPlan,
  hangs,
  isRunning,
  percentsOf,
  Puppet,
  says,
  type Situations,
  type Trace,
  walk,
} from '#harness';
import { lastLeaderIn, winsIn } from '../../shared/raft-log/elections.ts';
import { linksBetween } from '../../shared/raft-log/network.ts';
import { electionTimeoutMs, heartbeatMs, type Message } from '../replicated-log.ts';
import { clients, cluster, FIRST_TERM, logsOf, needsAllSteps, type World } from './cluster.ts';
import { check, lastNews, pastAfter, showLog } from './laws.ts';
import { type MoveName, Network } from './network.ts';
import { Patient, Thrifty } from './partners.ts';

/** S5 led term 1, s1 led term 2, and s2 led term 3. Each of them reached only a few others. */
const FIVE = logsOf({ s1: '1a 1b 2c', s2: '1a 3d', s3: '1a', s4: '1a 3d', s5: '1a 1b' });

/** Both clients write as soon as they're asked again, unless they still wait. */
function load(world: World, untilMs: number): void {
  for (let at = 0, nth = 1; at < untilMs; at += 40, nth++)
    for (const id of clients) wants(world, at, id, `${id[0]}${nth}`);
}

function wants(world: World, atMs: number, id: string, command: string): void {
  world.callAt(atMs, id, `wants ${command}`, (it) => 'writes' in it && it.writes(command));
}

/** Whatever a follower has confirmed is still there, with a crash after any send, write or flush. */
export function crashPoints(): void {
  needsAllSteps();
  const logs = logsOf({ s1: '1a 2c', s2: '1a 1b', s3: '1a 1b' });
  crashAnywhere('s3', (prepared) => {
    const options = { latencyMs: 1, server: Patient, client: Puppet<Message> };
    const world = prepared(cluster(logs, options));
    world.runFor(2);
    for (const [nth, command] of ['x', 'y', 'z'].entries()) {
      // With one follower gone, every answer counts. In the end, s3 has a lot to catch up on.
      if (nth === 0) world.cut(linksBetween('s1', ['s3']), 's3 is cut off');
      if (nth === 2)
        world
          .heal(linksBetween('s1', ['s3']), 's3 is cut off')
          .cut(linksBetween('s1', ['s2']), 's2 is cut off');
      // It may have stepped down while s3 was gone.
      if (isRunning(world.trace, 's1', 'election')) world.fire('s1', 'election').runFor(10);
      says(world, 'alice', 's1', { type: 'Write', id: nth, command });
      world.runFor(10);
    }
    // After its crash, s3 hears the next heartbeat.
    check(world.runFor(2 * heartbeatMs).trace, Object.keys(logs));
  });
}

// ── Random runs ──────────────────────────────────────────────────────────────────────────────────

interface Generated {
  readonly faults: FaultPlan;
  readonly moves: Parameters<typeof walk<MoveName>>[1];
}

/** Three servers play the moves. Five have real timers and two busy clients, and get the faults. */
export function inCluster({ faults, moves }: Generated, size: 3 | 5): World {
  needsAllSteps();
  if (size === 3) {
    const logs = logsOf({ s1: '1a 1b 2c', s2: '1a 1b 3d', s3: '1a 1b 1e 1f' });
    const network = new Network({
      logs,
      firstTerm: FIRST_TERM,
      server: Thrifty,
      laws: 'none',
      duties: 'none',
    });
    walk(network.moves, moves);
    return network.world;
  }
  const world = cluster(FIVE, { faults, latencyMs: [1, 40] });
  load(world, 1_200);
  cover(situations, world.runFor(1_300).trace);
  return world;
}

/** What has to happen in so many of 100 runs, for the promises to mean anything. */
const situations: Situations<Trace> = {
  'a client wrote something': [25, ({ events }) => pastAfter(events).committed.length > 3],
  'two servers led': [10, (trace) => winsIn(trace).length > 1],
};

export const covers = percentsOf(situations);

// ── In the end ───────────────────────────────────────────────────────────────────────────────────

export const CALM_MS = 500;
const SETTLED_MS = CALM_MS + 10 * electionTimeoutMs.max;

/** Three new servers, or five with old logs. Well after the faults, alice writes z. The run ends a second later. */
export function writeInTheEnd({ faults }: Pick<Generated, 'faults'>, size: 3 | 5): World {
  needsAllSteps();
  const logs = size === 3 ? { s1: [], s2: [], s3: [] } : FIVE;
  const world = cluster(logs, {
    faults,
    firstTerm: size === 3 ? 0 : FIRST_TERM,
    latencyMs: [5, 15],
  });
  load(world, CALM_MS);
  wants(world, SETTLED_MS, 'alice', 'z');
  return world.runFor(SETTLED_MS + 1_000);
}

/** No law is broken, all servers have applied the same log, and z is in it. @throws Broken */
export function allHaveApplied(world: World): void {
  const ids = world.ids.filter((id) => id.startsWith('s'));
  const { logs, committed, applied } = check(world.trace, ids);
  const calm = `The network is calm, and a majority is up`;
  const leader = lastLeaderIn(world.trace) ?? 's1';
  if (!committed.some(({ command }) => command === 'z')) {
    const log = `The log of ${leader}, the last leader, is ${showLog(logs[leader] ?? [])}.`;
    hangs(world, leader, `No server has applied z. ${calm}. ${log}`);
  }
  const late = ids.find((id) => applied[id] !== committed.length);
  if (late === undefined) return;
  const what = `${late} has applied ${applied[late]} of ${committed.length} entries, and it isn't catching up`;
  const news = late === leader ? '' : lastNews(world.trace, leader, late);
  hangs(world, late, `${what}. Its log is ${showLog(logs[late] ?? [])}. ${calm}.${news}`);
}
