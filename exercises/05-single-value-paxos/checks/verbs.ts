// What the rows of a schedule mean, whether they're drawn, generated or played in the game.
// In a fact, `by` is the process that acts, and `peer` the other end of its message. 'prepare' is a message that it sent,
// and 'got prepare' one that it received. `impossible` says that a row can't happen, while `fails` and `hangs` blame the
// attempt.
import {
  ANY,
  fails,
  hangs,
  impossible,
  same,
  says,
  show,
  simulate,
  verbsFor,
  waitUntil,
} from '#harness';
import type { Fact, PlayedRow, ProcessId } from '#harness';
import { type Ballot, lowest, type Message, nextBallot } from '../single-value-paxos.ts';
import {
  cluster,
  lastBallot,
  LUNCHES,
  PATIENCE_MS,
  ProposerBeforeRetries,
  proposers,
  rankedProposers,
  request,
} from './cluster.ts';
import {
  awaitFirstBallot,
  awaitNextBallot,
  awaitRequest,
  hasAsked,
  hasClient,
  QUIET_MS,
  watchAfterLearning,
} from './next-ballot.ts';
import { isUnprepared } from './obligations.ts';
import {
  attemptsOf,
  highest,
  isMajority,
  learnedIn,
  learnedNoteOf,
  peersOf,
  reportIn,
  type PaxosRun,
} from './state.ts';
import { acceptorsLearn, leftTheTable } from './other-designs.ts';
import { failGaveUp, ballotName } from './wording.ts';

type Phase = 'prepare' | 'accept';

const VALUE_WORDS = [...LUNCHES, 'x', 'y', 'z'];

const verb = verbsFor<PaxosRun>({
  proposer: proposers,
  value: VALUE_WORDS,
  // A `?` stands for whatever the proposer chooses. The invariants judge that choice.
  outcome: [...VALUE_WORDS, 'nothing', '?'],
});

/** `accepts late`: the answer stays on its way. */
export const LATE = ' late';
const PHASE_1 = { cells: ['promises', 'reports {value}', 'refuses', ANY + LATE] };
const PHASE_2 = { cells: ['accepts', `accepts${LATE}`, 'refuses', ANY + LATE] };

