// Executes turns on a simulated cluster. A turn is one event at one server, and the exchange of messages that follows among
// a chosen group of servers. There are two schedulers. `#exchange` delivers messages hop by hop, while timeouts are held back.
// `#runFreely` is an ordinary simulation of the group, in which messages and timers come in the order of their times.
import type { Machine } from '../simulator/machine.ts';
import { typeOf } from '../simulator/message-pattern.ts';
import type { ProcessId } from '../simulator/process.ts';
import { scramble } from '../simulator/random.ts';
import type { Timer } from '../simulator/timers.ts';
import { CODES } from '../simulator/trace.ts';
import { Interrupter } from './interruption.ts';
import { Steered } from './steered.ts';
import { CLIENTS, type RequestKind, type Service, type Turn, type TurnClients } from './turn.ts';

/** A message between two processes. */
export interface SentMessage {
  /** The index of its send in the trace. */
  readonly index: number;
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly type: string;
  /** The id of the turn that sent it, or -1 for a message from `start()`. */
  readonly turn: number;
  hasArrived: boolean;
}

/** One run. Its public fields are what the generator needs to choose the next turn, and the counterexample to describe each. */
export class Stage {
  readonly world: Steered;
  readonly service: Service;
  readonly servers: readonly ProcessId[];
  /** The turns so far, and the index of each one's first entry in the trace. */
  readonly turns: Turn[] = [];
  readonly starts: number[] = [];
  /** All messages between servers. */
  readonly messages: SentMessage[] = [];
  /** The messages between servers, by their receivers. */
  readonly inboxes = new Map<ProcessId, SentMessage[]>();
  /** The last request of each turn, by the turn's id. */
  readonly requestsByTurn = new Map<number, number>();
  /** The server that answered a client in the last turn. */
  answerer: ProcessId | undefined;
  /** How many messages of the last turn's exchange arrived. */
  arrivals = 0;
  /** Whether the last turn's exchange reached the point at which it was to be cut short. */
  wasCut = false;
  /** For each turn whose exchange was cut or ended at an answer: the last message that had arrived. */
  readonly cutAfter: (SentMessage | undefined)[] = [];
  /** For each turn that was cut at a disk operation: the index of that handler in the trace. */
  readonly cutInHandler: (number | undefined)[] = [];
  readonly interrupter: Interrupter;
  readonly #clients: TurnClients;
  /** The replies to copies that don't arrive in their turn, by their indexes in the trace. */
  readonly #heldBack = new Set<number>();
  #messagesSeen = 0;

