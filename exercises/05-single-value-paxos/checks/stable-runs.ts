// The runs of the liveness properties: a proposer that's left alone after the faults, and two that interrupt each other.
// A parameter `judge` is the protocol that judges only proposers.
import {
  breaksRule,
  cover,
  declareRules,
  GRACE_MS,
  hangs,
  percentsOf,
  same,
  waitUntil,
} from '#harness';
import type { FaultPlan, ProcessId, Simulation, Situations, Trace, TraceEvent } from '#harness';
import { Acceptor, compare, lowest, type Message } from '../single-value-paxos.ts';
import type { GivenMessage } from './messages.ts';
import { lastBallot, LUNCHES, PATIENCE_MS, rankedProposers, SLOW_DISK_TIMER } from './cluster.ts';
import { attemptsOf, learnedIn, type Paxos, type PaxosHistory } from './state.ts';
import { askFor, membersOf, playRequests, type Request, startCluster } from './timed-runs.ts';
import { failGaveUp } from './wording.ts';

declareRules({ rules: ['livelock'] });

/** The run's history, which no invariant judges. */
const historyOf = (world: Simulation, judge: Paxos) =>
  judge.check(world.trace, membersOf(world), []);

const hasLearned = ({ trace }: Simulation, id: ProcessId) =>
  trace.all('note').some((note) => isLearning(note, id));

/** Lets time pass until an event is the wanted one, or time is up. Each event is only looked at once. */
function awaitEvent(
  world: Simulation,
  withinMs: number,
  isWanted: (event: TraceEvent) => boolean,
): boolean {
  let seen = world.trace.length;
  let isFound = false;
  const look = () => {
    while (!isFound && seen < world.trace.length) isFound = isWanted(world.trace.at(seen++));
    return isFound;
  };
  return waitUntil(world, look, withinMs);
}

const isLearning = (event: TraceEvent, id: ProcessId) =>
  event.kind === 'note' && event.process === id && learnedIn(event) !== undefined;

/** The type of the message, if the event is one that this proposer sends. */
const typeSent = (event: TraceEvent, id: ProcessId) =>
  event.kind === 'send' && event.from === id ? (event.message as Message)?.type : undefined;

const isRequest = (event: TraceEvent, id: ProcessId) =>
  ['prepare', 'accept'].includes(typeSent(event, id) ?? '');

/** Waits until a proposer makes its next attempt, or has learned. That's a new ballot, or a request that it repeats. */
function awaitAttempt(world: Simulation, id: ProcessId, judge: Paxos): void {
  if (hasLearned(world, id)) return;
  if (!awaitEvent(world, PATIENCE_MS, (event) => isRequest(event, id) || isLearning(event, id)))
    failGaveUp(world.trace, historyOf(world, judge), id);
}

/** Lets time pass. Returns whether a proposer learns a value in time, and before it has asked for promises `MAX_ATTEMPTS` times. */
export function learnsWithin(
  { world }: Pick<StableRun, 'world'>,
  id: ProcessId,
  withinMs: number,
): boolean {
  const attempts = new Set<number | undefined>();
  const isOver = (event: TraceEvent) =>
    isLearning(event, id) ||
    (typeSent(event, id) === 'prepare' && attempts.add(event.cause).size > MAX_ATTEMPTS);
  if (!hasLearned(world, id)) awaitEvent(world, withinMs, isOver);
  return hasLearned(world, id);
}

/** A proposer that retries quickly is stopped by this count, before its run has too many events. */
const MAX_ATTEMPTS = 80;

// ── The faults end, and one proposer is left alone ───────────────────────────────────

const aloneSituations: Situations<Simulation> = {
  'p1 had learned nothing when it was left alone': [50, (world) => !hasLearned(world, 'p1')],
  'another proposer had proposed something': [
    20,
    ({ trace }) =>
      trace
        .all('send')
        .some(({ from, message }) => from !== 'p1' && (message as Message)?.type === 'accept'),
  ],
};

export const aloneCovers = percentsOf(aloneSituations);

interface Faults {
  readonly crashes: FaultPlan;
  readonly network: FaultPlan;
  readonly requests: readonly Request[];
  /** After the faults, p1 reaches no acceptor for so many of its attempts. */
  readonly outages: readonly { readonly ballots: number }[];
  /** The acceptors that stop with the other proposers, as long as a majority is left. */
  readonly stopped?: readonly { readonly id: ProcessId }[];
}

/** A run that goes on without faults, and the proposers that have to learn a value in it. */
export interface StableRun {
  readonly world: Simulation;
  readonly trace: Trace;
  readonly judge: Paxos;
  readonly acceptors: readonly ProcessId[];
  readonly learners: readonly ProcessId[];
  readonly withinMs: number;
  /** The run's circumstances, as the last sentence of a failure. */
  readonly why: string;
}

