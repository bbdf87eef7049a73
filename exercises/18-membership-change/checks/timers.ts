// Adds heartbeats and election timeouts to the attendee's server. Section numbers refer to Ongaro's dissertation on Raft.
import type { ProcessId } from '#harness';
import type { Message } from '../membership-change.ts';
import { type Ids, isNeeded, serverOf } from './cluster.ts';

const HEARTBEAT_MS = 50;
/** An election timeout lasts between once and twice this long. */
const ELECTION_TIMEOUT_MS = 150;

/** The server for random and live runs, where no script says when to campaign or to send again. */
export function timedServerOf(members: Ids) {
  return class TimedServer extends serverOf({ members }) {
    heardLeaderAtMs: number | undefined;

    override start(): void {
      super.start();
      this.setTimer(this.state === 'leader' ? 'heartbeat' : 'election', this.delayMs());
    }

    override becomeLeader(): void {
      super.becomeLeader();
      this.cancelTimer('election');
      this.setTimer('heartbeat', HEARTBEAT_MS);
    }

    override timeout(timer: string): void {
      if (timer !== 'heartbeat' && timer !== 'election') return super.timeout(timer);
      if (this.state === 'leader') this.replicate();
      else if (timer === 'election' && isNeeded(this.id, this)) this.campaign();
      this.setTimer(this.state === 'leader' ? 'heartbeat' : 'election', this.delayMs());
    }

    override receive(message: Message, from: ProcessId): void {
      const hasLeader =
        this.state === 'leader' ||
        this.now() - (this.heardLeaderAtMs ?? -Infinity) < ELECTION_TIMEOUT_MS;
      // A removed server hears no heartbeats, and would depose one leader after another (§4.2.3).
      if (message.type === 'RequestVote' && hasLeader) return;
      const { currentTerm: term, state } = this;
      const isRequest = message.type === 'Append' || message.type === 'RequestVote';
      // This tells an old leader or candidate about the new term.
      if (isRequest && message.term < term)
        return this.send(from, { type: 'Appended', term, length: 0 });
      super.receive(message, from);
      // A removed server keeps raising its term. If it's added again, a candidate may need its vote,
      // and has to ask again at once: after another timeout, it would be behind again.
      if (state === 'candidate' && !isRequest && message.term > term) return this.campaign();
      if (message.type !== 'Append') return;
      this.heardLeaderAtMs = this.now();
      this.setTimer('election', this.delayMs());
    }

    delayMs(): number {
      if (this.state === 'leader') return HEARTBEAT_MS;
      return Math.round(ELECTION_TIMEOUT_MS * (1 + this.random()));
    }
  };
}
