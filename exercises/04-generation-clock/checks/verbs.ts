// What the rows of a schedule mean, whether they're drawn, generated or played in the game.
// A campaign is one try of a coordinator to become leader. An attempt may number its generations otherwise than a table:
// `context.drawn` is east's generation in the table, `context.generation` its real one, and `context.step` the expected
// factor between them.
import {
  crashes,
  fails,
  impossible,
  LEAP_MS,
  type PlayedRow,
  type ProcessId,
  says,
  show,
  verbsFor,
} from '#harness';
import { crashesAtOnce } from '../../shared/crashes-at-once.ts';
import { findDeferredWork } from '../../shared/deferred-work.ts';
import { tells } from '../../shared/deliveries.ts';
import type { Message } from '../generation-clock.ts';
import { calls, labels } from './cluster.ts';
import { answersTo, rejectsHeardBy, highestReportedIn, isMajority, promisesFor } from './state.ts';
import { type GenerationRun, isStub } from './numbering.ts';

type Request = Extract<Message, { type: 'prepare' | 'accept' }>;

const verb = verbsFor<GenerationRun>();

/** With `late`, the answer stays on its way. A replica that `crashes` does so before its flush, and restarts. */
const PREPARE = { cells: ['promises', 'rejects', 'late', 'crashes'] };
const ACCEPT = { cells: ['accepts', 'rejects', 'late'] };

export const verbs = [
  // ── East is the attempt's coordinator ──────────────────────────────────────────────────────────

  // East begins a campaign, and no request arrives yet.
  verb('east runs', (run) => void run.call('east', 'runs', calls.runs).settle()),

  // East begins a campaign. The row has the generation that our solution takes.
  verb('{who} runs with {generation:number}', PREPARE, (run, row) => {
    const { who } = row;
    const { history, context } = run.call(who, 'runs', calls.runs).settle();
    const heard = Math.floor(highestReportedIn(rejectsHeardBy(who, history)) / context.step);
    context.drawn = Math.max(context.drawn, heard) + 1;
    if (!GAME_GENERATIONS.some(([least, most]) => context.drawn >= least && context.drawn <= most))
      impossible(
        `${who} would ask for generation ${context.drawn}, and the game doesn't have that number`,
      );
    expect(run, who, `runs with ${row.generation}`, `runs with ${context.drawn}`);
    context.generation = (
      history.last('prepare', { by: who }) ?? impossible(`${who} hasn't asked yet`)
    ).generation;
    context.hasOwnWay ||= context.generation !== context.drawn * context.step;
    playRoundTrip(run, row, { type: 'prepare', generation: context.generation });
  }),

  // The request of east's last campaign arrives, late or again.
  verb('{who} asks again', PREPARE, (run, row) => {
    const generation = run.context.generation || impossible(`${row.who} has to run first`);
    playRoundTrip(run, row, { type: 'prepare', generation });
  }),

  // A client gives east the value x, which only a leader hands out. A `?` allows both.
  verb('{who} writes {what:x|nothing|?}', ACCEPT, (run, row) => {
    const { who, what, answers } = row;
    const { history } = awaitReaction(run.call(who, labels.writes, calls.writes), who);
    const sent = history.since(history.last('call')).last('accept', { by: who });
    expect(run, who, `writes ${what}`, `writes ${sent ? show(sent.value) : 'nothing'}`);
    if (sent) playRoundTrip(run, row, { type: 'accept', generation: sent.generation, value: 'x' });
    else if (answers.size > 0) impossible('without a value, there is nothing to answer');
  }),

  // A replica's last `promise`, its last `reject` or its `oldest` answer arrives, late or again.
  verb('{who} hears', { cells: ['promise', 'reject', 'oldest'] }, (run, { who: peer, answers }) => {
    const lost = run.trace.all('lose').map(({ cause }) => cause);
    for (const [by, cell] of answers) {
      const said = run.trace
        .all('send')
        .filter(({ from, to, index }) => from === by && to === peer && !lost.includes(index));
      const isOldest = cell === 'oldest';
      const answer = isOldest
        ? said[0]
        : said.findLast(({ message }) => (message as Message).type === cell);
      run.arrive(
        answer ?? impossible(`${by} has sent ${peer} no ${isOldest ? 'answer' : cell} so far`),
      );
      awaitReaction(run, peer);
    }
  }),

  // ── Stub coordinators ──────────────────────────────────────────────────────────────────────────

  verb('{who} asks with {generation:number}', PREPARE, (run, row) =>
    playRoundTrip(run, row, { type: 'prepare', generation: row.generation * run.context.step }),
  ),

  // Without a generation, the stub writes in the last one that it won.
  verb('{who} writes {word:x|y|z|0}[ with {generation:number}]', ACCEPT, (run, row) => {
    const value = row.word === '0' ? 0 : run.values[row.word];
    const generation = row.generation ? row.generation * run.context.step : lastWon(run, row.who);
    playRoundTrip(run, row, { type: 'accept', generation, value });
  }),

  // ── Stub replicas ──────────────────────────────────────────────────────────────────────────────

  // `0 back` answers east's last campaign, and `1 back` the one before.
  verb('{who} promises {back:number} back', (run, row) => {
    const { generation, isTaken } = deliverOldPrepare(run, row);
    if (isTaken) impossible(`${row.who} had reported this generation, or a higher one`);
    tells(run, row.who, 'east', { type: 'promise', generation });
    awaitReaction(run, 'east');
  }),

  // The stub reports a promise that's so far above that campaign.
  verb('{who} rejects {back:number} back, ahead by {lead:number}', (run, row) => {
    const { generation, isTaken, reported } = deliverOldPrepare(run, row);
    const promised = isTaken ? reported : generation + row.lead;
    tells(run, row.who, 'east', { type: 'reject', generation, promised });
    awaitReaction(run, 'east');
  }),

  // ── Faults, besides those that every protocol has ──────────────────────────────────────────────

  // The process crashes after its next write or send, and its disk keeps everything.
  verb('{who} will crash', (run, { who }) =>
    crashes(run, who, { does: 'crashes', after: 1, loss: 'nothing' }),
  ),

  verb('{who} crashes in run()', (run, { who }) =>
    crashIn(run, who, () => run.call(who, 'runs', calls.runs)),
  ),

  verb('{who} pauses for an hour', (run, { who }) => {
    run.pause(who).runFor(LEAP_MS.hours).resume(who).settle();
  }),

  // No message arrives, and all timers run. The silence ends early for code that keeps a timer ticking.
  verb('silence {ms:number} ms', (run, { ms }) => {
    const most = run.trace.length + MAX_EVENTS_IN_SILENCE;
    run.until(() => run.trace.length > most, ms);
  }),
];

