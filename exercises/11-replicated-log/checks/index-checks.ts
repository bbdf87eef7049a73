// Stops the attendee's server at the line where it sends, saves or applies an index or entry that can't be right.
// Without that, the run would fail later, and blame the server that received it.
import { FieldMissing, type ProcessId, RuleBroken, show } from '#harness';
import { type Entry, type Message, RaftServer } from '../replicated-log.ts';

/** The attendee's server, with checks around the given methods that it calls. */
export class IndexCheckingServer extends RaftServer {
  /** Notes when commitIndex goes down. That only does harm later, and the failure message then refers to this note. */
  override receive(message: Message, from: ProcessId): void {
    const { commitIndex } = this;
    super.receive(message, from);
    if (this.commitIndex < commitIndex)
      this.note(`lowered its commitIndex from ${commitIndex} to ${this.commitIndex}`, {
        lowers: true,
      });
  }

  protected override send(to: ProcessId, message: Message): void {
    try {
      super.send(to, message);
    } catch (error) {
      // The simulator blames the caller of `send`, which is this wrapper. An infinite loop keeps its own line.
      const isHere =
        error instanceof RuleBroken && (error.where?.includes('index-checks.ts') ?? true);
      throw isHere ? Object.assign(error, { where: attemptLine() }) : error;
    }
    // A message that was held back beyond its term is about an earlier log.
    if ('term' in message && message.term < this.currentTerm) return;
    if (message.type === 'AppendEntriesReply' && message.success) {
      checkIndex(this, 'said yes with the matchIndex', message.matchIndex);
    }
    if (message.type !== 'AppendEntries') return;
    checkIndex(this, 'sent the prevLogIndex', message.prevLogIndex);
    checkEntries(this, 'sent', message.entries);
  }

  override apply(index: number): void {
    if (!(index >= 1))
      failAtAttemptLine(
        `${this.id} applied entry ${show(index)}, but entries are numbered from 1.`,
      );
    // The step that applies is right. The one that moved commitIndex there is to blame.
    if (index > this.lastLogIndex && this.commitIndex >= index) failBeyondTheLog(this);
    checkIndex(this, 'applied entry', index);
    super.apply(index);
  }

  override saveLog(): void {
    checkEntries(this, 'saved', this.log);
    super.saveLog();
  }
}

function checkIndex({ id, lastLogIndex }: RaftServer, did: string, index: number): void {
  if (index <= lastLogIndex) return;
  failAtAttemptLine(
    `${id} ${did} ${index}, but its log ${lastLogIndex === 0 ? 'is empty' : `ends at entry ${lastLogIndex}`}.`,
  );
}

/** Stops the server without pointing at a line: the one that set commitIndex is no longer on the stack. */
function failBeyondTheLog({ id, commitIndex, lastLogIndex }: RaftServer): never {
  const entries = lastLogIndex === 1 ? '1 entry' : `${lastLogIndex} entries`;
  const sentence = `${id} set commitIndex to ${commitIndex}, but its log has ${entries}.`;
  throw new FieldMissing(sentence, 'nowhere');
}

function checkEntries(
  { id }: RaftServer,
  did: string,
  entries: readonly (Entry | undefined)[],
): void {
  if (!Array.isArray(entries))
    failAtAttemptLine(`${id} ${did} ${show(entries)} instead of a list of entries.`);
  const at = entries.findIndex((entry) => entry?.term === undefined || entry.command === undefined);
  if (at >= 0)
    failAtAttemptLine(
      `${id} ${did} ${show(entries[at])} as an entry, but an entry needs a term and a command.`,
    );
}

/** Stops the server with an error that points at the attendee's line. */
function failAtAttemptLine(sentence: string): never {
  const at = attemptLine();
  throw new FieldMissing(sentence, at === undefined ? 'nowhere' : { at });
}

/** The attempt's innermost line in the stack. The given `reply` only passes on its arguments. */
function attemptLine(): string | undefined {
  const frames = (new Error().stack ?? '').split('\n');
  const frame = frames.find(
    (each) => /replicated-log\.ts:\d/.test(each) && !/\breply( \(|@)/.test(each),
  );
  // Leaves only the location, of `at name (location)` or of `name@location`.
  return frame?.replace(/^\s*at (.*? \()?|^[^@\s]*@|\)$/g, '');
}
