import type { RunFailure } from '../engine/guarantee/failure.ts';
import { changedFields } from '../engine/simulator/changes.ts';
import { messageOf } from '../engine/simulator/show.ts';
import type { Trace } from '../engine/simulator/trace.ts';
import { changed } from '../engine/story/changed.ts';
import { drawn } from '../engine/story/diagram.ts';
import { joined } from '../engine/story/label.ts';
import { notANumber } from '../engine/story/not-a-number.ts';
import { scheduleLines, type ScheduleList, wholeSentence } from '../engine/story/report.ts';
import { wrapInto } from '../engine/text/wrap.ts';
import { Exchanges } from './timeline/exchanges.ts';
import { Timeline } from './timeline/timeline.ts';

type Lines = readonly string[];

/** A failed run in at most `height` lines: what broke, the calls and faults, and what happened. */
export function storyOf(
  failure: RunFailure,
  schedule: readonly ScheduleList[],
  height: number,
): string {
  const { trace, how, where } = failure;
  const cause = trace && notANumber(trace);
  const sentence = cause ? `${cause} After that: ${failure.sentence}` : failure.sentence;
  const lines = paragraph([
    ...wrapInto(wholeSentence({ how, sentence }), TEXT_WIDTH, MAX_SENTENCE_LINES),
    ...(where === undefined ? [] : [`at ${where}`]),
  ]);
  lines.push(...paragraph(scheduleIn(schedule, height - lines.length - MIN_RUN_LINES)));
  try {
    if (trace?.events.some(({ kind }) => kind !== 'start'))
      lines.push(...runIn(trace, failure, height - lines.length));
  } catch (error) {
    // The verdict matters more than its picture.
    lines.push(...paragraph(wrapInto(`(No picture: ${messageOf(error)})`, TEXT_WIDTH, 2)));
  }
  return lines
    .map((line) => line.trimEnd())
    .join('\n')
    .trim();
}

/** As many calls and faults as fit, but a few in any case. */
function scheduleIn(schedule: readonly ScheduleList[], height: number): Lines {
  const needed = schedule.filter(({ after }) => after.length > 0);
  if (needed.length === 0) return [];
  let items = Math.max(height, MIN_ITEMS);
  while (items > MIN_ITEMS && scheduleLines(needed, WIDTH, items).length > height) items--;
  return scheduleLines(needed, WIDTH, items);
}

/** A diagram if that shows all of the run well, and otherwise a timeline. */
function runIn(trace: Trace, failure: RunFailure, height: number): Lines {
  const isStuck = failure.how === 'stuck';
  const marks = isStuck ? [] : failure.marks;
  const exchanges = new Exchanges(trace);
  const timeline = new Timeline(trace, exchanges, { ...failure, marks }, WIDTH);
  const state = paragraph(isStuck ? endState(trace) : changed(trace, marks, TEXT_WIDTH));
  const diagram =
    timeline.folded <= FEW_REPEATS && wholeDiagram(trace, exchanges, marks, height - state.length);
  if (diagram) return [...state, ...diagram];
  // A timeline has the changes in its rows.
  return isStuck && height > 2 * state.length
    ? [...state, ...timeline.lines(height - state.length)]
    : timeline.lines(height);
}

function endState({ fieldsRead = new Map() }: Trace): Lines {
  const fields = [...fieldsRead].map(([name, value]) => `${name} is ${joined(value)}`);
  return fields.length === 0 ? [] : wrapInto(`In the end, ${fields.join(', ')}.`, TEXT_WIDTH, 3);
}

/** Undefined if it would leave something out, or wrap many labels. */
function wholeDiagram(
  trace: Trace,
  exchanges: Exchanges,
  marks: readonly number[],
  height: number,
): Lines | undefined {
  const spent = trace.events.filter((event) => {
    const changes = trace.changes?.get(event.index);
    return exchanges.isSpent(event) && !(changes && changedFields(changes).length > 0);
  });
  const without = new Set(spent.map(({ index }) => index));
  const { head, rows, body } = drawn(trace, { marks, without, isWhole: true, height });
  const isWhole =
    body.length - rows.length <= MAX_WRAPPED_LINES && !body.some((line) => CUT.test(line));
  return isWhole ? [...head, ...body] : undefined;
}

function paragraph(lines: Lines): string[] {
  return lines.length === 0 ? [] : [...lines.map((line) => ` ${line}`), ''];
}

export const WIDTH = 80;
const TEXT_WIDTH = WIDTH - 3;
const MAX_SENTENCE_LINES = 6;
/** A long schedule leaves so many to the run, which has its calls and faults, too. */
const MIN_RUN_LINES = 22;
const MIN_ITEMS = 4;
const FEW_REPEATS = 4;
const MAX_WRAPPED_LINES = 1;
/** An ellipsis, except that of a shortened UUID. */
const CUT = /(?<!\b[\da-f]{4})…/;
