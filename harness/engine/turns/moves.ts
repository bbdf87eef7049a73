import type { Draw } from '../faults/lists.ts';
import type { ProcessId } from '../simulator/process.ts';
import type { Odds, Temper } from './odds.ts';
import type { Posted, Stage } from './stage.ts';
import type { Interruption, RequestKind, Turn } from './turn.ts';

export type Servers = readonly ProcessId[];

/** What an adversary can do. One server is in charge, and has an audience. Each move plays one turn or a few, with faults. */
export class Moves {
  who: ProcessId;
  audience: Servers = [];
  /** The messages that may arrive until this move is cut. */
  fuel = Infinity;
  endsAtAnswer = false;
  /** A majority is one server and so many others. */
  readonly half: number;
  readonly #stage: Stage;
  readonly #draw: Draw;
  readonly #odds: Odds;
  readonly #temper: Temper;
  #hasProbed = false;
  /** False once a server's timeouts have got nothing done in this run. An election may need the timers of several servers. */
  #isSteerable = true;

  constructor(stage: Stage, draw: Draw, odds: Odds, temper: Temper) {
    this.#stage = stage;
    this.#draw = draw;
    this.#odds = odds;
    this.#temper = temper;
    this.half = stage.servers.length >> 1;
    this.who = draw.pick(stage.servers);
    this.regroup();
  }

  /** The server in charge gets a new audience: a bare majority, one server less, or seldom all. */
  regroup(): void {
    this.audience = this.#anyAudience();
  }

  #anyAudience(): Servers {
    const { half } = this;
    return this.grown([], this.#draw.chance(7) ? 2 * half : half - this.#draw.integer(0, 1));
  }

  /** An audience with random servers `among` some, until it has this size or none is left. */
  grown(audience: Servers, size: number, among = this.#stage.servers): Servers {
    if (audience.length >= size) return audience;
    const all = audience.slice();
    const left = among.filter((id) => id !== this.who && !audience.includes(id));
    while (all.length < size && left.length > 0) {
      const i = this.#draw.integer(0, left.length - 1);
      all.push(left[i] as ProcessId);
      left[i] = left[left.length - 1] as ProcessId;
      left.pop();
    }
    return all;
  }

  /** The servers that hear nothing. */
  outsiders(): Servers {
    return this.#stage.servers.filter((id) => id !== this.who && !this.audience.includes(id));
  }

  /** Returns the turn's id. */
  ask(kind = this.anyKind(), times = 1): number {
    return this.talk(kind, times > 1 ? { times, atOnce: true } : NONE);
  }

