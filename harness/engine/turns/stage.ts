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
export interface Posted {
  /** The index of its send in the trace. */
  readonly index: number;
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly type: string;
  /** The id of the turn that sent it, or -1 for a message from `start()`. */
  readonly turn: number;
  hasArrived: boolean;
}

/** Plays turns with a service, and keeps what an adversary can see of them. */
export class Stage {
  readonly world: Steered;
  readonly service: Service;
  readonly servers: readonly ProcessId[];
  /** The turns so far, and the index of each one's first entry in the trace. */
  readonly turns: Turn[] = [];
  readonly starts: number[] = [];
  /** All messages between servers. */
  readonly posted: Posted[] = [];
  /** The same by their receivers. */
  readonly inboxes = new Map<ProcessId, Posted[]>();
  /** The last request of each turn, by the turn's id. */
  readonly asked = new Map<number, number>();
  /** Of the last turn: who sent an answer, how many messages of its talk arrived, and whether it got to its cut. */
  answerer: ProcessId | undefined;
  arrivals = 0;
  wasCut = false;
  /** For each turn whose talk was cut or ended at an answer: the last message that had arrived. */
  readonly cutAfter: (Posted | undefined)[] = [];
  /** For each turn that was cut at a disk operation: the index of that handler in the trace. */
  readonly cutInHandler: (number | undefined)[] = [];
  readonly interrupter: Interrupter;
  readonly #clients: TurnClients;
  /** The replies to copies that don't arrive in their turn, by their indexes in the trace. */
  readonly #heldBack = new Set<number>();
  #taken = 0;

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
    while (this.#take(-1));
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
      this.#talk(turn, Array.from({ length: times }, () => this.#begin(turn)).flat());
    else for (let i = 0; i < times; i++) this.#talk(turn, this.#begin(turn));
    const { victim, hasCut, handler } = this.interrupter;
    if (hasCut) this.cutInHandler[this.turns.length - 1] = handler;
    for (const server of [crash?.server, victim]) {
      if (server === undefined) continue;
      world.machine(server).mishaps.crashAfter.clear();
      world.restart(server).settle();
      this.#collect(turn);
    }
  }

  /** Whether the last request of a turn has its answer. */
  isAnswered(turn: number): boolean {
    return this.#clients.isAnswered?.(this.asked.get(turn) as number) ?? this.#clients.open === 0;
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
  #begin(turn: Turn): readonly Posted[] {
    const { world } = this;
    const { who, act, of = 0 } = turn;
    const machine = world.machine(who);
    if (act === 'wake') return this.#wake(turn, machine);
    if (act === 'restart') {
      world.loseAtCrash(who, machine.crashes + 1, 'unflushed');
      world.crash(who).runFor(1).restart(who).settle();
    } else if (act === 'late') {
      if (turn.type === undefined) return this.#leftOver(turn);
      const message = this.#lateMessage(turn);
      if (message) this.#deliver(message);
    } else if (act === 'retry') {
      const request = this.asked.get(of);
      if (request !== undefined)
        world.call(CLIENTS, 'repeats', () => this.#clients.repeat(request, who));
    } else {
      this.#ask(turn, who);
    }
    return this.#collect(turn);
  }

  /** If shrinking has removed the message that a turn means, it's the nearest one of its kind. */
  #lateMessage({ who, of = 0, from, type, back = 0 }: Turn): Posted | undefined {
    const inbox = this.inboxes.get(who) ?? [];
    let found: Posted | undefined;
    for (let i = inbox.length - 1, left = back; i >= 0 && left >= 0; i--) {
      const message = inbox[i] as Posted;
      if (message.turn > of || message.from !== from || message.type !== type) continue;
      found = message;
      left--;
    }
    return found;
  }