export const verbs = [
  // A stub proposer asks a1 in that round. p1 and p2 take turns, unless the row names one.
  verb('[{who:proposer} ]prepare {round:number}', PHASE_1, (run, row) =>
    askAsStub(run, row, 'prepare'),
  ),
  verb('[{who:proposer} ]accept {round:number} {value}', PHASE_2, (run, row) =>
    askAsStub(run, row, 'accept'),
  ),

  // A stub proposer gets promises for a ballot that's so far above all others.
  verb(
    '{who:proposer} overtakes {rounds:number} rounds',
    { cells: [ANY] },
    (run, { who, rounds, answers }) => {
      const top = highest(run.history.all('prepare'))?.ballot ?? lowest;
      const ballot = roundsAbove(top, rounds, who);
      for (const id of answers.keys()) {
        says(run, who, id, { type: 'prepare', ballot });
        run.arrive(run.history.last('prepare', { by: who })!);
      }
    },
  ),

  // A client asks the proposer for a value.
  verb('{who:proposer} wants {value}', (run, { who, value }) => {
    if (hasClient(run, who)) impossible(`${who} has a client`);
    requestValue(run, who, value);
  }),

  // The proposer begins its next ballot. If it has no client, one asks for this value.
  verb('{who:proposer} begins {value}', (run, { who, value }) => {
    if (!run.isUp(who)) impossible(`${who} is down`);
    if (!hasClient(run, who)) return requestValue(run, who, value);
    if (learnedNoteOf(who, run.history)) return void run.until(() => false, QUIET_MS, who);
    const news = run.history.since({ index: run.trace.length - 1 });
    if (awaitNextBallot(run, who)) return;
    // If it also stops without any answers, the cause isn't in this schedule, and the guarantee `alone` reports it.
    const attempts = attemptsOf(who, run.history).length + 1;
    if (stopsInSilence(attempts, hasAsked(who, news) ? 'ballots' : 'requests')) run.crash(who);
    else failGaveUp(run.trace, run.history, who);
  }),

  // The proposer's wait is up. Most begin their next ballot then, but some ask again in their old one.
  verb('{who:proposer} times out', (run, { who }) => {
    if (!hasClient(run, who) || learnedNoteOf(who, run.history)) impossible(`${who} isn't waiting`);
    awaitRequest(run, who, PATIENCE_MS);
  }),

  verb('{who:proposer} prepares', PHASE_1, deliverPrepare),

  // The proposer gives up its ballot, and prepares a new one.
  verb('{who:proposer} tries again', PHASE_1, (run, row) => {
    const { who } = row;
    if (!run.history.last('call', { by: who })) impossible(`${who} has to prepare first`);
    if (!hasClient(run, who)) impossible(`${who} has no client any more`);
    if (learnedNoteOf(who, run.history)) impossible(`${who} has learned the value, so it's done`);
    if (!awaitNextBallot(run, who)) failGaveUp(run.trace, run.history, who);
    // A proposer that has talked with the acceptors on the way may have heard that a value is chosen.
    return !learnedNoteOf(who, run.history) && deliverPrepare(run, row);
  }),

  // A proposer may send its accept only to those that promised. If the row needs another acceptor, the table ends.
  verb('{who:proposer} proposes {outcome}', PHASE_2, (run, row) => {
    const { who: by, outcome } = row;
    const { ballot } = lastPrepare(run, by);
    // Until an acceptor hears of its new ballot, the row is about the proposal that's still on its way.
    const isCurrent =
      outcome === 'nothing' || run.history.last('got prepare', { peer: by, ballot });
    const find = () => run.history.last('accept', isCurrent ? { by, ballot } : { by });
    const sent = outcome in run.values ? run.until(find) : find();
    expect(run, by, `proposes ${outcome}`, `proposes ${sent ? show(sent.value) : 'nothing'}`);
    if (!sent && row.answers.size > 0) impossible('without a proposal, there is nothing to answer');
    return !sent || playRoundTrip(run, row, 'accept', sent.ballot);
  }),

  // From each acceptor, the oldest answer that fits its cell arrives.
  verb(
    '{who:proposer} hears again',
    { cells: ['promises', 'reports {value}', 'accepts'] },
    (run, { who: peer, answers }) => {
      for (const [by, cell] of answers) {
        const past = run.history.all(cell === 'accepts' ? 'accepted' : 'promise', { by, peer });
        const answer = past.find((each) => run.fits(cell, asCell(each)));
        if (answer) run.arrive(answer);
        else if (!acceptorsLearn(run)) impossible(`${by} has never sent ${peer} such an answer`);
      }
    },
  ),

  // The proposer has learned this by now. If that's a value, it starts no more ballots.
  verb('{who:proposer} learns {outcome}', (run, { who, outcome }) => {
    const note = learnedNoteOf(who, run.history);
    const hasAllArrived = run.held().length === 0;
    if (acceptorsLearn(run) && !hasAllArrived) return;
    if (!note && outcome !== 'nothing' && hasAllArrived) {
      const why = run.history.last('got accepted', { by: who })
        ? ''
        : " No acceptor told it what's accepted.";
      hangs(
        run,
        who,
        `${who} hasn't learned a value, although every message had arrived by ${run.nowMs} ms.${why}`,
      );
    }
    expect(run, who, `learns ${outcome}`, `learns ${note ? show(learnedIn(note)) : 'nothing'}`);
    if (note) watchAfterLearning(run, who);
  }),
];

/** Plays phase 1 of a proposer's current ballot. If it never had a client, p1 gets one that wants x, p2 y and p3 z. */
function deliverPrepare(run: PaxosRun, row: PlayedRow): boolean {
  const { who } = row;
  if (!run.history.last('call', { by: who }))
    requestValue(run, who, 'xyz'.charAt(rankedProposers().indexOf(who)));
  const last = lastPrepare(run, who);
  const { ballot } = last;
  // A proposer may ask some acceptors first, and the others if those stay silent, unless it has its majority already.
  const hasMajority = isMajority(
    peersOf(run.history.all('got promise', { by: who, ballot })).length,
    run.history,
  );
  const hasAskedAll = () =>
    [...row.answers.keys()].every((peer) => run.history.last('prepare', { by: who, peer, ballot }));
  const hasLeft = () => !hasClient(run, who) || !same(lastPrepare(run, who).ballot, ballot);
  if (!hasMajority) run.until(() => hasAskedAll() || hasLeft(), PATIENCE_MS, who);
  if (playRoundTrip(run, row, 'prepare', ballot)) return true;
  if (hasMajority || run.history.since(last).last('crash', { by: who })) return false;
  const sentence = `${who} started ballot ${ballotName(ballot)} without asking every acceptor for a promise.`;
  fails(run, who, `${sentence} Any of them may be down.`);
}

