import {
  cover,
  type FaultPlan,
  hangs,
  percentsOf,
  type ProcessId,
  same,
  type Situations,
  type Trace,
  VALUES,
  waitUntil,
} from '#harness';
import { Acceptor, type Message, type Value } from '../single-value-paxos.ts';
import {
  acceptors,
  asks,
  ballotOf,
  begins,
  cluster,
  gaveUp,
  hasLearned,
  PATIENCE_MS,
  proposers,
  sent,
  type World,
} from './cluster.ts';
import { check, chosen, isAcceptor, type Name, only, type Past, reportedIn, wish } from './laws.ts';

// ── Any clients, any network, any crashes ────────────────────────────────────────────────────────

interface Request {
  readonly atMs: number;
  readonly proposer: ProcessId;
  readonly value: Value;
}

/** Values of all kinds, also 0, false and null. */
export const WANTED = [...new Set(VALUES.flatMap(Object.values<Value>))];

export const inWords = ({ atMs, proposer, value }: Request) =>
  `at ${atMs} ms the client of ${proposer} ${wish(value)}`;

/** Clients come at their times. A proposer that is down, or already has a client, sends them away. */
function follow(world: World, asked: readonly Request[]): void {
  for (const { atMs, proposer, value } of asked.toSorted((a, b) => a.atMs - b.atMs)) {
    const { events } = world.runFor(atMs - world.nowMs).trace;
    const life = events.filter(({ process, kind }) => process === proposer && LIFE.has(kind));
    if (/start/.test(life.at(-1)?.kind ?? '')) asks(world, proposer, value);
  }
}

const LIFE: ReadonlySet<string> = new Set(['start', 'step', 'crash', 'restart']);

interface Run {
  readonly trace: Trace;
  readonly past: Past;
}

const situations: Situations<Run> = {
  'a value was chosen': [
    70,
    ({ past, trace }) => chosen(past, trace.processes.filter(isAcceptor).length).length > 0,
  ],
  'two proposers sent out values': [
    5,
    ({ past }) => new Set(only(past, 'proposes').map(({ by }) => by)).size > 1,
  ],
  'a promise reported a value': [
    5,
    ({ trace }) => acceptors.some((id) => sent(trace, id, 'promise').some(reportedIn)),
  ],
  'two proposers learned': [
    5,
    ({ trace }) => proposers.filter((id) => hasLearned({ trace }, id)).length > 1,
  ],
};

export function inCluster(
  { faults, requests }: { faults: FaultPlan; requests: readonly Request[] },
  size: number,
): World {
  const world = cluster(size, faults);
  follow(world, requests);
  return world.runFor(END_MS - world.nowMs);
}

/** Judges a run by these laws, and records its coverage. */
export const holding =
  (...names: readonly Name[]) =>
  ({ trace }: World) =>
    cover(situations, { trace, past: check(trace, ...names) });

/** Generated schedules end by 300 ms, but some messages are late. */
const END_MS = 1_500;

// ── Progress: the trouble ends, and one proposer is left alone ───────────────────────────────────

const alone: Situations<World> = {
  'p1 had learned nothing when it was left alone': [50, (world) => !hasLearned(world, 'p1')],
  'another proposer had proposed something': [
    20,
    ({ trace }) => ['p2', 'p3'].some((id) => sent(trace, id, 'accept').length > 0),
  ],
};

interface Troubles {
  readonly crashes: FaultPlan;
  readonly network: FaultPlan;
  readonly requests: readonly Request[];
  readonly outages: readonly { readonly ballots: number }[];
}

/** A run that goes on without trouble, and the proposers that have to learn a value in it. */
interface Calm {
  readonly world: World;
  readonly trace: Trace;
  readonly learners: readonly ProcessId[];
  readonly withinMs: number;
  readonly why: string;
}

/** P1 gets a client just before the trouble ends and the other proposers crash for good. */
export function leftAlone({ crashes, network, requests, outages }: Troubles, size: number): Calm {
  const world = cluster(size, [...crashes, ...network]);
  const others = requests.filter(({ proposer }) => proposer !== 'p1');
  follow(world, [...others, { atMs: CALM_MS - 10, proposer: 'p1', value: 'mine' }]);
  world.runFor(10).crash('p2').crash('p3');
  cover(alone, world);
  // Outages take long, and the size makes no difference to them.
  for (const { ballots } of outages) if (ballots > 1 && size === 3) cutOff(world, ballots);
  const why = `Nobody has been in its way since ${world.nowMs} ms.`;
  return { world, trace: world.trace, learners: ['p1'], withinMs: PATIENCE_MS, why };
}

