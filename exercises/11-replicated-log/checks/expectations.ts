// Compares what a row of a table expects (a log, applied commands, a client's reply) with what the servers have done.
// Each `expect…` fails the test with a sentence if they differ. A log like `1a 2b` has the command a from term 1, and b
// from term 2.
import {
  ANY,
  fails,
  GRACE_MS,
  hangs,
  impossible,
  type PlayedRow,
  type ProcessId,
  unexpected,
} from '#harness';
import { patienceMs } from '../replicated-log.ts';
import { logOf } from './cluster.ts';
import { deviatesFromTables, hasNoOps, hasResigned } from './deviations.ts';
import { isCopyOrOvertaken, type RaftRun, sharedPrefixLength, withoutNoOps } from './state.ts';
import { showCommand, showLog, whyUninformed } from './wording.ts';

/** The command for a word of a row, without its quotes. A row such as `x is 0` puts another command behind a letter. */
export const commandOf = ({ values }: RaftRun, word: string) =>
  String(values[word] ?? word.replaceAll("'", ''));

/** If a server's cell is a log, its disk has that log, apart from empty entries. */
export function expectLog(run: RaftRun, id: ProcessId, { who: sender, answers }: PlayedRow): void {
  const cell = answers.get(id) ?? ANY;
  if (!/^\d/.test(cell)) return;
  const { logs } = run.history.state;
  const expected = logOf(cell).map(({ term, command }) => ({
    term,
    command: commandOf(run, command),
  }));
  const actual = withoutNoOps(logs[id]!);
  if (
    sharedPrefixLength(actual, expected) === Math.max(actual.length, expected.length) ||
    hasResigned(run)
  )
    return;
  // If the leader itself lacks the expected entries, the failure is about its log, and not the follower's.
  const blamed =
    sharedPrefixLength(withoutNoOps(logs[sender]!), expected) < expected.length &&
    run.history.state.leads[sender]
      ? sender
      : id;
  fails(
    run,
    blamed,
    `${blamed}'s log should be ${showLog(expected)} by now, but it's ${showLog(logs[blamed])}.`,
  );
}

/**
 * A server has applied the commands in its cell. With an empty entry, a leader may commit more than that. Whether it
 * may commit further entries of old terms is left to `leaderCompleteness` and `countsOnlyOwnTerm`, which can say
 * what's wrong with that.
 */
export function expectApplied(run: RaftRun, id: ProcessId, cell: string): void {
  const expected = cell === 'nothing' ? [] : cell.split(' ').map((word) => commandOf(run, word));
  const appliedSoFar = () => {
    const { committed, applied } = run.history.state;
    return withoutNoOps(committed.slice(0, applied[id])).map(({ command }) => command);
  };
  run.until(() => appliedSoFar().length >= expected.length);
  const { committed, maxTerms } = run.history.state;
  const actual = appliedSoFar();
  const hasAll = expected.every((command, i) => command === actual[i]);
  const areOld = committed.every(({ term }) => term < maxTerms[id]!);
  if (
    (hasAll && (actual.length === expected.length || areOld || hasNoOps(run))) ||
    hasResigned(run)
  )
    return;
  const [did, should] = [actual, expected].map(
    (all) => all.map(showCommand).join(' ') || 'nothing',
  );
  const sentence = `${id} applied ${did}, but it should have applied ${should} by now.`;
  if (actual.length >= expected.length) fails(run, id, sentence);
  const leader = run.history.last('got AppendEntries', { by: id, term: maxTerms[id]! })?.peer;
  hangs(run, id, sentence + (leader ? whyUninformed(leader, run.history) : ''));
}

/** A server's cell says what was `observed`, unless the attempt deviates in an allowed way. `did` words the failure. */
export function expectPrediction(
  run: RaftRun,
  id: ProcessId,
  cells: PlayedRow['answers'],
  observed: string,
  did: string,
): void {
  const cell = cells.get(id) ?? ANY;
  if (cell !== ANY && cell !== observed && !deviatesFromTables(run))
    fails(run, id, `${id} ${did}.`);
}

/** The writes that a leader has got in its current term. */
export function writesInTerm({ history }: RaftRun, by: ProcessId) {
  const term = history.state.leads[by];
  return history
    .all('got Write', { by })
    .filter((it) => history.stateBefore(it).leads[by] === term);
}

/** The entries of a leader's term are its clients' writes, in order, and at most one empty one. */
export function expectWrites(run: RaftRun, who: ProcessId, follower = who): void {
  const { logs, leads } = run.history.state;
  const added = logs[follower]!.filter(({ term }) => term === leads[who]);
  const actual = withoutNoOps(added);
  const what = `${who} leads term ${leads[who]}, and has added ${showLog(added)} to its log`;
  const writes = writesInTerm(run, who);
  // How many entries the writes so far may account for. The copy of a write may have one, or not.
  let counts = [0];
  for (const write of writes) {
    const { peer, id, command, index } = write;
    const taken = counts
      .filter((count) => actual[count]?.command === command)
      .map((count) => count + 1);
    counts = isCopyOrOvertaken(write, run.history) ? [...new Set([...counts, ...taken])] : taken;
    if (counts.length > 0) continue;
    const other = writes.find((each) => each.id === id && each.peer !== peer);
    const hint = other ? ` ${other.peer} has a write with the same number.` : '';
    const lost = `${peer}'s write number ${id}, ${showCommand(command)}, isn't in its place`;
    unexpected(`${what}. But ${lost}.${hint}`, run.trace, run.trace.at(index));
  }
  if (counts.includes(actual.length) && added.length <= actual.length + 1) return;
  fails(run, who, `${what}. That's more than its clients' writes and one empty entry.`);
}

/** A client's last write has got this reply: `done`, `unknown`, or `ask s1` from a server that doesn't lead. */
export function expectReply(run: RaftRun, who: ProcessId, expected: string): void {
  if (hasResigned(run)) impossible('a leader has stepped down');
  const { id, peer, command, at } = run.history.last('Write', { by: who })!;
  const findReply = () => run.history.last('WriteReply', { peer: who, id });
  // The rows since the write may have waited so long for slow servers that its client has been told not to wait.
  if (expected === 'done' && (findReply()?.at ?? 0) - at >= patienceMs) return;
  if (expected === 'unknown') run.runFor(2 * patienceMs).settle();
  // How soon a leader applies a write is a rule of its own, so a late 'done' passes here.
  const { outcome, leaderId } =
    run.until(findReply, expected === 'done' ? patienceMs : GRACE_MS) ?? {};
  const heard = outcome === 'not leader' ? `ask ${leaderId ?? 'nobody'}` : outcome;
  const asked = `${who} asked ${peer} to write ${showCommand(command)}, and heard ${heard ? `'${heard}'` : 'nothing'}`;
  if (heard !== expected) fails(run, peer, `${asked}. She should have heard '${expected}'.`);
}
