// The runs of the liveness properties: a proposer that's left alone after the faults, and two that interrupt each other.
import { breaksRule, cover, declareRules, hangs, percentsOf, same, waitUntil } from '#harness';
import type { FaultPlan, ProcessId, Protocol, Simulation, Situations, Trace } from '#harness';
import { Acceptor, type Ballot, type Message } from '../single-value-paxos.ts';
import { lastBallot, PATIENCE_MS, STORES } from './cluster.ts';
import { proposer } from './protocol.ts';
import { attemptsOf, learnedIn, type PaxosHistory, type State } from './state.ts';
import { askFor, membersOf, playRequests, type Request, startCluster } from './timed-runs.ts';
import { failGaveUp } from './wording.ts';

declareRules({ rules: ['livelock'] });

const historyOf = (world: Simulation) =>
  proposer.check(world.trace, membersOf(world), ['waitsForMajority', 'oneValuePerBallot']);

const hasLearned = ({ trace }: Simulation, id: ProcessId) =>
  trace.all('note').some((note) => note.process === id && learnedIn(note) !== undefined);

/** Waits until p1 has begun another ballot than this one, or has learned. */
function awaitBallot(world: Simulation, last: Ballot | undefined): void {
  let seen = -1;
  const isOver = () => {
    // Most of the wait passes without an event, and then there's no need to search the trace.
    if (seen === world.trace.length) return false;
    if (!same(lastBallot(world, 'p1'), last) || hasLearned(world, 'p1')) return true;
    seen = world.trace.length;
    return false;
  };
  if (!waitUntil(world, isOver, PATIENCE_MS)) failGaveUp(world.trace, historyOf(world), 'p1');
}

// ── The faults end, and one proposer is left alone ───────────────────────────────────

const alone: Situations<Simulation> = {
  'p1 had learned nothing when it was left alone': [50, (world) => !hasLearned(world, 'p1')],
  'another proposer had proposed something': [
    20,
    ({ trace }) =>
      trace
        .all('send')
        .some(({ from, message }) => from !== 'p1' && (message as Message)?.type === 'accept'),
  ],
};

export const aloneCovers = percentsOf(alone);

interface Faults {
  readonly crashes: FaultPlan;
  readonly network: FaultPlan;
  readonly requests: readonly Request[];
  readonly outages: readonly { readonly ballots: number }[];
}

/** A run that goes on without faults, and the proposers that have to learn a value in it. */
interface StableRun {
  readonly world: Simulation;
  readonly trace: Trace;
  readonly learners: readonly ProcessId[];
  readonly withinMs: number;
  readonly why: string;
}

/** P1 gets a client just before the faults end and the other proposers crash for good. */
export function leftAlone(
  { crashes, network, requests, outages }: Faults,
  size: number,
): StableRun {
  const world = startCluster(size, [...crashes, ...network]);
  const others = requests.filter(({ proposer }) => proposer !== 'p1');
  playRequests(world, [...others, { atMs: CALM_MS - 10, proposer: 'p1', value: 'mine' }]);
  world.runFor(10).crash('p2').crash('p3');
  cover(alone, world);
  // Outages take long, and the size makes no difference to them.
  for (const { ballots } of outages) if (ballots > 1 && size === 3) cutOff(world, ballots);
  const why = `Nobody has been in its way since ${world.nowMs} ms.`;
  return { world, trace: world.trace, learners: ['p1'], withinMs: PATIENCE_MS, why };
}

const CALM_MS = 400;

/** However long the acceptors are away, p1 has to be trying when they come back. */
function cutOff(world: Simulation, ballots: number): void {
  const links = membersOf(world).map((id) => ['p1', id] as const);
  world.cut(links, 'p1 reaches no acceptor');
  for (let begun = 1; begun < ballots; begun++) awaitBallot(world, lastBallot(world, 'p1'));
  world.heal(links, 'p1 reaches the acceptors again');
}

/** Liveness: each of the run's learners learns a value in time. */
export function learning<Name extends string>(paxos: Protocol<Message, Name, State>) {
  return (calm: StableRun): void => {
    const { world, learners, withinMs } = calm;
    for (const id of learners)
      if (!waitUntil(world, () => hasLearned(world, id), withinMs)) failUnlearned(id, calm);
    paxos.check(world.trace, membersOf(world));
  };
}

/** Ends the check, and says whether the proposer gave up, was caught in a livelock, or kept failing alone. */
function failUnlearned(id: ProcessId, { world, withinMs, why }: StableRun): never {
  const history = historyOf(world);
  const begun = attemptsOf(id, history);
  if (world.nowMs - (begun.at(-1)?.at ?? 0) > withinMs / 2)
    failGaveUp(world.trace, history, id, ` ${why}`);
  const waits = begun.slice(1).map(({ at }, i) => Math.round(at - begun[i]!.at));
  const pace =
    new Set(waits).size === 1
      ? `one every ${waits[0]} ms`
      : `all within ${Math.round(world.nowMs / 1_000)} seconds`;
  const sentence = `${id} started ${begun.length} ballots, ${pace}, and still hasn't learned a value.`;
  const interruption = interruptionOf(id, history);
  if (interruption.length === 0) hangs(world, id, `${sentence} ${why}`);
  const marks = interruption.map(({ index }) => world.trace.at(index));
  breaksRule('livelock', `${sentence} ${INTERRUPTED} ${why}`, world.trace, ...marks);
}

/** The three events that show a livelock, if rivals compete to the end: a1 gets a proposer's first value, promises a rival's ballot, and the proposer begins anew. */
function interruptionOf(id: ProcessId, history: PaxosHistory) {
  const rivalAfter = (fact: { index: number } | undefined) =>
    history
      .since(fact)
      .all('got prepare', { by: 'a1' })
      .find(({ peer }) => peer !== id);
  const [request] = history.all('got accept', { by: 'a1', peer: id });
  const rival = request && rivalAfter(attemptsOf(id, history).at(-2)) && rivalAfter(request);
  const [retry] = history.since(rival).all('prepare', { by: id });
  return request && rival && retry ? [request, rival, retry] : [];
}

// ── Two proposers that interrupt each other ────────────────────────────────────────────

/**
 * A proposer that begins while the acceptors are busy storing a value interrupts the other one: that takes
 * them 60% of the time between two attempts.
 */
export function duel({ rivals: [rival] }: { rivals: readonly { percent: number }[] }): StableRun {
  const waiting = askFor(startCluster(3).hold(), 'p1', 'x');
  awaitBallot(waiting, undefined);
  const beganMs = waiting.nowMs;
  awaitBallot(waiting, lastBallot(waiting, 'p1'));
  const everyMs = waiting.nowMs - beganMs;
  // Nobody knows how often they'll interrupt each other, so it has to go on.
  awaitBallot(waiting, lastBallot(waiting.runFor(10 * everyMs), 'p1'));

  const world = askFor(startCluster(3, [], 1, slowAcceptor(0.6 * everyMs)), 'p1', 'x');
  if (rival !== undefined) askFor(world.runFor((everyMs * rival.percent) / 100), 'p2', 'y');
  const learners = rival === undefined ? ['p1'] : ['p1', 'p2'];
  const why = `In this run, an acceptor only gets to each accept after ${Math.round(0.6 * everyMs)} ms.`;
  return { world, trace: world.trace, learners, withinMs: 40 * everyMs, why };
}

const INTERRUPTED = "That's a livelock: the two proposers keep interrupting each other.";

/** An acceptor with a slow disk: it handles each accept this much later. */
const slowAcceptor = (ms: number) =>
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
