// A follower has to cope with any right leader, not only with its own code. These subclasses of the attendee's server
// change how it sends entries while it leads, in ways that Raft allows.
import type { ProcessId } from '#harness';
import { times } from '../../shared/rows.ts';
import type { AppendEntries, Message } from '../replicated-log.ts';
import { IndexCheckingServer } from './index-checks.ts';

/** How many entries further than necessary a `ProbingLeader` goes back. */
const EXTRA_STEPS_BACK = 2;

/** After so many answers that have got a leader no further, its request is no longer rewritten. */
const MAX_USELESS_ANSWERS = 2;

/** A message with other entries. It gets a mark, so that a diagram doesn't pass it off as the attendee's. */
function rewrite(message: AppendEntries, changes: Partial<AppendEntries>) {
  const sent = { ...message, ...changes };
  const isSame =
    sent.prevLogIndex === message.prevLogIndex && sent.entries.length === message.entries.length;
  return isSame ? sent : { ...sent, rewrittenByTest: true };
}

/** The usual server of a schedule. A row can make it send only certain entries, whatever a follower lacks. */
export class ScriptedServer extends IndexCheckingServer {
  /** During `offerOnly`, the indexes of the first and the last entry to send. */
  #only: { readonly first: number; readonly last: number } | undefined;

  offerOnly(first: number, last = first): void {
    this.#only = { first, last };
    this.sendToAll();
    this.#only = undefined;
  }

  protected override send(to: ProcessId, message: Message): void {
    if (message.type !== 'AppendEntries' || !this.#only) return super.send(to, message);
    const prevLogIndex = this.#only.first - 1;
    const entries = this.log.slice(prevLogIndex, this.#only.last);
    const prevLogTerm = this.termAt(prevLogIndex);
    super.send(to, rewrite(message, { prevLogIndex, prevLogTerm, entries }));
  }
}

/**
 * A leader whose messages the tests rewrite. The attempt doesn't know that, so the answers may be of no use to it, as when
 * it matches them with its requests. If it keeps sending a request although the follower has answered, that goes as it is.
 */
abstract class RewritingLeader extends ScriptedServer {
  /** By follower: its last request with entries, how often that was answered, and whether its last copy was. */
  readonly #requests = new Map<ProcessId, { name: string; answers: number; isOpen: boolean }>();

  /** What is sent in place of a request. */
  protected abstract rewritten(to: ProcessId, request: AppendEntries): readonly AppendEntries[];

  override receive(message: Message, from: ProcessId): void {
    const request = this.#requests.get(from);
    if (request?.isOpen && message.type === 'AppendEntriesReply') {
      request.answers++;
      request.isOpen = false;
    }
    super.receive(message, from);
  }

  protected override send(to: ProcessId, message: Message): void {
    // If a request was held back beyond its term, the log that it came from may be gone.
    if (message.type !== 'AppendEntries' || message.term < this.currentTerm)
      return super.send(to, message);
    if (this.#isStalled(to, message)) return super.send(to, message);
    for (const each of this.rewritten(to, message)) super.send(to, each);
  }

  #isStalled(to: ProcessId, { term, prevLogIndex, entries }: AppendEntries): boolean {
    if (entries.length === 0) return false;
    const name = `${term} ${prevLogIndex} ${entries.length}`;
    const last = this.#requests.get(to);
    const answers = last?.name === name ? last.answers : 0;
    this.#requests.set(to, { name, answers, isOpen: true });
    return answers >= MAX_USELESS_ANSWERS;
  }
}

/**
 * Before it sends several entries or an empty one, this leader asks whether the follower has the one before them. Then it goes back
 * further than it has to, and sends one entry at a time.
 */
class ProbingLeader extends RewritingLeader {
  readonly #asked = new Set<string>();

  protected rewritten(to: ProcessId, message: AppendEntries): readonly AppendEntries[] {
    const question = `${to} ${message.term} ${message.prevLogIndex}`;
    const hasAsked = this.#asked.has(question);
    this.#asked.add(question);
    const last = message.prevLogIndex + message.entries.length;
    // A leader that begins with an empty entry would otherwise never send a heartbeat that doesn't fit.
    const asksFirst = message.entries.length > 1 || message.entries[0]?.command === '';
    if ((asksFirst && !hasAsked) || last === 0) return [rewrite(message, { entries: [] })];
    const first = Math.max(0, Math.min(message.prevLogIndex, last - 1) - EXTRA_STEPS_BACK);
    return times(last - first, (nth) => {
      const prevLogIndex = first + nth;
      const entries = this.log.slice(prevLogIndex, prevLogIndex + 1);
      return rewrite(message, { prevLogIndex, prevLogTerm: this.termAt(prevLogIndex), entries });
    });
  }
}

/** As a new leader, it adds an empty entry, unless the attempt does that itself. */
class NoOpLeader extends ScriptedServer {
  override becomeLeader(): void {
    super.becomeLeader();
    if (this.lastLogTerm === this.currentTerm) return;
    this.log = [...this.log, { term: this.currentTerm, command: '' }];
    this.saveLog();
  }
}

/** As a leader, it sends only one or two new entries. It repeats the one before them, in the same message or in its own. */
class SmallBatchLeader extends RewritingLeader {
  protected rewritten(_to: ProcessId, message: AppendEntries): readonly AppendEntries[] {
    if (message.entries.length === 0) return [message];
    // The term chooses the size of the batch, and below how the old entry is repeated. So both vary from leader to
    // leader.
    const entries = message.entries.slice(0, 1 + (message.term % 2));
    const prevLogIndex = message.prevLogIndex - 1;
    const old = this.log[prevLogIndex];
    if (!old) return [rewrite(message, { entries })];
    const earlier = { prevLogIndex, prevLogTerm: this.termAt(prevLogIndex) };
    if (message.term % 3 === 0)
      return [rewrite(message, { ...earlier, entries: [old, ...entries] })];
    return [rewrite(message, { ...earlier, entries: [old] }), rewrite(message, { entries })];
  }
}

/** Sends new entries only with heartbeats. Otherwise each of a thousand writes would resend all before it. */
class HeartbeatOnlyLeader extends ScriptedServer {
  #isWrite = false;
  /** By follower: when and from where the last request went out, and the number of its entries. */
  readonly #last = new Map<ProcessId, { start: string; length: number }>();

  override receive(message: Message, from: ProcessId): void {
    this.#isWrite = message.type === 'Write';
    super.receive(message, from);
    this.#isWrite = false;
  }

  protected override send(to: ProcessId, message: Message): void {
    if (message.type !== 'AppendEntries') return super.send(to, message);
    if (this.#isWrite) return;
    // A leader with a queue handles all writes in one later step, where each request only adds to the one before.
    const start = `${this.now()} ${message.term} ${message.prevLogIndex}`;
    const { length } = message.entries;
    const last = this.#last.get(to);
    if (last?.start === start && last.length > 0 && length > last.length) return;
    this.#last.set(to, { start, length });
    super.send(to, message);
  }
}

/** A row such as `leaders probe first` chooses the class of all servers in its run. */
export const LEADER_STYLES: Record<string, typeof ScriptedServer> = {
  'probe first': ProbingLeader,
  'add a no-op': NoOpLeader,
  'send small batches': SmallBatchLeader,
  'wait for the heartbeat': HeartbeatOnlyLeader,
};
