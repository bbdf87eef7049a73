import {
  anyCrash,
  type Crash,
  crashes,
  type Draw,
  type Process,
  type ProcessId,
  restarts,
  says,
  simulate,
  type Simulation,
  StubPeer,
  type Trace,
} from '#harness';
import { LARGE } from '../variants.ts';
import { shuffled } from '../walk-moves.ts';
import type { Election } from './cluster.ts';
import {
  type ElectionCluster,
  type ElectionMessage,
  isLogBehind,
  LEADER_SILENCE_MS,
  logEnd,
} from './protocol.ts';
import type { ElectionMonitor, MonitorSetting } from './monitor.ts';

export type RivalsSetting = Omit<MonitorSetting, 'trace'> & {
  /**
   * Whether every other move comes before the work that the server has deferred. A monitor can't say what the server owes
   * then, so this is for a walk without `duties`, whose trace the invariants judge.
   */
  readonly interrupts?: boolean;
};

/** One server among stub peers, which do anything that right servers and their network may do. A monitor judges each step. */
export class ElectionRivals<Monitor extends ElectionMonitor = ElectionMonitor> {
  protected readonly world: Simulation;
  /** The server's monitor. */
  protected readonly referee: Monitor;
  protected readonly logs: ElectionCluster['logs'];
  protected readonly peers: readonly ProcessId[];
  /** The fewest peers that make a majority with the server. The others are out of its reach. */
  protected reachablePeers: readonly ProcessId[];
  readonly #firstTerm: number;
  readonly #interrupts: boolean;
  /** How often the server has deferred its work. */
  #delays = 0;
  /** Whom each stub peer has voted for, by `s2 4`. */
  readonly #votes = new Map<string, ProcessId>();
  readonly #delivered: (readonly [from: ProcessId, message: ElectionMessage])[] = [];
  /** The terms that the server's messages were about, by their type and then by their receiver. */
  readonly #sent = new Map<string, Record<ProcessId, number[]>>();

  constructor(
    { Server, messages, refereeOf: monitorOf }: Election<Monitor>,
    setting: RivalsSetting,
  ) {
    const { id, logs, firstTerm } = setting;
    const server = () => new Server({ currentTerm: firstTerm, log: logs[id] ?? [] });
    const ids = Object.keys(logs);
    const processes = Object.fromEntries(
      ids.map((each) => [each, each === id ? server : StubPeer]),
    );
    // A server may send heartbeats at any rate, or have a timer that ticks all day.
    this.world = simulate<Process<never>>({
      processes,
      messages,
      maxEvents: 200_000,
      latencyMs: 0,
    });
    this.referee = monitorOf({ ...setting, trace: this.world.trace });
    this.logs = logs;
    this.peers = ids.filter((each) => each !== id);
    this.reachablePeers = this.peers.slice(0, Math.floor(ids.length / 2));
    this.#firstTerm = firstTerm;
    this.#interrupts = setting.interrupts ?? false;
    // What happens at 0 ms is left to the examples, whose counterexamples point that time out.
    this.letTimePass(1);
  }

  /** Whether the server has left work to a short timer, so that the walk could be played again with `interrupts`. */
  get hasDeferredWork(): boolean {
    return this.#delays > 0;
  }

  get trace(): Trace {
    return this.world.trace;
  }

  /** The server will crash in one of the next moves, and restart at once. */
  planCrash(crash: Crash): void {
    crashes(this.world, this.referee.id, crash);
    this.letTimePass(0);
  }

