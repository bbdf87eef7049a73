// What a server has done with its clients' writes, as far as its disk and its messages show. A right server may queue a
// write for a moment, so that several share one flush. In a fact, `by` is the process that acts and `peer` the other end
// of its message. `got X` is the arrival of an X.
import { GRACE_MS, type ProcessId } from '#harness';
import type { Log, RaftFact, RaftHistory, RaftRun } from './state.ts';

/** A leader's log on disk, followed by the entries that it has sent without saving them. */
export function knownLogOf(history: RaftHistory, by: ProcessId): Log {
  const { logs, leads } = history.state;
  const sinceSaving = history.since(history.last('append', { by }));
  let log = logs[by]!;
  for (const { prevLogIndex, entries } of sinceSaving.all('AppendEntries', {
    by,
    term: leads[by]!,
  })) {
    const known = log.length - prevLogIndex;
    if (known >= 0 && known < entries.length) log = log.concat(entries.slice(known));
  }
  return log;
}

/** Whether the step in which a write arrived has neither saved nor sent it. */
export function wasDeferred(write: RaftFact<'got Write'>, history: RaftHistory): boolean {
  const effects = ['append', 'write', 'AppendEntries'] as const;
  return !effects.some((type) => history.since(write).last(type, { cause: write.index }));
}

/** Whether a leader has got a write in its term, and has neither saved nor sent it, nor any later one. Copies don't count. */
export function lacksLastWrite(history: RaftHistory, by: ProcessId): boolean {
  const term = history.state.leads[by]!;
  const added = knownLogOf(history, by).filter((entry) => entry.term === term);
  const commands = added.map(({ command }) => command);
  const seen = new Set<string>();
  let matched = 0;
  let isMissing = false;
  for (const write of history.all('got Write', { by })) {
    const name = `${write.peer} ${write.id}`;
    const isCopy = seen.has(name);
    seen.add(name);
    if (isCopy || history.stateBefore(write).leads[by] !== term) continue;
    const place = commands.indexOf(write.command, matched);
    isMissing = place < 0;
    if (!isMissing) matched = place + 1;
  }
  return isMissing;
}

/**
 * Gives each of these servers until `GRACE_MS` after its last write to add or to answer that. It fails nothing, because a
 * leader that saves late and waits for a follower's answer may have added a write without showing it.
 */
export function awaitWrites(run: RaftRun, ids: readonly ProcessId[]): void {
  for (const by of ids) {
    const write = run.history.sinceCrashOf(by).last('got Write', { by });
    const leftMs = write ? write.at + GRACE_MS - run.nowMs : 0;
    if (!write || leftMs <= 0) continue;
    const isHandled = () => !mayBeQueued(write, run.history);
    if (!isHandled()) run.until(isHandled, leftMs);
  }
}

function mayBeQueued(write: RaftFact<'got Write'>, history: RaftHistory): boolean {
  const { by, peer, id } = write;
  if (history.since(write).last('WriteReply', { by, peer, id })) return false;
  return history.state.leads[by] ? lacksLastWrite(history, by) : wasDeferred(write, history);
}
