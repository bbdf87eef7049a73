// Plays quorum walks, which are model-based tests of one client. moves.ts generates them, and monitor.ts judges them.
// A walk is a list of moves, such as "begin a read" or "let its request reach r2". The client's links are held, so
// only the walker delivers its messages. An operation has two halves: it fetches versions, and then stores a value.
import {
  checkClearest,
  checkShortest,
  checkSmallest,
  type Draw,
  drawFor,
  endingIn,
  fails,
  forEachWalk,
  GRACE_MS,
  hangs,
  leap,
  list,
  neverReplied,
  type Process,
  type ProcessId,
  restarts,
  says,
  Scope,
  simulate,
  type Simulation,
  StubPeer,
  type TraceEvent,
  unexpected,
} from '#harness';
import type { ExampleMessage } from '../../../harness/engine/simulator/message-fields.ts';
import { named, overdue } from '../client-operations.ts';
import { findDeferredWork } from '../deferred-work.ts';
import { lastProgressMs, unansweredLocally } from '../quorum-invariants.ts';
import { isAbove } from '../versions.ts';
import {
  KeyVersions,
  type TracedMessage,
  newestOf,
  shownBy,
  type TrackedOperation,
} from './observations.ts';
import {
  type Cast,
  type Move,
  movesOf,
  type Stored,
  type Task,
  withDishes,
  withPlainKeys,
} from './moves.ts';
import { type Requirement, Monitor } from './monitor.ts';

export interface QuorumWalk<P extends Process<never>, T extends Task> extends Cast<T> {
  readonly replicas: readonly ProcessId[];
  /** The attempt's own, because it may have messages of its own. */
  readonly Replica: new () => Process<never>;
  /** The class of the client, which may be one of the replicas. */
  readonly Client: new () => P;
  readonly messages: readonly ExampleMessage[];
  readonly begins: (client: P, task: T, value: Stored) => void;
  readonly demands: readonly Requirement[];
  /** How long an operation may outlast `patienceMs`, if another guarantee judges that limit. Default: 0. */
  readonly overtimeMs?: number;
  /** The rules that judge the walk, from `QUORUM_WALK_RULES`. Default: all. */
  readonly rules?: readonly string[] | undefined;
}

/**
 * Walks one client through many reads and writes. Meanwhile, other clients' writes reach some replicas, and
 * messages are lost, late or repeated. The monitor judges each step.
 *
 * @throws Broken with the shortest part of a walk that fails
 */
export function walkQuorums<P extends Process<never>, T extends Task>(
  walks: number,
  setUp: (draw: Draw, nth: number) => QuorumWalk<P, T>,
): void {
  forEachWalk(`${walks} walks`, walks, (draw, nth) => {
    const options = setUp(draw, nth);
    const moves = movesOf(options, OPERATIONS, draw, nth < walks / 3);
    checkWalk(options, moves);
  });
}

/** @throws Broken with the shortest and plainest part of these moves that fails */
export function checkWalk<P extends Process<never>, T extends Task>(
  options: QuorumWalk<P, T>,
  moves: readonly Move<T>[],
): void {
  const checkWithDishes = (some: readonly Move<T>[]) =>
    checkClearest(
      () => play(options, some),
      () => play(options, withDishes(some)),
    );
  // `checkShortest` drops moves as long as the walk still fails. `checkClearest` then reports the same failure with
  // plain keys and values, if it also happens with those.
  checkShortest(moves, (keptMoves) =>
    checkClearest(
      () => checkWithDishes(keptMoves),
      () => checkWithDishes(withPlainKeys(keptMoves)),
    ),
  );
}

/** One long walk, which outlasts a cache or a limit of 256. @throws Broken with a shorter one that fails, too */
export function walkLong<P extends Process<never>, T extends Task>(
  setUp: (operations: number) => QuorumWalk<P, T>,
): void {
  // If the walk fails, this bisects its number of operations.
  checkSmallest(MANY_OPERATIONS, (length) => {
    const options = setUp(length);
    play(options, movesOf(options, length, drawFor('long life')));
  });
}

