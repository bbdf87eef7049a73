// Words all refusals of an attempt as one message, so that a save doesn't bring just the next one. Those with the same
// reason are told together, and the whole fits a screen of 80 by 24.
import { MAX_LIST_HEIGHT, proseWidth, WIDTH } from '../../engine/counterexample/render.ts';
import { MAX_SENTENCE } from '../../engine/counterexample/report.ts';
import { shorten, wrap } from '../../engine/text/wrap.ts';
import { cannotLoad } from './load-exports.ts';
import { type FileRefusal, HOST_LACKS, WAITS } from './refusals.ts';
import { fileNameOf, place } from './syntax.ts';

/** The refusals in one file. `code` is the text that their offsets refer to. */
export interface RefusedFile {
  readonly path: string;
  readonly code: string;
  readonly refusals: readonly FileRefusal[];
}

interface PlacedRefusal extends FileRefusal, Pick<RefusedFile, 'path' | 'code'> {
  readonly line: number;
}

/** The error for at least one refusal. Its place is that of the first. */
export function refusalError(files: readonly RefusedFile[]): Error {
  const paths = [
    ...new Set(files.filter(({ refusals }) => refusals.length > 0).map(({ path }) => path)),
  ];
  const all = files
    .flatMap(addLines)
    .toSorted((a, b) => paths.indexOf(a.path) - paths.indexOf(b.path) || a.line - b.line);
  const { path, code, offset, what, why } = all[0]!;
  const subject = paths.length > 1 ? 'Your answer' : fileNameOf(path);
  const sentence =
    all.length === 1 ? `${subject} ${what}${why}` : fitList(subject, all, paths.length > 1);
  const isHostsFault = all.every((each) => each.why === HOST_LACKS);
  return cannotLoad(sentence, place(path, code, offset), {
    kind: 'unusable file',
    ...(isHostsFault && { isHostsFault }),
  });
}

function addLines({ path, code, refusals }: RefusedFile): readonly PlacedRefusal[] {
  let [line, counted] = [1, 0];
  return refusals
    .toSorted((a, b) => a.offset - b.offset)
    .map((refusal) => {
      line += code.slice(counted, refusal.offset).split('\n').length - 1;
      counted = refusal.offset;
      return { ...refusal, path, code, line };
    });
}

/** Lists the reasons. If they don't fit, the later ones lose their advice, which comes once the others are mended. */
function fitList(subject: string, all: readonly PlacedRefusal[], namesFiles: boolean): string {
  // The advice on waiting ends in code, so it comes last.
  const reasons = [...Map.groupBy(all, ({ why }) => why)]
    .map(([why, same]) => ({ why, what: listUses(same, namesFiles) }))
    .toSorted((a, b) => Number(a.why === WAITS) - Number(b.why === WAITS));
  if (reasons.length === 1) return `${subject} ${reasons[0]!.what}${reasons[0]!.why}`;
  const write = (explained: number, listed: number) => {
    const shown = reasons.filter(({ why }, nth) => nth < listed || why === WAITS);
    const items = shown.map(({ what, why }, nth) =>
      why === WAITS
        ? `· It ${what}${why}`
        : `· It ${what}${nth < explained ? why.replace(/\.$/, '') : ''}.`,
    );
    const part = shown.length < reasons.length ? ` Here are ${shown.length} of them.` : '';
    return [`${subject} can't run yet, for ${reasons.length} reasons.${part}`, ...items].join('\n');
  };
  const most = Math.min(reasons.length, MAX_LIST_HEIGHT);
  for (let explained = most; explained > 1; explained--)
    if (fits(write(explained, most))) return write(explained, most);
  for (let listed = most; listed > 1; listed--) if (fits(write(1, listed))) return write(1, listed);
  return write(1, 1);
}

/** The terminal's lines are a column narrower than a story's. */
function fits(text: string): boolean {
  return text.length <= MAX_SENTENCE && wrap(text, proseWidth(WIDTH) - 1).length <= MAX_LIST_HEIGHT;
}

/** Such as `uses async (lines 3, 9) and await (line 4)`. */
function listUses(refusals: readonly PlacedRefusal[], namesFiles: boolean): string {
  const uses = [...Map.groupBy(refusals, ({ what }) => what)].map(([what, same], nth) => {
    const name = nth === 0 ? what : what.replace(/^\w+ /, '');
    return `${shorten(name, MAX_NAME_LENGTH)} (${listLines(same, namesFiles)})`;
  });
  const shown = firstOf(uses, MAX_USES);
  return shown.length === 1 ? shown[0]! : `${shown.slice(0, -1).join(', ')} and ${shown.at(-1)}`;
}

/** Such as `lines 3, 9`, or `paxos.ts:3, 9; tally.ts:4`. */
function listLines(refusals: readonly PlacedRefusal[], namesFiles: boolean): string {
  const inFiles = [...Map.groupBy(refusals, ({ path }) => fileNameOf(path))].map(([name, same]) => {
    const lines = [...new Set(same.map(({ line }) => String(line)))];
    const label = namesFiles ? `${name}:` : lines.length > 1 ? 'lines ' : 'line ';
    return label + firstOf(lines, MAX_LINES).join(', ');
  });
  return firstOf(inFiles, MAX_USES).join('; ');
}

function firstOf(items: readonly string[], most: number): readonly string[] {
  return items.length <= most
    ? items
    : [...items.slice(0, most - 1), `${items.length - most + 1} more`];
}

// With these limits, one reason takes a few lines of the screen, however often it occurs.
const MAX_LINES = 10;
const MAX_USES = 4;
const MAX_NAME_LENGTH = 70;
