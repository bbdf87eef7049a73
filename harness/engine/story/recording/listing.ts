import { plural } from '../../text/plural.ts';
import { shorten, wrapInto } from '../../text/wrap.ts';
import { fitStory, type Room } from '../fit.ts';
import { type AnnotatedLine, NOT_REACHED } from './annotated.ts';
import { hasComparisonWarning } from './comparison.ts';
import type { RecordedCall, Recording } from './recording.ts';

/** As much of a story as fits, with the suspects below its sentence. */
export function withSuspects(
  story: string,
  recording: Recording | undefined,
  room: Room,
): readonly string[] {
  const { suspects = [] } = recording ?? {};
  const [first] = suspects;
  if (first === undefined) return fitStory(story, room);
  const [, second] = suspects;
  const bare = bareHeight(first, room);
  const both = bare + (second ? packedHeight(second, room) : 0);
  return fitStory(story, room, {
    bare: otherBranchIn(suspects) ? [both, bare + 1, bare] : [both, bare],
    annotated: Math.max(both, callRows(first, { ...room, rows: Infinity }).length),
    lines: (rows) => listing(suspects, { ...room, rows }),
  });
}

/**
 * Calls with their lines and values. The first gets all the room that its code needs. Each other is whole, or left out.
 * Values that need rows of their own get what's left, because they don't help if the faulty function is missing.
 * The second call may as well have the bug, so without room it's at least named.
 */
export function listing(calls: readonly RecordedCall[], room: Room): readonly string[] {
  const [first, ...others] = calls;
  if (first === undefined) return [];
  let spare = room.rows - bareHeight(first, room);
  if (spare <= 0) return callRows(first, room);
  const [second] = others;
  const mention = second && packedHeight(second, room) > spare ? mentionOf(second, first) : [];
  spare -= mention.length;
  const heights = new Map([[first, bareHeight(first, room)]]);
  const grow = (call: RecordedCall, height: number) => {
    const more = height - (heights.get(call) ?? 0);
    if (more > spare) return;
    heights.set(call, height);
    spare -= more;
  };
  const addValues = (call: RecordedCall) => {
    const rows = (heights.get(call) ?? 0) + spare;
    if (rows >= bareHeight(call, room)) grow(call, callRows(call, { ...room, rows }).length);
  };
  for (const call of others.slice(0, BEFORE_VALUES)) grow(call, packedHeight(call, room));
  addValues(first);
  for (const call of others.slice(BEFORE_VALUES)) grow(call, packedHeight(call, room));
  for (const call of others) if (heights.has(call)) grow(call, bareHeight(call, room));
  for (const call of heights.keys()) addValues(call);
  const listed = [...heights].flatMap(([call, rows]) =>
    callRows(rows < bareHeight(call, room) ? packed(call, room) : call, { ...room, rows }),
  );
  return [...listed, ...mention.map((row) => shorten(row, room.columns - 1))];
}

/** A call in fewer rows: neighbouring statements that don't branch share a row, each with its number and without values. */
function packed(call: RecordedCall, { columns }: Room): RecordedCall {
  const lines: AnnotatedLine[] = [];
  for (const next of call.lines) {
    const last = lines.at(-1);
    const code = `${last?.code}   ${next.line} ${next.code.trimStart()}`;
    const both = last && mayShareRow(last, next) && { line: last.line, code, values: '' };
    if (both && codeRows(both, columns).length === 1) lines.splice(-1, 1, both);
    else lines.push(next);
  }
  return { ...call, lines };
}

function mayShareRow(a: AnnotatedLine, b: AnnotatedLine): boolean {
  const isPlain = ({ code, values }: AnnotatedLine) =>
    !/\b(if|else|for|while|switch|return)\b/.test(code) &&
    values !== NOT_REACHED &&
    !hasComparisonWarning(values);
  return isPlain(a) && isPlain(b) && a.code.search(/\S/) === b.code.search(/\S/);
}

function packedHeight(call: RecordedCall, room: Room): number {
  return bareHeight(packed(call, room), room);
}