/** The request reaches each acceptor that has a cell, and then their answers come back. False if one wasn't sent. */
function playRoundTrip(
  run: PaxosRun,
  { who, answers }: PlayedRow,
  type: Phase,
  ballot: Ballot,
): boolean {
  const replies: Fact<Message>[] = [];
  for (const [by, cell] of answers) {
    const sent = run.until(() => run.history.last(type, { by: who, peer: by, ballot }));
    if (!sent) return false;
    if (!cell.startsWith(ANY) && run.history.last(`got ${type}`, { cause: sent.index })) {
      const how =
        type === 'accept'
          ? `To repeat it, choose '${ANY}'`
          : `To ask in a new ballot, add the row '${who} tries again'`;
      impossible(`${by} has already got this request. ${how}`);
    }
    const sinceArrival = run.arrive(sent);
    const yes = run.until(() =>
      type === 'prepare'
        ? sinceArrival.last('promise', { by, ballot, peer: who })
        : sinceArrival.last('accepted', { by, ballot }),
    );
    const unanswered =
      !yes && !sinceArrival.last('crash', { by }) && sinceArrival.last(`got ${type}`, { by });
    // An acceptor that only accepts what it has promised can't follow a table in which it misses the prepare.
    if (unanswered && cell.startsWith('accepts') && isUnprepared(unanswered, run.history)) {
      run.settle();
      return false;
    }
    expect(run, by, cell.replace(LATE, ''), asCell(yes));
    if (!cell.endsWith(LATE)) replies.push(...sinceArrival.all(yes?.type ?? 'other', { by }));
  }
  for (const reply of replies) if (reply.peer !== reply.by) run.arrive(reply);
  return true;
}

/** An acceptor's answer in the words of a table. */
function asCell(answer: Fact<Message> | undefined): string {
  if (answer?.type !== 'promise') return answer ? 'accepts' : 'refuses';
  return reportIn(answer) ? `reports ${show(answer.accepted?.value)}` : 'promises';
}

function askAsStub(
  run: PaxosRun,
  row: PlayedRow & { round: number; value?: string },
  type: Phase,
): boolean {
  const { round, value: letter } = row;
  const who = row.who || (round % 2 === 1 ? 'p1' : 'p2');
  const ballot = roundsAbove(lowest, round, who);
  says(run, who, 'a1', letter ? { type, ballot, value: run.values[letter] } : { type, ballot });
  return playRoundTrip(run, { ...row, who }, type, ballot);
}

function roundsAbove(ballot: Ballot, rounds: number, who: ProcessId): Ballot {
  let above = ballot;
  for (let round = 0; round < rounds; round++) above = nextBallot(above, who);
  return above;
}

function requestValue(run: PaxosRun, who: ProcessId, letter: string): void {
  const { label, act } = request(run.values[letter] ?? null);
  run.call(who, label, act);
  if (!awaitFirstBallot(run, who)) failGaveUp(run.trace, run.history, who);
}

/** Whether a proposer that hears nothing stops before it has begun so many ballots, or sent so many requests. */
function stopsInSilence(count: number, of: 'ballots' | 'requests'): boolean {
  const { label, act } = request('x');
  const world = simulate({
    ...cluster(3, { proposerKind: ProposerBeforeRetries }),
    maxEvents: 1_000 * LONGEST_OUTAGE,
  })
    .hold()
    .call('p1', label, act);
  const latest = () =>
    of === 'ballots' ? lastBallot(world, 'p1') : world.trace.all('send').at(-1)?.index;
  let last: ReturnType<typeof latest>;
  for (let made = 0; made < Math.min(count, LONGEST_OUTAGE); made++) {
    if (!waitUntil(world, () => !same(latest(), last), PATIENCE_MS)) return true;
    last = latest();
  }
  return false;
}

/** Compares a table's words with what happened, unless the table no longer applies to this design. */
function expect(run: PaxosRun, id: ProcessId, drawn: string, observed: string): void {
  if (!run.fits(drawn, observed) && leftTheTable(run)) impossible('a proposer is in a later round');
  run.expect(id, drawn, observed);
}

const lastPrepare = ({ history }: PaxosRun, by: ProcessId) =>
  history.last('prepare', { by }) ?? impossible(`${by} has to prepare first`);

/** The longest outage in the guarantee `alone`, in ballots. */
const LONGEST_OUTAGE = 120;
