// What a story tells of a run, and what it folds away. A stuck run is cut to one round of its cycle (`focusOn`).
// Entries that can't have influenced the marks are only counted (`fold`). The rest is cut to the screen (`fit`).
// If an exercise chooses highlights, only those are told.
import type { ProcessId } from '../simulator/process.ts';
import type { Trace, TraceEvent } from '../simulator/trace.ts';
import { Causes } from './causes.ts';
import { culpritOf } from './culprit.ts';
import { type Cycle, cycleIn } from './cycle.ts';
import { highlightsIn } from './highlights.ts';
import { LIFE_AFTER } from './life.ts';
import { plural } from '../text/plural.ts';

/** What a story is about. */
export interface Focus {
  /** Indexes of the entries to mark. The story ends at the last of them. Without any, it tells the whole run. */
  readonly marks: readonly number[];
  /** With a cycle, only its last round is told. */
  readonly cycle?: Cycle;
  /** Indexes of entries that are neither told nor counted. */
  readonly without?: ReadonlySet<number>;
  /** Also tells the entries that can't have influenced the marks. */
  readonly isWhole?: boolean;
  /** Indexes of the only entries to tell, the most important first. */
  readonly highlights?: ReadonlySet<number> | undefined;
}

export interface Folded {
  /** The marked entries, and everything that could have influenced them, in order. */
  readonly involved: readonly TraceEvent[];
  /** Those of them that may get a row. There's no room for more, so nobody has to draw all of a long run. */
  readonly told: ReadonlySet<TraceEvent>;
  /** The indexes of the marked entries, their triggers and the restarts that matter. They go last. */
  readonly kept: ReadonlySet<number>;
  /** The number of involved entries that came too early to be told. */
  readonly earlier: number;
  /** The number of entries that aren't involved. */
  readonly aside: number;
  /** If highlights are told: their indexes, the most important first. */
  readonly ranking?: readonly number[];
}

/** An entry, as it's told. */
export interface Row {
  readonly index: number;
  readonly lines: readonly string[];
}

/** For a run without progress, the part that it repeats says most. */
export function focusOn(trace: Trace, marks: readonly number[], isStuck: boolean): Focus {
  const highlights = highlightsIn(trace, marks);
  if (highlights !== undefined) return { marks, highlights };
  if (!isStuck) return { marks };
  const shown = trace.events.filter((event) => isShown(event, trace));
  const cycle = cycleIn(shown, trace.timeAt(trace.length - 1));
  return cycle === undefined ? { marks } : { marks: [], cycle };
}

/** Chooses the entries for a story of at most `height` lines. */
export function fold(trace: Trace, focus: Focus, height: number): Folded {
  const { marks, cycle, without, highlights, isWhole = trace.isAllNeeded } = focus;
  const ends = marks.length > 0 ? [...marks, ...aftermath(trace, Math.max(...marks))] : [];
  const shown = trace.events
    .slice(0, ends.length > 0 ? Math.max(...ends) + 1 : trace.length)
    .filter(
      (event) =>
        marks.includes(event.index) || (isShown(event, trace) && !without?.has(event.index)),
    );
  if (highlights !== undefined) {
    const involved = withLives(
      shown,
      shown.filter(({ index }) => highlights.has(index)),
    );
    const told = new Set(involved.filter(({ index }) => highlights.has(index)));
    const aside = shown.length - told.size;
    return { involved, told, kept: highlights, earlier: 0, aside, ranking: [...highlights] };
  }
  const isAll = ends.length === 0 || isWhole;
  const past = isAll ? shown : withLives(shown, influencing(trace, shown, ends));
  const { from = 0, until = Infinity } = cycle ?? {};
  const involved = past.filter(({ index }) => index >= from && index < until);
  const triggers = marks.flatMap((mark) => trace.at(mark).cause ?? []);
  const kept = new Set([...marks, ...triggers, ...restartsBehind(trace, marks, involved)]);
  const told = new Set(
    involved.filter(({ index }, i) => i >= involved.length - height || kept.has(index)),
  );
  const earlier = past.filter(({ index }) => index < until).length - told.size;
  return { involved, told, kept, earlier, aside: shown.length - past.length };
}

/**
 * As many rows as there's room for: the most important highlights, or else the latest rows, and before them those to
 * keep. Lines that begin with `margin` say how many entries are missing.
 */
export function fit(
  rows: readonly Row[],
  { kept, earlier, aside, ranking }: Folded,
  room: number,
  margin = '',
): readonly string[] {
  if (ranking !== undefined) {
    const best = bestOf(rows, ranking, room - 1);
    const others = aside + rows.length - best.length;
    return [...best.flatMap(({ lines }) => lines), ...counted(margin, others, 'other event')];
  }
  const foot = counted(margin, aside, 'event', ' not involved');
  let excess = rows.reduce((sum, { lines }) => sum + lines.length, foot.length) - room;
  if (earlier > 0 || excess > 0) excess++;
  const dropped = new Set<Row>();
  const inTurn = rows.toSorted((a, b) => Number(kept.has(a.index)) - Number(kept.has(b.index)));
  for (const row of inTurn.slice(0, -1)) {
    if (excess <= 0) break;
    dropped.add(row);
    excess -= row.lines.length;
  }
  const late = rows.findLastIndex((row) => dropped.has(row)) + 1;
  const early = rows.slice(0, late).filter((row) => !dropped.has(row));
  return [
    ...early.flatMap(({ lines }) => lines),
    ...counted(margin, earlier + dropped.size, early.length > 0 ? 'other event' : 'earlier event'),
    ...rows.slice(late).flatMap(({ lines }) => lines),
    ...foot,
  ];
}