  constructor(service: Service) {
    this.service = service;
    this.world = new Steered({
      processes: service.servers,
      clients: { [CLIENTS]: service.clients },
    });
    this.interrupter = new Interrupter(this.world);
    this.world.boot().settle();
    this.#clients = this.world.machine(CLIENTS).instance as unknown as TurnClients;
    this.servers = this.world.ids.slice(0, -1);
    for (const id of this.servers) this.inboxes.set(id, []);
    while (this.#nextNewMessage(-1));
  }

  /** @throws what a handler or the service's check throws */
  play(turn: Turn): void {
    const { world } = this;
    const { times = 1 } = turn;
    const crash = turn.isFree ? undefined : turn.crash;
    world.allowWorkFor(times);
    this.turns.push(turn);
    this.starts.push(world.trace.length);
    this.answerer = undefined;
    this.arrivals = 0;
    this.wasCut = false;
    this.interrupter.beginTurn(turn.interruption);
    if (crash) {
      const { id, crashes, effects } = world.machine(crash.server);
      world.loseAtCrash(id, crashes + 1, crash.loss);
      world.crashAfterEffect(id, effects + crash.afterEffect);
    }
    if (turn.isFree) this.#runFreely(turn);
    else if (turn.atOnce)
      this.#exchange(turn, Array.from({ length: times }, () => this.#begin(turn)).flat());
    else for (let i = 0; i < times; i++) this.#exchange(turn, this.#begin(turn));
    const { victim, hasCut, handler } = this.interrupter;
    if (hasCut) this.cutInHandler[this.turns.length - 1] = handler;
    for (const server of [crash?.server, victim]) {
      if (server === undefined) continue;
      world.machine(server).mishaps.crashAfter.clear();
      world.restart(server).settle();
      this.#routeNewMessages(turn);
    }
  }

  /** Whether the last request of a turn has its answer. */
  isAnswered(turn: number): boolean {
    return (
      this.#clients.isAnswered?.(this.requestsByTurn.get(turn) as number) ??
      this.#clients.open === 0
    );
  }

  /** The number of flushes in this run, over all servers. */
  flushes(): number {
    return this.world.machines.reduce((sum, { flushes }) => sum + flushes, 0);
  }

  hasTimer(server: ProcessId): boolean {
    return this.world.nextTimer(this.world.machine(server)) !== undefined;
  }

  /** Whether any server wrote to its disk in the last turn. */
  hasWritten(): boolean {
    const { trace } = this.world;
    for (let i = this.starts.at(-1) ?? 0; i < trace.length; i++)
      if (trace.codeAt(i) === CODES.write || trace.codeAt(i) === CODES.append) return true;
    return false;
  }

  /** Lets the turn's event happen, and returns the messages that it causes. */
  #begin(turn: Turn): readonly SentMessage[] {
    const { world } = this;
    const { who, act } = turn;
    const machine = world.machine(who);
    if (act === 'wake') return this.#wake(turn, machine);
    if (act === 'restart') {
      world.loseAtCrash(who, machine.crashes + 1, 'unflushed');
      world.crash(who).runFor(1).restart(who).settle();
    } else if (act === 'late') {
      if (turn.type === undefined) return this.#undeliveredMessages(turn);
      const message = this.#lateMessage(turn);
      if (message) this.#deliverAndSettle(message);
    } else if (act === 'retry') {
      this.#repeat(turn);
    } else {
      this.#ask(turn, who);
    }
    return this.#routeNewMessages(turn);
  }