  anyKind(): RequestKind {
    return this.is(this.#odds.reads) ? 'read' : 'write';
  }

  /** Up to so many writes arrive again, whether they have their answers or not: the last, a recent one, or any. */
  retry(times: number): void {
    const writes = this.#stage.turns.filter(({ act }) => act === 'write');
    for (let left = times; left > 0 && writes.length > 0 && this.fuel > 0; left--) {
      const back = this.#draw.integer(
        1,
        Math.min(writes.length, this.#draw.pick([1, 4, Infinity])),
      );
      this.talk('retry', { of: writes.splice(-back, 1)[0]?.id });
    }
  }

  /**
   * The server in charge has priority: its timers run until it gets something done with a majority, such as an
   * election. If that leads nowhere, the majority runs freely. Returns whether it got a request, and that was answered.
   */
  lead(asks: boolean): boolean {
    const stage = this.#stage;
    this.audience = this.grown(this.audience, this.half);
    if (!this.#isSteerable || this.is(this.#odds.freeTakeovers)) return this.#leadFreely();
    const flushesBefore = stage.flushes();
    const times = this.is(this.#odds.bursts) ? this.#draw.integer(2, 3) : 1;
    const request = asks || !stage.hasTimer(this.who) ? this.ask(this.anyKind(), times) : undefined;
    const isAnswered = () => request !== undefined && stage.isAnswered(request);
    const isOver = () => this.fuel <= 0 || this.audience.length < this.half || isAnswered();
    for (let round = 0, ignored = 0; round < MAX_ROUNDS && !isOver(); round++) {
      if (round === FRUITLESS_ROUNDS && stage.flushes() === flushesBefore) {
        this.#isSteerable = flushesBefore > 0;
        return this.#leadFreely();
      }
      const roundTrip = 2 * this.audience.length;
      this.talk('wake');
      const { arrivals } = stage;
      const hasWritten = stage.hasWritten();
      if (isOver() || (request === undefined && arrivals > roundTrip)) break;
      if (request !== undefined) this.talk('retry', { of: request });
      if (isOver()) break;
      if (arrivals >= roundTrip) {
        // Those were heartbeats, so there's nothing to get done.
        if (request === undefined && !hasWritten && round > 0) break;
      } else if (++ignored > 1 && (hasWritten || ignored > 2 || this.is(2))) {
        this.#handOver(this.#draw.pick(this.audience));
        ignored = 0;
      } else if (!hasWritten) {
        // Some servers only help another once they have timed out themselves.
        const isHeard = this.is(4);
        for (const id of this.audience)
          this.#play(id, 'wake', isHeard ? this.#groupWithout(id) : []);
      }
    }
    return request === undefined || isOver() ? isAnswered() : this.#leadFreely();
  }

  /** A majority runs freely until a request is answered, or until this walk's faults interrupt it. */
  #leadFreely(): boolean {
    const stage = this.#stage;
    const odds = this.#odds;
    const turn = this.#turn(this.who, this.anyKind(), this.audience, {
      isFree: true,
      leavesOlder: true,
    });
    turn.interruption = this.#drawInterruption(this.fuel < Infinity || this.is(odds.preempts));
    if (this.is(odds.doubles)) turn.doubles = true;
    this.#playAndProbe(turn);
    this.#handOver(stage.answerer ?? stage.interrupter.firstToFlush ?? this.who);
    if (this.endsAtAnswer || stage.interrupter.victim) this.fuel = 0;
    return stage.isAnswered(turn.id);
  }

  /** The server in charge goes on with its last talk that was cut. Returns false if it has none, or has heard news since. */
  resumeOwn(): boolean {
    const { posted, inboxes } = this.#stage;
    const { who, audience } = this;
    // What others have sent it since its own last message is no part of its talk.
    const own = posted.findLast(({ from }) => from === who)?.turn ?? -1;
    const last = posted.findLast(
      (it) =>
        !it.hasArrived &&
        (it.from === who ? audience.includes(it.to) : it.to === who && it.turn <= own),
    );
    if (last === undefined) return false;
    const heard = inboxes.get(who)?.findLast(({ hasArrived }) => hasArrived);
    if (heard && heard.turn > last.turn && !this.is(4)) return false;
    this.talk('late', { of: last.turn, from: last.from === who ? who : undefined });
    return true;
  }

  /** Any talk goes on where a message didn't arrive. Its sender or its receiver takes charge. */
  resumeAny(): void {
    const message = this.#ofAnyKind(this.#stage.posted, false);
    if (message === undefined) return;
    const from = this.is(2) ? message.from : undefined;
    this.who = from ?? message.to;
    this.audience = this.grown([from ? message.to : message.from], this.half);
    this.talk('late', { of: message.turn, from });
  }

  /** One old message arrives, for the first time or again. */
  deliverLate(): void {
    const message = this.#ofAnyKind(this.#stage.posted, this.is(2));
    if (message) this.#deliver(message, this.#groupWithout(message.to));
  }

