import type { RunFailure } from '../../engine/guarantee/failure.ts';
import { addTo } from './exchanges.ts';
import type { Round } from './rounds.ts';
import type { Row } from './rows.ts';
import { countsOf, outlineOf, shapesOf } from './shapes.ts';

export type Violation = Pick<RunFailure, 'marks' | 'sentence'>;

/** A row that stays after folding. */
export interface Kept extends Row {
  /** The later rows that it stands for. */
  readonly repeats: Row[];
  /** One of `RANKS`. */
  readonly rank: number;
  /** How many rows of the run read like it, apart from numbers. */
  readonly frequency: number;
}

/** If room is short, the highest rank goes first. */
export const RANKS = {
  marked: 0,
  fault: 1,
  state: 2,
  mishap: 3,
  work: 4,
  context: 5,
  routine: 6,
} as const;

/**
 * Folds repeated rounds into the first of their kind, and ranks the rest. A round stays whole if any of its rows is
 * rare, or if a request got another answer than the time before. So a transaction that did work keeps its `begin`.
 */
export function foldRepeats(
  rows: readonly Row[],
  rounds: readonly Round[],
  { marks, sentence }: Violation,
): readonly Kept[] {
  const marked = rows.filter(
    ({ event, step }) => marks.includes(event.index) || marks.includes(step.index),
  );
  const markedSteps = new Set(marked.map(({ step }) => step));
  const clues = `${sentence} ${marked[0]?.text ?? ''}`;
  const byRound = new Map<Round | undefined, Compared[]>();
  for (const row of compare(rows, clues)) addTo(byRound, rounds[row.event.index], row);
  const isRoutine = (round?: Round) =>
    byRound.get(round)?.every(({ isCommon, kind }) => isCommon && !NEVER_ROUTINE.has(kind));
  const last = new Set(marks.flatMap((mark) => [rounds[mark], rounds[mark]?.parent]));

  const kept = new Map<number, Kept>();
  const firsts = new Map<string, Kept>();
  for (const [round, all] of byRound) {
    const isRepeat = isRoutine(round) && !last.has(round);
    const hasMore = all.some(({ kind }) => kind !== 'detail');
    const told = all.filter(
      (row) => !(hasMore && row.kind === 'detail' && row.isCommon) || markedSteps.has(row.step),
    );
    if (isRepeat && told.every(({ shape, isNews }) => firsts.has(shape) && !isNews)) {
      for (const row of told) firsts.get(row.shape)?.repeats.push(row);
      continue;
    }
    const changing = new Set(told.filter(({ kind }) => kind === 'state').map(({ step }) => step));
    // One rare row at the beginning, such as opening a connection, doesn't turn a poll into work.
    const isWork = told.some(
      (row, nth) =>
        (!row.isCommon && nth > 0) || row.isNews || WORK.has(row.kind) || markedSteps.has(row.step),
    );
    const rankOf = ({ kind, step, event, isCommon }: Compared) => {
      if (kind === 'detail' && !marks.includes(event.index))
        return isWork || !isCommon ? RANKS.context : RANKS.routine;
      if (markedSteps.has(step)) return RANKS.marked;
      if (kind === 'fault' || kind === 'clue') return RANKS.fault;
      if (changing.has(step) && !isRepeat) return RANKS.state;
      if (kind === 'mishap') return RANKS.mishap;
      if (isWork || (!isCommon && told.length === 1))
        return kind === 'call' ? RANKS.context : RANKS.work;
      return !isCommon || last.has(round) ? RANKS.context : RANKS.routine;
    };
    for (const row of told) {
      const first = { ...row, repeats: [], rank: rankOf(row) };
      kept.set(row.place, first);
      if (isRepeat) firsts.set(row.shape, first);
      if (row.kind !== 'fault') continue;
      // A count that ran across a crash or a pause would hide when the process was silent.
      for (const [shape, { who }] of firsts)
        if (who.split('→')[0] === row.who) firsts.delete(shape);
    }
  }
  return rows.flatMap((_, place) => kept.get(place) ?? []);
}

interface Compared extends Row {
  readonly place: number;
  readonly shape: string;
  readonly frequency: number;
  readonly isCommon: boolean;
  /** The last message like it had other values or another answer, and that seldom happens. */
  readonly isNews: boolean;
}

function compare(rows: readonly Row[], clues: string): readonly Compared[] {
  const texts = rows.map(({ who, text, answer = '' }) => `${who} ${text} ${answer}`);
  const shapes = shapesOf(texts, clues);
  const outlines = texts.map(outlineOf);
  const latest = new Map<string, string>();
  const turns = rows.map(({ who, text, kind }, place) => {
    const [topic, shape] = [who + outlineOf(text), shapes[place] as string];
    const before = latest.get(topic) ?? shape;
    latest.set(topic, shape);
    return before === shape || kind === 'detail' ? '' : before + shape;
  });
  const [ofShape, ofOutline, ofTurn] = [
    frequencies(shapes),
    frequencies(outlines),
    frequencies(turns),
  ];
  return rows.map((row, place) => ({
    ...row,
    place,
    shape: shapes[place] as string,
    frequency: ofOutline(place),
    isCommon: ofShape(place) >= MIN_REPEATS,
    isNews: turns[place] !== '' && ofTurn(place) < MIN_REPEATS,
  }));
}

function frequencies(texts: readonly string[]): (place: number) => number {
  const counts = countsOf(texts);
  return (place) => counts.get(texts[place] as string) as number;
}

const NEVER_ROUTINE = new Set<Row['kind']>(['fault', 'clue', 'call']);
const WORK = new Set<Row['kind']>([...NEVER_ROUTINE, 'mishap', 'state']);
/** What happens only twice is often the bug. */
const MIN_REPEATS = 3;
