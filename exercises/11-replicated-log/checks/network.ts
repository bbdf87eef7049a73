import {
  type Draw,
  fails,
  isRunning,
  LARGE,
  type Posted,
  type ProcessId,
  Puppet,
  restarts,
  says,
  type Step,
  stepsIn,
  violated,
} from '#harness';
import { willingVoters } from '../../shared/raft-log/elections.ts';
import { RaftNetwork } from '../../shared/raft-log/network.ts';
import {
  type AppendEntries,
  heartbeatMs,
  type Message,
  type RaftServer,
} from '../replicated-log.ts';
import type { Client } from './client.ts';
import { clients, cluster } from './cluster.ts';
import { Duties, type Topic } from './duties.ts';
import { laws, type Logs, type Name, pastAfter, showLog } from './laws.ts';

export interface Setting {
  readonly logs: Logs;
  readonly firstTerm: number;
  readonly server: typeof RaftServer;
  readonly commands?: readonly string[];
  readonly latencyMs?: number;
  /** The laws that are judged at each event. An empty list means all of them. */
  readonly laws: readonly Name[] | 'none';
  readonly duties: Topic | 'none';
}

export type MoveName = keyof Network['moves'];

/**
 * Servers on a network that holds everything back until a move lets it arrive. All of them run the attempt, because
 * it may add fields to its messages that a puppet wouldn't know.
 */
export class Network extends RaftNetwork<RaftServer | Client | Puppet<Message>, Message> {
  readonly duties: Duties;
  past = laws.nothing;
  /** All entries and answers that were ever sent. */
  readonly sent: Posted<Message>[] = [];
  readonly #setting: Setting;
  readonly #newSteps: () => readonly Step<Message>[];
  /** The events that `past` includes. */
  #seen = 0;
  readonly #mayComeAgain = new Set<Message>();
  /** By link: the messages of the sender's last step, unless they have arrived. */
  readonly #fresh = new Map<string, Posted<Message>[]>();
  /** Each client counts its own writes. */
  readonly #numbers = new Map<ProcessId, number>();

  constructor(setting: Setting) {
    const { logs, firstTerm, server, latencyMs = 0, duties } = setting;
    const options = { firstTerm, server, latencyMs, maxEvents: 2 * MOST_EVENTS };
    super(cluster(logs, { ...options, client: Puppet<Message> }), Object.keys(logs));
    const { trace } = this.world.boot();
    this.#setting = setting;
    this.duties = new Duties(this.ids, firstTerm, trace, duties === 'none' ? 'logs' : duties);
    this.#newSteps = stepsIn(trace, this.ids);
    this.settle();
  }

  readonly moves = {
    'another server is elected': (draw: Draw) => this.#elects(draw),
    'a server campaigns in vain': (draw: Draw) => {
      const id = draw.pick(this.ids);
      this.#campaigns(id);
      this.arrives(id, draw.pick(this.others(id)));
    },
    'a leader gets writes': (draw: Draw) => {
      const id = this.#leader(draw);
      for (let left = draw.pick([1, 1, 1, 2, 3]); left > 0; left--) this.#writes(id, draw);
    },
    'a server gets a write': (draw: Draw) => this.#writes(draw.pick(this.ids), draw),
    'a follower gets a message': (draw: Draw) => {
      const id = this.#leader(draw);
      this.arrives(id, draw.pick(this.others(id)));
    },
    'a leader talks to a follower': (draw: Draw) => {
      const id = this.#leader(draw);
      const peer = draw.pick(this.others(id));
      if (!this.#fresh.has(`${id} ${peer}`)) this.passes(heartbeatMs);
      this.talks(id, peer, draw.pick([1, 2, 6]));
    },
    'a heartbeat is due': () => this.passes(heartbeatMs),
    'old messages arrive': (draw: Draw) => {
      for (let left = 3; left > 0 && this.sent.length > 0; left--) {
        this.delivers(draw.pick(draw.chance(2) ? this.sent : this.sent.slice(-12)));
      }
    },
    'a majority catches up': (draw: Draw) => {
      const id = this.#leader(draw);
      const others = draw.chance(2) ? this.others(id) : this.others(id).toReversed();
      const majority = others.slice(Math.floor(others.length / 2));
      this.#settles(id, draw.chance(3) ? others : majority, draw);
    },
    'a leader gets a flood of writes': (draw: Draw) => this.#floods(draw),
    'a follower is silent for long': (draw: Draw) => this.#outlasts(draw),
    'a server restarts': (draw: Draw) => {
      restarts(this.world, draw.pick(this.ids), { restartsTwice: draw.chance(3) });
      this.passes(0);
    },
    'a server will crash between two lines': (draw: Draw) => {
      const id = draw.pick(this.ids);
      const own = this.world.trace.events.filter(({ process }) => process === id);
      const count = (...kinds: string[]) => own.filter(({ kind }) => kinds.includes(kind)).length;
      this.world
        .loseAtCrash(id, count('crash') + 1, draw.pick(['nothing', 'unflushed'] as const))
        .crashAfterEffect(id, count('send', 'write', 'append', 'flush') + draw.integer(1, 6), 0);
    },
  };

  get #isTooLong(): boolean {
    return this.world.trace.length > MOST_EVENTS;
  }