function play<P extends Process<never>, T extends Task>(
  options: QuorumWalk<P, T>,
  moves: readonly Move<T>[],
): void {
  const { client, replicas, writers, Replica, Client, messages } = options;
  const world = simulate<Process<never>>({
    processes: Object.fromEntries(replicas.map((id) => [id, Replica])),
    clients: {
      ...(!replicas.includes(client) && { [client]: Client }),
      ...Object.fromEntries(writers.map((id) => [id, StubPeer])),
    },
    latencyMs: LATENCY_MS,
    messages,
    maxEvents: MAX_EVENTS,
  });
  const scope = new Scope(options.rules);
  const walker = new Walker(options, world, scope);
  scope.within(() => {
    for (const move of moves) if (!scope.hasLeftTheScript) walker.play(move);
    if (!scope.hasLeftTheScript) walker.end();
  });
}

/** Enough for request numbers with two digits. */
export const OPERATIONS = 14;
const MANY_OPERATIONS = 600;
/** Enough for processes whose timers tick every few ms, all through a long walk. */
const MAX_EVENTS = 500_000;
/** So short that only waiting makes an operation time out. */
export const LATENCY_MS = 1;
/** A client may ask some replicas first, and the others later. */
const FINISH_MS = 160;
/** The time that a client may take for messages that no operation waits for. */
const SOON_MS = 1_000;
const PAUSE_MS = 5;

/** Whether an operation is still in its first half. A write may repair replicas before it has its R replies. */
function isAsking({ stores, heard, task, made, op }: TrackedOperation): boolean {
  return (
    stores.length === 0 || (op === 'write' && made === undefined && heard.size < task.quorum.R)
  );
}

type TypeFilter = (type: string) => boolean;

const isRequest: TypeFilter = (type) => type === 'fetch' || type === 'store';
const isReply: TypeFilter = (type) => type === 'fetched' || type === 'stored';
/** Whether a type of message is one that the attempt has added. */
const isOwnType: TypeFilter = (type) => !isRequest(type) && !isReply(type);

/** The requests of one half of an operation: the lesson's, and any of the attempt's own. */
const inHalf =
  (half: 'fetch' | 'store'): TypeFilter =>
  (type) =>
    type === half || isOwnType(type);

/** What a walker needs besides its simulation. */
export type WalkerOptions<P extends Process<never>, T extends Task> = Omit<
  QuorumWalk<P, T>,
  'task' | 'replicas' | 'Replica' | 'Client' | 'messages'
>;

/** Plays the moves of one walk, and shows the monitor what happens. */
export class Walker<P extends Process<never>, T extends Task> {
  readonly #options: WalkerOptions<P, T>;
  readonly #world: Simulation;
  readonly #client: ProcessId;
  readonly #monitor: Monitor;
  readonly #scope: Scope;
  readonly #versionsByKey = new Map<string | undefined, KeyVersions>();
  /** The client's messages to each other process, and theirs to the client. */
  readonly #requests = new Map<ProcessId, TracedMessage[]>();
  protected readonly replies = new Map<ProcessId, TracedMessage[]>();
  readonly #arrived = new Set<TracedMessage>();
  #operation: TrackedOperation | undefined;
  #isJudged = true;
  #eventsSeen: number;
  #lastRequest = 0;
  /** If the client is a replica, too: the requests that it has got, and hasn't replied to yet. */
  #unanswered = 0;

  constructor(options: WalkerOptions<P, T>, world: Simulation, scope = new Scope()) {
    const { client, writers } = options;
    this.#options = options;
    this.#client = client;
    this.#scope = scope;
    this.#world = world.boot();
    for (const id of world.ids.filter((each) => each !== client && !writers.includes(each))) {
      this.#world.hold(this.#client, id).hold(id, this.#client);
      this.#requests.set(id, []);
      this.replies.set(id, []);
    }
    this.#eventsSeen = this.#world.trace.length;
    this.#monitor = new Monitor(this.#world.trace, (key) => this.versionsOf(key), options.demands);
  }

