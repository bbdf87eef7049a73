import { plural } from '../../text/plural.ts';
import { shorten, wrapInto } from '../../text/wrap.ts';
import { fitStory, type Room } from '../fit.ts';
import type { AnnotatedLine } from './annotated.ts';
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
  const branch = otherBranchIn(suspects);
  const bare = bareHeight(first, room);
  const both = bare + (branch ? bareHeight(branch, room) : 0);
  return fitStory(story, room, {
    bare: branch ? [both, bare + 1, bare] : [bare],
    annotated: Math.max(both, callRows(first, { ...room, rows: Infinity }).length),
    lines: (rows) => listing(suspects, { ...room, rows }),
  });
}

/**
 * Calls with their lines and values. The first gets all the room that its code needs. Each other is whole, or left out.
 * Another branch of the first function may as well have the bug, so without room it's at least named.
 */
export function listing(calls: readonly RecordedCall[], room: Room): readonly string[] {
  const [first, ...others] = calls;
  if (first === undefined) return [];
  const spare = room.rows - bareHeight(first, room);
  if (spare <= 0) return callRows(first, room);
  const branch = otherBranchIn(calls);
  const reserved = branch ? bareHeight(branch, room) : 0;
  if (branch && reserved > spare)
    return [
      ...callRows(first, { ...room, rows: room.rows - 1 }),
      shorten(mentionOf(branch, first), room.columns - 1),
    ];
  const rows = [...callRows(first, { ...room, rows: room.rows - reserved })];
  for (const call of others) {
    const left = room.rows - rows.length;
    if (bareHeight(call, room) <= left) rows.push(...callRows(call, { ...room, rows: left }));
  }
  return rows;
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

function mentionOf(branch: RecordedCall, shown: RecordedCall): string {
  const [from, ...rest] = linesBeyond(branch, shown);
  const span = rest.length > 0 ? `lines ${from} to ${rest.at(-1)}` : `line ${from}`;
  return `   Also read ${span}: ${branch.title}`;
}

/** The rows of a call's title and code, if no values stand below their line. */
function bareHeight({ lines }: RecordedCall, { columns }: Room): number {
  return 1 + lines.flatMap((line) => codeRows(line, columns)).length;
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
  if (long === 'below') return [...rows, left, ...below];
  return [...rows, left.length + '  // yes…'.length < columns ? left + right : left];
}

/** In rows: enough for a message with ten fields. */
const MAX_STATEMENT = 4;
const GUTTER = 9;
