// The CAP table of the test file has a row for each mode. Its first four columns are requests, such as `n1 reads`, while
// n1 is partitioned from n2 and n3. The last two are the verdicts of the report. Each cell says yes or no.
import { judgeRow, list, readSchedule, refuseCell, unexpected, violated } from '#harness';
import { came, named, operations } from '../../shared/client-operations.ts';
import type { Mode } from '../cap-lab.ts';
import { isLocal } from './cluster.ts';
import { historyIn } from './history.ts';
import type { PlayedRun } from './observations.ts';
import { playRequests, type TimedRequest, UNTIL_MS, USUAL_CUT } from './cut-runs.ts';
import { report } from './report.ts';
import type { Objection } from './wording.ts';

const REQUEST_COLUMNS = 4;
/** The time between two requests: more than an operation may take. */
const APART_MS = 250;

/** Plays a mode's row, in which n1 is cut off. The run has to keep the `invariant`, and to go as the row says. */
export function checkRowOf(
  mode: Mode,
  table: string,
  invariant: (played: PlayedRun) => true | Objection,
): void {
  const { columns, rows } = readSchedule(table);
  const asked = columns.slice(0, REQUEST_COLUMNS).map((column, i): TimedRequest => {
    const [node = '', verb] = column.split(' ');
    return {
      atMs: APART_MS * (i + 1),
      node,
      op: verb === 'reads' ? 'read' : 'write',
      value: i === 0 ? 'new' : 'newer',
    };
  });
  const row = rows.find(({ deed }) => deed === mode) ?? {
    deed: mode,
    answers: new Map<string, string>(),
  };
  const drawn = [...row.answers.values()];
  // The mode alone decides who gets an answer, and so whether the run is available.
  const isAnswered = asked.map(({ node, op }) => node !== 'n1' || isLocal(mode, op));
  for (const [i, is] of [...isAnswered, !isAnswered.includes(false)].entries()) {
    const right = is ? 'yes' : 'no';
    if (drawn[i] !== right)
      refuseCell(drawn[i] ?? '·', `In mode ${mode}, '${columns[i]}' has to be '${right}'.`);
  }
  // No slip: this line is for a table that somebody has changed, and ours is right.
  if (drawn.slice(REQUEST_COLUMNS).join() === 'yes,yes')
    refuseCell('yes', `In mode ${mode}, the run is available, so it can't be linearizable.`);
  const { trace, run } = playRequests(
    { mode, ...USUAL_CUT, cutAtMs: 0, healedAtMs: UNTIL_MS },
    asked,
  );
  const result = invariant({ trace, run });
  if (result !== true) {
    const [sentence, ...at] = result;
    violated(sentence, trace, ...at);
  }
  const { available, linearizable } = report(historyIn(trace), run);
  const all = operations(trace);
  const gotResponse = all.map(({ end }) => end?.how === 'responded');
  const cells = [...gotResponse, available, linearizable].map((is) => (is ? 'yes' : 'no'));
  // A node that refused a request, or owes a response, is only stuck. The guarantee `answers-again` reports that.
  if (all.length < asked.length || gotResponse.some((is, i) => !is && drawn[i] === 'yes')) return;
  if (cells.join() === drawn.join()) return;
  const what = `In mode ${mode}, while n1 was cut off, ${list(all.map((each) => `${named(each)} ${came(each)}`))}`;
  const so = `That run was${linearizable ? '' : "n't"} linearizable`;
  const fail = linearizable ? unexpected : violated;
  const sentence = `${what}. ${so}, but in this mode it should${linearizable ? "n't" : ''} be.`;
  judgeRow(table, row, () => fail(sentence, trace));
}
