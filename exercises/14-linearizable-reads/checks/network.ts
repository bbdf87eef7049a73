import { fails, flow, isHeld, type ProcessId, simulate, type Simulation, violated } from '#harness';
import { lastOf } from '../../shared/client-operations.ts';
import { Client, Kiosk, Patient, SILENCE_MS } from './client.ts';
import { checkCauses } from './causes.ts';
import { checkReads, neverServed, notes, whyNoValue } from './laws.ts';
import { type AnyMessage, isAboutReads, isAppend, isVote, messages } from './messages.ts';
import { ELECTION_MS, Scripted, Server, TIMERS } from './server.ts';

export type World = Simulation<Server | Client>;

/** The processes that aren't a `Scripted` server or a `Patient` client. */
export type Cast = Readonly<Record<ProcessId, new () => Server | Client>>;

export interface Serving {
  readonly withinMs?: number;
  readonly asksAgain?: boolean;
  /** Which read of a kiosk. Other clients have only one. */
  readonly id?: number | undefined;
  /** What else the sentence should say, if there's no value. */
  readonly more?: string;
  /** It's for another guarantee to say that there's no value. */
  readonly mayFail?: boolean;
}

/** An attempt may collect reads for this long before it asks. */
export const COLLECT_MS = 100;
/** A read that nothing stands in the way of has its value after this time. */
export const ANSWER_MS = 500;
/** Silences of all lengths, past a second, a minute and an hour. */
export const SILENCES_MS = [700, 3_500, 12_000, 100_000, 4_000_000];
/** A script looks this often whether an attempt's timer has done something. */
export const TICK_MS = 25;

/**
 * A cluster in which no message between servers arrives until a script says so. It tells the log's messages from all
 * others, and knows nothing else about how an attempt asks.
 */
export class Network {
  readonly world: World;
  readonly ids: readonly ProcessId[];
  /** These don't apply what they've committed. */
  readonly lagging = new Set<ProcessId>();

  constructor(
    ids: readonly ProcessId[],
    clients: readonly ProcessId[],
    latencyMs = 1,
    cast: Cast = {},
  ) {
    this.ids = ids;
    this.world = simulate<Server | Client>({
      processes: Object.fromEntries(ids.map((id) => [id, cast[id] ?? Scripted])),
      clients: Object.fromEntries(clients.map((id) => [id, cast[id] ?? Patient])),
      messages,
      latencyMs,
      maxEvents: MOST_EVENTS,
    });
    this.#latencyMs = latencyMs;
    for (const from of ids) for (const to of ids) if (from !== to) this.world.hold(from, to);
  }

  readonly #latencyMs: number;
  /** The entries of the trace that `#settle` has looked at. */
  #seen = 0;
  /** The leaders that have committed more than they've applied. */
  readonly #behind = new Set<ProcessId>();

  // ── The log ────────────────────────────────────────────────────────────────────────────────────

  /** A server that doesn't know the newest term needs a second try. Returns whether it won. */
  elect(id: ProcessId, voters: readonly ProcessId[], afterMs: number = ELECTION_MS.max): boolean {
    this.world.runFor(afterMs);
    const { length } = this.world.trace;
    for (let tries = 0; tries < 2; tries++) {
      this.campaign(id);
      this.#exchange(id, voters, isVote);
      if (notes(this.world.trace, 'leads', Infinity, length).length > 0) return true;
    }
    return false;
  }

  /** A leader brings the logs of some followers up to date. */
  replicate(id: ProcessId, followers: readonly ProcessId[]): void {
    if (!followers.every((to) => isHeld(this.world, id, to, isAppend))) this.beat(id);
    this.#exchange(id, followers, isAppend);
  }

  /** The same if they're far behind. Each heartbeat brings one batch of entries. */
  catchUp(leader: ProcessId, followers: readonly ProcessId[]): void {
    const { trace } = this.world;
    for (let beats = 0; beats < MOST_BEATS; beats++) {
      const { length } = trace;
      this.replicate(leader, followers);
      if (!trace.events.slice(length).some(({ kind }) => kind === 'append')) return;
    }
  }

  campaign(id: ProcessId): void {
    this.#fire(id, 'campaigns', TIMERS.election);
  }

  /** The same for a new leader. @throws Broken if it commits nothing */
  mustCommit(id: ProcessId, followers: readonly ProcessId[]): void {
    const { world } = this;
    const { length } = world.trace;
    this.replicate(id, followers);
    if (notes(world.trace, 'commits', Infinity, length).length > 0) return;
    const why = 'It only commits older entries together with one of its own term.';
    fails(world, id, `${id} leads and reaches a majority, but commits nothing. ${why}`);
  }

  beat(id: ProcessId): void {
    this.#fire(id, 'a heartbeat is due', TIMERS.heartbeat);
  }

  apply(id: ProcessId): void {
    this.lagging.delete(id);
    this.#behind.delete(id);
    this.#fire(id, 'gets round to applying', TIMERS.apply);
    this.#settle();
  }