  play(move: Move<T>): void {
    switch (move.does) {
      case 'begin':
        return this.#begin(move.task, move.value);
      case 'give':
        return this.#storeRivalWrite(move);
      case 'reach':
        this.#deliverNew(this.#requests, move.to, inHalf(move.type), move.onlyFirst);
        if (move.isHeard) this.#deliverNew(this.replies, move.to);
        return;
      case 'ask again':
        return this.deliver(this.#requests.get(move.at)?.at(-move.back));
      case 'reply again':
        return this.deliver(this.replies.get(move.at)?.at(-move.back));
      case 'finish':
        return this.#finish(move.first, move.second);
      case 'wait':
        this.#wait(move.ms);
        if (move.leapMs === undefined) return;
        this.close();
        leap(this.#world, move.leapMs);
        return this.#wait(0);
      case 'settle':
        return this.#settle();
      case 'restart':
        this.#settle();
        this.#letClientReply();
        restarts(this.#world, this.#client);
        return this.#wait(0);
    }
  }

  end(): void {
    this.close();
    this.#settle();
  }

  #begin(task: T, value: Stored): void {
    this.close();
    if (this.#scope.hasLeftTheScript) return;
    this.#handOver(task);
    this.#letClientReply();
    const by = this.#client;
    const own = task.quorum.replicas.includes(by)
      ? [[by, this.versionsOf(task.key).heldBy(by)] as const]
      : [];
    this.#operation = {
      by,
      task,
      value,
      op: task.op,
      at: this.#world.nowMs,
      index: this.#world.trace.length,
      requests: new Set(),
      heard: new Map(own),
      replies: [],
      stores: [],
      repairs: [],
      made: undefined,
      end: undefined,
    };
    this.#isJudged = false;
    this.#monitor.operations.push(this.#operation);
    this.#world.call(by, task.op, (client) => this.#options.begins(client as P, task, value));
    this.#wait(0);
    if (own.length < task.quorum.R) return;
    this.#awaitClient(() => this.#open === undefined);
    if (this.#open) hangs(this.#world, by, unansweredLocally(by, task.op));
  }

  /** Lets time pass until something has happened that the client may have left to a short timer. */
  #awaitClient(isDone: () => boolean): void {
    const untilMs = this.#world.nowMs + GRACE_MS;
    while (!isDone()) {
      const { dueMs = Infinity } = findDeferredWork(this.#world, this.#client) ?? {};
      if (dueMs > untilMs) return;
      this.#wait(Math.max(LATENCY_MS, dueMs - this.#world.nowMs));
      if (this.#world.nowMs >= untilMs) return;
    }
  }

  /** The monitor takes it that the client has each value that has reached it, which is only sure once it has replied. */
  #letClientReply(): void {
    this.#awaitClient(() => this.#unanswered <= 0);
    this.#unanswered = 0;
  }

  /** A key that moves to other replicas takes its newest value along. Otherwise, its quorums wouldn't overlap. */
  #handOver({ key, quorum: { replicas } }: T): void {
    if (key === undefined) return;
    const before = this.#monitor.operations.findLast(({ task }) => task.key === key)?.task.quorum;
    if (before === undefined || list(before.replicas) === list(replicas)) return;
    const { version, value } = newestOf(
      before.replicas.map((id) => this.versionsOf(key).heldBy(id)),
    );
    if (version.counter === 0) return;
    for (const to of replicas) {
      const store = { type: 'store', request: ++this.#lastRequest, key, version, value };
      says(this.#world, this.#options.writers[0] ?? '', to, store);
    }
    this.#wait(LATENCY_MS);
  }

  /** Lets the operation time out, or gives it all the replies that it needs. */
  protected close(): void {
    const operation = this.#open;
    if (operation === undefined) return;
    const { network, patienceMs, overtimeMs } = this.#options;
    if (network === 'mild') this.#finish([], []);
    if (this.#open) this.#wait(Math.max(0, operation.at + patienceMs - this.#world.nowMs));
    if (this.#open && overtimeMs) this.#wait(overtimeMs);
  }

  #storeRivalWrite(move: Extract<Move<T>, { does: 'give' }>): void {
    const { to, key, writer, ahead, value: proposed } = move;
    const keyVersions = this.versionsOf(key);
    const version = { counter: Math.max(1, keyVersions.highest + ahead), writer };
    const { value } = keyVersions.find(version) ?? { value: proposed };
    const store = { type: 'store', request: ++this.#lastRequest, version, value };
    says(this.#world, writer, to, key === undefined ? store : { ...store, key });
    this.#wait(LATENCY_MS);
  }

  #finish(first: readonly ProcessId[], second: readonly ProcessId[]): void {
    const operation = this.#open;
    if (operation === undefined) return;
    const { replicas, R, W } = operation.task.quorum;
    const some = (order: readonly ProcessId[], many: number) =>
      [...new Set([this.#client, ...order, ...replicas])]
        .filter((id) => replicas.includes(id))
        .slice(0, many);
    const asked = some([...operation.heard.keys(), ...first], Math.max(R, operation.heard.size));
    // Any other read may wait for its repairs.
    const told = operation.op === 'write' || operation.task.isAtomic ? some(second, W) : asked;
    const group = () => (isAsking(operation) ? asked : told);
    const untilMs = this.#world.nowMs + FINISH_MS;
    const isInTime = ({ nowMs, trace }: Simulation) =>
      nowMs < untilMs || nowMs <= lastProgressMs(operation, trace) + GRACE_MS + PAUSE_MS;
    while (this.#open && isInTime(this.#world)) {
      const { size } = this.#arrived;
      const only = isAsking(operation) ? inHalf('fetch') : undefined;
      for (const id of group()) this.#exchange(id, only);
      // Before it sends its value, a client may have a question of its own for the replicas that are to get it.
      if (this.#arrived.size === size && only)
        for (const id of told.filter((each) => !asked.includes(each)))
          this.#exchange(id, isOwnType, isOwnType);
      if (this.#arrived.size === size) this.#wait(PAUSE_MS);
    }
    if (this.#open)
      this.#scope.within(() => this.#blame(operation, group()), `${operation.op} ends`);
  }

  /** While the operation is open, a replica gets some of its new messages, and some of the new replies come back. */
  #exchange(id: ProcessId, requests?: TypeFilter, replies?: TypeFilter): void {
    if (this.#open) this.#deliverNew(this.#requests, id, requests);
    if (this.#open) this.#deliverNew(this.replies, id, replies);
  }

  /** These replicas should have been enough for the operation. */
  #blame(operation: TrackedOperation, group: readonly ProcessId[]): void {
    const type = isAsking(operation) ? 'fetch' : 'store';
    const arrivals = this.#world.trace.all('deliver');
    for (const id of group.filter((each) => each !== operation.by)) {
      const sent = this.#requests
        .get(id)
        ?.find((each) => each.index > operation.index && each.message.type === type);
      if (sent === undefined) {
        hangs(
          this.#world,
          operation.by,
          `${named(operation)} didn't send '${type}' to ${id} in time. Any replica can be down, so it has to try all of them.`,
        );
      }
      const got = arrivals.find(({ cause }) => cause === sent.index);
      if (got === undefined || (this.replies.get(id)?.at(-1)?.index ?? 0) > got.index) continue;
      return this.#scope.within(() => neverReplied(this.#world, got), 'replies');
    }
    const { R, W } = operation.task.quorum;
    hangs(
      this.#world,
      operation.by,
      `${named(operation)} is still waiting, although ${list(group)} replied to its '${type}'. That's enough with R = ${R} and W = ${W}.`,
    );
  }

  #settle(): void {
    if (this.#monitor.owed === undefined) return;
    this.close();
    const untilMs = this.#world.nowMs + SOON_MS;
    while (this.#monitor.owed && this.#world.nowMs < untilMs) this.#wait(PAUSE_MS);
    this.#monitor.checkOwedStores();
  }

  /** Delivers the messages on a link that are new since the operation began. */
  #deliverNew(
    links: ReadonlyMap<ProcessId, readonly TracedMessage[]>,
    id: ProcessId,
    only?: TypeFilter,
    onlyFirst = false,
  ): void {
    const since = this.#operation?.index ?? 0;
    const all = links.get(id) ?? [];
    const recent = all.slice(all.findLastIndex(({ index }) => index <= since) + 1);
    for (const each of recent.filter((event) => !this.#arrived.has(event))) {
      if (only && !only(each.message.type)) continue;
      this.deliver(each);
      if (onlyFirst) return;
    }
  }

  protected deliver(event: TracedMessage | undefined): void {
    if (event === undefined) return;
    // Otherwise it would overtake a timer.
    if (event.at + LATENCY_MS > this.#world.nowMs) this.#wait(LATENCY_MS);
    this.#arrived.add(event);
    this.#world.deliverAgain(event.index);
    this.#wait(0);
  }

  /** Lets time pass, and judges all that has happened. */
  #wait(ms: number): void {
    const { events } = this.#world.runFor(ms).trace;
    while (this.#eventsSeen < events.length) this.#see(events[this.#eventsSeen++] as TraceEvent);
    const operation = this.#operation;
    if (operation === undefined || this.#isJudged) return;
    const { patienceMs, overtimeMs = 0 } = this.#options;
    const limitMs = patienceMs + overtimeMs;
    const tookMs = Math.round((operation.end?.at ?? this.#world.nowMs) - operation.at);
    if (
      operation.end === undefined ? this.#world.nowMs >= operation.at + limitMs : tookMs > limitMs
    ) {
      hangs(this.#world, operation.by, overdue(operation, this.#world.trace, patienceMs));
    }
    if (operation.end === undefined) return;
    this.#isJudged = true;
    if (
      operation.end.how !== 'responded' &&
      operation.end.how !== 'crashed' &&
      tookMs < patienceMs
    ) {
      fails(
        this.#world,
        operation.by,
        `${named(operation)} was given up after ${tookMs} ms, but it has ${patienceMs} ms.`,
      );
    }
    // A write that ends early may still have its value in an outbox.
    if (operation.op === 'write') this.#awaitClient(() => operation.made !== undefined);
    this.#probe(operation);
    this.#monitor.ends(operation, operation.end);
  }

  /** A client that's a replica keeps values without a message. So we ask it, if it may have a new one. */
  #probe({ by, task, heard, stores }: TrackedOperation): void {
    if (!heard.has(by)) return;
    if (this.versionsOf(task.key).has(by, newestOf([...heard.values(), ...stores.map(shownBy)])))
      return;
    says(this.#world, this.#options.writers[0] ?? '', by, {
      type: 'fetch',
      request: ++this.#lastRequest,
    });
    this.#wait(LATENCY_MS);
    this.#letClientReply();
  }

  #see(event: TraceEvent): void {
    if (event.kind === 'send') return this.#seeSent(event as TracedMessage);
    if (event.kind === 'deliver') return this.#seeArrived(event as TracedMessage);
    const end = event.process === this.#client ? endingIn(event) : undefined;
    if (end === undefined) return;
    if (this.#open) this.#open.end = end;
    else if (end.how !== 'crashed') {
      unexpected(`${end.by} ended an operation, but none was under way.`, this.#world.trace, event);
    }
  }

  #seeSent(event: TracedMessage): void {
    const { from, to, message } = event;
    const keyVersions = this.versionsOf(message.key);
    if (to === this.#client) this.replies.get(from)?.push(event);
    if (message.type === 'fetched') keyVersions.keep(from, shownBy(event));
    if (from !== this.#client) {
      if (message.type === 'store' && !keyVersions.find(message.version))
        keyVersions.written.push(shownBy(event));
      return;
    }
    this.#requests.get(to)?.push(event);
    if (isReply(message.type)) this.#unanswered--;
    if (!isRequest(message.type)) return;
    const task = this.#operation?.task;
    this.#monitor.checkAddress(event);
    if (message.type === 'store') this.#monitor.sends(event);
    else if (message.key === task?.key) this.#open?.requests.add(message.request);
  }

  #seeArrived(event: TracedMessage): void {
    const { from, to, message, cause = 0 } = event;
    if (message.type === 'store') this.versionsOf(message.key).keep(to, shownBy(event));
    if (to === this.#client && isRequest(message.type)) this.#unanswered++;
    const operation = this.#open;
    if (message.type !== 'fetched' || to !== operation?.by) return;
    if (cause < operation.index || !operation.requests.has(message.request)) return;
    operation.replies.push(shownBy(event));
    const before = operation.heard.get(from);
    if (!before || isAbove(before.version, message.version))
      operation.heard.set(from, shownBy(event));
  }

  get #open(): TrackedOperation | undefined {
    return this.#operation?.end === undefined ? this.#operation : undefined;
  }

  protected versionsOf(key: string | undefined): KeyVersions {
    return this.#versionsByKey.getOrInsertComputed(key, () => new KeyVersions());
  }
}
