// The diff algorithm of `npm run diff`: it pairs the lines of an attempt ("theirs") with those of the solution
// ("ours"), ignoring renamed identifiers. Declarations are paired first, and then their lines are aligned by
// similarity. Lines are compared by their "shape", which is their tokens with each name that the author chose replaced
// by `@`. Lines of equal shape still differ if their names contradict the renaming that fits the whole file best.
import type { CodeToken } from '../../teaching/attempt/outline.ts';
import { bestPairing } from '../../teaching/attempt/pairing.ts';
import type { StepCode } from './step-code.ts';

export interface CodeLine {
  /** Its number in the joined text of the attempt's files. */
  readonly number: number;
  /** If it's in an imported file: that file's name, and its number there. */
  readonly imported?: { readonly name: string; readonly line: number };
  readonly text: string;
  readonly tokens: readonly CodeToken[];
  /** Whether this is the first line of a declaration. */
  readonly isFirst: boolean;
}

/** A line of theirs next to one of the solution. Either may be missing. */
export interface DiffRow {
  readonly theirs?: CodeLine | undefined;
  readonly ours?: CodeLine | undefined;
  /** Whether they differ in more than names and comments. */
  readonly differs: boolean;
}

/**
 * The rows of each step. Names don't count as long as each of theirs stands for one of ours throughout, so swapped
 * arguments and the wrong field are differences.
 */
export function diffSteps(theirs: StepCode, solution: StepCode): readonly (readonly DiffRow[])[] {
  const steps = theirs.steps.map((_, i) =>
    paired(declarationsOf(theirs, i), declarationsOf(solution, i)),
  );
  const given = theirs.given.flatMap(({ tokens }) => tokens.map(nameOf));
  const renamed = inferRenaming(
    steps.flat().filter(({ differs }) => !differs),
    given,
  );
  const isRenamed = (row: DiffRow) =>
    namesIn(row).every(([one, other]) => renamed.get(one) === other);
  return steps.map((rows) =>
    rows.map((row) => ({ ...row, differs: row.differs || !isRenamed(row) })),
  );
}

/** The same lines, with each side in the order of its file. Where the two orders cross, the fewest pairs are parted. */
export function inFileOrder(rows: readonly DiffRow[]): readonly DiffRow[] {
  const sortedBy = (side: 'theirs' | 'ours') =>
    rows.filter((row) => row[side]).toSorted((a, b) => a[side]!.number - b[side]!.number);
  const [left, right] = [sortedBy('theirs'), sortedBy('ours')];
  const pairs = bestPairing(left, right, (one, other) => (one === other ? 1 : -1));
  return compact(
    pairs.map(([one, other]) => ({
      theirs: one?.theirs,
      ours: other?.ours,
      differs: (one ?? other)?.differs === true,
    })),
  );
}

/** The lines to mark as different. A bare bracket only follows from another line, unless a moved bracket is the whole difference. */
export function markedLines(rows: readonly DiffRow[]): ReadonlySet<CodeLine> {
  const code = rows
    .flatMap(({ theirs, ours, differs }) => (differs ? [theirs, ours] : []))
    .flatMap((line) => (line?.tokens.length ? line : []));
  const telling = code.filter(({ tokens }) => tokens.some(({ text }) => /[^()[\]{},;]/.test(text)));
  return new Set(telling.length > 0 ? telling : code);
}

/** The lines of a declaration. */
interface Block {
  readonly name: string;
  readonly lines: readonly CodeLine[];
}

/** The declarations of a step, without blank lines. Those of several lines (functions) come before the fields. */
function declarationsOf({ files, lines, steps }: StepCode, step: number): readonly Block[] {
  const blocks = (steps[step] ?? []).map(({ name, firstLine, lastLine, tokens }) => {
    const byLine = new Map<number, CodeToken[]>(tokens.map(({ line }) => [line, []]));
    for (const token of tokens) byLine.get(token.line)?.push(token);
    const file = files.slice(1).findLast(({ linesAbove }) => linesAbove < firstLine);
    const all = lines.slice(firstLine - 1, lastLine).map((text, i) => {
      const number = firstLine + i;
      const place = file && { imported: { name: file.name, line: number - file.linesAbove } };
      return { number, ...place, text, tokens: byLine.get(number) ?? [], isFirst: i === 0 };
    });
    return { name, lines: all.filter(({ text }) => text.trim() !== '') };
  });
  return blocks.toSorted((a, b) => Number(b.lines.length > 1) - Number(a.lines.length > 1));
}

