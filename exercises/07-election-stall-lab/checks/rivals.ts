// The moves of a random walk. One server is under test, and stub peers, its rivals, do what right servers may do.
// `ElectionRivals` has the moves of plain Raft. This adds those that test stickiness, PreVote and CheckQuorum.
// A choice that's listed twice is drawn twice as often.
import type { Draw, ProcessId } from '#harness';
import { isLogBehind, logEnd } from '../../shared/election/protocol.ts';
import { ElectionRivals, type RivalsSetting } from '../../shared/election/rivals.ts';
import type { RaftServer, Settings } from '../election-stall-lab.ts';
import { attemptWith } from './cluster.ts';
import { PATIENCE_MS, SHORT_SILENCE_MS } from './monitor/check-quorum-rules.ts';
import type { Monitor } from './monitor/monitor.ts';

export type Move = keyof Rivals['allMoves'];

export class Rivals extends ElectionRivals<Monitor> {
  /** The longest gap between a majority's answers at which the leader has to stay. */
  protected override readonly maxAnswerGapMs = SHORT_SILENCE_MS - 1;
  readonly #settings: Settings;
  /** What the monitor knows about the server under test. */
  readonly #server = this.referee;

  constructor(setting: RivalsSetting, settings: Settings) {
    super(attemptWith(settings), setting);
    this.#settings = settings;
  }

  /** A move draws its details when it's played, and does nothing if it's impossible then. */
  readonly allMoves = {
    ...this.moves,
    'the leader is silent for about the shortest timeout': (draw: Draw) => {
      // Just before the server stops counting on its leader, or just after.
      // If it has queued the heartbeat, it will probably take as long over the next request.
      const { heartbeat } = this.#server;
      const delayMs = heartbeat ? this.#server.handledAt(heartbeat) - heartbeat.at : 0;
      const ms = this.#settings.electionTimeoutMs.min + draw.pick([-2 - delayMs, 1 + delayMs]);
      this.letTimePassUntil((heartbeat?.at ?? 0) + ms);
    },
    'a successor asks': (draw: Draw) => {
      const [from, term] = [draw.pick(this.peers), this.drawTerm(draw)];
      if (this.#pickSuccessor(from, term - 1, draw))
        this.requestVote(from, term, { isTransfer: true });
    },
    'the leader hands over': (draw: Draw) => {
      const term = this.drawTerm(draw);
      const from = this.electPeer(term, draw);
      if (from) this.deliver(from, { type: 'TimeoutNow', term });
    },
    'a PreVote arrives': (draw: Draw) =>
      this.#sendPreVote(
        draw.pick(this.peers),
        draw.chance(2) ? this.#server.term + 1 : this.drawTerm(draw),
      ),
    'a PreVote is answered': (draw: Draw) => {
      const from = draw.pick(this.peers);
      // The peer mostly answers the last PreVote, and sometimes one of the two before it.
      const nextTerm = this.termsSentTo(from, 'PreVote').at(draw.pick([-1, -1, -1, -1, -2, -3]));
      if (nextTerm === undefined) return;
      // The peer's own term: mostly the one before `nextTerm`, sometimes older, and rarely so high that it must refuse.
      const term = Math.max(
        0,
        nextTerm + draw.pick([-3, -2, -1, -1, -1, -1, -1, draw.pick([0, 1])]),
      );
      this.#answerPreVote(from, term, nextTerm, term < nextTerm && !draw.chance(3));
    },
    // Then only a minority answers. A silence that begins right after a check is the hardest to notice in time.
    'a majority answers until the next check': () => {
      const check = this.world.trace
        .all('timer-set')
        .findLast(({ timer }) => timer === 'check-quorum');
      this.#answerUntil(
        check ? check.at + Math.min(check.ms, PATIENCE_MS) : 0,
        this.reachablePeers,
      );
      this.#answerUntil(this.world.nowMs + 1, this.reachablePeers);
      this.#answerUntil(this.world.nowMs + PATIENCE_MS + 1, this.reachablePeers.slice(1));
    },
    'followers answer one by one, with long gaps': (draw: Draw) => {
      for (const from of this.#server.role === 'leader' ? this.reachablePeers : []) {
        this.answerHeartbeat([from]);
        // One gap is shorter than `PATIENCE_MS`, after which a leader must step down. Two together are mostly longer.
        this.letTimePass(draw.integer(250, 550));
      }
    },
    'the leader only gets requests and old answers': (draw: Draw) => {
      const old = this.#server.wins.at(-2);
      // 700 ms in all, which is longer than a leader may go on without a majority.
      for (let left = 7; left > 0 && this.#server.role === 'leader'; left--) {
        this.letTimePass(100);
        if (old) this.answerHeartbeat(this.peers, old.term);
        for (const from of this.peers) {
          if (this.#settings.preVote && draw.chance(2))
            this.#sendPreVote(from, this.#server.term + 1);
          else this.requestVote(from, this.#server.term);
        }
      }
    },
  };

  /** A stub peer asks for a vote. In this exercise, each request says whether it's a transfer. */
  protected override requestVote(
    from: ProcessId,
    term: number,
    more = { isTransfer: false },
  ): void {
    super.requestVote(from, term, more);
  }

  /** Makes a candidate of the server: it times out, and gets the pre-votes that it needs. */
  protected override makeCandidate(): void {
    super.makeCandidate();
    const { term } = this.#server;
    for (const from of this.peers)
      if (this.#server.role === 'pre-candidate') this.#answerPreVote(from, term, term + 1, true);
  }

  /** The leader of a term picks a stub peer to take over. Returns false if that term has no leader that could. */
  #pickSuccessor(successor: ProcessId, term: number, draw: Draw): boolean {
    const { id, role, term: ownTerm } = this.#server;
    if (role !== 'leader' || ownTerm !== term) return this.electPeer(term, draw) !== undefined;
    this.world.call(id, `wants ${successor} to lead`, (server) =>
      (server as unknown as RaftServer).transferTo(successor),
    );
    this.letTimePass(0);
    return this.termsSentTo(successor, 'TimeoutNow').includes(term);
  }

  #sendPreVote(from: ProcessId, nextTerm: number): void {
    const question = { type: 'PreVote', nextTerm, candidateId: from, ...logEnd(this.logs[from]) };
    this.deliver(from, question);
  }

  /** A stub peer in `term` answers about `nextTerm`. Even a willing one refuses a log that's behind. */
  #answerPreVote(from: ProcessId, term: number, nextTerm: number, isWilling: boolean): void {
    const voteGranted = isWilling && !isLogBehind(this.logs[this.#server.id], this.logs[from]);
    this.deliver(from, { type: 'PreVoteReply', term, nextTerm, voteGranted });
  }

  /** These peers answer heartbeats, as rarely as they may, until that time or until the leader steps down. */
  #answerUntil(untilMs: number, peers: readonly ProcessId[]): void {
    while (this.#server.role === 'leader' && this.world.nowMs < untilMs) {
      const { nowMs } = this.world;
      this.answerHeartbeat(peers);
      this.letTimePassUntil(nowMs + Math.min(this.maxAnswerGapMs, Math.ceil(untilMs - nowMs)));
    }
  }
}