const partsOf = (world: Simulation) => ({ world, trace: world.trace, acceptors: membersOf(world) });

/** P1 gets a client just before the faults end and the other proposers crash for good. */
export const leftAlone =
  (judge: Paxos) =>
  ({ crashes, network, requests, outages, stopped = [] }: Faults, size: number): StableRun => {
    const world = startCluster(size, [...crashes, ...network]);
    const others = requests.filter(({ proposer }) => proposer !== 'p1');
    playRequests(world, [...others, { atMs: CALM_MS - 10, proposer: 'p1', value: 'mine' }]);
    world.runFor(10).crash('p2').crash('p3');
    const stopping = membersOf(world).filter((member) => stopped.some(({ id }) => id === member));
    for (const id of stopping.slice(0, Math.ceil(size / 2) - 1)) world.crash(id);
    cover(aloneSituations, world);
    // Outages take long, and the size makes no difference to them.
    for (const { ballots } of outages) if (ballots > 1 && size === 3) cutOff(world, ballots, judge);
    const why = `Nobody has been in its way since ${world.nowMs} ms.`;
    return { ...partsOf(world), judge, learners: ['p1'], withinMs: PATIENCE_MS, why };
  };

/** When the faults end, and p1 is left alone. */
const CALM_MS = 400;

/** Partitions p1 from all acceptors for so many attempts. However long that takes, p1 has to keep trying. */
function cutOff(world: Simulation, ballots: number, judge: Paxos): void {
  const links = membersOf(world).map((id) => ['p1', id] as const);
  world.cut(links, 'p1 reaches no acceptor');
  for (let begun = 1; begun < ballots; begun++) awaitAttempt(world, 'p1', judge);
  world.heal(links, 'p1 reaches the acceptors again');
}

/** Ends the check, and says whether the proposer gave up, was caught in a livelock, or kept failing alone. */
export function failUnlearned({ world, judge, withinMs, why }: StableRun, id: ProcessId): never {
  const history = historyOf(world, judge);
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
  const refusal = interruption.find(({ type }) => type === 'timeout');
  const example = refusal
    ? ` So a1 refuses ${id}'s accept at ${Math.round(refusal.at)} ms, after the rival's prepare.`
    : '';
  breaksRule('livelock', `${sentence} ${INTERRUPTED} ${why}${example}`, world.trace, ...marks);
}

/**
 * The events that show a livelock, if rivals compete to the end. a1 gets a proposer's first accept, and then a rival's
 * prepare. When its slow disk lets it handle the accept, it has to refuse, so the proposer begins anew.
 */
function interruptionOf(id: ProcessId, history: PaxosHistory) {
  const rivalAfter = (fact: { index: number } | undefined) =>
    history
      .since(fact)
      .all('got prepare', { by: 'a1' })
      .find(({ peer }) => peer !== id);
  const [request] = history.all('got accept', { by: 'a1', peer: id });
  const rival = request && rivalAfter(attemptsOf(id, history).at(-2)) && rivalAfter(request);
  const [retry] = history.since(rival).all('prepare', { by: id });
  if (!request || !rival || !retry) return [];
  const wait = history.last('timer-set', { cause: request.index });
  const isRefused = wait && !history.last('accepted', { by: 'a1', ballot: request.ballot });
  const refusal = isRefused ? history.since(rival).all('timeout', { cause: wait.index }) : [];
  return [request, rival, ...refusal, retry];
}

// ── Two proposers that interrupt each other ────────────────────────────────────────────

/** How long an acceptor in a duel puts off each accept, as a share of the time between a proposer's first two ballots. */
const DISK_DELAY_SHARE = 0.6;
/** A disk that takes this much longer than a proposer's pause makes a livelock of a fixed pause, but not of a random one. */
const PAUSE_FACTOR = 1.2;
/** A disk takes at least as long as a message on a calm network, so a proposer that retries at once causes a livelock. */
const MIN_DISK_DELAY_MS = 10;
/** Each proposer in a duel gets the time of this many ballots, at its first pace, to learn a value. */
const MAX_DUEL_BALLOTS = 40;
/** A measured wait may be this much too long, because `waitUntil` lets time pass in such steps. */
const MEASURING_ERROR_MS = 10;
/** The ballots of an outage before a duel. A wait that doubles from 100 ms has reached ten seconds well before that. */
const OUTAGE_BALLOTS = 12;
/** So many equal waits in a row are no coincidence. */
const SAME_WAITS = 4;
/** A proposer with more events in those ballots keeps a timer ticking, and a duel at its longest wait would have too many. */
const MAX_PROBE_EVENTS = 500;

/**
 * Two proposers, and acceptors with slow disks. The second proposer begins `percent` of the way between the first one's
 * first two ballots. A prepare that arrives while the other's accept still waits for the disk makes that ballot fail.
 */