  /** A server gets many of its old messages. They may make it forget, or stand in for the replies that it waits for. */
  echo(server: ProcessId, isThorough = false): void {
    const inbox = (this.#stage.inboxes.get(server) ?? []).slice(-MAX_AGE);
    const old = isThorough || this.is(2) ? inbox : inbox.filter(({ hasArrived }) => hasArrived);
    const type = this.is(isThorough ? 4 : 2) ? this.#ofAnyKind(old)?.type : undefined;
    const chosen = type === undefined ? old : old.filter((it) => it.type === type);
    // A newer message may rightly make the server in charge give way, so the older ones get their chance first.
    if (!(isThorough && server === this.who) && this.is(2)) chosen.reverse();
    const others = this.is(8) ? this.#groupWithout(server) : [];
    for (const message of chosen)
      if (this.#draw.integer(1, chosen.length) <= ECHOES * (isThorough ? 2 : 1))
        this.#deliver(message, others);
  }

  restart(server: ProcessId): void {
    if (this.#temper.crashes !== false)
      this.#play(server, 'restart', this.is(2) ? this.#groupWithout(server) : []);
  }

  /** A majority has working timers and links until some requests are answered. Whoever answers takes charge. */
  runFreely(kind: RequestKind, times?: number): void {
    this.audience = this.grown(this.audience, this.half);
    const leavesOlder = !this.is(8) || undefined;
    this.#play(this.who, kind, this.audience, { isFree: true, times, leavesOlder });
    this.#handOver(this.#stage.answerer ?? this.who);
  }

  /** Plays a turn of the server in charge, with this walk's faults. Returns its id. */
  talk(act: Turn['act'], details: Partial<Turn> = NONE): number {
    const stage = this.#stage;
    const odds = this.#odds;
    const turn = this.#turn(this.who, act, this.audience, details);
    if (this.fuel < Infinity) turn.arrivals = this.fuel;
    else if (odds.preempts + odds.shifts > 0)
      for (turn.reactions = 1; !this.is(odds.preempts); turn.reactions++) {
        if (!this.is(odds.shifts)) continue;
        turn.next = this.#anyAudience();
        break;
      }
    if (this.endsAtAnswer) turn.endsAtAnswer = true;
    if (this.is(odds.doubles)) turn.doubles = true;
    turn.interruption = this.#drawInterruption(false);
    if (this.is(odds.skips)) turn.losesAnswers = true;
    if (odds.skips > 0) turn.skips = PLACES.filter(() => this.is(odds.skips));
    this.#playAndProbe(turn);
    this.fuel -= stage.arrivals;
    if (stage.wasCut && turn.next) this.audience = turn.next;
    if ((stage.wasCut && !turn.next) || (this.endsAtAnswer && stage.answerer)) this.fuel = 0;
    if (stage.interrupter.victim) this.fuel = 0;
    return turn.id;
  }

  /** True once in so many times. 0 is never. */
  is(oneIn: number): boolean {
    return oneIn > 0 && this.#draw.chance(oneIn);
  }

  #handOver(server: ProcessId): void {
    this.audience = this.#groupWithout(server);
    this.who = server;
  }

  #groupWithout(server: ProcessId): Servers {
    if (server === this.who) return this.audience;
    return [this.who, ...this.audience].filter((id) => id !== server);
  }

  #drawInterruption(isPreempted: boolean): Interruption | undefined {
    const draw = this.#draw;
    const flushes = FLUSHES_PER_TAKEOVER * (this.audience.length + 1);
    if (isPreempted) return { at: 'flush', nth: draw.integer(1, flushes), loss: undefined };
    if (this.is(this.#odds.interruptions)) {
      const nth = draw.integer(1, draw.pick([2, flushes]));
      if (this.#temper.crashes === false) return { at: 'flush', nth, loss: undefined };
      if (this.is(2)) return { at: 'flush', nth, loss: 'nothing' };
      return { at: 'write', nth, loss: draw.pick(['unflushed', 'nothing', 'torn-tail']) };
    }
    if (!this.is(this.#odds.halfDoneCrashes)) return undefined;
    return { at: 'half-done', nth: draw.integer(1, draw.pick([1, 3, 8])), loss: 'unflushed' };
  }

  /** A recent message. A rare type is as likely as a heartbeat. */
  #ofAnyKind(all: readonly Posted[], hasArrived?: boolean): Posted | undefined {
    const draw = this.#draw;
    const kinds: Posted[][] = [];
    for (let i = all.length - 1, left = draw.pick([4, 16, MAX_AGE]); i >= 0 && left > 0; i--) {
      const message = all[i] as Posted;
      if (message.hasArrived !== (hasArrived ?? message.hasArrived)) continue;
      const kind = kinds.find((each) => isAlike(each[0] as Posted, message));
      if (kind) kind.push(message);
      else kinds.push([message]);
      left--;
    }
    return kinds.length > 0 ? draw.pick(draw.pick(kinds)) : undefined;
  }

  #deliver(message: Posted, others: Servers): void {
    const inbox = this.#stage.inboxes.get(message.to) ?? [];
    let back = 0;
    for (let i = inbox.length - 1; inbox[i] !== message; i--) {
      const later = inbox[i] as Posted;
      if (later.turn === message.turn && isAlike(later, message)) back++;
    }
    const turn = this.#turn(message.to, 'late', others, NONE);
    turn.of = message.turn;
    turn.from = message.from;
    turn.type = message.type;
    turn.back = back || undefined;
    this.#playAndProbe(turn);
  }

  #play(who: ProcessId, act: Turn['act'], others: Servers, details: Partial<Turn> = NONE): void {
    this.#playAndProbe(this.#turn(who, act, others, details));
  }

  /** If a majority's disks seem to lack an answered write, those servers restart and are asked, before anything repairs it. */
  #playAndProbe(turn: Turn): void {
    const stage = this.#stage;
    const { keepsLastAnswer } = stage.service;
    stage.play(turn);
    if (!keepsLastAnswer || this.#hasProbed || !(stage.answerer || stage.hasWritten())) return;
    const lacking: ProcessId[] = [];
    let keeping = 0;
    for (const id of stage.servers) {
      if (!keepsLastAnswer(stage.world, id)) lacking.push(id);
      else if (++keeping > this.half) return;
    }
    // If no disk has it, the design may just encode it.
    if (keeping === 0) return;
    this.#hasProbed = true;
    if (this.#temper.crashes !== false) for (const id of lacking) this.#play(id, 'restart', []);
    this.#play(lacking[0] as ProcessId, 'read', lacking.slice(1), {
      isFree: true,
      leavesOlder: true,
    });
  }

