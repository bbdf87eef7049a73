// Recognizes right Raft servers that behave unlike our solution, for which the tables are drawn. For such a server, a
// row that can't happen just ends its table, and the game's predictions don't count. The invariants still apply.
import { FIRST_TERM } from './cluster.ts';
import { others } from './exchange.ts';
import { lastIndexIn, noted, type RaftRun, resigns } from './state.ts';

export const deviatesFromTables = (run: RaftRun) =>
  hasNoOps(run) || hasResigned(run) || sendsOtherThanSaved(run) || commitsWhatAllConfirmed(run);

/** A new leader has added an empty entry. */
export const hasNoOps = ({ history }: RaftRun) =>
  Object.values(history.state.logs).some((log) =>
    log.some(({ term, command }) => term > FIRST_TERM && command === ''),
  );

/** A leader has stepped down without hearing of a later term. */
export const hasResigned = ({ history }: RaftRun) =>
  history.all('timer-set').some((fact) => resigns(fact, history.stateBefore(fact)));

/** A leader has sent less than its whole log, or more than it had saved. */
const sendsOtherThanSaved = ({ history }: RaftRun) =>
  history
    .all('AppendEntries')
    // A message that a row has forced with a call, such as `offers entry`, isn't the attempt's choice.
    .filter((request) => !history.causeOf(request, 'call'))
    .some((it) => lastIndexIn(it) !== history.stateBefore(it).logs[it.by]!.length);

/** A leader has committed up to an old term's entry. That's safe once all servers have confirmed it. */
function commitsWhatAllConfirmed(run: RaftRun): boolean {
  const { history } = run;
  return history.all('note').some((note) => {
    const { by, cause } = note;
    const { applies = 0, entry } = noted(note);
    const term = history.stateBefore(note).leads[by]!;
    // Only the last entry that a handler applies counts, and only if it is from an earlier term than the one its server
    // leads.
    if (!entry || entry.term >= term || history.last('note', { cause }) !== note) return false;
    const yeses = history.all('got AppendEntriesReply', { by, term, success: true });
    return others(run, by).every((id) =>
      yeses.some(({ peer, matchIndex }) => peer === id && matchIndex >= applies),
    );
  });
}