/** Puts each declaration next to the one with its name, or else with its shape. The others share the rows that remain. */
function paired(theirs: readonly Block[], ours: readonly Block[]): readonly DiffRow[] {
  const free = new Set(ours.filter((each) => !theirs.some(({ name }) => name === each.name)));
  const shape = ({ lines }: Block) => lines.map(shapeOf).join('\n').trim();
  const isRenamed = (one: Block, other: Block) => {
    const [left, right] = [one, other].map(({ lines }) => new Set(lines.map(shapeOf)));
    return one.lines.length > 2 && shareInCommon(left as Set<string>, right as Set<string>) > 0.5;
  };
  const rows = theirs.flatMap((block) => {
    const partner =
      ours.find(({ name }) => name === block.name) ??
      [...free].find((each) => shape(each) === shape(block)) ??
      [...free].find((each) => isRenamed(block, each));
    if (partner !== undefined) free.delete(partner);
    return aligned(block.lines, partner?.lines ?? []);
  });
  const last = rows.findLastIndex((row) => row.ours !== undefined && !row.theirs?.isFirst) + 1;
  // Our other helpers begin where the functions that both have end, so they stand next to theirs.
  const others = [...free].flatMap(({ lines }) => aligned([], lines));
  return compact(rows.toSpliced(last, 0, ...others));
}

/** Merges each run of unpaired lines into shared rows, so that the two sides stand next to each other. */
function compact(rows: readonly DiffRow[]): readonly DiffRow[] {
  const result: DiffRow[] = [];
  let [left, right]: [CodeLine[], CodeLine[]] = [[], []];
  for (const row of [...rows, undefined]) {
    if (row?.differs && !(row.theirs && row.ours)) {
      (row.theirs ? left : right).push((row.theirs ?? row.ours) as CodeLine);
      continue;
    }
    for (let i = 0; i < Math.max(left.length, right.length); i++)
      result.push({ theirs: left[i], ours: right[i], differs: true });
    [left, right] = [[], []];
    if (row !== undefined) result.push(row);
  }
  return result;
}

function aligned(theirs: readonly CodeLine[], ours: readonly CodeLine[]): readonly DiffRow[] {
  return bestPairing(theirs.map(profileOf), ours.map(profileOf), likeness).map(([one, other]) => ({
    theirs: one?.line,
    ours: other?.line,
    differs: shapeOf(one?.line) !== shapeOf(other?.line),
  }));
}

function profileOf(line: CodeLine) {
  const words = new Set(line.tokens.map(({ text }) => text));
  return { line, shape: shapeOf(line), words, isFirst: line.isFirst };
}

type Profile = ReturnType<typeof profileOf>;

/** The share of common words, and 1 more for the same shape. Negative for lines that don't belong side by side. */
function likeness(one: Profile | undefined, other: Profile | undefined): number {
  if (one === undefined || other === undefined || one.isFirst !== other.isFirst) return -1;
  const share = shareInCommon(one.words, other.words);
  if (one.shape === other.shape) return 1 + share;
  return share < LEAST_IN_COMMON ? -1 : share;
}

/** Dice's coefficient: from 0 for nothing in common to 1 for equal sets. */
export function shareInCommon(one: ReadonlySet<string>, other: ReadonlySet<string>): number {
  return (2 * [...one].filter((each) => other.has(each)).length) / (one.size + other.size || 1);
}

function shapeOf(line: CodeLine | undefined): string {
  return (line?.tokens ?? []).map(({ text, scope }) => (scope ? '@' : text)).join(' ');
}

/** For a row whose lines have the same shape: each name in their line, with the name at that position in ours. */
function namesIn({ theirs, ours }: DiffRow): readonly (readonly [string, string])[] {
  return (theirs?.tokens ?? []).flatMap((token, i) =>
    token.scope === undefined ? [] : [[nameOf(token), nameOf(ours?.tokens[i])] as const],
  );
}

function nameOf(token: CodeToken | undefined): string {
  return `${token?.scope} ${token?.text}`;
}

/**
 * Maps their names to ours, one to one. Names that the stub has `given` map to themselves, and among the others, the
 * pairs that occur most often in `rows` win.
 */
function inferRenaming(
  rows: readonly DiffRow[],
  given: readonly string[],
): ReadonlyMap<string, string> {
  const votes = new Map<string, { pair: readonly [string, string]; count: number }>();
  for (const pair of rows.flatMap(namesIn)) {
    const key = pair.join('\n');
    votes.set(key, { pair, count: (votes.get(key)?.count ?? 0) + 1 });
  }
  const renamed = new Map(given.map((name) => [name, name]));
  const taken = new Set(given);
  for (const { pair } of [...votes.values()].toSorted((a, b) => b.count - a.count)) {
    if (renamed.has(pair[0]) || taken.has(pair[1])) continue;
    renamed.set(...pair);
    taken.add(pair[1]);
  }
  return renamed;
}

/** Lines with a lower share of common tokens aren't paired. Brackets and `this` alone give about a third. */
const LEAST_IN_COMMON = 0.4;
