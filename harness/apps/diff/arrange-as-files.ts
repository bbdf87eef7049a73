// Prepares the plain diff of an attempt in several files. The solution or the stub is one file, so it's taken apart as
// the attempt is, and a function is compared wherever it stands.
import { CodeFile, isLink } from '../../teaching/attempt/move-code.ts';
import { type Declaration, outlineOf, ownerOf } from '../../teaching/attempt/outline.ts';
import type { OwnFile } from '../../teaching/attempt/own-files.ts';

/**
 * For each of their files, the text to compare it with: that file, with our declarations in place of theirs. It keeps
 * their imports and exports. A declaration that they lack follows the one that's before it in our file.
 */
export function arrangeAsFiles(ours: string, files: readonly OwnFile[]): readonly string[] {
  // If a bracket is missing, nobody knows where a declaration ends.
  if (!files.every(({ code }) => outlineOf(code).isBalanced))
    return files.map((_, nth) => (nth === 0 ? ours : ''));
  const theirs = files.map(({ code }) => new CodeFile(code));
  const theirParts = theirs.map(partsOf);
  const free = new Set(theirParts.flat());
  const replacements = new Map<Part, string[]>();
  const lacking: string[] = [];
  let last = lacking;
  for (const our of partsOf(new CodeFile(ours))) {
    const their = free.values().find(({ name }) => name === our.name);
    if (their === undefined) last.push('', ...our.lines);
    else {
      free.delete(their);
      last = exportedLike(their, our);
      replacements.set(their, last);
    }
  }
  return theirs.map((file, nth) => {
    const lines = [...file.lines];
    for (const part of theirParts[nth]!.toReversed())
      lines.splice(part.start, part.lines.length, ...(replacements.get(part) ?? []));
    return [...lines, ...(nth === 0 ? lacking : [])].join('\n');
  });
}

/** A declaration at the top level, with the comments above it. */
interface Part {
  readonly name: string;
  /** The index of its first line in the file. */
  readonly start: number;
  readonly lines: readonly string[];
  /** The index in `lines` at which its code begins. */
  readonly head: number;
}

function partsOf(file: CodeFile): readonly Part[] {
  // Declarations that share a line go together.
  const isPart = (each: Declaration, nth: number) =>
    !ownerOf(each) &&
    !isLink(each) &&
    each.name !== 'import' &&
    each.firstLine !== file.declarations[nth - 1]?.lastLine;
  return file.declarations.filter(isPart).map((each) => {
    const indexes = file.linesOf(each);
    const start = indexes.find((at) => file.lines[at]?.trim()) ?? 0;
    const lines = file.lines.slice(start, (indexes.at(-1) ?? 0) + 1);
    return { name: each.name, start, lines, head: each.firstLine - 1 - start };
  });
}

function exportedLike(their: Part, { lines, head }: Part): string[] {
  const word = EXPORT.exec(their.lines[their.head] ?? '')?.[0] ?? '';
  return lines.with(head, lines[head]!.replace(EXPORT, word));
}

const EXPORT = /^(?:export (?:default )?)?/;