/** The second call, if it ran other lines of the first one's function. */
function otherBranchIn([first, second]: readonly RecordedCall[]): RecordedCall | undefined {
  return first && second?.name === first.name && linesBeyond(second, first).length > 0
    ? second
    : undefined;
}

function linesBeyond({ lines }: RecordedCall, shown: RecordedCall): readonly number[] {
  return lines
    .map(({ line }) => line)
    .filter((line) => shown.lines.every((it) => it.line !== line));
}

/** The row that names a call for which there's no room. A call without lines of its own gets none. */
function mentionOf(call: RecordedCall, shown: RecordedCall): readonly string[] {
  const [from, ...rest] = linesBeyond(call, shown);
  if (from === undefined) return [];
  const span = rest.length > 0 ? `lines ${from} to ${rest.at(-1)}` : `line ${from}`;
  return [`   Also read ${span}: ${call.title}`];
}

/** The rows of a call's title and code, if only warnings stand below their line. */
function bareHeight({ lines }: RecordedCall, { columns }: Room): number {
  return 1 + lines.flatMap((line) => annotatedRows(line, columns, 'shortened')).length;
}

/** The first call, and the next ones as long as all of them fit whole. */
export function fitting(calls: readonly RecordedCall[], room: Room): readonly RecordedCall[] {
  const fits = listing(calls, { ...room, rows: Infinity }).length <= room.rows;
  return fits || calls.length <= 1 ? calls : fitting(calls.slice(0, -1), room);
}

/** One call. Without room, its values are shortened first, and then lines go. Both begin at the top. */
function callRows({ title, lines }: RecordedCall, { rows, columns }: Room): readonly string[] {
  const kept = lines.map((line) => annotatedRows(line, columns));
  const fits = () => kept.flat().length < rows;
  for (const [i, line] of lines.entries())
    if (!fits()) kept[i] = annotatedRows(line, columns, 'shortened');
  while (!fits() && kept.length > 0) kept.shift();
  const gone = lines.length - kept.length;
  if (!fits() || (gone > 0 && kept.length === 0)) return [];
  const lacks = gone > 0 ? `, ${plural(gone, 'earlier line')} not shown` : '';
  const end = lines.length > 0 ? `${lacks}:` : ', which is empty.';
  const head = shorten(`   ${title}`, columns - 1 - end.length) + end;
  return [head, ...kept.flat().map((row) => shorten(row, columns - 1))];
}

function codeRows({ line, code }: AnnotatedLine, columns: number): string[] {
  const indent = ' '.repeat(Math.min(code.search(/\S|$/), columns / 3));
  const width = Math.max(1, columns - GUTTER - 3 - indent.length);
  return wrapInto(code.trimStart(), width, MAX_STATEMENT).map((text, i) =>
    i === 0
      ? `${String(line).padStart(GUTTER - 2)}  ${indent}${text}`
      : `${' '.repeat(GUTTER)}${indent}  ${text}`,
  );
}

/** The values stand beside the code. `long` says what happens to those that don't fit there. */
function annotatedRows(
  line: AnnotatedLine,
  columns: number,
  long: 'below' | 'shortened' = 'below',
): readonly string[] {
  const { values } = line;
  const rows = codeRows(line, columns);
  if (values === '') return rows;
  const left = rows.pop()!;
  const right = `  // ${values}`;
  const at = Math.max(GUTTER, Math.min(Math.floor(columns / 2), columns - 1 - right.length));
  const below = wrapInto(values, Math.max(1, columns - at - 6), 3).map(
    (it) => `${' '.repeat(at)}  // ${it}`,
  );
  if (left.length + right.length < columns) return [...rows, left.padEnd(at) + right];
  if (long === 'below' || hasComparisonWarning(values)) return [...rows, left, ...below];
  return [...rows, left.length + '  // false…'.length < columns ? left + right : left];
}

/** So many other calls get their rows before the first call's long values do. */
const BEFORE_VALUES = 2;
/** In rows: enough for a message with ten fields. */
const MAX_STATEMENT = 4;
const GUTTER = 9;
