// The brief's rules whose violation isn't unsafe, and the checks of progress. A server owes nothing while the schedule
// holds its messages, so verbs call the `expect…` functions when something is due. A "partner" is a server that
// somebody else has written.
import { type ProcessId, violated } from '#harness';
import { allowedMs, ANSWER_MS, COLLECT_MS, dueMs, isQuick, TICK_MS } from './conditions.ts';
import { tickUntil } from './exchange.ts';
import type { ReadFact, ReadRule, ReadRun } from './state.ts';
import { describeConditions, failUnservedRead } from './stuck-reads.ts';

/** After the row `disks rest`, no server touches its disk. */
export const noDiskWrites: ReadRule = (fact, { members, state }) => {
  if (!state.conditions.disksRest || !members.includes(fact.by)) return;
  const did = (what: string) =>
    [`${fact.by} ${what} its disk, although clients were only reading.`] as const;
  if (fact.type === 'flush') return did('flushed');
  if (fact.type !== 'write' && fact.type !== 'append') return;
  return did(fact.key === 'log' ? 'added an entry to the log on' : `wrote '${fact.key}' to`);
};

/** Under load, a leader soon asks about a read. If anything is slow or lost, it may be waiting for that. */
export const collectsBriefly: ReadRule = (fact, { state: { silence, conditions } }) => {
  if (fact !== silence?.until) return;
  if (!isQuick(conditions) || conditions.trouble || conditions.isAfterLoss) return;
  const ms = fact.at - silence.from.at;
  if (ms <= COLLECT_MS + TICK_MS) return;
  const sentence = `${fact.by} sent nothing for ${ms} ms after a read arrived, but may only collect reads for ${COLLECT_MS} ms.`;
  return [`${sentence} ${describeConditions(conditions)}`.trim(), silence.from];
};

/** Each read of a load gets its value by its deadline. @throws Broken */
export function expectValues(
  run: ReadRun,
  leader: ProcessId,
  followers: readonly ProcessId[],
): void {
  const { conditions } = run.history.state;
  for (;;) {
    const [read] = run.runFor(TICK_MS).history.state.conditions.open.values();
    if (!read) return;
    if (run.nowMs <= dueMs(conditions, read.atMs)) continue;
    const since = run.trace.events.findIndex(({ at }) => at >= read.atMs);
    const withinMs = allowedMs(conditions, read.atMs);
    failUnservedRead(
      run,
      { ...read, since, leader, followers, withinMs },
      describeConditions(conditions),
    );
  }
}

/** A follower says yes to each of its leader's last questions. An older one gets no answer, or a no. @throws Broken */
export function expectReplies(run: ReadRun, id: ProcessId): void {
  const last = run.history.last('Confirm', { peer: id })!;
  const questions = run.history.all('Confirm', { cause: last.cause });
  const soFar = () => run.history.since(last).all('ConfirmReply', { by: id });
  tickUntil(run, ANSWER_MS, () => soFar().length >= questions.length);
  const replies = soFar();
  const { term, index: electedAt } = run.history.state.elections.at(-1)!;
  const fail = (sentence: string, ...facts: (ReadFact | undefined)[]) =>
    violated(sentence, run.trace, ...facts.map((fact) => fact && run.trace.at(fact.index)));

  if (last.term < term) {
    for (const reply of replies) {
      const oldTerm = `${id} is in term ${term}, but answered ${last.by} with term ${reply.term}. An answer has the term of its sender, so a partner learns that it has been replaced.`;
      const oldYes = `${id} is in term ${reply.term}, but said yes to ${last.by}'s question of term ${last.term}. A partner may use the same round in its next term, and count this yes there.`;
      if (electedAt < last.index && reply.term !== term) fail(oldTerm, last, reply);
      if (reply.yes && reply.term !== last.term) fail(oldYes, last, reply);
    }
    return;
  }
  for (const [nth, question] of questions.entries()) {
    const fitting = replies.filter(({ round }) => round === question.round);
    if (fitting.some(({ yes }) => yes)) continue;
    const own = replies.length === questions.length ? replies[nth] : fitting[0];
    const did = own
      ? `said ${own.yes ? 'yes' : 'no'} to round ${own.round}`
      : 'ignored the question';
    const sentence = `${last.by} leads and asked about round ${question.round}, but ${id} ${did}. A partner may choose any rounds and repeat them, and needs a yes with the round of each question.`;
    fail(sentence, question, own);
  }
}
