// The numbered list of turns in a failure report. Some runs are told in turns (one event at a server, and what follows
// from it), because their diagrams would be too long to follow.
import type { Trace } from '../simulator/trace.ts';
import { plural } from '../text/plural.ts';
import { oneLine, shorten, wrapInto } from '../text/wrap.ts';
import type { WindowSize } from './window-size.ts';

/** A turn, and its entries in the trace. `to` is the first one after them. */
export interface TurnSpan {
  readonly text: string;
  /** The text with the notes that it leaves out, if there are any. */
  readonly fullText?: string | undefined;
  readonly from: number;
  readonly to: number;
  /** Whether the failure's sentence is about one of its entries. */
  readonly isMarked: boolean;
}

/** A run's turns, each with its range of trace entries. Empty unless the run is told in turns. */
export function turnsIn(trace: Trace, marks: readonly number[]): readonly TurnSpan[] {
  const { turns = [] } = trace;
  return turns.map(({ from, text, fullText }, i) => {
    const to = turns[i + 1]?.from ?? trace.length;
    const isMarked = marks.some((mark) => mark >= from && mark < to);
    return {
      text: oneLine(text),
      ...(fullText && { fullText: oneLine(fullText) }),
      from,
      to,
      isMarked,
    };
  });
}

/** The part of a story that lists all turns. */
export interface TurnList {
  readonly turns: readonly Pick<TurnSpan, 'text' | 'fullText' | 'isMarked'>[];
  /** Their number before shrinking. */
  readonly before: number;
}

/**
 * Writes the list. If it doesn't fit, long turns are cut to one line, the marked ones last, and only then are turns left out.
 * Turns get their full text as long as that adds no more than `noteHeight` lines in all.
 */
export function turnLines(
  { turns, before }: TurnList,
  { rows, columns }: WindowSize,
  noteHeight = 0,
): readonly string[] {
  const shrunk = before > turns.length ? `shrunk to ${turns.length} of` : 'in';
  const said = `Counterexample, ${shrunk} ${plural(Math.max(before, turns.length), 'turn')}:`;
  const title = wrapInto(said, columns - 3, MAX_LINES).map((line) => `   ${line}`);
  const numberOf = (nth: number) =>
    `   ${turns[nth]?.isMarked ? '✗' : ' '}${String(nth + 1).padStart(2)}. `;
  const linesOf = (text: string, nth: number, most: number) =>
    wrapInto(text, columns - HANGING.length, most).map(
      (line, i) => (i === 0 ? numberOf(nth) : HANGING) + line,
    );
  const items = turns.map(({ text }, nth) => linesOf(text, nth, MAX_LINES));
  const fullHeight = Math.min(rows - title.length, items.flat().length + noteHeight);
  for (const [nth, { fullText }] of turns.entries()) {
    const full = fullText && linesOf(fullText, nth, Infinity);
    if (full && items.with(nth, full).flat().length <= fullHeight) items[nth] = full;
  }
  const fits = () => title.length + items.flat().length <= rows;
  for (const isSpared of [false, true])
    for (const [nth, { text, isMarked }] of turns.entries())
      if (isMarked === isSpared && !fits())
        items[nth] = [shorten(numberOf(nth) + text, columns - 1)];
  if (fits()) return [...title, ...items.flat()];
  const kept = items.slice(0, Math.max(0, rows - title.length - 1)).flat();
  return [...title, ...kept, `${HANGING}… and ${plural(turns.length - kept.length, 'more turn')}`];
}

const HANGING = ' '.repeat(8);
/** For one turn. Its text has the processes' notes, which may be of any length. */
const MAX_LINES = 5;