export const duel =
  (judge: Paxos) =>
  ({ rivals: [rival] }: { rivals: readonly { percent: number }[] }): StableRun => {
    // Only a higher ballot interrupts, and the attempt's `compare` decides whose that is.
    const [lower = 'p1', higher = 'p2'] = rankedProposers().filter((id) => id !== 'p3');
    const rivalry = { judge, lower, higher, percent: rival?.percent };
    const { probe, retryMs } = measureRetry(lower, judge);
    const fresh = playDuel({ ...rivalry, retryMs, isAfterOutage: false });
    // A growing wait gets out of any livelock at first. But if it loses its randomness at its limit, it won't after an outage.
    const limitMs = measureFixedLimit(probe, lower, judge) ?? 0;
    if (limitMs <= retryMs) return fresh;
    if (!fresh.learners.every((id) => learnsWithin(fresh, id, fresh.withinMs))) return fresh;
    const late = { ...rivalry, retryMs: limitMs, isAfterOutage: true };
    // A proposer may shorten its wait as soon as it gets an answer. Then such a slow disk is too much even without a rival.
    const alone = playDuel({ ...late, percent: undefined });
    return hasLearned(alone.world, lower) ? playDuel(late) : fresh;
  };

interface Duel {
  readonly judge: Paxos;
  readonly lower: ProcessId;
  readonly higher: ProcessId;
  /** When the proposer with the higher ballots begins. Undefined if it stays away. */
  readonly percent: number | undefined;
  /** How long the other one waits before it retries. */
  readonly retryMs: number;
  readonly isAfterOutage: boolean;
}

/** Begins a duel, on a disk that's as slow as it may be for these proposers. */
function playDuel({ judge, lower, higher, percent, retryMs, isAfterOutage }: Duel): StableRun {
  const learners = percent === undefined ? [lower] : [lower, higher];
  const withinMs = MAX_DUEL_BALLOTS * retryMs;
  const lagMs = measureLag(lower);
  const play = (diskMs: number): StableRun => {
    // The attempt's own timers keep an accept waiting, too. A disk on top of those could leave no ballot enough time.
    const extraMs = Math.max(diskMs - lagMs, Math.min(diskMs, MIN_DISK_DELAY_MS));
    const world = startCluster(3, [], 1, slowAcceptor(extraMs));
    if (isAfterOutage) pauseAfterOutage(world, learners, judge);
    const begin = (id: ProcessId) =>
      isAfterOutage ? world.resume(id) : askFor(world, id, wishOf(id, learners));
    begin(lower);
    if (percent !== undefined) {
      world.runFor((diskMs / DISK_DELAY_SHARE) * (percent / 100));
      begin(higher);
    }
    const when = isAfterOutage ? 'After an outage, their waits are always the same. ' : '';
    const why = `${when}In this run, an acceptor only gets to each accept after ${Math.round(extraMs)} ms.`;
    return { ...partsOf(world), judge, learners, withinMs, why };
  };
  const diskMs = DISK_DELAY_SHARE * retryMs;
  const first = play(diskMs);
  if (learnsWithin(first, lower, withinMs)) return first;
  // A proposer may retry much sooner after a rejection than after a silence. Its random pause can't outlast a disk that
  // was made slow for the longer wait, so it gets a disk that fits the shorter one.
  const fasterMs = Math.max(MIN_DISK_DELAY_MS, PAUSE_FACTOR * shortestPause(first, lower, retryMs));
  return play(Math.min(diskMs, fasterMs));
}

const wishOf = (id: ProcessId, learners: readonly ProcessId[]) => LUNCHES[learners.indexOf(id)]!;

/** Each proposer begins `OUTAGE_BALLOTS` ballots in vain, and is paused. When it's resumed, it begins its next ballot. */
function pauseAfterOutage(world: Simulation, ids: readonly ProcessId[], judge: Paxos): void {
  const links = ids.flatMap((id) => membersOf(world).map((member) => [id, member] as const));
  world.cut(links, 'no proposer reaches an acceptor');
  let toBeat = lowest;
  for (const id of ids) {
    askFor(world, id, wishOf(id, ids));
    while (ballotTimes(world, id).length < OUTAGE_BALLOTS) awaitAttempt(world, id, judge);
    // The first proposer is a round ahead if it has skipped phase 1 in the lowest ballot.
    if (compare(lastBallot(world, id) ?? lowest, toBeat) < 0) awaitAttempt(world, id, judge);
    toBeat = lastBallot(world, id) ?? lowest;
    world.pause(id);
  }
  world.runFor(PATIENCE_MS).heal(links, 'the proposers reach the acceptors again');
}

