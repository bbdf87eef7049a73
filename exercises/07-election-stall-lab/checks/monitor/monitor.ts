// Follows one server through an election with stickiness, PreVote and CheckQuorum. `ElectionMonitor` judges plain Raft,
// and calls the methods below at each step. They add the rules of the remedies that are on, from the files beside this one.
// A step is one event at the server (`trigger`), with the message that it `got`, those that it `sent`, and all that it
// `did`. A `Post` is the trace's entry for a message.
import { declareRules, type ProcessId, type TraceEvent } from '#harness';
import {
  ELECTION_OBLIGATIONS,
  ELECTION_SAFETY,
  ElectionMonitor,
  type MonitorSetting,
} from '../../../shared/election/monitor.ts';
import {
  type ElectionPost as Post,
  isElectionTimer,
  LEADER_SILENCE_MS,
  senderTerm,
} from '../../../shared/election/protocol.ts';
import { LESSON_RULES } from '../../../shared/election/obligations.ts';
import type { ElectionStep } from '../../../shared/election/rules.ts';
import type { Settings } from '../../election-stall-lab.ts';
import { CheckQuorumRules } from './check-quorum-rules.ts';
import { LeaderRules } from './leader-rules.ts';
import { PreCandidateRules } from './pre-candidate-rules.ts';
import { VoterRules } from './voter-rules.ts';

// The names that the monitor reports.
declareRules({
  invariants: ELECTION_SAFETY,
  rules: [...ELECTION_OBLIGATIONS, ...Object.keys(LESSON_RULES)],
});

export class Monitor extends ElectionMonitor {
  readonly #settings: Settings;
  readonly #voter: VoterRules;
  readonly #preCandidate: PreCandidateRules;
  readonly #leader: LeaderRules;
  readonly #quorum: CheckQuorumRules;
  /** Like `answerAt`, but with the time at which the server dealt with an answer, if it has queued that. */
  readonly #answerHandledAt = new Map<ProcessId, number>();

  constructor(observed: MonitorSetting, settings: Settings) {
    super(observed, settings.electionTimeoutMs);
    const { peers, trace } = this;
    const scope = { server: this, peers, trace, report: this.breaks.bind(this) };
    this.#settings = settings;
    this.#voter = new VoterRules(scope, settings, this.owes('expiring'), observed.judges);
    this.#preCandidate = new PreCandidateRules(scope);
    this.#leader = new LeaderRules(scope);
    this.#quorum = new CheckQuorumRules(scope, this.answerAt, this.#answerHandledAt);
  }

  /** Whether the server has a live leader, and why. */
  leaderAt(nowMs: number) {
    return this.#voter.leaderAt(nowMs);
  }

  /** The peers that have said yes since the server last asked for pre-votes. */
  get preVoters(): readonly ProcessId[] {
    return this.#preCandidate.preVoters;
  }

  protected override judge(step: ElectionStep): void {
    super.judge(step);
    if (this.role === 'pre-candidate' && step.got && !step.isUnclear)
      this.#preCandidate.checkLacksMajority(step.got);
  }

  /** The server may decide now or later, so both moments count in its favour. */
  protected override queues(post: Post): void {
    super.queues(post);
    this.#voter.recordArrival(post);
    this.#recordAnswer(post);
  }

  #recordAnswer(got: Post): void {
    if (got.message.type === 'AppendEntriesReply' && got.message.term === this.term)
      this.#answerHandledAt.set(got.from, this.handledAt(got));
  }

  /** The server restarts. The exercise's given code saves each term at once, and forgets its leader. */
  protected override restarts(): void {
    super.restarts();
    this.isTermUnsure = false;
    this.heartbeat = undefined;
  }

  /** The server becomes a follower in this term. */
  protected override follows(term: number): void {
    super.follows(term);
    this.#preCandidate.expireYeses();
  }

  /** Whether a message may change the server's state. A PreVote may not, nor may a request that stickiness turns away. */
  protected override heeds(got: Post, sent: readonly Post[]): boolean {
    const { type } = got.message;
    if (type !== 'PreVote' && type !== 'RequestVote') return true;
    const reply = sent.find(
      ({ to, message }) => to === got.from && message.type === `${type}Reply`,
    );
    if (type === 'RequestVote') return this.#voter.checkRequestVote(got, reply);
    this.#voter.checkPreVote(got, reply);
    return false;
  }

  /** A message arrives that the server has to heed. */
  protected override hears(got: Post): void {
    super.hears(got);
    this.#recordAnswer(got);
    if (got.message.type === 'PreVoteReply') this.#preCandidate.recordReply(got);
  }

  /** Judges the changes of role that the server makes itself in a step: it steps down, asks for pre-votes, or campaigns. */
  protected override acts(step: ElectionStep, mayRestartTimer: boolean): void {
    const { trigger, got, sent, did } = step;
    const isTransfer = got?.message.type === 'TimeoutNow';
    // A leader shows that it steps down by starting its timer 'election'.
    const isWaiting = did.findLast(isElectionTimer)?.kind === 'timer-set';
    if (this.role === 'leader' && isWaiting && !isTransfer) {
      this.role = 'follower';
      this.#quorum.checkStepDown(trigger, this.aloneAt);
    }

    // A server that has just led, restarted or heard of a higher term (`mayRestartTimer`) may ask without a timeout.
    const asksEarly = mayRestartTimer && sent.some(({ message }) => message.type === 'PreVote');
    if (!this.#settings.preVote) super.acts(step, mayRestartTimer);
    else if (isElectionTimer(trigger) || asksEarly) this.#beginPreVote(step);

    const request = sent.find(
      ({ message }) => message.type === 'RequestVote' && senderTerm(message) > this.term,
    );
    if (request === undefined) return;
    if (!isTransfer) this.#preCandidate.checkClaimsNoTransfer(request);
    if (!isTransfer && this.#settings.preVote) this.#preCandidate.checkMayCampaign(request);
    this.follows(senderTerm(request.message));
    this.role = 'candidate';
  }

  /** In this step, the server has to ask all peers about the next term. */
  #beginPreVote(step: ElectionStep): void {
    const rounds = this.#preCandidate.beginRound(step.trigger);
    const hint = rounds > 1 ? ` It had asked ${rounds} times in a row.` : '';
    this.checkAsks(step, { type: 'PreVote', nextTerm: this.term + 1 }, hint);
    this.role = 'pre-candidate';
  }

  /** This lesson is about needless terms, so a leader that steps down has to keep its own. */
  protected override noticeResignation(): void {}

  /** The server announces a win. */
  protected override leads(note: TraceEvent): void {
    this.#leader.checkWin(note);
    super.leads(note);
  }

  /** The server sends a heartbeat. */
  protected override beats(sent: Post): void {
    this.#leader.checkHeartbeat(sent);
    super.beats(sent);
  }

  /** Time has passed while the server leads: its heartbeats have to go on, and a majority has to answer them. */
  protected override watchLeader(last: TraceEvent, nowMs: number): void {
    // `beatAt` has the time of the last heartbeat to each peer, and `aloneAt` that of the last reason to step down.
    const beatMs = Math.max(...this.beatAt.values());
    if (nowMs - beatMs > LEADER_SILENCE_MS) {
      this.#leader.reportSilence(beatMs, last);
      this.role = 'follower';
    }
    if (!this.#settings.checkQuorum || !this.#quorum.mayStepDown(nowMs)) return;
    this.aloneAt = nowMs;
    this.#quorum.checkMayLead(last, nowMs);
  }
}
