// Compares a table's cells with what the servers have done about the current transaction, `run.context.tx`. Where a
// function takes `after`, those words name the row in its sentence. `since` is where the row begins in the trace.
import { ANY, fails, hangs, type ProcessId, stuck } from '#harness';
import { agency } from './cluster.ts';
import { neverFinished } from './liveness.ts';
import { allActions, type CommitRun, earlier } from './state.ts';

/** Gives a server a moment, because code may flush in batches. If `complaint` still returns words then, it's stuck. */
function expectSoon(
  run: CommitRun,
  id: ProcessId,
  complaint: () => string | undefined,
  column?: string,
): void {
  if (!run.until(() => complaint() === undefined)) hangs(run, id, `${id} ${complaint()}.`, column);
}

/** A participant has to send the coordinator the cell's vote, `yes` or `no`, in this row. */
export function expectVote(run: CommitRun, id: ProcessId, cell: string, since: number): void {
  const { tx } = run.context;
  expectSoon(
    run,
    id,
    () => {
      const votes = run.history.all('vote', { by: id, tx });
      const sent = votes.find(({ index }) => index >= since);
      if (!sent)
        return `didn't answer ${votes.length > 0 ? 'a repeated' : 'the'} prepare for ${tx}`;
      if (sent.peer !== agency)
        return `sent its vote on ${tx} to ${sent.peer}, and not to ${agency}`;
      if (run.fits(cell, sent.vote)) return undefined;
      return `voted ${sent.vote} on ${tx}, although it ${cell === 'no' ? 'was full' : 'had room'}`;
    },
    id,
  );
}

export function hasFinished({ history, context }: CommitRun, id: ProcessId): boolean {
  return earlier(history.state, context.tx, 'finishes').some(({ by }) => by === id);
}

/** A participant that `finishes` has to have called `finish`, and one that `blocks` must not have. */
export function expectFinish(run: CommitRun, id: ProcessId, cell: string, after: string): void {
  const { tx } = run.context;
  if (cell === 'blocks' && hasFinished(run, id))
    fails(run, id, `${id} finished ${tx} while ${agency} was down.`, id);
  if (cell !== 'finishes' || run.until(() => hasFinished(run, id))) return;
  const yes = run.history.state[tx]?.find(({ by, what }) => by === id && what === 'yes');
  if (!yes) hangs(run, id, `${id} didn't call finish for ${tx} ${after}.`, id);
  const [sentence, ...marks] = neverFinished(run.trace, allActions(run.history), yes);
  stuck(sentence, run.trace, ...marks);
}

/** A participant that the coordinator hasn't asked to prepare, if there is one. */
export function findUnasked({ history, context }: CommitRun): ProcessId | undefined {
  return history.members.find((peer) => !history.last('prepare', { tx: context.tx, peer }));
}

/** The coordinator has to ask each participant to prepare. */
export function expectPrepares(run: CommitRun): void {
  const { tx } = run.context;
  expectSoon(run, agency, () => {
    const missed = findUnasked(run);
    return missed && `began ${tx}, but sent ${missed} no prepare`;
  });
}

/** A coordinator that `waits` hasn't decided. One that `commits` or `aborts` has told each participant that's waiting. */
export function expectDecision(run: CommitRun, cell: string, after: string): void {
  const { tx } = run.context;
  if (cell === 'waits' && run.history.last('decision', { tx }))
    fails(
      run,
      agency,
      `${agency} gave up on ${tx} too early: ${after}, it could still commit.`,
      agency,
    );
  if (cell === 'waits' || cell === ANY) return;
  const outcome = outcomeIn(cell);
  expectSoon(run, agency, () => {
    const decisions = run.history.all('decision', { tx });
    const inquiries = run.history.all('inquiry', { tx });
    if (decisions.length === 0 && inquiries[0])
      return `never answered ${inquiries[0].by}'s inquiry about ${tx}`;
    if (
      decisions.length === 0 &&
      outcome === 'abort' &&
      !run.history.last('vote', { tx, vote: 'no' })
    )
      return `was still waiting for votes on ${tx}, more than a second after it had begun`;
    if (decisions.length === 0) return `hadn't decided to ${outcome} ${tx} ${after}`;
    if (decisions.some((each) => each.outcome !== outcome))
      return `didn't decide to ${outcome} ${tx} ${after}`;
    const waiting = [...run.history.all('vote', { tx, vote: 'yes' }), ...inquiries];
    const untold = waiting.find(({ by }) => !decisions.some(({ peer }) => peer === by));
    return untold && `decided to ${outcome} ${tx}, but didn't tell ${untold.by}, which is waiting`;
  });
}

/** The coordinator has to answer an inquiry in this row, even if it has told the asker before. */
export function expectAnswer(run: CommitRun, asker: ProcessId, cell: string, since: number): void {
  const { tx } = run.context;
  expectSoon(run, agency, () => {
    const decisions = run.history.all('decision', { tx });
    if (cell !== ANY && decisions.some(({ outcome }) => outcome !== outcomeIn(cell)))
      return `didn't decide to ${outcomeIn(cell)} ${tx} after '${asker} asks about ${tx}'`;
    const isAnswered = decisions.some(({ peer, index }) => peer === asker && index >= since);
    return isAnswered ? undefined : `didn't answer ${asker}'s inquiry about ${tx}`;
  });
}

const outcomeIn = (cell: string) => (cell === 'commits' ? 'commit' : 'abort');
