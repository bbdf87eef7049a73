// Finds a slip that comparing lines can't, because the attempt's fields aren't ours: a step collects answers in a field,
// and the step that starts afresh forgets to empty it. The failure then shows in the first step, but the second needs mending.
import { type CodeToken, isField, ownNameOf } from '../../teaching/attempt/outline.ts';
import type { StepCode } from './step-code.ts';

/** A field that a step only ever adds to, and the step that resets the most fields like it. */
export interface MissingReset {
  readonly field: string;
  readonly addedIn: number;
  readonly expectedIn: number;
}

/** The field of step `addedIn` that no step empties, unless the solution's step has such a field, too. */
export function findMissingReset(
  theirs: StepCode,
  ours: StepCode,
  addedIn: number,
): MissingReset | undefined {
  const writes = writesIn(theirs);
  const field = findGrowingField(writes, addedIn);
  if (field === undefined || findGrowingField(writesIn(ours), addedIn)) return undefined;
  const written = new Set(
    writes.filter((it) => it.adds || it.step === addedIn).map((it) => it.field),
  );
  const resets = writes.filter((it) => it.step !== addedIn && !it.adds && written.has(it.field));
  const countIn = (step: number) => resets.filter((it) => it.step === step).length;
  const [most] = resets.toSorted((a, b) => countIn(b.step) - countIn(a.step));
  return most && { field, addedIn, expectedIn: most.step };
}

/** A place where a step changes a field: it adds to it, or else it replaces it or takes something out. */
interface FieldWrite {
  readonly step: number;
  readonly field: string;
  readonly adds: boolean;
}

function findGrowingField(writes: readonly FieldWrite[], step: number): string | undefined {
  const isReset = (field: string) => writes.some((it) => it.field === field && !it.adds);
  return writes.find((it) => it.step === step && !isReset(it.field))?.field;
}

function writesIn({ steps }: StepCode): readonly FieldWrite[] {
  return steps.flatMap((declarations, i) => {
    const fields = new Set(declarations.filter(isField).map(ownNameOf));
    const writeAt = ({ text, isMember }: CodeToken, at: number, tokens: readonly CodeToken[]) => {
      if (!isMember || !fields.has(text)) return [];
      const next = tokens.slice(at + 1, at + 5).map((token) => token.text);
      const [adds, resets] = [ADDS, RESETS].map((pattern) => pattern.test(next.join(' ')));
      return adds || resets ? [{ step: i + 1, field: text, adds: !resets }] : [];
    };
    return declarations.flatMap((each) => (isField(each) ? [] : each.tokens.flatMap(writeAt)));
  });
}

/** The tokens after a field's name. Each sign is a token of its own, so `==` is `= =`. */
const ADDS = /^\. (?:add|set|push) \(/;
const RESETS = /^(?:= [^=]|\. (?:clear|delete|splice|shift|pop) \(|\. length = [^=])/;