/** The request reaches each replica that has a cell, and its answer comes back, unless that's `late`. */
function playRoundTrip(run: GenerationRun, { who, answers }: PlayedRow, request: Request): void {
  const { type, generation } = request;
  if (isStub(run, who)) for (const id of answers.keys()) says(run, who, id, request);
  for (const [id, cell] of answers) {
    const sent = run.history.last(type, { ...request, by: who, peer: id });
    if (!sent) fails(run, who, `${who} didn't send ${show(request)} to ${id}.`);
    if (cell === 'crashes') crashIn(run, id, () => run.arrive(sent));
    else run.arrive(sent);
    const { history } = run.settle();
    const [answer] = answersTo(history.last(`got ${type}`, { by: id }) ?? sent, history);
    if (!answer || cell === 'late') continue;
    // Where ours rejects, a replica may repeat its promise to the same coordinator.
    const isRepeat =
      cell === 'rejects' &&
      answer.type === 'promise' &&
      history.all('promise', { by: id, peer: who, generation }).length > 1;
    if (isRepeat) run.context.hasOwnWay = true;
    if (isRepeat || cell === 'crashes') {
      run.lose(id, who, (message: unknown) => message === run.trace.dataAt(answer.index));
      continue;
    }
    expect(run, id, cell, CELLS[answer.type]);
    run.arrive(answer);
    awaitReaction(run, who);
  }
}

/** A coordinator that steps down sends nothing that a row could wait for, so the row waits for its short timers. */
function awaitReaction(run: GenerationRun, id: ProcessId): GenerationRun {
  run.settle().until(() => !findDeferredWork(run, id));
  return run.settle();
}

/** A process crashes after the first thing that it writes or sends, and restarts. */
function crashIn(run: GenerationRun, id: ProcessId, step: () => void): void {
  crashesAtOnce(run, id);
  step();
  run.settle().crash(id).restart(id).settle();
}

/** Delivers the request that a stub replica answers. Its generation `isTaken` if the stub had reported as much before. */
function deliverOldPrepare(run: GenerationRun, { who, back }: { who: ProcessId; back: number }) {
  const { campaigns } = run.history.state;
  const { generation = 0, index = 0 } = campaigns.at(-1 - back) ?? campaigns[0] ?? {};
  const request = run.history.last('prepare', { generation, peer: who });
  if (!request) impossible(`east hasn't asked ${who}`);
  if (!run.history.last('got prepare', { generation, by: who })) run.arrive(request);
  const rejects = run.history.all('reject', { by: who });
  const isTaken = rejects.some((each) => each.index < index && each.promised >= generation);
  return { generation, isTaken, reported: highestReportedIn(rejects) };
}

/** The highest generation for which a coordinator has promises from a majority. */
function lastWon({ history }: GenerationRun, by: ProcessId): number {
  const won = history
    .all('prepare', { by })
    .filter((each) => isMajority(promisesFor(each, history), history));
  if (won.length === 0) impossible(`${by} needs promises from a majority first`);
  return Math.max(...won.map(({ generation }) => generation));
}

/** Compares a table's words with what happened, unless the table no longer applies to this attempt. */
function expect(run: GenerationRun, id: ProcessId, drawn: string, observed: string): void {
  if (!run.fits(drawn, observed) && run.context.hasOwnWay) impossible(`${id} ${observed}`);
  run.expect(id, drawn, observed);
}

/** The cell for each type of answer. */
const CELLS = { promise: 'promises', accepted: 'accepts', reject: 'rejects' };
const MAX_EVENTS_IN_SILENCE = 1_000;
/** The ranges of generations that game.ts offers for east: from the start, and after a rival's 2000. */
const GAME_GENERATIONS = [
  [1, 15],
  [2001, 2005],
] as const;
