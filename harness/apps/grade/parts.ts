import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { InvalidArgumentError } from 'commander';
import * as v from 'valibot';
import { workingDirectory } from '../../workspace/exercises/typed-path.ts';
import { UserError } from '../../base/user-error.js';
import type { ExerciseGrade, Graded } from './judging/grade-checkout.ts';
import { type CheckedJson, parseJson, WholeNumber } from '../../teaching/attempt/parse-json.ts';
import { tryToGet } from '../../workspace/system/try-to-get.ts';
import { exactText } from '../../workspace/system/exact-text.ts';

// Sharding: several machines each grade a part of a class (--part 3/20) and save their results with --json. One run
// then reads those files, and joins them.

export interface ClassPart {
  readonly nth: number;
  readonly of: number;
}

/** What `--json` prints. */
export interface Results {
  readonly checkouts: readonly Graded[];
  readonly leftOut?: readonly string[];
  /** Whether something couldn't be read, or `leftOut` has a question. */
  readonly isIncomplete?: boolean;
  readonly part?: ClassPart | undefined;
}

export function readPart(typed: string): ClassPart {
  const [nth = 0, of = 0] = /^(\d+)\/(\d+)$/.exec(typed)?.slice(1).map(Number) ?? [];
  if (nth >= 1 && nth <= of) return { nth, of };
  throw new InvalidArgumentError('For the third of twenty parts, it has to be 3/20.');
}

export function selectPart<Item>(
  all: readonly Item[],
  part: ClassPart | undefined,
): readonly Item[] {
  return all.filter((_, i) => part === undefined || i % part.of === part.nth - 1);
}

/**
 * The grades in all files that can be read, and a sentence for each other file and each missing part.
 *
 * @throws UserError if no file has results, or they count different exercises
 */
export function joinResults(files: readonly string[]): Results {
  const read = files.map(resultsIn);
  const all = read.flatMap(({ value }) => value ?? []);
  const lost = read.flatMap(({ fault }, i) =>
    fault ? `${files[i]} isn't what npm run grade prints with --json: ${fault}.` : [],
  );
  if (all.length === 0) throw new UserError(lost[0] as string, AGAIN);
  const of = Math.max(...all.map(({ part }) => part?.of ?? 0));
  for (let nth = 1; nth <= of; nth++) {
    if (all.some(({ part }) => part?.nth === nth && part.of === of)) continue;
    lost.push(`Part ${nth} of ${of} is missing. Its people get a row with --part ${nth}/${of}.`);
  }
  // Back in the order in which they were dealt out.
  const dealt = all
    .flatMap(({ checkouts, part }) =>
      checkouts.map((it, i) => ({ it, at: i * of + (part?.nth ?? 0) })),
    )
    .toSorted((a, b) => a.at - b.at);
  const each = new Map(dealt.map(({ it }) => [it.checkout, it]));
  const checkouts = [...each.values()].map((it) => ({
    ...it,
    name: (it.name ?? it.checkout).normalize('NFC'),
  }));
  if (new Set(checkouts.map(({ exercises }) => exercises.map(({ id }) => id).join())).size > 1)
    throw new UserError('These results count different exercises.', `${AGAIN} --only 00 01`);
  const judged = checkouts.flatMap(({ exercises }) => exercises).filter(({ digest }) => digest);
  if (new Set(judged.map(({ seed }) => seed)).size > 1)
    throw new UserError('These results were judged with different seeds.', `${AGAIN} --seed 1234`);
  return {
    checkouts,
    leftOut: [...new Set(all.flatMap(({ leftOut = [] }) => leftOut)), ...lost],
    isIncomplete: lost.length > 0 || all.some(({ isIncomplete }) => isIncomplete),
  };
}

/** PowerShell saves UTF-16 or a byte order mark, and without `-s`, npm prints its own lines first. */
function resultsIn(file: string): CheckedJson<Results> {
  const bytes = tryToGet(() => readFileSync(resolve(workingDirectory(), file)));
  const text = bytes ? exactText(bytes, file) : '';
  return parseJson(text.replace(/^(?:>.*\n|\n)+/, ''), PrintedResults) as CheckedJson<Results>;
}

/** As JSON, on Windows in ASCII: PowerShell reads a program's output in the console's code page, which would garble names. */
export function resultsText(results: Results): string {
  const text = `${JSON.stringify(results, undefined, 2)}\n`;
  const escaped = (it: string) => `\\u${it.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return process.platform === 'win32' ? text.replaceAll(/[\u0080-\uFFFF]/g, escaped) : text;
}

/** The fields that decide a mark are checked. The others are only shown, and differ between releases. */
export const PrintedGrade = v.looseObject({
  id: v.string(),
  points: v.number(),
  of: v.number(),
  guarantees: v.array(v.looseObject({})),
}) as v.GenericSchema<unknown, unknown> as v.GenericSchema<ExerciseGrade>;

const PrintedResults = v.object({
  checkouts: v.array(v.looseObject({ checkout: v.string(), exercises: v.array(PrintedGrade) })),
  leftOut: v.optional(v.array(v.string())),
  isIncomplete: v.optional(v.boolean()),
  part: v.optional(v.object({ nth: WholeNumber, of: WholeNumber })),
});

const AGAIN = 'npm -s run grade ../room -- --json';