/** The most important rows that fit in so many lines, in their own order. */
function bestOf(rows: readonly Row[], ranking: readonly number[], room: number): readonly Row[] {
  let used = 0;
  return ranking
    .flatMap((index) => rows.find((row) => row.index === index) ?? [])
    .filter(({ lines }) => (used += lines.length) <= room)
    .toSorted((a, b) => a.index - b.index);
}

/** `… 2 events not involved`, or nothing if there are none. */
export function counted(margin: string, n: number, what: string, how = ''): readonly string[] {
  return n > 0 ? [`${margin}… ${plural(n, what)}${how}`] : [];
}

/** The processes of an entry: both ends of a message. */
export function endsOf(event: TraceEvent): readonly ProcessId[] {
  return 'from' in event ? [event.from, event.to] : [event.process];
}

/** The last restart of the process that's to blame, and of each marked one. It has forgotten something since. */
function restartsBehind(
  trace: Trace,
  marks: readonly number[],
  involved: readonly TraceEvent[],
): readonly number[] {
  const about = [culpritOf(trace, marks), ...marks.map((mark) => trace.at(mark))];
  return [...new Set(about.map((event) => event?.process))].flatMap(
    (id) =>
      involved.findLast(({ kind, process }) => kind === 'restart' && process === id)?.index ?? [],
  );
}

/**
 * The end of the story, after the last mark: the lines that its step printed. If its process never does anything
 * again, the story also tells what became of its last messages.
 */
function aftermath(trace: Trace, mark: number): readonly number[] {
  const { index, cause, process } = trace.at(mark);
  const later = trace.events.slice(mark + 1);
  const isSameStep = (event: TraceEvent) => [index, cause].includes(event.cause);
  const isOver = !later.some((event) => event.process === process && !isSameStep(event));
  const sent = trace.all('send').filter((event) => event.index === mark || isSameStep(event));
  const messages = new Set(isOver ? sent.map((event) => event.index) : []);
  return later
    .filter((event) =>
      event.kind === 'deliver' || event.kind === 'lose'
        ? messages.has(event.cause as number)
        : event.kind === 'log' && isSameStep(event),
    )
    .map((event) => event.index);
}

/** The entries in the past of `ends`. A message to a process that never replies counts: its silence may be the point. */
function influencing(
  trace: Trace,
  entries: readonly TraceEvent[],
  ends: readonly number[],
): readonly TraceEvent[] {
  const past = new Causes(trace.events, trace.processes).past(ends);
  const speakers = new Set(trace.all('send').map(({ process }) => process));
  return entries.filter(({ index, kind, cause, process }) => {
    const isSilent = kind === 'deliver' && !speakers.has(process);
    return past[isSilent ? (cause as number) : index] === 1;
  });
}

/** Adds the crashes and restarts of all processes that take part. Otherwise their lifelines would be wrong. */
function withLives(
  shown: readonly TraceEvent[],
  involved: readonly TraceEvent[],
): readonly TraceEvent[] {
  const here = new Set(involved.flatMap(endsOf));
  const chosen = new Set(involved);
  return shown.filter(
    (event) => chosen.has(event) || (event.kind in LIFE_AFTER && here.has(event.process)),
  );
}

function isShown(event: TraceEvent, trace: Trace): boolean {
  const after = trace.events[event.index + 1];
  // In the middle of a step, it matters how far the process got before it crashed.
  if (ON_DISK.has(event.kind) && after?.kind === 'crash' && after.at === event.at) return true;
  if (HIDDEN.has(event.kind) || isIdle(event, trace)) return false;
  if (event.kind !== 'step' || after?.kind !== 'note' || after.cause !== event.index) return true;
  // A call needs no row of its own if it begins with a note that has the same verb, or names the operation.
  const [called, noted] = [event.label, after.text].map((text) => text.split(/[ ,]/)[0]);
  return called !== noted && !('invoked' in Object(after.about));
}

/**
 * Whether a timer ran out only to be started again, until the next time. A process that looks at its clock every ms
 * would fill the diagram.
 */
function isIdle({ index, kind, process }: TraceEvent, { events }: Trace): boolean {
  if (kind !== 'timeout') return false;
  for (let i = index + 1; i < events.length; i++) {
    const next = events[i] as TraceEvent;
    if (next.process !== process || next.kind === 'timer-set') continue;
    return next.kind === 'timeout' && next.timer === (events[index] as typeof next).timer;
  }
  return false;
}

/** Entries without a line in the diagram. A message is drawn when it arrives, and a timer when it runs out. */
const HIDDEN = new Set<TraceEvent['kind']>([
  'start',
  'send',
  'duplicate',
  'timer-set',
  'timer-cancel',
  'write',
  'append',
  'flush',
]);
const ON_DISK = new Set<TraceEvent['kind']>(['write', 'append', 'flush']);