  readonly moves = {
    'time passes': (draw: Draw) => this.letTimePass(draw.integer(1, 140)),
    'a timer runs out': () => this.waitForTimeout(),
    'no message arrives for a while': (draw: Draw) => {
      for (let left = draw.pick([2, 5, 12, 60]); left > 0; left--) this.waitForTimeout();
    },
    'a message arrives again': (draw: Draw) => {
      const old = this.#delivered.at(-draw.pick([1, 1, 2, 3, draw.integer(1, 20)]));
      if (old) this.deliver(...old);
    },
    'the server restarts': () => {
      restarts(this.world, this.referee.id);
      this.letTimePass(0);
    },
    'the server will crash between two lines': (draw: Draw) =>
      this.planCrash({ ...anyCrash(draw), after: draw.integer(1, 7) }),

    'a candidate asks': (draw: Draw) =>
      this.requestVote(draw.pick(this.peers), this.drawTerm(draw)),
    'a candidate asks in a new term': (draw: Draw) =>
      this.requestVote(draw.pick(this.peers), this.referee.term + 1),
    'each candidate asks': (draw: Draw) => {
      const term = Math.max(this.referee.term, this.#firstTerm + 1);
      for (const from of shuffled(this.peers, draw)) this.requestVote(from, term);
    },
    'each candidate asks in a new term': () => {
      for (const from of this.peers) this.requestVote(from, this.referee.term + 1);
    },
    'each candidate asks in the term of its last vote': () => {
      const term = Math.max(this.#firstTerm + 1, ...this.referee.votes.keys());
      // The candidate that got the vote comes last, or its request would remind the server of that vote.
      const hasGotIt = (id: ProcessId) => Number(id === this.referee.votes.get(term)?.whom);
      for (const from of this.peers.toSorted((a, b) => hasGotIt(a) - hasGotIt(b)))
        this.requestVote(from, term);
    },
    'a leader is heard': (draw: Draw) => this.sendHeartbeat(this.drawTerm(draw), draw),
    'the leader of this term is heard for a while': (draw: Draw) => {
      const term = Math.max(this.referee.term, this.#firstTerm + 1);
      for (let left = draw.integer(1, 5); left > 0; left--) {
        this.sendHeartbeat(term, draw);
        this.letTimePass(LEADER_SILENCE_MS);
      }
    },
    'the last heartbeat arrives again': () => {
      const { heartbeat } = this.referee;
      if (heartbeat) this.deliver(heartbeat.from, heartbeat.message);
    },

    'a voter says yes': (draw: Draw) => {
      const from = draw.pick(this.peers);
      this.#grantVote(
        from,
        this.termsSentTo(from, 'RequestVote').at(draw.pick([-1, -1, -1, -2, -3])),
      );
    },
    'a voter says no': (draw: Draw) =>
      this.#refuseVote(
        draw.pick(this.peers),
        draw.chance(3) ? this.drawTerm(draw) : this.referee.term,
        draw,
      ),
    'each voter says no, and then yes if it may': (draw: Draw) => {
      for (const from of this.peers) this.#refuseVote(from, this.referee.term, draw);
      for (const from of this.peers) {
        this.#grantVote(from, this.referee.term);
        // Its yes to the campaign before may come after the new one.
        if (draw.chance(2)) this.#grantVote(from, this.termsSentTo(from, 'RequestVote').at(-2));
      }
    },
    'the server campaigns': () => this.makeCandidate(),
    'the server wins an election': () => {
      this.makeCandidate();
      // Those that it doesn't need may still be candidates.
      for (const from of [...this.reachablePeers, ...this.peers])
        if (this.referee.role === 'candidate') this.#grantVote(from, this.referee.term);
    },
    'all votes trickle in, twice': () => {
      for (const from of [...this.peers, ...this.peers]) {
        this.#grantVote(from, this.referee.term);
        this.letTimePass(0.4 * LEADER_SILENCE_MS);
      }
    },

    'a heartbeat is answered': (draw: Draw) => {
      const from = draw.pick(this.peers);
      const terms = this.termsSentTo(from, 'AppendEntries');
      const term = draw.chance(3) ? this.drawTerm(draw) : terms.at(draw.pick([-1, -1, -2]));
      if (term !== undefined) this.answerHeartbeat([from], term);
    },
    'other servers are in reach': (draw: Draw) => {
      this.reachablePeers = shuffled(this.peers, draw).slice(0, this.reachablePeers.length);
    },
    'a majority keeps answering': (draw: Draw) => this.keepAnswering(this.reachablePeers, draw),
    'a minority keeps answering': (draw: Draw) =>
      this.keepAnswering(this.reachablePeers.slice(1), draw),
  };

  /** A majority may answer this rarely, in ms, and the leader has to stay. */
  protected readonly maxAnswerGapMs: number = 149;

  /** Mostly the server's term or the next one. */
  protected drawTerm(draw: Draw): number {
    const ahead = draw.pick([-2, -1, 0, 0, 0, 0, 1, 1, 1, draw.pick([2, 3, 11, LARGE.many])]);
    return Math.max(this.#firstTerm + 1, this.referee.term + ahead);
  }

  protected waitForTimeout(): void {
    const { nowMs } = this.world;
    // One more ms, because a sum of fractions may fall just short.
    this.letTimePass(Math.ceil((this.referee.dueAt ?? nowMs + LEADER_SILENCE_MS / 2) - nowMs) + 1);
  }

  /** Makes a candidate of the server, unless it's one or leads. */
  protected makeCandidate(): void {
    if (this.referee.role === 'follower') this.waitForTimeout();
  }

  /** `more` has the fields that an exercise adds to the request. */
  protected requestVote(from: ProcessId, term: number, more = {}): void {
    if (!this.#castVote(from, from, term)) return;
    const request = { type: 'RequestVote', term, candidateId: from, ...logEnd(this.logs[from]) };
    this.deliver(from, { ...request, ...more });
  }

  #grantVote(from: ProcessId, term = 0): void {
    if (
      this.termsSentTo(from, 'RequestVote').includes(term) &&
      this.#castVote(from, this.referee.id, term)
    )
      this.deliver(from, { type: 'RequestVoteReply', term, voteGranted: true });
  }

  /** A no to an older request carries the voter's own term, so it may come along with a yes in that term. */
  #refuseVote(from: ProcessId, term: number, draw: Draw): void {
    const [first = Infinity] = this.termsSentTo(from, 'RequestVote');
    if (term < first || (term === first && !this.#castVote(from, from, term))) return;
    for (let left = draw.pick([1, 1, 3]); left > 0; left--)
      this.deliver(from, { type: 'RequestVoteReply', term, voteGranted: false });
  }

  /** A stub peer that has won a term, or can win it now. The server may have voted for another one. */
  protected electPeer(term: number, draw: Draw): ProcessId | undefined {
    const { whom } = this.referee.votes.get(term) ?? {};
    for (const winner of shuffled(this.peers, draw)) {
      const voters = this.peers.filter((id) => this.#mayVote(id, winner, term));
      const spare = voters.length + (whom === winner ? 1 : 0) - (this.reachablePeers.length + 1);
      if (!voters.includes(winner) || spare < 0) continue;
      // Those that it doesn't need may still be candidates.
      const isSure = (id: ProcessId) => Number(this.#votes.has(`${id} ${term}`));
      const others = voters.filter((id) => id !== winner).toSorted((a, b) => isSure(a) - isSure(b));
      for (const id of [winner, ...others.slice(spare)]) this.#castVote(id, winner, term);
      return winner;
    }
    return undefined;
  }

  protected sendHeartbeat(term: number, draw: Draw): void {
    const leaderId = this.electPeer(term, draw);
    if (leaderId) this.deliver(leaderId, { type: 'AppendEntries', term, leaderId });
  }

  /** Those of some peers that have ever had a heartbeat answer one, in this term. */
  protected answerHeartbeat(peers: readonly ProcessId[], term = this.referee.term): void {
    for (const from of peers) {
      const [first = Infinity] = this.termsSentTo(from, 'AppendEntries');
      if (term >= first) this.deliver(from, { type: 'AppendEntriesReply', term });
    }
  }

  protected keepAnswering(peers: readonly ProcessId[], draw: Draw): void {
    const everyMs = draw.pick([LEADER_SILENCE_MS / 2, this.maxAnswerGapMs, this.maxAnswerGapMs]);
    // Sometimes an answer from the last term that it led comes after each new one.
    const wins = this.referee.wins.slice(-draw.pick([1, 1, 2])).toReversed();
    for (let left = draw.integer(1, 9); left > 0 && this.referee.role === 'leader'; left--) {
      const nextMs = this.world.nowMs + everyMs;
      for (const { term } of wins) this.answerHeartbeat(peers, term);
      this.letTimePassUntil(nextMs);
    }
  }

  #mayVote(voter: ProcessId, whom: ProcessId, term: number): boolean {
    const isFree = (this.#votes.get(`${voter} ${term}`) ?? whom) === whom;
    return isFree && !isLogBehind(this.logs[whom], this.logs[voter]);
  }

  /** A stub peer gives its vote if it may. Returns whether it did. */
  #castVote(voter: ProcessId, whom: ProcessId, term: number): boolean {
    const may = this.#mayVote(voter, whom, term);
    if (may) this.#votes.set(`${voter} ${term}`, whom);
    return may;
  }

  /** The terms that the server's messages of a type to a peer were about, in order. */
  protected termsSentTo(peer: ProcessId, type: string): readonly number[] {
    return this.#sent.get(type)?.[peer] ?? [];
  }

  protected deliver(from: ProcessId, message: ElectionMessage): void {
    this.#delivered.push([from, message]);
    says(this.world, from, this.referee.id, { ...message });
    this.letTimePass(0);
  }

  /** A move that needs an exact gap uses this, because its deliveries take time if the server defers its work. */
  protected letTimePassUntil(atMs: number): void {
    this.letTimePass(Math.max(0, atMs - this.world.nowMs));
  }

  protected letTimePass(ms: number): void {
    this.world.runFor(ms);
    if (this.referee.isDeferring && ++this.#delays % 2 === 0 && this.#interrupts) return;
    this.referee.awaitDeferredWork(this.world);
    for (const { sent } of this.referee.catchUp(this.world.nowMs)) {
      for (const { to, message } of sent) {
        const byReceiver = this.#sent.getOrInsert(message.type, {});
        const terms = (byReceiver[to] ??= []);
        const term = message.nextTerm ?? message.term ?? 0;
        if (terms.at(-1) !== term) terms.push(term);
      }
    }
  }
}