  /** A server that lags applies some of what's left: half, unless told otherwise. Returns whether there's more. */
  applySome(id: ProcessId, howMany = (left: number) => Math.ceil(left / 2)): boolean {
    let left = 0;
    this.world.call(id, 'applies some entries', (it) => {
      if (!(it instanceof Server)) return;
      const behind = it.commitIndex - it.lastApplied;
      left = Math.max(0, behind - howMany(behind));
      it.raftApply(it.commitIndex - left);
    });
    return left > 0;
  }

  /** Time passes, however long. It ends early if the attempt's timers would fill the trace. */
  rest(ms: number): void {
    const { world } = this;
    const [untilMs, most] = [world.nowMs + ms, world.trace.length + MOST_WHILE_RESTING];
    for (let stepMs = ANSWER_MS; world.nowMs < untilMs && world.trace.length < most; stepMs *= 2)
      world.runFor(Math.min(stepMs, untilMs - world.nowMs));
  }

  // ── Clients ────────────────────────────────────────────────────────────────────────────────────

  write(client: ProcessId, value: string, at: ProcessId): void {
    this.world.call(client, `turns to ${at}`, (it) => it instanceof Client && it.writes(value, at));
    this.#settle();
  }

  read(client: ProcessId, at: ProcessId): void {
    this.readAtOnce([client], at);
  }

  readAtOnce(clients: readonly ProcessId[], at: ProcessId): void {
    for (const id of clients) {
      this.world.call(id, `turns to ${at}`, (it) => it instanceof Client && it.reads(at));
    }
    this.#settle();
  }

  /** Reads of kiosks arrive, in this order. */
  open(reads: readonly (readonly [kiosk: ProcessId, id: number])[], at: ProcessId): void {
    for (const [kiosk, id] of reads) {
      this.world.call(kiosk, `turns to ${at}`, (it) => it instanceof Kiosk && it.asks(id, at));
    }
    this.#settle();
  }

  /** A leader and some followers talk until a client has its value. @throws Broken if that takes too long */
  serve(
    client: ProcessId,
    leader: ProcessId,
    followers: readonly ProcessId[],
    { withinMs = ANSWER_MS, asksAgain = false, id, more = '', mayFail = false }: Serving = {},
  ): void {
    const { world } = this;
    const hasValue = () => this.hasValue(client, id);
    const untilMs = world.nowMs + withinMs;
    const after = asksAgain ? world.trace.length : 0;
    let ticks = 0;
    while (!hasValue()) {
      this.#exchange(leader, followers, isAboutReads);
      if (hasValue()) return;
      this.#exchange(leader, followers);
      if (hasValue()) return;
      if (world.nowMs > untilMs) {
        if (mayFail) return;
        const again = asksAgain ? `${client} kept asking. ` : '';
        this.neverAnswered(client, leader, followers, again + more, { withinMs, id }, after);
      }
      if (asksAgain && (ticks * TICK_MS) % SILENCE_MS === 0)
        this.#fire(client, 'asks again', String(id ?? 'refused'));
      world.runFor(TICK_MS);
      // A read through the log needs followers that have caught up. One that answers itself has to hear what's committed.
      if (++ticks === ANSWER_MS / TICK_MS / 2) {
        this.catchUp(leader, followers);
        for (const follower of followers) this.apply(follower);
      }
    }
  }

  /** For a kiosk's read, or for the last one of another client. */
  hasValue(client: ProcessId, id?: number): boolean {
    if (id === undefined) return lastOf(this.world.trace, client)?.end !== undefined;
    return this.#placeOf('Value', client, id) !== undefined;
  }

  /** @throws Broken always */
  neverAnswered(
    client: ProcessId,
    leader: ProcessId,
    followers: readonly ProcessId[],
    more: string,
    { withinMs = ANSWER_MS, id }: Serving = {},
    after = 0,
  ): never {
    const { trace } = this.world;
    // The checker can't try all orders of a crowd's reads.
    if (trace.processes.length > MOST_PROCESSES) checkCauses(trace, this.ids, { onlyValues: true });
    else checkReads(trace);
    const isFirst = id === undefined && after === 0;
    const since =
      (isFirst ? lastOf(trace, client)?.index : this.#placeOf('Read', client, id, after)) ?? 0;
    const why = whyNoValue(trace, since, client, leader, followers);
    const read = id === undefined ? 'read' : `read ${id}`;
    const majority = `${followers.length + 1} of ${this.ids.length} servers can talk`;
    const sentence = `${client}'s ${read} got no value in ${withinMs} ms, although ${leader} leads and ${majority}.`;
    neverServed(this.world, client, leader, `${sentence} ${why} ${more}`.trim(), since);
  }

  /** Where in the trace a client's read, or its value, was first sent. Without a number, it's any read. */
  #placeOf(type: 'Read' | 'Value', kiosk: ProcessId, id?: number, after = 0): number | undefined {
    return this.world.trace.events.find((event) => {
      if (event.index < after) return false;
      if (event.kind !== 'send' || (event.to !== kiosk && event.from !== kiosk)) return false;
      const message = event.message as AnyMessage;
      return message.type === type && message.id === (id ?? message.id);
    })?.index;
  }

