import { plural } from '../text/plural.ts';
import { wrap } from '../text/wrap.ts';
import { isTimerList } from './timer-list.ts';
import { fitTurnList, hasTurnList } from './turn-list.ts';

/** The room for a story, in characters. */
export interface Room {
  readonly rows: number;
  readonly columns: number;
}

/** The code for below a story's sentence. It takes the place of what changed. */
export interface Code {
  /** The rows that it needs without values: for its first two calls, and then for less. */
  readonly bare: readonly number[];
  /** The rows that its first function needs with all values. */
  readonly annotated: number;
  /** Returns at most so many lines. */
  lines(rows: number): readonly string[];
}

/** An entry of the run with all its lines, or a line that counts entries which the story has left out. */
interface Row {
  readonly lines: string[];
  readonly leftOut: number | undefined;
}

/**
 * As much of a story as fits. The guarantee, the sentence and the row that breaks always stay, and the run then ends
 * at that row. Turns and timers matter more than that row. It works on the text, so a window
 * can be resized without another run.
 */
export function fitStory(story: string, room: Room, code?: Code): string[] {
  const [title = [], sentence = [], ...all] = story.split('\n\n').map((it) => it.split('\n'));
  const turns = hasTurnList(all[0]?.join('\n') ?? '') ? (all.shift() as string[]) : [];
  const timers = isTimerList(all[0] ?? []) ? (all.shift() as string[]) : [];
  const rest = all.filter((lines) => code === undefined || !tellsChanges(lines));
  const said = [widened(title, room.columns), widened(sentence, room.columns)];
  const top = [...said, turns, timers];
  const spare = (paragraphs: readonly (readonly string[])[]) =>
    room.rows - spaced(paragraphs).length;
  const whole = [...top, code?.lines(Infinity) ?? [], ...rest];
  if (spare(whole) >= 0) return spaced(whole);

  const hasRun = rest.at(-1)?.some((line) => BEGINS_ROW.test(line)) ?? false;
  const { head, rows } = runIn(hasRun ? (rest.pop() as string[]) : []);
  const told = rows.filter(({ leftOut }) => leftOut === undefined).toReversed();
  const chosen = new Set<Row | string[]>(told.slice(0, 1));
  let listed: readonly string[] = [];
  const paragraphs = () => [
    ...top,
    listed,
    ...rest.filter((each) => chosen.has(each)),
    hasRun ? [...head, ...linesOf(rows, chosen)] : [],
  ];
  const add = (part: Row | string[]): boolean => {
    chosen.add(part);
    return spare(paragraphs()) >= 0 || (chosen.delete(part), false);
  };
  const addEach = (parts: readonly (Row | string[])[]) => {
    for (const part of parts) if (!chosen.has(part)) add(part);
  };
  const addWhileTheyFit = (some: readonly Row[]) =>
    some.every((row) => chosen.has(row) || add(row));
  const addCode = (most: number) => {
    listed = [];
    listed = code?.lines(Math.min(most, spare(paragraphs()) - 1)) ?? [];
  };
  const marked = told.filter(({ lines: [first = ''] }) => MARKED.test(first));
  const lists = rest.filter(([first = '']) => SCHEDULE.test(first));
  const { bare = [], annotated = 0 } = code ?? {};
  // The room is given away in this order. A function that can't be whole anyway waits for the marked rows.
  addEach(rest.filter(([first = '']) => CHART.test(first)));
  addCode(bare.find((height) => height < spare(paragraphs())) ?? 0);
  addEach([...marked, ...told.slice(1, 2), ...lastRestarts(told)]);
  addEach(told.filter(({ lines }) => LOSES_DATA.test(lines.join())).slice(0, 1));
  addEach(rest.filter((paragraph) => !lists.includes(paragraph)));
  addCode(Math.max(annotated, MAX_CODE));
  addWhileTheyFit(told.slice(0, FIRST_ROWS));
  addEach(lists);
  addWhileTheyFit(told);
  if (spare(paragraphs()) >= 0) return spaced(paragraphs());
  if (turns.length === 0) return paragraphs().flat().slice(0, Math.max(0, room.rows));
  if (spare(top) >= 0) return spaced(top);
  const list = fitTurnList(turns, room.rows - said.flat().length - timers.length, room.columns);
  return [...said.flat(), ...list, ...timers].slice(0, Math.max(0, room.rows));
}

