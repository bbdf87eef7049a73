// The monitor's rules for the timer 'election': when a server has to restart it, when it may, and for how long.
import { list, type TraceEvent } from '#harness';
import { newsFor } from '../wording.ts';
import { grantsVote, isElectionTimer, POSTPONED_MS } from './protocol.ts';
import { type ElectionRuleScope, ElectionRules, type ElectionStep } from './rules.ts';

export type Range = { readonly min: number; readonly max: number };

/** What held before a step. */
interface Before {
  /** Whether the server was leading, had just restarted or lost its election, or was behind the term of the step's message. */
  readonly mayRestartTimer: boolean;
  /** Whether the server may have voted in the term of the step's message. */
  readonly hadVoted: boolean;
}

export class TimerRules extends ElectionRules {
  readonly #timeoutMs: Range;
  /** The server's waits in ms, by what made it start them. */
  readonly #waits = new Map<string, number[]>();

  constructor(scope: ElectionRuleScope, timeoutMs: Range) {
    super(scope);
    this.#timeoutMs = timeoutMs;
  }

  /** Judges a step of a server that doesn't lead. After a restart, its term is unsure. */
  check(
    { trigger, got, sent, did }: ElectionStep,
    { mayRestartTimer, hadVoted }: Before,
    isTermUnsure: boolean,
  ): void {
    if (this.server.dueAt === undefined) this.report('waiting', whyNotWaiting(trigger), trigger);
    const set = did.findLast(isElectionTimer);
    const isLed =
      got !== undefined && got === this.server.heartbeat && got.message.term === this.server.term;
    const isVoting = sent.some(grantsVote);
    if (set?.kind !== 'timer-set') {
      const what = "didn't restart its timer 'election' when it";
      if (isLed && !isTermUnsure) {
        const { whom = got.from } = this.server.votes.get(this.server.term) ?? {};
        const vote =
          whom === got.from
            ? ''
            : ` It had voted for ${whom === this.server.id ? 'itself' : whom} in that term.`;
        this.report(
          'following',
          `${what} heard ${got.from}, the leader of term ${this.server.term}.${vote}`,
          trigger,
        );
      }
      if (isVoting && !hadVoted)
        this.report(
          'patience',
          `${what} voted for ${got?.from} in term ${this.server.term}.`,
          trigger,
        );
      return;
    }
    const cause = isVoting
      ? 'voted'
      : got
        ? `got ${got.message.type}`
        : trigger.kind === 'timeout'
          ? 'timed out'
          : 'started';
    this.#checkWait(set, set.ms % POSTPONED_MS, cause);
    const { sent: vote } = this.server.votes.get(this.server.term) ?? {};
    const isCampaigning = vote !== undefined && sent.includes(vote);
    if (mayRestartTimer || isLed || isVoting || isCampaigning) return;
    if (trigger.kind.endsWith('start') || isElectionTimer(trigger)) return;
    const news = got?.message.term
      ? `for ${got.from}'s ${got.message.type} of term ${got.message.term}`
      : `when ${list(newsFor(this.server.id, [trigger]))}`;
    // A leader's own timer may restart the wait when it steps down, but not if something else has deposed it before.
    const isDeposed = trigger.kind === 'timeout' && this.server.wins.length > 0;
    const why = `although it ${isDeposed ? 'no longer led, and ' : ''}hadn't just voted, campaigned or heard the leader of term ${this.server.term}`;
    this.report('patience', `restarted its timer 'election' ${news}, ${why}.`, set);
  }

  /** Each wait has to be in the lesson's range, and random. */
  #checkWait(set: TraceEvent, ms: number, cause: string): void {
    const { min, max } = this.#timeoutMs;
    if (ms < min || ms > max) {
      const what = `set its timer 'election' to ${ms} ms. Every wait takes from ${min} to ${max} ms.`;
      this.report('randomizing', what, set);
    }
    const waits = this.#waits.getOrInsert(cause, []);
    if (waits.push(ms) !== SAME_WAITS || new Set(waits).size > SAME_WAITS / 4) return;
    const what = `set its timer 'election' ${SAME_WAITS} times when it ${cause}, always to ${list([...new Set(waits.map((each) => `${Math.round(each)}`))])} ms`;
    const why =
      'Each wait should be random, or servers that collide once will collide again and again';
    this.report('randomizing', `${what}. ${why}.`, set);
  }
}

/** The complaint about a server without an election timer. One that has only just started has never waited. */
export function whyNotWaiting(lastEvent: TraceEvent | undefined): string {
  return lastEvent?.kind === 'start'
    ? "didn't start its timer 'election' when it started."
    : STOPPED_WAITING;
}

const STOPPED_WAITING =
  "stopped waiting for a leader: its timer 'election' isn't running. It isn't the leader, so it must be ready to campaign.";

/** So many waits with only two different lengths are no coincidence. */
const SAME_WAITS = 8;
