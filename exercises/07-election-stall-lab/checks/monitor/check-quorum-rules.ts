// The monitor's rules for CheckQuorum: a leader steps down when no majority answers its heartbeats, in time but not early.
// `report` takes the name of the broken rule, a sentence that follows the server's name, and the events that show it.
import { list, type ProcessId, type TraceEvent } from '#harness';
import { isRunning } from '../../../shared/timers.ts';
import { newsFor } from '../../../shared/wording.ts';
import { earlierLeadHint } from '../../../shared/election/observed-server.ts';
import type { ElectionPost as Post } from '../../../shared/election/protocol.ts';
import { type ElectionRuleScope, ElectionRules } from '../../../shared/election/rules.ts';

/** A leader has to step down when no majority has answered it for so long. */
export const PATIENCE_MS = 600;
/** A leader has to stay while a majority has answered it within this time. */
export const SHORT_SILENCE_MS = 120;
/** After so long, a leader may have given up on a peer, so a sentence mentions that peer. */
const LONG_SILENCE_MS = 5_000;

export class CheckQuorumRules extends ElectionRules {
  /** When each peer last answered the leader, in ms. The monitor keeps this up to date. */
  readonly #answerAt: ReadonlyMap<ProcessId, number>;
  /** When the leader dealt with that answer. It may count a silence from either moment. */
  readonly #handledAt: ReadonlyMap<ProcessId, number>;

  constructor(
    scope: ElectionRuleScope,
    answerAt: ReadonlyMap<ProcessId, number>,
    handledAt: ReadonlyMap<ProcessId, number>,
  ) {
    super(scope);
    this.#answerAt = answerAt;
    this.#handledAt = handledAt;
  }

  /** Whether the leader has gone without answers from a majority for long enough that it may step down. */
  mayStepDown(nowMs: number): boolean {
    return !this.server.isMajority(this.#answeringSince(nowMs - SHORT_SILENCE_MS).length);
  }

  /** Judges a server that still leads at `nowMs`. `last` is the run's latest event. */
  checkMayLead(last: TraceEvent, nowMs: number): void {
    const heardAt = (id: ProcessId) =>
      Math.max(this.#answerAt.get(id) ?? 0, this.#handledAt.get(id) ?? 0);
    const heard = this.peers.filter((id) => heardAt(id) >= nowMs - PATIENCE_MS);
    if (this.server.isMajority(heard.length)) return;
    // A majority takes `needed` peers besides the leader. `lastMs` is the latest time since which so many have answered.
    const needed = Math.floor((this.peers.length + 1) / 2);
    const lastMs = [...this.#answerAt.values()].toSorted((a, b) => b - a)[needed - 1] ?? 0;
    const later = this.peers.filter((id) => (this.#answerAt.get(id) ?? 0) > lastMs);
    const answers = (this.trace.all('deliver') as readonly Post[]).filter(
      ({ process, message, at }) =>
        process === this.server.id && message.type === 'AppendEntriesReply' && at >= lastMs,
    );
    const longSilent = this.peers.filter(
      (id) => nowMs - (this.#answerAt.get(id) ?? 0) > LONG_SILENCE_MS,
    );
    const isTimerRunning = isRunning(this.trace, this.server.id, 'check-quorum');
    const why =
      isTimerRunning && answers.some(({ message }) => message.term !== this.server.term)
        ? ' Answers from an earlier term arrived late.'
        : longSilent.length > 0
          ? ` ${list(longSilent)} had been silent for over ${LONG_SILENCE_MS} ms.`
          : this.#timerHint(last) + earlierLeadHint(this.server);
    const what = `still led term ${this.server.term} at ${lastMs + PATIENCE_MS} ms, although it had been useless for ${PATIENCE_MS} ms, in which no write could succeed`;
    const who = `A write needs ${needed} of its ${this.peers.length} peers, and ${later.length === 0 ? 'none' : `only ${list(later)}`} had answered after ${lastMs} ms`;
    this.report(
      'leading',
      `${what}. ${who}.${why}`,
      answers.findLast(({ at }) => at === lastMs),
      last,
    );
  }

  /** Says what the leader last did with its timer 'check-quorum', which may explain why it hasn't stepped down. */
  #timerHint({ index }: TraceEvent): string {
    const last = this.trace.events
      .slice(0, index)
      .findLast(
        (each) =>
          each.process === this.server.id && 'timer' in each && each.timer === 'check-quorum',
      );
    if (last?.kind !== 'timer-set') return " Its timer 'check-quorum' wasn't running.";
    const cause = this.trace.at(last.cause ?? 0);
    const isAnswer =
      cause.kind === 'deliver' && (cause as Post).message.type === 'AppendEntriesReply';
    const why = isAnswer
      ? `, when ${cause.from}'s answer arrived. But a majority is as old as its oldest answer`
      : '';
    return ` It last set its timer 'check-quorum' at ${last.at} ms, to ${last.ms} ms${why}.`;
  }

  /** Judges a leader that steps down within its term. `lackedMajorityAt` is when it last had a reason to, in ms. */
  checkStepDown(trigger: TraceEvent, lackedMajorityAt: number): void {
    const at = this.server.handledAt(trigger);
    const wonAt = this.server.wins.at(-1)?.at ?? 0;
    // A leader may notice a silence only at its next check.
    if (lackedMajorityAt > Math.max(wonAt, at - PATIENCE_MS)) return;
    const answering = this.#answeringSince(at - SHORT_SILENCE_MS);
    // Only a RequestVote and a PreVote have a `candidateId`.
    if (trigger.kind === 'deliver' && 'candidateId' in (trigger as Post).message) {
      const news = `when ${list(newsFor(this.server.id, [trigger]))}, which should have changed nothing, not even its term`;
      this.report('leading', `stopped leading term ${this.server.term} ${news}.`, trigger);
    }
    const why =
      at - wonAt <= SHORT_SILENCE_MS
        ? `only ${at - wonAt} ms after it won term ${this.server.term}. A silence of ${SHORT_SILENCE_MS} ms is no reason to`
        : `at ${at} ms, although ${list(answering)} had answered it within the last ${SHORT_SILENCE_MS} ms. With itself, that's ${answering.length + 1} of ${this.peers.length + 1}`;
    this.report('leading', `stepped down ${why}.${earlierLeadHint(this.server)}`, trigger);
  }

  #answeringSince(ms: number): readonly ProcessId[] {
    return this.peers.filter((id) => (this.#answerAt.get(id) ?? 0) >= ms);
  }
}