/** The number of events that led to a failure, but that its story has no room for. Turns tell all, as does one round of a cycle. */
export function eventsLeftOut(story: string): number {
  if (CYCLE.test(story) || hasTurnList(story)) return 0;
  return story.split('\n').reduce((sum, line) => sum + Number(COUNTS.exec(line)?.[1] ?? 0), 0);
}

/** Whether a paragraph says which fields have changed. A line break may fall in the middle of those words. */
function tellsChanges([first = '', second = '']: readonly string[]): boolean {
  return CHANGED.test(`${first} ${second.trimStart()}`);
}

/** The latest restart of each process, from rows that go back in time. */
function lastRestarts(rows: readonly Row[]): readonly Row[] {
  const who = ({ lines: [line = ''] }: Row) =>
    line.includes('┬') ? line.indexOf('┬') : / ms (\S+) restarts/.exec(line)?.[1];
  return rows.filter((row) => who(row) && rows.find((each) => who(each) === who(row)) === row);
}

function spaced(paragraphs: readonly (readonly string[])[]): string[] {
  return paragraphs.flatMap((lines) => (lines.length > 0 ? ['', ...lines] : [])).slice(1);
}

/** The names of the processes, and the rows up to the last marked one. */
function runIn(lines: readonly string[]): { head: readonly string[]; rows: readonly Row[] } {
  const head: string[] = [];
  const rows: Row[] = [];
  for (const line of lines) {
    const [, leftOut] = COUNTS.exec(line) ?? [];
    if (leftOut !== undefined) rows.push({ lines: [], leftOut: Number(leftOut) });
    else if (BEGINS_ROW.test(line)) rows.push({ lines: [line], leftOut: undefined });
    else if (!/^ +… /.test(line)) (rows.at(-1)?.lines ?? head).push(line);
  }
  const end = rows.findLastIndex(({ lines: [first = ''] }) => MARKED.test(first)) + 1;
  return { head, rows: end > 0 ? rows.slice(0, end) : rows };
}

/** The chosen rows, and a count for each gap. */
function linesOf(rows: readonly Row[], chosen: ReadonlySet<unknown>): readonly string[] {
  const lines: string[] = [];
  let gap = 0;
  for (const row of rows) {
    if (!chosen.has(row)) gap += row.leftOut ?? 1;
    else {
      const what = lines.length === 0 ? 'earlier event' : 'other event';
      lines.push(...(gap > 0 ? [`          … ${plural(gap, what)}`] : []), ...row.lines);
      gap = 0;
    }
  }
  return lines;
}

/** Text that was wrapped for 80 columns, wrapped for more. Lines that ended for another reason still end there. */
function widened(lines: readonly string[], columns: number): string[] {
  if (columns <= USUAL_COLUMNS) return [...lines];
  const whole: string[] = [];
  for (const [i, line] of lines.entries()) {
    const [word = ''] = line.trimStart().split(' ');
    const wasWrapped =
      i > 0 && (lines[i - 1] as string).trim().length + 1 + word.length > USUAL_COLUMNS - 3;
    if (wasWrapped && !/^ +(at \S.*:\d+$|Line \d+: )/.test(line))
      whole.push(`${whole.pop()} ${line.trim()}`);
    else whole.push(line);
  }
  return whole.flatMap((line) => {
    const indent = ' '.repeat(line.length - line.trimStart().length);
    return wrap(line.trimStart(), columns - 4).map((part, i) => (i === 0 ? indent : '   ') + part);
  });
}

// As the parts of a report write them.
const CHANGED = / this changed in | changed nothing in |\schanged\s+no\s+field\s/;
const CYCLE = /^ +From \d+ ms on, this repeated /m;
const SCHEDULE = /^ +Counterexample, /;
const CHART = /^ {3}\S.* [\d,]+ \|/;
const BEGINS_ROW = /^ {2}[ ✗] +\d+ {2}|^ {3}(Look here: at|At) \d+ ms (?!this changed)/;
const LOSES_DATA = / loses (unflushed|.* from its disk)/;
const MARKED = /^ {2}✗|^ {3}Look here:/;
const COUNTS = /^ +… (\d+) (?:earlier|other) events?$/;
/** So many rows of the run matter more than the list of faults. */
const FIRST_ROWS = 4;
/** In rows. Only the first function may take more, so that a high window shows more of the run. */
const MAX_CODE = 16;
const USUAL_COLUMNS = 80;
