// Variants of the server for single runs. A "partner" stands for a right server that somebody else has written, and that
// the attendee's has to work with. It only knows the messages of the lesson. A "question" is a message with which a leader
// asks a follower whether it still leads.
import type { ProcessId } from '#harness';
import type { AnyMessage } from './messages.ts';
import { ScriptedServer, TIMERS } from './server.ts';

/** A partner that says no to a question of an older term, whatever the attempt would do. */
export class RejectsOldTerms extends ScriptedServer {
  override receive(message: AnyMessage, from: ProcessId): void {
    const term = this.currentTerm;
    if (message.type !== 'Confirm' || message.term >= term) return super.receive(message, from);
    this.raftPost(from, { type: 'ConfirmReply', term, round: message.round, yes: false });
  }
}

/** A partner whose questions the schedule chooses. */
export class AsksAnyRounds extends ScriptedServer {
  override onElected(): void {
    this.addEmptyEntry();
  }

  protected override setTimer(): void {}

  raftAsk(to: ProcessId, term: number, rounds: readonly number[]): void {
    for (const round of rounds) this.raftPost(to, { type: 'Confirm', term, round });
  }
}

/** A leader that applies each entry this long after it's committed. Under load, it never catches up. */
export function applyingAfter(applyMs: () => number): typeof ScriptedServer {
  return class extends ScriptedServer {
    override receive(message: AnyMessage, from: ProcessId): void {
      const before = this.commitIndex;
      super.receive(message, from);
      if (this.commitIndex > before) this.setTimer(`${APPLY}${this.commitIndex}`, applyMs());
    }

    override timeout(timer: string): void {
      // An attempt may call its own `timeout` without a name.
      if (!String(timer).startsWith(APPLY)) super.timeout(timer);
      else this.raftApply(Math.max(this.lastApplied, Number(timer.slice(APPLY.length))));
    }
  };
}

/** The start of a timer's name. The index to apply up to follows. */
const APPLY = `${TIMERS.apply} up to `;