  // ── Questions and answers ──────────────────────────────────────────────────────────────────────

  /** A server's questions reach some others. Their answers stay on the way. */
  ask(id: ProcessId, others: readonly ProcessId[]): void {
    const hasAsked = () => others.some((to) => isHeld(this.world, id, to, isAboutReads));
    for (let ms = 0; ms < COLLECT_MS && !hasAsked(); ms += TICK_MS) this.world.runFor(TICK_MS);
    flow(this.world, [id], others, isAboutReads);
  }

  /** The answers of some servers arrive, each of them so many times. */
  hear(id: ProcessId, others: readonly ProcessId[], times = 1): void {
    for (const from of others) {
      for (const answer of this.world.held(from, id) as readonly AnyMessage[]) {
        if (!isAboutReads(answer)) continue;
        const isIt = (message: AnyMessage) => message === answer;
        for (let n = 1; n < times; n++) this.world.deliverCopy(from, id, isIt);
        this.world.deliver(from, id, isIt);
      }
    }
    this.#settle();
  }

  /** All that one server has said to another about reads gets lost. */
  lose(from: ProcessId, to: ProcessId): void {
    while (isHeld(this.world, from, to, isAboutReads)) this.world.lose(from, to, isAboutReads);
  }

  /** All that one server has said to another about reads arrives, the newest first. */
  overtake(from: ProcessId, to: ProcessId): void {
    for (const held of (this.world.held(from, to) as readonly AnyMessage[]).toReversed()) {
      if (isAboutReads(held)) this.world.deliver(from, to, (each: AnyMessage) => each === held);
    }
    this.#settle();
  }

  /** Copies of all that some servers have ever said about reads reach some others, usually the oldest first. */
  replay(
    from: readonly ProcessId[],
    to: readonly ProcessId[],
    { before = Infinity, newest = Infinity, backwards = false } = {},
  ): void {
    const past = this.world.trace.all('send').filter((each) => {
      const isBetween = from.includes(each.process) && to.includes(each.to);
      return isBetween && each.index < before && isAboutReads(each.message as AnyMessage);
    });
    const copies = past.slice(-newest);
    for (const { index } of backwards ? copies.toReversed() : copies)
      this.world.deliverAgain(index);
    this.#settle();
  }

  // ── Judging ────────────────────────────────────────────────────────────────────────────────────

  /** Waits for the attempt's timers, and judges all reads. @throws Broken */
  end(): void {
    checkReads(this.world.trace);
    const { length } = this.world.trace;
    if (this.world.runFor(PATIENCE_MS).trace.length > length) checkReads(this.world.trace);
  }

  /** @throws Broken if a server has touched its disk since this place in the trace */
  mustNotHaveWritten(since: number): void {
    const write = this.world.trace.events.slice(since).find(({ kind, process }) => {
      return ['write', 'append', 'flush'].includes(kind) && this.ids.includes(process);
    });
    if (write === undefined) return;
    const key = 'key' in write ? write.key : undefined;
    const what =
      key === 'log' ? 'added an entry to the log on' : key ? `wrote '${key}' to` : 'flushed';
    violated(
      `${write.process} ${what} its disk, although clients were only reading.`,
      this.world.trace,
      write,
    );
  }

  #exchange(id: ProcessId, others: readonly ProcessId[], which?: (message: AnyMessage) => boolean) {
    const { world } = this;
    const talks = () =>
      others.some((it) => isHeld(world, id, it, which) || isHeld(world, it, id, which));
    // An attempt may ask again as soon as it has an answer, for ever.
    for (let turn = 0; turn < MOST_TURNS && talks(); turn++) {
      flow(world, [id], others, which);
      flow(world, others, [id], which);
      this.#settle();
    }
  }

  /** Leaders apply what they've committed, and clients hear what they're told. */
  #settle(): void {
    const { trace } = this.world;
    for (; this.#seen < trace.length; this.#seen++) {
      const event = trace.at(this.#seen);
      if (event.kind === 'note' && event.text.startsWith('commits'))
        this.#behind.add(event.process);
    }
    for (const id of this.#behind) if (!this.lagging.has(id)) this.apply(id);
    this.world.runFor(this.#latencyMs);
  }

  #fire(id: ProcessId, label: string, timer: string): void {
    this.world.call(id, label, (server) => server.timeout(timer));
  }
}

/** Longer than anybody waits before giving up on a read. */
const PATIENCE_MS = 6_000;
/** Enough for thousands of reads, also through the log. */
const MOST_EVENTS = 150_000;
const MOST_WHILE_RESTING = 6_000;
const MOST_BEATS = 150;
const MOST_TURNS = 8;
const MOST_PROCESSES = 12;
