import { type Declaration, FILE, outlineOf } from '../../attempt/outline.ts';
import type { StepFunctions } from '../../attempt/steps.ts';

/** A file, divided by the steps of its exercise. */
export interface StepCode {
  readonly lines: readonly string[];
  readonly isBalanced: boolean;
  /** What's as it came with the stub. */
  readonly given: readonly Declaration[];
  /**
   * For each step: the helpers and fields that its functions use, and then those. One more entry has what was written
   * outside the steps. What came with the stub, and is unchanged, is in none.
   */
  readonly steps: readonly (readonly Declaration[])[];
}

/** Divides their code and the solution. What only one of them has changed in the stub is in both, to compare it. */
export function stepCodeOf(
  texts: readonly [theirs: string, solution: string],
  stub: string,
  steps: StepFunctions,
): readonly [theirs: StepCode, solution: StepCode] {
  const inStub = new Set(outlineOf(stub).declarations.map(textOf));
  const outlines = texts.map(outlineOf);
  const changed = new Set(
    outlines
      .flatMap(({ declarations }) => declarations)
      .filter((each) => !inStub.has(textOf(each)) && each.name !== 'import')
      .map(({ name }) => name),
  );
  const [theirs, solution] = outlines.map(({ declarations, isBalanced }, i): StepCode => {
    const byName = new Map(declarations.map((each) => [each.name, each]));
    const own = new Set(steps.flat());
    const divided = steps.map((names) => {
      const found = new Set(names.flatMap((name) => byName.get(name) ?? []));
      // A set goes on to what was added meanwhile.
      for (const { tokens } of found) {
        for (const { text, scope } of tokens) {
          const used = scope && byName.get(scope === FILE ? text : `${scope}.${text}`);
          if (used && !own.has(used.name)) found.add(used);
        }
      }
      const used = [...found].filter(({ name }) => !own.has(name) && changed.has(name));
      return [...used.toReversed(), ...[...found].filter(({ name }) => own.has(name))];
    });
    const taken = new Set(divided.flat());
    const rest = declarations.filter((each) => changed.has(each.name) && !taken.has(each));
    const given = declarations.filter((each) => inStub.has(textOf(each)));
    const lines = (texts[i] as string).split('\n');
    return { lines, isBalanced, given, steps: [...divided, rest] };
  });
  return [theirs as StepCode, solution as StepCode];
}

function textOf({ name, tokens }: Declaration): string {
  return `${name}: ${tokens.map(({ text }) => text).join(' ')}`;
}
