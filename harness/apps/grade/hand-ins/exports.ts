// Recognises which exercise a handed-in file belongs to when its name doesn't say, by comparing the names that the file
// exports with those that each exercise's stub exports.
import { oncePerCommand } from '../../../base/invocation.js';
import { fileAt } from '../../../teaching/attempt/own-files.ts';
import { savedText } from '../../../teaching/attempt/saved-text.ts';
import { type Exercise, exercises } from '../../../workspace/exercises/catalog.ts';
import { unwrittenStub } from '../../../workspace/exercises/stub-in-git.ts';
import { isTypeScript } from './file-names.ts';
import type { Item } from './item.ts';
import { tryToGet } from '../../../workspace/system/try-to-get.ts';
import { LIMITS } from '../../../teaching/attempt/limits.ts';

/** The exercise whose stub exports nearly the same names as this file. Undefined if none does, or two fit equally. */
export function exerciseByExports(item: Item): Exercise | undefined {
  if (!isTypeScript(item.name) || item.isLink || item.size > LIMITS.attemptBytes) return undefined;
  const code = tryToGet(() => savedText(item.read())) ?? '';
  const main = fileAt(code).code;
  // With `export *`, an answer passes on what its other files export.
  const own = exportsOf(/^export \*/m.test(main) ? code : main);
  if (own.size === 0) return undefined;
  const [best, second] = stubExports()
    .map(({ exercise, names }) => {
      const shared = [...names].filter((name) => own.has(name)).length;
      return { exercise, similarity: shared / (names.size + own.size - shared) };
    })
    .filter(({ similarity }) => similarity > MIN_SIMILARITY)
    .toSorted((a, b) => b.similarity - a.similarity);
  return best?.similarity === second?.similarity ? undefined : best?.exercise;
}

/** Whether some code exports more than half of what an exercise's stub exports, whatever else it has. */
export function hasMostExports(code: string, { id }: Exercise): boolean {
  const { names } = stubExports().find(({ exercise }) => exercise.id === id)!;
  return 2 * names.intersection(exportsOf(code)).size > names.size;
}

/** The other exercises whose exports this attempt has too, as when somebody pastes two into one file. */
export function otherExercisesIn(code: string, { id }: Exercise): readonly Exercise[] {
  const own = exportsOf(fileAt(code).code);
  const expected = stubExports().find(({ exercise }) => exercise.id === id)?.names;
  return stubExports()
    .filter(({ names }) => [...names].every((name) => own.has(name)))
    .filter(({ names }) => [...names].some((name) => !expected?.has(name)))
    .map(({ exercise }) => exercise);
}

function stubExports(): readonly { exercise: Exercise; names: ReadonlySet<string> }[] {
  return oncePerCommand('exports of the stubs', () =>
    exercises().map((it) => ({ exercise: it, names: exportsOf(unwrittenStub(it)) })),
  );
}

/** The names that some code exports. This uses no parser, because code with a missing brace is an attempt too. */
function exportsOf(code: string): ReadonlySet<string> {
  const declared = code.match(DECLARATION) ?? [];
  const listed = code.match(/^export (?:type )?\{[^{}]*/gm)?.flatMap((it) => it.split(',')) ?? [];
  return new Set([...declared, ...listed].flatMap((it) => it.match(/\w+/g)?.at(-1) ?? []));
}

/**
 * The Jaccard index that two sets of exports have to exceed. It allows for helpers that people export, but one shared
 * name isn't enough, because many exercises have a `Server`.
 */
const MIN_SIMILARITY = 0.5;
const DECLARATION =
  /^[ \t]*export (?:default )?(?:async |abstract )?(?:class|function\*?|const|let|type|interface) +\w+/gm;
