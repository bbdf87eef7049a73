// What the rows of the game mean (`npm run catch 14`). Unlike those of verbs.ts, they predict what a client gets, and
// tell the player why a row can't happen. With a "question", a leader asks a server whether it still leads.
import { fails, impossible, list, type PlayedRow, type ProcessId, show, verbsFor } from '#harness';
import { willingVoters } from '../../shared/raft-log/elections.ts';
import { COLLECT_MS } from './conditions.ts';
import {
  applyAll,
  ARRIVALS,
  campaign,
  conditionsOf,
  COPIES,
  deliver,
  deliverAnswers,
  elect,
  others,
  reached,
  replicate,
  sendRequest,
  serverOf,
  tickUntil,
  write,
} from './exchange.ts';
import { lastOperation, type ReadFact, type ReadRun } from './state.ts';

const verb = verbsFor<ReadRun>({
  result: ['x', 'y', 'z', 'null'],
  outcome: /waits|gets (?:[xyz]|null)/,
});

const STORES = { cells: ['stores'] };

export const gameVerbs = [
  verb('{who} leads[ {when:at once|after 300 ms}]', { cells: ['votes'] }, (run, row) => {
    const { who } = row;
    const { members } = run.history;
    const voters = reached(row);
    if (serverOf(run, who).state === 'leader')
      impossible(`${who} believes that it still leads. Draw '${who} restarts' first`);
    const missing = Math.floor(members.length / 2) - voters.length;
    if (missing > 0)
      impossible(`${who} needs a majority. Choose 'votes' for ${missing} more of the servers`);
    const logs = Object.fromEntries(members.map((id) => [id, serverOf(run, id).log]));
    const id = voters.find((each) => !willingVoters(who, logs, voters).includes(each));
    if (id)
      impossible(`${id} has a newer log than ${who}. Choose another voter, or let ${id} lead`);
    // The candidate has campaigned in vain until it reached the newest term.
    const newest = Math.max(...members.map((each) => serverOf(run, each).currentTerm));
    while (serverOf(run, who).currentTerm < newest) campaign(run, who);
    elect(run, row, row.when === 'at once');
    run.settle();
  }),

  verb('{who} writes {value}', STORES, (run, row) => {
    requireLeader(run, row.who, reached(row));
    write(run, 'alice', row.value, row.who, reached(row));
    run.settle();
  }),

  verb('{who} replicates', STORES, (run, row) => {
    requireLeader(run, row.who, reached(row));
    if (row.answers.size === 0) impossible("it reaches nobody. Choose 'stores' for a server");
    replicate(run, row.who, reached(row));
    run.settle();
  }),

  // The server applies no entries until a row `applies`.
  verb('{who} lags', (run, row) => {
    if (conditionsOf(run).lagging.has(row.who))
      impossible(`${row.who} lags already. Draw '${row.who} applies' first`);
    conditionsOf(run).lagging.add(row.who);
  }),

  verb('{who} applies', (run, row) => {
    if (!conditionsOf(run).lagging.has(row.who))
      impossible(`${row.who} doesn't lag. Draw '${row.who} lags' first`);
    applyAll(run, row.who);
    run.settle();
  }),

  // A client reads at a leader, which may not write to its disk for that. The new questions overtake the old ones.
  verb(
    '{who} reads for {client:process}',
    { cells: [...ARRIVALS, 'late'], own: ['waits', 'gives {result}'] },
    (run, { who, client, answers }) => {
      const old = run.held();
      const hasValue = () => lastOperation(run.history.state, client)?.respondedAt !== undefined;
      requireLeader(run, who, []);
      conditionsOf(run).disksRest = true;
      sendRequest(run, client, who, (it) => it.reads(who));
      tickUntil(run, COLLECT_MS, () => hasValue() || run.held().length > old.length);
      conditionsOf(run).disksRest = false;
      for (const id of others(run, who)) deliverQuestions(run, who, id, answers.get(id), old);
      expectOutcome(run, client, (answers.get(who) ?? '').replace('gives', 'gets'));
    },
  ),

  // Predicts what has become of a client's last read.
  verb('{who} now {outcome}', (run, { who, outcome }) => expectOutcome(run, who, outcome)),

  // The answers arrive that were `late` in an earlier row.
  verb('{who} hears', { cells: ARRIVALS }, (run, row) => {
    takeFromLink(run, row, 'answer', "Choose 'late' for it in an earlier read");
    deliverAnswers(run, row);
    run.settle();
  }),

  // The questions arrive that didn't reach these servers in an earlier row.
  verb('{who} gets through', { cells: [...ARRIVALS, 'late'] }, (run, row) => {
    takeFromLink(run, row, 'question', 'Choose · for it in an earlier read');
    for (const [id, cell] of row.answers) deliverQuestions(run, row.who, id, cell);
  }),
];

