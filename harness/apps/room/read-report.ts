// Parses the JSON that attendees' laptops post to the room. Anybody who knows the address can send anything, so only the
// fields of these schemas are kept. A field that the room can do without is dropped if it's wrong.
import * as v from 'valibot';
import { LIMITS } from '../../teaching/attempt/limits.ts';
import { parseJson, WholeNumber, SentVerdict } from '../../teaching/attempt/parse-json.ts';
import { withoutBlankFiles } from './hand-in.ts';
import {
  bytesIn,
  type Caught,
  type HandedIn,
  KEY,
  MAX_TEXT,
  type RoomReport,
  SentStage,
} from './report.ts';
import type { CheckedExercise } from './room.ts';
import { nameIn } from './typed-name.ts';

type Exercises = ReadonlyMap<string, CheckedExercise>;

/** Undefined if that isn't a report, or is about an exercise that the room doesn't have. */
export function readReport(text: string, tasks: Exercises): RoomReport | undefined {
  const sent = parseJson(text, SentReport).value;
  if (sent === undefined) return undefined;
  const { exercise, verdicts, points = -1, digests } = sent;
  const guarantees = exercise === undefined ? [] : tasks.get(exercise)?.guarantees;
  if (guarantees === undefined) return undefined;
  const ids = guarantees.map(({ id }) => id);
  const most = guarantees.reduce((sum, each) => sum + each.points, 0);
  return {
    ...sent,
    verdicts: pick(verdicts, ids),
    points: points >= 0 && points <= most ? points : undefined,
    digests: digests && pick(digests, [...tasks.keys()]),
  };
}

/**
 * Reads the files that somebody hands in, leaving out blank ones and those of unknown exercises. `isUnaware` means that
 * a file is too long and the sender doesn't know, because older releases don't check the size before they send.
 */
export function readHandedIn(
  text: string,
  tasks: Exercises,
): (HandedIn & { readonly isUnaware: boolean }) | undefined {
  const sent = parseJson(text, SentFiles).value;
  if (sent === undefined) return undefined;
  const ids = [...tasks.keys()];
  const long = ids.filter((id) => bytesIn(sent.files[id] ?? '') > LIMITS.attemptBytes);
  const short = ids.filter((id) => !long.includes(id));
  return {
    key: sent.key,
    files: withoutBlankFiles(pick(sent.files, short)),
    tooLong: ids.filter((id) => long.includes(id) || sent.tooLong.includes(id)),
    isUnaware: long.length > 0,
  };
}

/** Reads a run of the game "Catch the bugs". A field that's missing or invalid becomes '' or 0. */
export function readCaught(text: string): Caught {
  return parseJson(text, SentRun).value ?? v.parse(SentRun, {});
}

/** Reads the key of a person who leaves the room. Returns '' if there's no valid key. */
export function readKey(text: string): string {
  return parseJson(text, v.object({ key: Key })).value?.key ?? '';
}

function pick<Value>(
  all: Readonly<Record<string, Value | undefined>>,
  keys: readonly string[],
): Record<string, Value> {
  return Object.fromEntries(
    keys.flatMap((key) => (all[key] === undefined ? [] : [[key, all[key]]])),
  );
}

function dropIfWrong<Schema extends v.GenericSchema>(schema: Schema) {
  return v.fallback(v.optional(schema), undefined);
}

const Key = v.pipe(v.string(), v.regex(KEY));
const Text = v.pipe(v.string(), v.maxLength(MAX_TEXT));
const Hash = v.pipe(
  v.string(),
  v.transform((hash) => hash.slice(0, 8)),
);

const SentReport = v.object({
  key: Key,
  name: v.pipe(v.string(), v.transform(nameIn), v.string()),
  needsHelp: v.fallback(v.boolean(), false),
  stage: dropIfWrong(SentStage),
  exercise: v.optional(v.string()),
  verdicts: v.record(v.string(), dropIfWrong(SentVerdict)),
  points: dropIfWrong(WholeNumber),
  told: v.fallback(Hash, ''),
  digests: dropIfWrong(v.record(v.string(), dropIfWrong(Hash))),
  shown: dropIfWrong(v.object({ code: Text, story: Text, outage: v.optional(Text) })),
});

const SentFiles = v.object({
  key: Key,
  files: v.record(v.string(), dropIfWrong(v.string())),
  tooLong: v.fallback(v.array(v.unknown()), []),
});

const SentRun = v.object({
  number: v.fallback(Text, ''),
  bugs: v.fallback(WholeNumber, 0),
  run: v.fallback(Text, ''),
});