const CALM_MS = 400;

/** However long the acceptors are away, p1 has to be trying when they come back. */
function cutOff(world: World, ballots: number): void {
  const links = world.ids.filter(isAcceptor).map((id) => ['p1', id] as const);
  world.cut(links, 'p1 reaches no acceptor');
  for (let begun = 1; begun < ballots; begun++) {
    const last = ballotOf(world, 'p1');
    begins(world, 'p1', () => hasLearned(world, 'p1') || !same(ballotOf(world, 'p1'), last));
  }
  world.heal(links, 'p1 reaches the acceptors again');
}

/** Liveness: each of them learns a value in time. */
export function learns({ learners, ...calm }: Calm): void {
  for (const id of learners) waitFor(id, calm);
}

function waitFor(id: ProcessId, { world, withinMs, why }: Omit<Calm, 'learners'>): void {
  if (!waitUntil(world, () => hasLearned(world, id), withinMs)) {
    const asked = sent(world.trace, id, 'prepare');
    const begun = asked.filter(({ ballot }, i) => !same(ballot, asked[i - 1]?.ballot));
    const waits = begun.slice(1).map(({ event }, i) => Math.round(event.at - begun[i]!.event.at));
    const last = begun.at(-1)?.event.at ?? 0;
    if (world.nowMs - last > withinMs / 2) gaveUp(world, id, ` ${why}`);
    const pace =
      new Set(waits).size === 1
        ? `one every ${waits[0]} ms`
        : `all within ${Math.round(world.nowMs / 1_000)} seconds`;
    hangs(
      world,
      id,
      `${id} started ${begun.length} ballots, ${pace}, and still hasn't learned a value. ${why}`,
    );
  }
  check(world.trace);
}

// ── Progress: two proposers that interrupt each other ────────────────────────────────────────────

/**
 * A proposer that begins while the acceptors are busy storing a value interrupts the other one: that takes
 * them 60% of the time between two attempts.
 */
export function duel({ rivals: [rival] }: { rivals: readonly { percent: number }[] }): Calm {
  const waiting = asks(cluster(3).hold(), 'p1', 'x');
  begins(waiting, 'p1', () => ballotOf(waiting, 'p1') !== undefined);
  const [first, beganMs] = [ballotOf(waiting, 'p1'), waiting.nowMs];
  begins(waiting, 'p1', () => !same(ballotOf(waiting, 'p1'), first));
  const everyMs = waiting.nowMs - beganMs;
  // Nobody knows how often they'll interrupt each other, so it has to go on.
  const tenth = ballotOf(waiting.runFor(10 * everyMs), 'p1');
  begins(waiting, 'p1', () => !same(ballotOf(waiting, 'p1'), tenth));

  const world = asks(cluster(3, [], 1, slow(0.6 * everyMs)), 'p1', 'x');
  if (rival !== undefined) asks(world.runFor((everyMs * rival.percent) / 100), 'p2', 'y');
  const learners = rival === undefined ? ['p1'] : ['p1', 'p2'];
  const why = `${INTERRUPTED} ${Math.round(0.6 * everyMs)} ms.`;
  return { world, trace: world.trace, learners, withinMs: 40 * everyMs, why };
}

const INTERRUPTED =
  'The two proposers keep interrupting each other. In this run, storing a value takes an acceptor';

const slow = (ms: number) =>
  class extends Acceptor {
    readonly waiting: [Message, ProcessId][] = [];

    override receive(message: Message, from: ProcessId): void {
      if (message.type !== 'accept') return super.receive(message, from);
      const n = this.waiting.push([message, from]);
      this.setTimer(`${STORES} ${n}`, ms);
    }

    override timeout(timer: string): void {
      if (!timer.startsWith(STORES)) return super.timeout(timer);
      const [message, from] = this.waiting[Number(timer.slice(STORES.length)) - 1]!;
      super.receive(message, from);
    }
  };

const STORES = 'slow disk';

/** For the `covers` of each guarantee. */
export const covers = { anyRun: percentsOf(situations), alone: percentsOf(alone) };