  /** Every turn has all fields, because objects of one shape are read much faster. */
  #turn(who: ProcessId, act: Turn['act'], others: Servers, details: Partial<Turn>): Draft {
    return {
      id: this.#stage.turns.length,
      who,
      act,
      others,
      times: details.times,
      atOnce: details.atOnce,
      isFree: details.isFree,
      leavesOlder: details.leavesOlder,
      of: details.of,
      from: details.from,
      type: undefined,
      back: undefined,
      arrivals: undefined,
      reactions: undefined,
      next: undefined,
      endsAtAnswer: undefined,
      skips: undefined,
      doubles: undefined,
      losesAnswers: undefined,
      interruption: undefined,
    };
  }
}

type Draft = { -readonly [Field in keyof Turn]: Turn[Field] };

function isAlike(a: Posted, b: Posted): boolean {
  return a.from === b.from && a.type === b.type;
}

const NONE = {};
/** The most timeouts that a server gets to have something done. */
const MAX_ROUNDS = 6;
/** If so many timeouts make no server flush, the others' timers have to run, too. */
const FRUITLESS_ROUNDS = 3;
/** A server flushes about so often until a new leader has its first answer: a promise, a log, and an entry. */
const FLUSHES_PER_TAKEOVER = 3;
/** About so many old messages arrive in an echo, and twice as many in a thorough one. */
const ECHOES = 8;
/** An old message is one of the last so many. */
const MAX_AGE = 200;
/** The messages of a talk that may be skipped. Few talks have more. */
const PLACES = Array.from({ length: 12 }, (_, i) => i);
