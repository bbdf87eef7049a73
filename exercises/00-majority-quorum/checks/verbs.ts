// What the rows of a table mean, in the examples and in the game. anna and ben are coordinators. A replica's cell is
// the answer that it sends, and anna's cell is the outcome that she notes in that row.
import {
  ANY,
  fails,
  impossible,
  type PlayedRow,
  type ProcessId,
  type Run,
  says,
  verbsFor,
} from '#harness';
import { answerTimeoutMs, type Message } from '../majority-quorum.ts';
import { askingCall } from './cluster.ts';
import { checkListUnchanged } from './rules.ts';
import { outcomesOf, stepsOf } from './state.ts';

/** The array of replicas that a coordinator was `lent`, and what the array had at first. */
interface Request {
  readonly lent: ProcessId[];
  readonly asked: readonly ProcessId[];
}

/** The context of a run: the request of each coordinator that has asked. */
export const noRequests = () => new Map<ProcessId, Request>();
type QuorumRun = Run<Message, unknown, Map<ProcessId, Request>>;

const verb = verbsFor<QuorumRun>({ replicas: /r\d+(?:, r\d+)*/ });
const VOTES = ['yes', 'no'];
const OUTCOME = { anna: ['reached', 'failed', 'timed out'] };

export const verbs = [
  // Without names, a coordinator asks all replicas that have a column.
  verb(
    '{who:anna|ben} asks[ {replicas}]',
    { cells: VOTES, in: OUTCOME },
    (run, { who, replicas, answers }) => {
      const asked = replicas?.split(', ') ?? run.history.members;
      ask(run, who, { lent: [...asked], asked });
      expectOutcome(run, who, answers.get('anna'), () => sendAnswers(run, who, answers));
    },
  ),

  // ben gets the very array that anna's collector has.
  verb("ben asks anna's list", (run) =>
    ask(run, 'ben', run.context.get('anna') ?? impossible('anna has to ask first')),
  ),

  verb('anna hears', { cells: VOTES, in: OUTCOME }, (run, { answers }) =>
    expectOutcome(run, 'anna', answers.get('anna'), () => sendAnswers(run, 'anna', answers)),
  ),

  // A replica without a column answers anna.
  verb('{who} says {vote:yes|no}', { in: OUTCOME }, (run, { who, vote, answers }) =>
    expectOutcome(run, 'anna', answers.get('anna'), () =>
      sendAnswers(run, 'anna', new Map([[who, vote]])),
    ),
  ),

  // The replicas answer ben. He has no column, so the row's words have his outcome.
  verb(
    'ben notes {outcome:nothing|reached|failed}',
    { cells: VOTES, in: { anna: [] } },
    (run, { outcome, answers }) =>
      expectOutcome(run, 'ben', outcome === 'nothing' ? undefined : outcome, () =>
        sendAnswers(run, 'ben', answers),
      ),
  ),

  // The time for answers runs out.
  verb('anna waits', { in: OUTCOME }, (run, { answers }) =>
    expectOutcome(run, 'anna', answers.get('anna'), () => run.runFor(answerTimeoutMs)),
  ),
];

/** A coordinator begins its request, and the question reaches the replicas. */
function ask(run: QuorumRun, id: ProcessId, { lent, asked }: Request): void {
  if (run.context.has(id)) impossible(`${id} has asked already, and only asks once`);
  checkListUnchanged(lent, asked);
  run.context.set(id, { lent, asked });
  run.call(id, ...askingCall(lent, lent));
  run.until(() => run.trace.all('send').some(({ from }) => from === id));
  run.runFor(Number(run.latencyMs));
}

/** The replicas' answers reach a coordinator, from left to right. */
function sendAnswers(run: QuorumRun, to: ProcessId, answers: PlayedRow['answers']): void {
  for (const [from, answer] of answers) {
    if (from === 'anna') continue;
    says(run, from, to, { type: 'answer', answer });
    run.runFor(Number(run.latencyMs)).settle();
  }
}

/** Checks that a coordinator notes the `drawn` outcome during `act`, or none if none is drawn. */
function expectOutcome(
  run: QuorumRun,
  id: ProcessId,
  drawn: string | undefined,
  act: () => void,
): void {
  if (!run.context.has(id)) impossible(`${id} has to ask first`);
  const [earlierOutcome] = outcomesOf(run.trace, id);
  act();
  if (drawn !== undefined && drawn !== ANY) run.until(() => outcomesOf(run.trace, id).length > 0);
  const steps = stepsOf(run.settle().trace, id);
  const { n, yes, no, noted } = steps.find((step) => step.noted) ?? steps.at(-1)!;
  if (drawn === ANY || drawn === (earlierOutcome ? undefined : noted)) return;
  // The attempt keeps the invariant, so it's the table that's wrong.
  const why = earlierOutcome
    ? `nothing. The request already had its outcome: “${earlierOutcome.text}”`
    : `${noted ? `“${noted}”` : 'nothing'}. ${yes} of ${n} replicas had said yes, and ${no} no`;
  fails(run, id, `In this row, ${id} noted ${why}.`, id);
}
