// Stores the failure that was shown last, so that `replay`, `hint` and `trace` refer to the same one. Runs are
// deterministic, so the guarantee, the seed and the generated values suffice to play it again. The same record,
// compressed, is the token with which people share a failure.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import * as v from 'valibot';
import type { Outcome } from '../../teaching/guarantee/judge.ts';
import { keepIfStorable } from '../../teaching/guarantee/stored-run.ts';
import type { Exercise } from '../exercises/catalog.ts';
import { originalOf } from '../exercises/copied-attempts.ts';
import { checkFiles } from '../exercises/check-files.ts';
import { UserError } from '../../base/user-error.js';
import { focusOf } from '../runner/focus.ts';
import { findUnreadable } from '../runner/half-typed.ts';
import { tryToGet } from '../system/try-to-get.ts';
import { forget, remember, rememberedJson, readStateFile } from '../system/state-dir.ts';
import type { ExerciseResult, RunOptions } from '../runner/run.ts';
import { parseJson, WholeNumber } from '../../teaching/attempt/parse-json.ts';
import { StoredFailing } from '../../teaching/attempt/failing-schema.ts';
import { visible } from '../terminal/visible.ts';

/** Everything that `npm run replay` needs, as it's kept in `.kata/last-failure.json`. */
export type StoredFailure = v.InferOutput<typeof StoredFailure>;
const StoredFailure = v.object({
  exercise: v.string(),
  /** The version of the tests. */
  tests: v.string(),
  guarantee: v.string(),
  seed: WholeNumber,
  /** The number of schedules, if `--runs` gave one. */
  runs: v.optional(v.pipe(WholeNumber, v.minValue(1))),
  /** The folder, the file or the ZIP that the code came from. Default: `exercises/`. */
  from: v.optional(v.string()),
  /** The run that failed, if it was generated or searched for. */
  failing: v.optional(StoredFailing),
  /** Whether its guarantee has held since. The run can still be replayed, but no screen returns to it by itself. */
  isMended: v.optional(v.literal(true)),
  /** Whether the guarantee only waited for an unwritten step. */
  isToDo: v.optional(v.literal(true)),
});

type Asked = Pick<RunOptions, 'from' | 'runs'>;

/** The failure whose story is on the screen. */
export function failureIn(
  { exercise, guarantees }: ExerciseResult,
  { from, runs }: Asked,
  focus = focusOf(guarantees),
): StoredFailure | undefined {
  if (focus === undefined) return undefined;
  const { id: guarantee, seed, failing, verdict } = focus;
  return {
    exercise: exercise.id,
    tests: versionOf(exercise),
    guarantee,
    seed,
    runs,
    from: from && originalOf(from),
    failing: keepIfStorable(failing),
    ...(verdict === 'to do' && { isToDo: true }),
  };
}

/** Remembers the first failure, or the one in `focus`. A file that couldn't run leaves the last failure in place. */
export function rememberFailure(
  results: readonly ExerciseResult[],
  asked: Asked,
  focus?: Outcome,
): void {
  const failure = results
    .filter((result) => !findUnreadable(result))
    .map((result) => failureIn(result, asked, focus))
    .find(Boolean);
  if (failure !== undefined) return store(FILE, failure);
  for (const result of results) rememberIfMended(result, asked.from);
}

/** Notes that the last failure is mended, if its guarantee holds in this result. */
export function rememberIfMended({ exercise, guarantees }: ExerciseResult, from?: string): void {
  const failure = lastFailureOf(exercise, from);
  if (failure === undefined || failure.isMended) return;
  if (guarantees.some(({ id, verdict }) => id === failure.guarantee && verdict === 'holds'))
    store(FILE, { ...failure, isMended: true });
}

/** Copies a run that can't be played to where the next failure won't replace it. Returns the sentence that says where. */
export function keepUnplayable(failure: StoredFailure): string {
  const file = `unplayable-${digestOf(JSON.stringify(failure.failing))}.json`;
  store(file, failure);
  return readStateFile(file) === undefined ? '' : `The stored run is kept in .kata/${file}.`;
}

function store(file: string, failure: StoredFailure): void {
  // Reading puts a damaged file aside, so that it isn't overwritten.
  rememberedJson(file, StoredFailure);
  remember(file, `${JSON.stringify(failure, undefined, 2)}\n`);
}

/** The guarantee whose story was on the screen last, if it was about this exercise and hasn't held since. */
export function shownLast(exercise: Exercise, from?: string): string | undefined {
  const failure = lastFailureOf(exercise, from);
  return failure?.isMended ? undefined : failure?.guarantee;
}

/** The guarantee that `npm start` stays with: the one that was shown last, if it has been red ever since. */
export function stillRed(exercise: Exercise): string | undefined {
  return lastFailureOf(exercise)?.isToDo ? undefined : shownLast(exercise);
}

/** The last failure, if it's about this exercise and this folder of attempts. */
export function lastFailureOf({ id }: Exercise, from?: string): StoredFailure | undefined {
  const failure = rememberedJson(FILE, StoredFailure);
  return failure?.exercise === id && failure.from === (from && originalOf(from))
    ? failure
    : undefined;
}

/** Forgets an exercise's failure when its file is replaced: hints and replays mustn't be about the code that's gone. */
export function forgetFailure(exercise: Exercise): void {
  if (lastFailureOf(exercise) !== undefined) forget(FILE);
}

/** @throws UserError if there's none, or it can't be read */
export function lastFailure(): StoredFailure {
  const text = readStateFile(FILE);
  if (text === undefined) throw new UserError(NONE, 'npm test');
  const { value, fault } = parseJson(text, StoredFailure);
  if (fault === undefined) return value;
  throw new UserError(visible(`.kata/${FILE} is damaged: ${fault}.`), 'npm test');
}

/** A failure as text to send to somebody. A run that's too long for a command line is left out. */
export function tokenOf({ from: _, ...failure }: StoredFailure): string | undefined {
  const { failing: __, ...found } = failure;
  return [failure, found]
    .map((each) => COMPRESSED + deflateRawSync(JSON.stringify(each)).toString('base64url'))
    .find(({ length }) => length < LONGEST_TOKEN);
}

/** @throws UserError if it's not a token */
export function failureFrom(token: string): StoredFailure {
  const failure = parseJson(tryToGet(() => jsonIn(token.trim())) ?? '', StoredFailure).value;
  if (failure === undefined) throw new UserError(NO_TOKEN, 'npm run replay');
  return failure;
}

function jsonIn(token: string): string {
  if (!token.startsWith(COMPRESSED)) return Buffer.from(token, 'base64url').toString('utf8');
  return inflateRawSync(Buffer.from(token.slice(COMPRESSED.length), 'base64url')).toString('utf8');
}

/** A digest of an exercise's tests and checks. Line endings don't count. */
export function versionOf({ test }: Pick<Exercise, 'test'>): string {
  const source = checkFiles({ test })
    .map((file) => readFileSync(file, 'utf8').replaceAll('\r\n', '\n'))
    .join('');
  return digestOf(source);
}

function digestOf(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 8);
}

const FILE = 'last-failure.json';
/** In characters. The whole command stays below 4 kB, where a plain terminal cuts a line. */
const LONGEST_TOKEN = 4_000;
/** A token's first letter. Those of releases up to 0.5.0 aren't compressed, and begin with `e`. */
const COMPRESSED = 'z';
const NONE = "Nothing has failed yet, or .kata can't be written.";
const NO_TOKEN = "This isn't a token. Copy the whole text after --token.";