  /** Mostly the newest one. */
  #leader(draw: Draw): ProcessId {
    if (this.duties.leaders.length === 0) this.#elects(draw);
    const { leaders } = this.duties;
    return (draw.chance(5) ? leaders[0] : leaders.at(-1)) ?? draw.pick(this.ids);
  }

  #elects(draw: Draw, candidates = this.ids): void {
    const duties = this.duties;
    const votersOf = (id: ProcessId) => willingVoters(id, this.past.logs, this.ids);
    const able = candidates.filter(
      (id) => !duties.leaders.includes(id) && 2 * votersOf(id).length > this.ids.length,
    );
    if (able.length === 0) return;
    const id = draw.pick(able);
    this.campaignsUpTo(id);
    const voters = this.others(id);
    for (const voter of draw.chance(2) ? voters : voters.toReversed()) {
      if (!duties.leaders.includes(id)) this.talks(id, voter, 1);
    }
  }

  /** It campaigns in vain until it's a candidate in this term, usually the next one. */
  campaignsUpTo(
    id: ProcessId,
    term = 1 + Math.max(...this.ids.map((it) => this.duties.termOf(it))),
  ): void {
    for (let left = term - this.duties.termOf(id); left > 0; left--) this.#campaigns(id);
  }

  /** Some servers get its request, and then it gets the votes that it needs. Returns whether it has won. */
  collectsVotes(id: ProcessId, voters: readonly ProcessId[]): boolean {
    for (const voter of voters) this.arrives(id, voter);
    const hasWon = () => this.duties.leaders.includes(id);
    for (const voter of voters) if (!hasWon()) this.arrives(voter, id);
    return hasWon();
  }

  #campaigns(id: ProcessId): void {
    if (isRunning(this.world.trace, id, 'election')) this.world.fire(id, 'election');
    this.passes(0);
  }

  #writes(id: ProcessId, draw: Draw, command?: string): void {
    this.asks(
      draw.pick(clients),
      id,
      command ?? draw.pick(this.#setting.commands ?? ['x', 'y', 'z']),
    );
  }

  asks(client: ProcessId, id: ProcessId, command: string): void {
    const number = this.#numbers.get(client) ?? 0;
    this.#numbers.set(client, number + 1);
    says(this.world, client, id, { type: 'Write', id: number, command });
    this.passes(this.#setting.latencyMs ?? 0);
  }

  /** All of them wait at once, and one follower gets them. The other one has to get them from the next leader. */
  #floods(draw: Draw): void {
    const first = this.#leader(draw);
    const heirs = this.others(first).slice(1);
    for (let left = LARGE.many; left > 0; left--) this.#writes(first, draw);
    this.#settles(first, heirs, draw);
    this.#elects(draw, heirs);
    const next = this.duties.leaders.at(-1) ?? first;
    this.#writes(next, draw, 'long'.padEnd(LARGE.characters, 'g'));
    this.#settles(next, this.others(next), draw);
  }

  /** However long a follower has been silent, its leader keeps trying. Nothing else would bring it up to date. */
  #outlasts(draw: Draw): void {
    const id = this.#leader(draw);
    const [away = '', ...rest] = this.others(id);
    const { nowMs } = this.world;
    const beats = (count: number) => {
      for (let left = count; left > 0 && !this.#isTooLong; left -= 2) {
        this.passes(2 * heartbeatMs);
        for (const peer of rest) this.talks(id, peer, 1);
      }
    };
    beats(SILENT_HEARTBEATS);
    const last = this.takeFresh(id, away).at(-1);
    beats(SPARE_HEARTBEATS);
    if (this.#isTooLong || !this.duties.leaders.includes(id)) return;
    if (!this.#fresh.has(`${id} ${away}`)) {
      const silent = `${away} has been silent for ${this.world.nowMs - nowMs} ms, but it may be back by now`;
      const what = `${id} leads, but has sent ${away} no heartbeat since ${last?.at ?? nowMs} ms`;
      fails(this.world, id, `${what}. ${silent}.`);
    }
    this.#writes(id, draw);
    this.#settles(id, this.others(id), draw);
  }

  /** With all messages between them arriving, a leader and a majority get everything done. */
  #settles(id: ProcessId, followers: readonly ProcessId[], draw: Draw): void {
    const longest = Math.max(...Object.values(this.past.logs).map(({ length }) => length));
    // Enough to go back by one entry in each heartbeat, and then forward again.
    const most = 2 * longest + SPARE_HEARTBEATS;
    let last = { beats: 0, past: this.past, places: '' };
    for (let beats = 0; beats <= most; beats++) {
      for (const peer of followers) this.talks(id, peer, longest + 2);
      const { duties } = this;
      const isDeposed = followers.some((peer) => duties.termOf(peer) > duties.termOf(id));
      if (this.#isTooLong || !duties.leaders.includes(id) || isDeposed) return;
      const report = duties.missing(id, followers, this.past);
      if (this.#setting.duties === 'none' && (beats > 0 || report === undefined)) return;
      if (report === undefined)
        return draw.chance(3) ? this.checkRests(id, followers, most) : undefined;
      if (beats === most || beats - last.beats > SPARE_HEARTBEATS) report();
      this.passes(heartbeatMs);
      const places = followers.map((peer) => this.#lastEntries(id, peer)?.prevLogIndex).join();
      if (this.past !== last.past || places !== last.places)
        last = { beats, past: this.past, places };
    }
  }

  /** Its followers have everything. So its heartbeats go on, and soon they bring nothing. */
  checkRests(id: ProcessId, followers: readonly ProcessId[], beatsLeft: number): void {
    this.passes(heartbeatMs);
    if (this.#isTooLong || !this.duties.leaders.includes(id)) return;
    const busy = followers.filter((each) => this.#lastEntries(id, each)?.entries.length !== 0);
    const [peer] = busy;
    if (peer === undefined) return;
    if (beatsLeft === 0) {
      const { entries } = this.#lastEntries(id, peer) ?? {};
      if (!entries) fails(this.world, id, `${id} leads, but sends ${peer} no more heartbeats.`);
      const sentence = `${id} keeps sending ${showLog(entries)} to ${peer}, although ${peer} has confirmed its whole log.`;
      violated(sentence, this.world.trace, this.#fresh.get(`${id} ${peer}`)?.at(-1));
    }
    for (const each of followers) this.talks(id, each, 4);
    this.checkRests(id, busy, beatsLeft - 1);
  }

  #lastEntries(id: ProcessId, peer: ProcessId): AppendEntries | undefined {
    const message = this.#fresh.get(`${id} ${peer}`)?.at(-1)?.message;
    return message?.type === 'AppendEntries' ? message : undefined;
  }

  /** A server hears the answer to each message before the next one arrives. Returns what both have said. */
  talks(id: ProcessId, peer: ProcessId, rounds: number): readonly Message[] {
    const said: Message[] = [];
    for (let left = rounds; left > 0 && this.#fresh.has(`${id} ${peer}`); left--) {
      for (const request of this.takeFresh(id, peer)) {
        if (this.#isTooLong) return said;
        this.delivers(request);
        said.push(request.message, ...this.arrives(peer, id));
      }
    }
    return said;
  }

  arrives(from: ProcessId, to: ProcessId): readonly Message[] {
    const fresh = this.takeFresh(from, to);
    for (const sent of fresh) this.delivers(sent);
    return fresh.map(({ message }) => message);
  }

  takeFresh(from: ProcessId, to: ProcessId): readonly Posted<Message>[] {
    const fresh = this.#fresh.get(`${from} ${to}`) ?? [];
    this.#fresh.delete(`${from} ${to}`);
    return fresh;
  }

  delivers({ from, to, message, index }: Posted<Message>): void {
    if (this.#mayComeAgain.has(message)) this.world.deliverAgain(index);
    else this.deliver(from, to, [message]);
    this.passes(0);
  }

  passes(ms: number): void {
    this.world.runFor(ms);
    this.settle();
  }

  /** Judges all that has happened since the last call. */
  protected settle(): void {
    const [{ trace }, names, before] = [this.world, this.#setting.laws, this.past];
    for (; this.#seen < trace.length; this.#seen++) {
      const event = trace.at(this.#seen);
      this.past =
        names === 'none'
          ? pastAfter([event], this.past)
          : laws.after(this.past, event, trace, names);
    }
    const steps = this.#newSteps();
    for (const step of steps) {
      this.duties.follow(step);
      if (this.#setting.duties !== 'none') this.duties.judge(step, before, this.past);
      for (const sent of step.sent) this.#keeps(sent);
    }
  }

  #keeps(sent: Posted<Message>): void {
    const { from, to, message, cause } = sent;
    if (to === from || !this.ids.includes(to)) return;
    // Only entries and their answers arrive again. The fewer messages are held, the sooner one is found.
    if (message.type.startsWith('Append') && this.sent.length < MOST_HELD) {
      this.sent.push(sent);
      this.#mayComeAgain.add(message);
    }
    const fresh = this.#fresh.get(`${from} ${to}`);
    if (fresh && fresh[0]?.cause === cause) fresh.push(sent);
    else this.#fresh.set(`${from} ${to}`, [sent]);
  }
}

/** For writes that aren't on any disk yet, for crashes, and for the news of what's committed. */
const SPARE_HEARTBEATS = 20;
/** Long enough for a leader to lose its patience, or for a back-off to grow past the spare heartbeats. */
const SILENT_HEARTBEATS = LARGE.many;
/** A right leader may need a million messages for a flood. So after this many events, nobody has to catch up any more. */
const MOST_EVENTS = 60_000;
/** Only a flood has more. */
const MOST_HELD = 600;