function requireLeader(run: ReadRun, id: ProcessId, followers: readonly ProcessId[]): void {
  const { state, currentTerm } = serverOf(run, id);
  if (state !== 'leader')
    impossible(`${id} doesn't lead. Choose a server that does, or draw '${id} leads' first`);
  const ahead = followers.find((each) => serverOf(run, each).currentTerm > currentTerm);
  if (ahead) impossible(`${ahead} is in a later term than ${id}. Choose · in its column`);
}

/** A server gets all questions except the old ones, and answers as its cell says. */
function deliverQuestions(
  run: ReadRun,
  by: ProcessId,
  id: ProcessId,
  cell?: string,
  old?: readonly unknown[],
) {
  const { onTheWay } = conditionsOf(run);
  if (cell === undefined) return void onTheWay.add(`question ${by} ${id}`);
  const late = run.held(id, by);
  deliver(run, by, id, 1, old);
  if (cell === 'late') onTheWay.add(`answer ${by} ${id}`);
  else deliver(run, id, by, COPIES[cell], late);
  run.settle();
}

/** Ends the row as impossible unless earlier rows have left such a message on the way for each of its servers. */
function takeFromLink(
  run: ReadRun,
  row: PlayedRow,
  kind: 'question' | 'answer',
  advice: string,
): void {
  if (row.answers.size === 0) impossible(`no ${kind} arrives. Choose 'answers' for a server`);
  for (const id of reached(row)) {
    if (conditionsOf(run).onTheWay.delete(`${kind} ${row.who} ${id}`)) continue;
    const way = kind === 'answer' ? 'from' : 'to';
    impossible(`no ${kind} ${way} ${id} is on the way. ${advice} at ${row.who}`);
  }
}

/** Fails unless a client's last read `waits`, or `gets x`, as the player has predicted. */
function expectOutcome(run: ReadRun, who: ProcessId, outcome: string): void {
  const { invokedAt, respondedAt, result } =
    lastOperation(run.history.state, who) ??
    impossible(`${who} hasn't read yet. Draw 'reads for ${who}' first`);
  const news = run.history.since({ index: invokedAt });
  // Refusing is always safe. The client then goes its own way, and only the invariants apply.
  if (news.last('Refused', { peer: who })) return;
  if (outcome === (respondedAt ? `gets ${result}` : 'waits')) return;
  const read = news.last('Read', { by: who })!;
  const did = respondedAt
    ? `gave ${who} ${show(result)}. Between the read and that answer, it had`
    : `hasn't answered ${who}. Since the read began, it has`;
  const { log, commitIndex, lastApplied } = serverOf(run, read.peer);
  const entries = log.map(({ value }) => value ?? 'empty').join(', ');
  const state = `Its log is now [${entries}], with ${commitIndex} committed and ${lastApplied} applied.`;
  fails(
    run,
    read.peer,
    `${read.peer} ${did} heard ${describeAnswers(run, read, respondedAt)}. ${state}`,
  );
}

/** What a leader has heard since a read began: `a yes from s2 and a no from s3`. */
function describeAnswers({ history, trace }: ReadRun, read: ReadFact, until = Infinity): string {
  const won = history.state.elections.findLast(
    (it) => it.by === read.peer && it.index < read.index,
  )!;
  const causeOf = (index: number) => trace.at(index).cause ?? index;
  const counts = new Map<string, number>();
  for (const reply of history.since(read).all('got ConfirmReply', { by: read.peer })) {
    // Three causes back from the arrival of a reply: its sending, the arrival of the question, and the sending of that.
    const older = causeOf(causeOf(reply.cause)) < read.index ? ' to an older question' : '';
    const other = reply.term === won.term ? '' : ` (in term ${reply.term}, not ${won.term})`;
    const words = `a ${reply.yes ? 'yes' : 'no'} from ${reply.peer}${older}${other}`;
    if (reply.index < until) counts.set(words, (counts.get(words) ?? 0) + 1);
  }
  const all = [...counts].map(([words, n]) => (n > 1 ? `${words} (${n} times)` : words));
  return all.length === 0 ? 'no yes' : list(all);
}