  /** The messages with which a turn resumes a talk: those that were sent at the same time as the last that didn't arrive. */
  #leftOver({ who, others, of = 0, from }: Turn): readonly Posted[] {
    const { trace } = this.world;
    const batch: Posted[] = [];
    for (let i = this.posted.length - 1; i >= 0; i--) {
      const it = this.posted[i] as Posted;
      if (batch[0] && trace.timeAt(it.index) < trace.timeAt(batch[0].index)) break;
      const fits = from === undefined ? it.to === who : it.from === from && others.includes(it.to);
      if (fits && it.turn <= of && !it.hasArrived) batch.unshift(it);
    }
    return batch;
  }

  #ask({ id, act }: Turn, server: ProcessId | undefined): void {
    this.world.call(CLIENTS, 'asks', () => {
      this.asked.set(id, this.#clients.request(act as RequestKind, server));
    });
  }

  #wake(turn: Turn, machine: Machine): readonly Posted[] {
    const { world } = this;
    for (const untilMs = world.nowMs + MAX_SILENCE_MS; world.nowMs < untilMs;) {
      const timer = world.nextTimer(machine);
      if (timer === undefined || this.interrupter.victim) break;
      world.waitFor(timer);
      const sent = this.#collect(turn);
      if (sent.length > 0) return sent;
    }
    return [];
  }

  /** Delivers messages hop by hop: first these, then those that they cause, and so on. */
  #talk(turn: Turn, first: readonly Posted[]): void {
    const { world } = this;
    const { who, next, skips } = turn;
    let { others, hops, arrivals = Infinity, reactions = Infinity } = turn;
    let isOver = turn.endsAtAnswer === true && this.answerer !== undefined;
    let last: Posted | undefined;
    let place = 0;
    const isHeard = ({ to, index }: Posted) =>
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
      const flying = sent;
      for (const message of flying) {
        isOver ||= this.interrupter.hasCut;
        if (isOver || !isHeard(message) || skips?.includes(place++)) continue;
        const before = world.sent.length;
        this.#deliver((last = message));
        if (turn.doubles) this.#deliverCopy(message, before);
        this.arrivals++;
        if (message.to === who && world.sent.length > before) reactions--;
        if (turn.endsAtAnswer && this.#hasAnswered(before)) cut(undefined);
        else if (--arrivals <= 0 || reactions <= 0) cut(next);
      }
      sent = this.#collect(turn);
      if (isOver) return;
      if (!turn.stutters) continue;
      for (const message of flying) if (message.hasArrived) this.#deliver(message);
      // If the replies to both copies arrived, each hop would have twice the messages of the last.
      const more = this.#collect(turn);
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
    const flying: Posted[] = [];
    for (let i = 0; i < (turn.times ?? 1); i++) {
      this.#ask(turn, i === 0 ? turn.who : undefined);
      while (turn.leavesOlder ? !this.isAnswered(turn.id) : this.#clients.open > 0) {
        if (this.#awaitAnswer(turn, machines, flying)) continue;
        const hasFaults = turn.doubles || this.interrupter.victim;
        if (!hasFaults && 2 * group.length > this.servers.length) service.onStuck?.(world);
        return;
      }
    }
  }

  /** Returns false if no open request is answered in time. */
  #awaitAnswer(turn: Turn, machines: readonly Machine[], flying: Posted[]): boolean {
    const { world, service } = this;
    const { open } = this.#clients;
    world.allowWorkFor(1);
    const start = this.starts.at(-1) as number;
    const olderFromMs = turn.leavesOlder ? Math.ceil(world.trace.timeAt(start)) + OLDER_WAIT_MS : 0;
    const untilMs = Math.max(world.nowMs, olderFromMs) + service.patienceMs;
    const punctualUntilMs = world.nowMs + PUNCTUAL_MS;
    while (this.#clients.open === open) {
      for (let sent = this.#take(turn.id); sent; sent = this.#take(turn.id)) {
        const { to, index } = sent;
        const isHeard = to === turn.who || turn.others.includes(to);
        if (to === CLIENTS || (isHeard && !this.#heldBack.has(index))) flying.push(sent);
      }
      if (this.interrupter.victim) {
        // No more timers run, because a heartbeat would repair what the crash has done.
        this.#talk(turn, flying);
        return false;
      }
      let atMs = flying[0] ? world.arrivalMs(flying[0].index) : Infinity;
      let first: Timer | undefined;
      for (const machine of machines) {
        const skipsOlder = machine.id === CLIENTS && world.nowMs < olderFromMs;
        const timer = world.nextTimer(machine, Infinity, skipsOlder ? start : 0);
        if (timer === undefined) continue;
        let dueMs = world.dueMs(timer);
        if (dueMs > punctualUntilMs)
          dueMs += (scramble(timer.setBy) >>> 1) % (1 + (world.trace.numberAt(timer.setBy) >> 3));
        if (dueMs >= atMs) continue;
        first = timer;
        atMs = dueMs;
      }
      if (atMs > olderFromMs && world.nowMs < olderFromMs)
        world.runFor(Math.ceil(olderFromMs - world.nowMs));
      else if (atMs > untilMs) return false;
      else if (first) world.waitFor(first, atMs);
      else {
        const message = flying.shift() as Posted;
        const sentBefore = world.sent.length;
        this.#arrive(message);
        if (turn.doubles) this.#deliverCopy(message, sentBefore);
      }
    }
    return true;
  }

  /**
   * Delivers a message between servers once more, right after its original. If the original has caused replies, those to
   * the copy are held back. Otherwise each hop would have twice the messages of the last.
   */
  #deliverCopy(message: Posted, sentBeforeOriginal: number): void {
    if (message.from === CLIENTS || message.to === CLIENTS || this.interrupter.hasCut) return;
    const { sent } = this.world;
    const sentBeforeCopy = sent.length;
    this.#arrive(message);
    if (sentBeforeCopy === sentBeforeOriginal) return;
    for (const index of sent.slice(sentBeforeCopy)) this.#heldBack.add(index);
  }

  /** A short timer is a part of handling a message, as in a group commit. */
  #deliver(message: Posted): void {
    const { world } = this;
    this.#arrive(message);
    if (message.to === CLIENTS) return;
    const timer = world.nextTimer(world.machine(message.to), ROUND_TRIP_MS);
    if (timer) world.waitFor(timer);
  }

  #arrive(message: Posted): void {
    message.hasArrived = true;
    this.world.arrive(message.index);
    if (message.to === CLIENTS) this.service.check(this.world, this.turns);
  }

  /** Delivers the new messages from and to clients, and returns those between servers. */
  #collect({ id, losesAnswers }: Turn): readonly Posted[] {
    const { length } = this.posted;
    for (let sent = this.#take(id); sent; sent = this.#take(id))
      if (sent.from === CLIENTS || (sent.to === CLIENTS && !losesAnswers)) this.#deliver(sent);
    return this.posted.slice(length);
  }

  /** The next message that the stage hasn't seen yet. */
  #take(turn: number): Posted | undefined {
    const { trace, ids, sent } = this.world;
    if (this.#taken === sent.length) return undefined;
    const index = sent[this.#taken++] as number;
    const from = ids[trace.whereAt(index)] as ProcessId;
    const to = ids[trace.numberAt(index)] as ProcessId;
    const message = { index, from, to, type: typeOf(trace.dataAt(index)), turn, hasArrived: false };
    if (to === CLIENTS) this.answerer = from;
    else if (from !== CLIENTS) {
      this.posted.push(message);
      this.inboxes.get(to)?.push(message);
    }
    return message;
  }
}

/** In a turn that leaves older requests, their retries wait this long. They might repair what an audit is about to see. */
const OLDER_WAIT_MS = 1_500;
/** A design may talk for ever. */
const MAX_HOPS = 16;
/** A server that says nothing for so long has nothing to say. */
const MAX_SILENCE_MS = 2_000;
/** After so long without an answer, timers are up to an eighth late. Real ones don't stay in lockstep for ever either. */
const PUNCTUAL_MS = 2_000;
/** A shorter timer is no timeout. */
const ROUND_TRIP_MS = 20;
