// Divides an attempt and the solution into the exercise's steps, so that they can be compared step by step. A step
// consists of its own functions, and of the helpers and fields that those use, directly or indirectly.
import {
  codeOf,
  type CodeOutline,
  type Declaration,
  FILE,
  outlineOf,
} from '../../teaching/attempt/outline.ts';
import { isLink, withAllUsed } from '../../teaching/attempt/move-code.ts';
import { type JoinedFile, type OwnFiles, splitFiles } from '../../teaching/attempt/own-files.ts';
import type { StepFunctions } from '../../teaching/attempt/steps.ts';

/** An attempt, divided by the steps of its exercise. Lines are counted in the joined text of its files. */
export interface StepCode {
  /** The exercise's own file has an empty name. */
  readonly files: OwnFiles<JoinedFile>;
  readonly lines: readonly string[];
  readonly isBalanced: boolean;
  /** The declarations that are unchanged from the stub. */
  readonly given: readonly Declaration[];
  /**
   * The declarations of each step: the helpers and fields that its functions use, followed by those functions. A last
   * entry has what was written outside the steps. Helpers and fields that both files leave as in the stub are omitted.
   */
  readonly steps: readonly (readonly Declaration[])[];
}

/**
 * Divides the attempt and the solution. A declaration of the stub that only one file has changed is listed for both, so
 * that the two versions can be compared.
 */
export function stepCodeOf(
  texts: readonly [theirs: string, solution: string],
  stub: string,
  steps: StepFunctions,
): readonly [theirs: StepCode, solution: StepCode] {
  const inStub = new Set(outlineOf(stub).declarations.map(codeOf));
  const outlines = texts.map((text) => outlineWithoutLinks(text, texts[1]));
  const changed = new Set(
    outlines
      .flatMap(({ declarations }) => declarations)
      .filter((each) => !inStub.has(codeOf(each)) && each.name !== 'import')
      .map(({ name }) => name),
  );
  const [theirs, solution] = outlines.map(({ declarations, isBalanced }, i): StepCode => {
    const byName = new Map(declarations.map((each) => [each.name, each]));
    const files = splitFiles(texts[i] as string, '');
    const fileOf = (line: number) => files.findLast(({ linesAbove }) => linesAbove < line);
    const byFile = Map.groupBy(declarations, ({ firstLine }) => fileOf(firstLine));
    // Two files may each have a helper with the same name.
    const lookUp = (name: string, line: number) =>
      byName.get(name) &&
      (byFile.get(fileOf(line))?.findLast((each) => each.name === name) ?? byName.get(name));
    const own = new Set(steps.flat());
    const divided = steps.map((names) => {
      const functions = names.flatMap((name) => byName.get(name) ?? []);
      const found = withAllUsed(functions, ({ text, scope, line }) => {
        const used = scope && lookUp(scope === FILE ? text : `${scope}.${text}`, line);
        return used && !own.has(used.name) ? [used] : [];
      });
      const used = found.filter(({ name }) => !own.has(name) && changed.has(name));
      return [...used.toReversed(), ...found.filter(({ name }) => own.has(name))];
    });
    const taken = new Set(divided.flat());
    const rest = declarations.filter((each) => changed.has(each.name) && !taken.has(each));
    const given = declarations.filter((each) => inStub.has(codeOf(each)));
    const lines = (texts[i] as string).split('\n');
    return { files, lines, isBalanced, given, steps: [...divided, rest] };
  });
  return [theirs as StepCode, solution as StepCode];
}

/**
 * The outline that several files would have as one: without their imports of each other, their lists of exports, and
 * each word `export` that the solution doesn't have.
 */
function outlineWithoutLinks(text: string, solution: string): CodeOutline {
  const outline = outlineOf(text);
  if (splitFiles(text, '').length === 1 || !outline.isBalanced) return outline;
  const isExported = ({ tokens }: Declaration) => tokens[0]?.text === 'export';
  const ourExports = outlineOf(solution).declarations.filter(isExported);
  const characters = text.split('');
  for (const each of outline.declarations) {
    const hasExtraWord = isExported(each) && !ourExports.some(({ name }) => name === each.name);
    const blanked = isLink(each) ? each.tokens : each.tokens.slice(0, hasExtraWord ? 1 : 0);
    const [first, last] = [blanked[0], blanked.at(-1)];
    if (first === undefined || last === undefined) continue;
    let end = last.start + last.text.length;
    if (characters[end] === ';') end++;
    for (let at = first.start; at < end; at++) if (characters[at] !== '\n') characters[at] = ' ';
  }
  return outlineOf(characters.join(''));
}
