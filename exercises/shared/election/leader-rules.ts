// The monitor's rules for heartbeats: only a term's winner sends them, at once, and until it has a reason to step down.
import { list, type ProcessId, type TraceEvent } from '#harness';
import { earlierLeadHint, hasWon } from './observed-server.ts';
import { type ElectionPost as Post, LEADER_SILENCE_MS } from './protocol.ts';
import { ElectionRules } from './rules.ts';

export class LeaderRules extends ElectionRules {
  /** `sent` are the messages of the step in which the server won. */
  checkFirstHeartbeats(win: TraceEvent, sent: readonly Post[]): void {
    const missed = this.peers.filter((id) => !sent.some(({ to }) => to === id));
    if (missed.length === 0) return;
    const what = `didn't send ${list(missed)} a heartbeat when it won term ${this.server.term}.`;
    this.report('announcing', what + earlierLeadHint(this.server), win);
  }

  checkHeartbeat(sent: Post): void {
    const { term, leaderId } = sent.message;
    if (!hasWon(this.server, this.server.term))
      this.report('leaders', `sent a heartbeat of term ${term}, which it never won.`, sent);
    if (leaderId !== this.server.id)
      this.report('leading', `sent a heartbeat that names ${leaderId} as the leader.`, sent);
  }

  /** The `missed` peers got no heartbeat for too long. */
  reportSilence(missed: readonly ProcessId[], last: TraceEvent): void {
    const what = `won term ${this.server.term}, but then sent ${list(missed)} no heartbeat for more than ${LEADER_SILENCE_MS} ms`;
    this.report(
      'leading',
      `${what}, although it had no reason to step down.${earlierLeadHint(this.server)}`,
      last,
    );
  }
}
