// For model checking Raft. Its small systems only have the timer 'election', because heartbeats would use up the budget of
// timeouts. But a right server may leave a flush or a message to a short timer, and would then never get anywhere.
// So the first search does such work at once, and a second one, the system's `deferredWork`, lets it be interrupted.
import { GRACE_MS, type Process, type ProcessId } from '#harness';
import type { ElectionMessage } from './protocol.ts';

type ServerClass = abstract new (...args: never[]) => Process<ElectionMessage>;

/** Whether a timer is one to which a server has left some work, and not one of Raft's own two. */
export const isDeferred = (timer: string, ms: number) =>
  ms <= GRACE_MS && timer !== 'election' && timer !== 'heartbeat';

/** Returns a subclass whose timers of at most `GRACE_MS` run out at the end of a step, as they may in any run. */
export function withShortTimersAtOnce<Server extends new (...args: never[]) => Process<never>>(
  Base: Server,
): Server {
  return class extends (Base as unknown as ServerClass) {
    shortTimers: readonly string[] = [];

    protected override setTimer(timer: string, ms: number): void {
      const others = this.shortTimers.filter((each) => each !== timer);
      this.shortTimers = isDeferred(timer, ms) ? [...others, timer].toSorted() : others;
      super.setTimer(timer, ms);
    }

    protected override cancelTimer(timer: string): void {
      this.shortTimers = this.shortTimers.filter((each) => each !== timer);
      super.cancelTimer(timer);
    }

    receive(message: ElectionMessage, from: ProcessId): void {
      (Base.prototype as Process<ElectionMessage>).receive.call(this, message, from);
      // Otherwise a leader with a short timer for each follower would go on asking for ever.
      if (message.type !== 'AppendEntriesReply') this.runShortTimers();
    }

    override timeout(timer: string): void {
      super.timeout(timer);
      this.runShortTimers();
    }

    runShortTimers(): void {
      for (const timer of this.shortTimers) {
        this.cancelTimer(timer);
        super.timeout(timer);
      }
    }
  } as unknown as Server;
}
