// The monitor's rules for a voter: when stickiness makes it ignore a request for a vote, and how it answers a PreVote.
// `report` takes the name of the broken rule, a sentence that follows the server's name, and the events that show it.
import { isJudged } from '#harness';
import type { MonitorSetting } from '../../../shared/election/monitor.ts';
import { type ElectionPost as Post, senderTerm } from '../../../shared/election/protocol.ts';
import { type ElectionRuleScope, ElectionRules } from '../../../shared/election/rules.ts';
import type { Settings } from '../../election-stall-lab.ts';

/** A sentence only mentions the shortest election timeout if it differs from this. */
const USUAL_MIN_TIMEOUT_MS = 150;

/** Whether a server has a live leader, and why. */
interface LeaderView {
  readonly is: 'alive' | 'gone' | 'either';
  readonly why: string;
}

export class VoterRules extends ElectionRules {
  readonly #settings: Settings;
  readonly #judgesExpiry: boolean;
  readonly #judges: MonitorSetting['judges'];
  /** What held when each queued message arrived. */
  readonly #atArrival = new WeakMap<Post, LeaderView>();

  constructor(
    scope: ElectionRuleScope,
    settings: Settings,
    judgesExpiry: boolean,
    judges?: MonitorSetting['judges'],
  ) {
    super(scope);
    this.#judges = judges;
    this.#judgesExpiry = judgesExpiry;
    this.#settings = settings;
  }

  /**
   * Whether the server has a live leader, and why. In the last ms of the shortest timeout, either view is right. If the rule
   * 'expiring' isn't judged, that goes on until the longest one.
   */
  leaderAt(nowMs: number): LeaderView {
    if (this.server.role === 'leader') return { is: 'alive', why: 'it was the leader itself' };
    if (this.server.wins.at(-1)?.term === this.server.term)
      return { is: 'gone', why: 'it had stopped leading' };
    const { heartbeat } = this.server;
    if (heartbeat?.message.term !== this.server.term)
      return { is: 'gone', why: `it had no leader in term ${this.server.term}` };
    const { min, max } = this.#settings.electionTimeoutMs;
    const ms = nowMs - heartbeat.at;
    const limit = min === USUAL_MIN_TIMEOUT_MS ? '' : ` (settings.electionTimeoutMs.min is ${min})`;
    // A server that has queued the heartbeat may count from when it dealt with that.
    if (nowMs - this.server.handledAt(heartbeat) > (this.#judgesExpiry ? min : max))
      return { is: 'gone', why: `it hadn't heard its leader for ${ms} ms${limit}` };
    const zero = heartbeat.at === 0 ? '. That was at 0 ms, which is a time like any other' : '';
    return {
      is: ms < min - 1 ? 'alive' : 'either',
      why: `it had heard its leader only ${ms} ms before${limit}${zero}`,
    };
  }

  recordArrival(queued: Post): void {
    this.#atArrival.set(queued, this.leaderAt(queued.at));
  }

  /** Whether the server had a live leader when it decided on a request. That may be any time until it answered. */
  #leaderFor(got: Post): LeaderView {
    const last = this.leaderAt(this.server.handledAt(got));
    const first = this.#atArrival.get(got) ?? last;
    if (first.is !== last.is) return { ...last, is: 'either' };
    return last.is === 'gone' ? first : last;
  }

  /** Judges whether the server answers a RequestVote. Returns false if stickiness lets it ignore the request, and it did. */
  checkRequestVote(got: Post, reply: Post | undefined): boolean {
    const { message, from } = got;
    const leader = this.#leaderFor(got);
    const isSticky = this.#settings.stickiness && !message.isTransfer;
    const request = `${from}'s request for a vote in term ${message.term}`;
    // Without a higher term, a no is as good as silence.
    const matters = senderTerm(message) > this.server.term || reply?.message.voteGranted;
    if (reply && matters && isSticky && leader.is === 'alive')
      this.report('granting', `answered ${request}, although ${leader.why}.`, reply);
    // A server that also ignores the leader's successor only spoils the transfer, so that rule is optional.
    const staysLoyal = !reply && this.#settings.stickiness && leader.is !== 'gone';
    if (staysLoyal && (isSticky || !isJudged('transferring', this.#judges))) return false;
    const why = message.isTransfer ? `the leader itself had told ${from} to take over` : leader.why;
    if (!reply && matters) this.report('granting', `ignored ${request}, although ${why}.`, got);
    return true;
  }

  /** The server has to say yes to a PreVote exactly if it has no leader, and could vote for the sender in that term. */
  checkPreVote(got: Post, reply: Post | undefined): void {
    const { from } = got;
    const { nextTerm = 0 } = got.message;
    const leader = this.#leaderFor(got);
    const asked = `when ${from} asked whether it would win term ${nextTerm}`;
    const reportAnswer = (what: string) => this.report('granting', what, reply ?? got);
    if (reply && reply.message.nextTerm !== nextTerm)
      reportAnswer(`answered about term ${reply.message.nextTerm} ${asked}.`);
    if (!reply && nextTerm <= this.server.term)
      reportAnswer(`didn't tell ${from} that term ${this.server.term} has begun, ${asked}.`);
    if (reply?.message.voteGranted) {
      const { whom = from } = this.server.votes.get(nextTerm) ?? {};
      if (leader.is === 'alive') reportAnswer(`said yes ${asked}, although ${leader.why}.`);
      if (this.server.isBehind(from))
        reportAnswer(`said yes ${asked}, although ${this.server.bothLogs(from)}.`);
      if (nextTerm < this.server.term)
        reportAnswer(`said yes ${asked}, although term ${this.server.term} had begun.`);
      if (whom !== from)
        reportAnswer(`said yes ${asked}, although it had voted for ${whom} in that term.`);
    } else if (nextTerm > this.server.term && leader.is === 'gone' && !this.server.isBehind(from)) {
      const vote =
        this.server.votes.has(this.server.term) &&
        this.server.wins.at(-1)?.term !== this.server.term
          ? ` It had voted in term ${this.server.term}, but not in term ${nextTerm}.`
          : '';
      reportAnswer(
        `didn't say yes ${asked}, although ${leader.why}, and ${this.server.bothLogs(from)}.${vote}`,
      );
    }
  }
}