/** Lets a probe go on. Returns the proposer's wait if that has become the same for each ballot, and otherwise undefined. */
function measureFixedLimit(probe: Simulation, id: ProcessId, judge: Paxos): number | undefined {
  while (ballotTimes(probe, id).length < OUTAGE_BALLOTS) {
    if (probe.trace.length > MAX_PROBE_EVENTS) return undefined;
    awaitAttempt(probe, id, judge);
  }
  const times = ballotTimes(probe, id).slice(0, OUTAGE_BALLOTS);
  const waits = times.slice(1).map((at, nth) => Math.round(at - times[nth]!));
  return new Set(waits.slice(-SAME_WAITS)).size === 1 ? waits.at(-1) : undefined;
}

/** When a proposer has begun each of its ballots. */
function ballotTimes({ trace }: Simulation, id: ProcessId): readonly number[] {
  const prepares = trace.all('send').filter((sent) => typeSent(sent, id) === 'prepare');
  const ballots = prepares.map(({ message }) => (message as GivenMessage).ballot);
  return prepares.filter((_, nth) => !same(ballots[nth], ballots[nth - 1])).map(({ at }) => at);
}

/** How long the attempt's own timers put off a vote, counted from the first promise. It's 0 if they react at once. */
function measureLag(id: ProcessId): number {
  const world = askFor(startCluster(3, [], 0), id, 'pizza');
  const firstMs = (type: Message['type']) =>
    world.trace.all('send').find(({ message }) => (message as Message)?.type === type)?.at;
  waitUntil(world, () => firstMs('accepted') !== undefined, 4 * GRACE_MS);
  const votedMs = firstMs('accepted') ?? 0;
  return Math.max(0, votedMs - (firstMs('promise') ?? votedMs));
}

/** How long a proposer waits before it retries, if no message arrives. `probe` is the run that has shown it. */
function measureRetry(id: ProcessId, judge: Paxos) {
  const probe = askFor(startCluster(3).hold(), id, 'pizza');
  if (!probe.trace.events.some((event) => isRequest(event, id))) awaitAttempt(probe, id, judge);
  const beganMs = probe.nowMs;
  // A proposer that repeats its request in between is measured by its ballots, unless it never begins another.
  const first = lastBallot(probe, id);
  let attempts = 0;
  const hasNewBallot = () => !same(lastBallot(probe, id), first);
  for (; probe.nowMs - beganMs < PATIENCE_MS && !hasNewBallot(); attempts++)
    awaitAttempt(probe, id, judge);
  const retryMs = (probe.nowMs - beganMs) / (hasNewBallot() ? 1 : attempts);
  // It still has to retry much later, because a duel may take many ballots.
  awaitAttempt(probe.runFor(10 * retryMs), id, judge);
  return { probe, retryMs };
}

/**
 * The shortest time from a rejection, or another message of the attempt's own, to a ballot that the proposer began sooner
 * because of it. Infinity if it began none sooner.
 */
function shortestPause({ world, trace, judge }: StableRun, by: ProcessId, retryMs: number): number {
  const history = historyOf(world, judge);
  const attempts = attemptsOf(by, history);
  const pauses = attempts.slice(1).flatMap((attempt, nth) => {
    const previous = attempts[nth]!;
    const rejections = history
      .since(previous)
      .all('got other', { by })
      .filter(({ index }) => index < attempt.index);
    const [first, last] = [rejections[0], rejections.at(-1)];
    if (!first || !last) return [];
    // The ballot would have come anyway if the usual wait was up, or if its timer was running before any rejection.
    const trigger = trace.at(attempt.cause ?? 0);
    const wasDue =
      attempt.at - previous.at >= retryMs - MEASURING_ERROR_MS ||
      (trigger.kind === 'timeout' && (trigger.cause ?? 0) < first.index);
    return wasDue ? [] : attempt.at - last.at;
  });
  return Math.min(...pauses);
}

const INTERRUPTED = "That's a livelock: the two proposers keep interrupting each other.";

/** An acceptor with a slow disk: it handles each accept this much later. */
const slowAcceptor = (ms: number) =>
  class extends Acceptor {
    readonly waiting: [Message, ProcessId][] = [];

    override receive(message: Message, from: ProcessId): void {
      if (message.type !== 'accept') return super.receive(message, from);
      const n = this.waiting.push([message, from]);
      this.setTimer(`${SLOW_DISK_TIMER} ${n}`, ms);
    }

    // An attempt's `timeout` may take no parameter, so the types here have to fit that, too.
    override timeout(timer = ''): void {
      if (!timer.startsWith(SLOW_DISK_TIMER))
        return (super.timeout as (timer: string) => void).call(this, timer);
      const [message, from] = this.waiting[Number(timer.slice(SLOW_DISK_TIMER.length)) - 1]!;
      super.receive(message, from);
    }
  };
