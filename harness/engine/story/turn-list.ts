import type { Trace } from '../simulator/trace.ts';
import { plural } from '../text/plural.ts';
import { oneLine, shorten, wrapInto } from '../text/wrap.ts';

/** A turn, and its entries in the trace. `to` is the first one after them. */
export interface TurnSpan {
  readonly text: string;
  readonly from: number;
  readonly to: number;
  /** Whether the failure's sentence is about one of its entries. */
  readonly isMarked: boolean;
}

/** None unless the run is told in turns. */
export function turnsIn(trace: Trace, marks: readonly number[]): readonly TurnSpan[] {
  const { turns = [] } = trace;
  return turns.map(({ from, text }, i) => {
    const to = turns[i + 1]?.from ?? trace.length;
    const isMarked = marks.some((mark) => mark >= from && mark < to);
    return { text: oneLine(text), from, to, isMarked };
  });
}

/** The paragraph of a story that lists all turns. `before` is their number before shrinking. */
export function turnList(turns: readonly TurnSpan[], before: number, width: number): string[] {
  const shrunk = before > turns.length ? `shrunk to ${turns.length} of` : 'in';
  const title = `Counterexample, ${shrunk} ${plural(Math.max(before, turns.length), 'turn')}:`;
  return [
    ...wrapInto(title, width - 3, MAX_LINES).map((line) => `   ${line}`),
    ...turns.flatMap(({ text, isMarked }, nth) => {
      const number = `   ${isMarked ? '✗' : ' '}${String(nth + 1).padStart(2)}. `;
      return wrapInto(text, width - HANGING.length, MAX_LINES).map(
        (line, i) => (i === 0 ? number : HANGING) + line,
      );
    }),
  ];
}

/** Whether a story, or a paragraph of it, has that list. */
export function hasTurnList(text: string): boolean {
  return /^ {3}Counterexample,[\w\s]+turns?:\n {3}[ ✗] 1\. /m.test(text);
}

/** That list in so many rows. Long turns are cut to one line first, from the top, and only then are turns left out. */
export function fitTurnList(lines: readonly string[], rows: number, columns: number): string[] {
  const items = lines.join('\n').split(/\n(?= {3}[ ✗] ?\d+\. )/);
  const all = () => items.join('\n').split('\n');
  for (const [i, item] of items.entries())
    if (all().length > rows) items[i] = shorten(item.replaceAll(/\n +/g, ' '), columns - 1);
  if (all().length <= rows) return all();
  const kept = items.slice(0, Math.max(1, rows - 1));
  return [...kept, `${HANGING}… and ${plural(items.length - kept.length, 'more turn')}`];
}

const HANGING = ' '.repeat(8);
/** For one turn. Its text has the attempt's notes, which may be of any length. */
const MAX_LINES = 5;