  /** If shrinking has removed the message that a turn means, it's the nearest one of its kind. */
  #lateMessage({ who, of = 0, from, type, back = 0 }: Turn): SentMessage | undefined {
    const inbox = this.inboxes.get(who) ?? [];
    let found: SentMessage | undefined;
    for (let i = inbox.length - 1, left = back; i >= 0 && left >= 0; i--) {
      const message = inbox[i] as SentMessage;
      if (message.turn > of || message.from !== from || message.type !== type) continue;
      found = message;
      left--;
    }
    return found;
  }

  /** The messages with which a turn resumes an exchange: those that were sent at the same time as the last that didn't arrive. */
  #undeliveredMessages({ who, others, of = 0, from }: Turn): readonly SentMessage[] {
    const { trace } = this.world;
    const batch: SentMessage[] = [];
    for (let i = this.messages.length - 1; i >= 0; i--) {
      const it = this.messages[i] as SentMessage;
      if (batch[0] && trace.timeAt(it.index) < trace.timeAt(batch[0].index)) break;
      const fits = from === undefined ? it.to === who : it.from === from && others.includes(it.to);
      if (fits && it.turn <= of && !it.hasArrived) batch.unshift(it);
    }
    return batch;
  }

  #ask({ id, act }: Turn, server: ProcessId | undefined): void {
    this.world.call(CLIENTS, 'asks', () => {
      this.requestsByTurn.set(id, this.#clients.request(act as RequestKind, server));
    });
  }

  /** Sends an earlier turn's request again. Returns false if shrinking has removed that turn. */
  #repeat({ who, of = 0 }: Turn): boolean {
    const request = this.requestsByTurn.get(of);
    if (request === undefined) return false;
    this.world.call(CLIENTS, 'repeats', () => this.#clients.repeat(request, who));
    return true;
  }

  #wake(turn: Turn, machine: Machine): readonly SentMessage[] {
    const { world } = this;
    for (const untilMs = world.nowMs + MAX_SILENCE_MS; world.nowMs < untilMs;) {
      const timer = world.nextTimer(machine);
      if (timer === undefined || this.interrupter.victim) break;
      world.waitFor(timer);
      const sent = this.#routeNewMessages(turn);
      if (sent.length > 0) return sent;
    }
    return [];
  }

  /** Delivers messages hop by hop: first these, then those that they cause, and so on. */
  #exchange(turn: Turn, first: readonly SentMessage[]): void {
    const { world } = this;
    const { who, next, skips } = turn;
    let { others, hops, arrivals = Infinity, reactions = Infinity } = turn;
    let isOver = turn.endsAtAnswer === true && this.answerer !== undefined;
    let last: SentMessage | undefined;
    let place = 0;
    const isHeard = ({ to, index }: SentMessage) =>
      (to === who || others.includes(to)) && !this.#heldBack.has(index);
    const cut = (audience: typeof next) => {
      this.wasCut = true;
      this.cutAfter[this.turns.length - 1] ??= last;
      hops = arrivals = reactions = Infinity;
      if (audience) others = audience;
      else isOver = true;
    };
    for (
      let hop = 0, sent = first;
      sent.length > 0 && hop < Math.max(MAX_HOPS, turn.hops ?? 0);
      hop++
    ) {
      if (hop === hops) cut(next);
      const inFlight = sent;
      for (const message of inFlight) {
        isOver ||= this.interrupter.hasCut;
        if (isOver || !isHeard(message) || skips?.includes(place++)) continue;
        const before = world.sent.length;
        this.#deliverAndSettle((last = message));
        if (turn.doubles) this.#deliverCopy(message, before);
        this.arrivals++;
        if (message.to === who && world.sent.length > before) reactions--;
        if (turn.endsAtAnswer && this.#hasAnswered(before)) cut(undefined);
        else if (--arrivals <= 0 || reactions <= 0) cut(next);
      }
      sent = this.#routeNewMessages(turn);
      if (isOver) return;
      if (!turn.stutters) continue;
      for (const message of inFlight) if (message.hasArrived) this.#deliverAndSettle(message);
      // If the replies to both copies arrived, each hop would have twice the messages of the last.
      const more = this.#routeNewMessages(turn);
      if (!sent.some(isHeard)) sent = more;
    }
  }

  /** Whether one of the world's messages, from this place on, is for the clients. */
  #hasAnswered(from: number): boolean {
    const { trace, sent } = this.world;
    for (let i = from; i < sent.length; i++)
      if (trace.numberAt(sent[i] as number) === this.servers.length) return true;
    return false;
  }

  /** An ordinary simulation of the turn's servers and the clients. The other servers stand still. */
  #runFreely(turn: Turn): void {
    const { world, service } = this;
    const group = [turn.who, ...turn.others];
    const machines = [...group, CLIENTS].map((id) => world.machine(id));
    const inFlight: SentMessage[] = [];
    for (let i = 0; i < (turn.times ?? 1); i++) {
      if (turn.act !== 'retry') this.#ask(turn, i === 0 ? turn.who : undefined);
      else if (!this.#repeat(turn)) return;
      while (turn.leavesOlder ? !this.isAnswered(turn.id) : this.#clients.open > 0) {
        if (this.#awaitAnswer(turn, machines, inFlight)) continue;
        const hasFaults = turn.doubles || this.interrupter.victim;
        if (!hasFaults && 2 * group.length > this.servers.length) service.onStuck?.(world);
        return;
      }
    }
  }

  /** Returns false if no open request is answered in time. */
  #awaitAnswer(turn: Turn, machines: readonly Machine[], inFlight: SentMessage[]): boolean {
    const { world, service } = this;
    const { open } = this.#clients;
    world.allowWorkFor(1);
    const start = this.starts.at(-1) as number;
    const olderRetriesFromMs = turn.leavesOlder
      ? Math.ceil(world.trace.timeAt(start)) + OLDER_WAIT_MS
      : 0;
    const untilMs = Math.max(world.nowMs, olderRetriesFromMs) + service.patienceMs;
    const punctualUntilMs = world.nowMs + PUNCTUAL_MS;
    while (this.#clients.open === open) {
      for (let sent = this.#nextNewMessage(turn.id); sent; sent = this.#nextNewMessage(turn.id)) {
        const { to, index } = sent;
        const isHeard = to === turn.who || turn.others.includes(to);
        if (to === CLIENTS || (isHeard && !this.#heldBack.has(index))) inFlight.push(sent);
      }
      if (this.interrupter.victim) {
        // No more timers run, because a heartbeat would repair what the crash has done.
        this.#exchange(turn, inFlight);
        return false;
      }
      let atMs = inFlight[0] ? world.arrivalMs(inFlight[0].index) : Infinity;
      let first: Timer | undefined;
      for (const machine of machines) {
        const skipsOlder = machine.id === CLIENTS && world.nowMs < olderRetriesFromMs;
        const timer = world.nextTimer(machine, Infinity, skipsOlder ? start : 0);
        if (timer === undefined) continue;
        let dueMs = world.dueMs(timer);
        if (dueMs > punctualUntilMs)
          dueMs += (scramble(timer.setBy) >>> 1) % (1 + (world.trace.numberAt(timer.setBy) >> 3));
        if (dueMs >= atMs) continue;
        first = timer;
        atMs = dueMs;
      }
      if (atMs > olderRetriesFromMs && world.nowMs < olderRetriesFromMs)
        world.runFor(Math.ceil(olderRetriesFromMs - world.nowMs));
      else if (atMs > untilMs) return false;
      else if (first) world.waitFor(first, atMs);
      else {
        const message = inFlight.shift() as SentMessage;
        const sentBefore = world.sent.length;
        this.#deliver(message);
        if (turn.doubles) this.#deliverCopy(message, sentBefore);
      }
    }
    return true;
  }

  /**
   * Delivers a message between servers once more, right after its original. If the original has caused replies, those to
   * the copy are held back. Otherwise each hop would have twice the messages of the last.
   */
  #deliverCopy(message: SentMessage, sentBeforeOriginal: number): void {
    if (message.from === CLIENTS || message.to === CLIENTS || this.interrupter.hasCut) return;
    const { sent } = this.world;
    const sentBeforeCopy = sent.length;
    this.#deliver(message);
    if (sentBeforeCopy === sentBeforeOriginal) return;
    for (const index of sent.slice(sentBeforeCopy)) this.#heldBack.add(index);
  }

  /** Delivers a message, and lets a short timer of its receiver run out. Such a timer is a part of handling it, as in a group commit. */
  #deliverAndSettle(message: SentMessage): void {
    const { world } = this;
    this.#deliver(message);
    if (message.to === CLIENTS) return;
    const timer = world.nextTimer(world.machine(message.to), ROUND_TRIP_MS);
    if (timer) world.waitFor(timer);
  }

  #deliver(message: SentMessage): void {
    message.hasArrived = true;
    this.world.arrive(message.index);
    if (message.to === CLIENTS) this.service.check(this.world, this.turns);
  }

  /** Delivers the new messages from and to clients, and returns those between servers. */
  #routeNewMessages({ id, losesAnswers }: Turn): readonly SentMessage[] {
    const { length } = this.messages;
    for (let sent = this.#nextNewMessage(id); sent; sent = this.#nextNewMessage(id))
      if (sent.from === CLIENTS || (sent.to === CLIENTS && !losesAnswers))
        this.#deliverAndSettle(sent);
    return this.messages.slice(length);
  }

  /** The next message that the stage hasn't seen yet. */
  #nextNewMessage(turn: number): SentMessage | undefined {
    const { trace, ids, sent } = this.world;
    if (this.#messagesSeen === sent.length) return undefined;
    const index = sent[this.#messagesSeen++] as number;
    const from = ids[trace.whereAt(index)] as ProcessId;
    const to = ids[trace.numberAt(index)] as ProcessId;
    const message = { index, from, to, type: typeOf(trace.dataAt(index)), turn, hasArrived: false };
    if (to === CLIENTS) this.answerer = from;
    else if (from !== CLIENTS) {
      this.messages.push(message);
      this.inboxes.get(to)?.push(message);
    }
    return message;
  }
}

/** In a turn that leaves older requests, their retries wait this long. They might repair what an audit is about to see. */
const OLDER_WAIT_MS = 1_500;
/** An exchange ends after so many hops, because servers may reply to each other for ever. */
const MAX_HOPS = 16;
/** A turn waits so long for a server's timers to make it send something. */
const MAX_SILENCE_MS = 2_000;
/** After so long without an answer, timers are up to an eighth late. Real ones don't stay in lockstep for ever either. */
const PUNCTUAL_MS = 2_000;
/** A timer that's shorter than a round trip can't be waiting for a reply. */
const ROUND_TRIP_MS = 20;
