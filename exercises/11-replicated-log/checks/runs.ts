import {
  cover,
  faultPlans,
  given,
  hangs,
  percentsOf,
  type ProcessId,
  type Situations,
  type Trace,
  walk,
} from '#harness';
import { electionTimeoutMs } from '../replicated-log.ts';
import {
  clients,
  cluster,
  FIRST_TERM,
  logOf,
  needsAllSteps,
  servers,
  type World,
} from './cluster.ts';
import { check, lastNews, type Logs, type Name, type Past, showLog } from './laws.ts';
import { Network, type Setting } from './network.ts';
import { Thrifty } from './partners.ts';
import { anyMoves } from './walks.ts';

/** S5 led term 1, s1 led term 2, and s2 led term 3. Each of them reached only a few others. */
const FIVE = logsOf({ s1: '1a 1b 2c', s2: '1a 3d', s3: '1a', s4: '1a 3d', s5: '1a 1b' });
/** A new cluster. */
const THREE = logsOf({ s1: '', s2: '', s3: '' });

function logsOf(texts: Readonly<Record<ProcessId, string>>): Logs {
  return Object.fromEntries(Object.entries(texts).map(([id, text]) => [id, logOf(text)]));
}

/** Both clients write as soon as they're asked again, unless they still wait. */
export function load(world: World, untilMs: number, everyMs = 40): void {
  for (let at = 0, nth = 1; at < untilMs; at += everyMs, nth++) {
    for (const id of clients) {
      const command = `${id[0]}${nth}`;
      world.callAt(at, id, `wants ${command}`, (client) => {
        if ('writes' in client) client.writes(command);
      });
    }
  }
}

// ── Random runs ──────────────────────────────────────────────────────────────────────────────────

const WALKED: Omit<Setting, 'laws'> = {
  logs: logsOf({ s1: '1a 1b 2c', s2: '1a 1b 3d', s3: '1a 1b 1e 1f' }),
  firstTerm: FIRST_TERM,
  server: Thrifty,
  commands: ['x', 'y', 'z'],
  duties: 'none',
};

const anything = faultPlans({
  processes: [...servers, ...clients],
  kinds: [
    'lose',
    'delay',
    'duplicate',
    'partition',
    'pause',
    'crash',
    'crash-mid-step',
    'disk-loss',
  ],
  crashes: 4,
  messagesPerLink: 12,
  untilMs: 1_000,
});

/** Generated runs with five servers must obey some laws, and so must a walk. */
export function anyRun(...names: readonly Name[]) {
  return given(anything, anyMoves, (faults, moves) => {
    needsAllSteps();
    walk(new Network({ ...WALKED, laws: names }).moves, moves);
    // The walk has three servers, and `allAgree` judges three by all laws.
    const world = cluster(FIVE, { faults, latencyMs: [1, 40] });
    load(world, 1_200);
    const { trace } = world.runFor(1_300);
    cover(situations, { trace, past: check(trace, servers, ...names) });
  });
}

interface Run {
  readonly trace: Trace;
  readonly past: Past;
}

/** What has to happen in so many of 100 runs, for the promises to mean anything. */
const situations: Situations<Run> = {
  'a client wrote something': [25, ({ past }) => past.committed.length > 3],
  'two servers led': [
    10,
    ({ trace }) => trace.all('note').filter(({ text }) => text.startsWith('leads')).length > 1,
  ],
};

export const covers = percentsOf(situations);

// ── In the end ───────────────────────────────────────────────────────────────────────────────────

const CALM_MS = 500;
const SETTLED_MS = CALM_MS + 10 * electionTimeoutMs.max;

const troubles = faultPlans({
  processes: servers,
  kinds: ['lose', 'delay', 'duplicate', 'partition', 'pause', 'crash'],
  crashes: 3,
  messagesPerLink: 5,
  untilMs: CALM_MS,
});

/** Once the network is calm, a write is done soon, and then all logs are the same. */
export const allAgree = given(troubles, (faults) => {
  needsAllSteps();
  for (const logs of [THREE, FIVE]) {
    const firstTerm = logs === THREE ? 0 : FIRST_TERM;
    const world = cluster(logs, { faults, firstTerm, latencyMs: [5, 15] });
    load(world, CALM_MS);
    world.callAt(SETTLED_MS, 'alice', 'wants z', (client) => {
      if ('writes' in client) client.writes('z');
    });
    world.runFor(SETTLED_MS + 1_000);
    mustAgree(world, 'z');
  }
});

/** Everybody has applied the same log, and a command is in it. */
export function mustAgree(world: World, command: string, among?: readonly ProcessId[]): void {
  const ids = world.ids.filter((id) => id.startsWith('s'));
  const { logs, committed, applied } = check(world.trace, ids);
  const calm = `The network is calm, and a majority is up`;
  const leader =
    world.trace.all('note').findLast(({ text }) => text.startsWith('leads'))?.process ?? 's1';
  if (!committed.some((entry) => entry.command === command)) {
    hangs(
      world,
      leader,
      `Nobody has applied ${command}. ${calm}. The log of ${leader}, the last leader, is ${showLog(logs[leader] ?? [])}.`,
    );
  }
  const late = (among ?? ids).find((id) => applied[id] !== committed.length);
  if (late === undefined) return;
  const what = `${late} has applied ${applied[late]} of ${committed.length} entries`;
  hangs(
    world,
    late,
    `${what}, and it isn't catching up. Its log is ${showLog(logs[late] ?? [])}. ${calm}.${late === leader ? '' : lastNews(world.trace, leader, late)}`,
  );
}
