// Parses and validates the JSON that attendees' laptops post to the room. Anybody who knows the address can send
// anything, so each function builds a fresh object from the fields that it knows. The types are in report.ts.
import type { Verdict } from '../../engine/checks/verdict.ts';
import { withoutBlankFiles } from './hand-in.ts';
import {
  bytesIn,
  type Caught,
  type CodeDigests,
  type HandedIn,
  KEY,
  MAX_FILE,
  MAX_TEXT,
  type RoomReport,
  type Stage,
  STAGE_WORDS,
} from './report.ts';
import type { CheckedExercise } from './room.ts';
import { nameIn } from './typed-name.ts';
import { tryToGet } from '../../workspace/system/try-to-get.ts';

type Exercises = ReadonlyMap<string, CheckedExercise>;

/** Validates an untrusted report, and keeps only known fields. Undefined if that isn't a report. */
export function readReport(text: string, tasks: Exercises): RoomReport | undefined {
  const sent = parse(text);
  const { key, stage, exercise, verdicts, points, told, digests, shown } = sent;
  const name = typeof sent['name'] === 'string' ? nameIn(sent['name']) : undefined;
  const task = typeof exercise === 'string' ? tasks.get(exercise) : undefined;
  if (!isKey(key) || name === undefined) return undefined;
  if ((exercise !== undefined && task === undefined) || !isRecord(verdicts)) return undefined;
  const guarantees = task?.guarantees ?? [];
  const known = guarantees.flatMap(({ id }) => {
    const verdict = VERDICTS.find((each) => each === verdicts[id]);
    return verdict === undefined ? [] : [[id, verdict] as const];
  });
  const [code, story] = isRecord(shown) ? [shown['code'], shown['story']] : [];
  const most = guarantees.reduce((sum, each) => sum + each.points, 0);
  const isMark =
    typeof points === 'number' && Number.isInteger(points) && points >= 0 && points <= most;
  return {
    key,
    name,
    needsHelp: sent['needsHelp'] === true,
    stage: isStage(stage) ? stage : undefined,
    exercise: task?.id,
    verdicts: Object.fromEntries(known),
    points: isMark ? points : undefined,
    told: typeof told === 'string' ? told.slice(0, MAX_HASH) : '',
    digests: isRecord(digests) ? readDigests(digests, tasks) : undefined,
    shown: isText(code) && isText(story) ? { code, story } : undefined,
  };
}

function readDigests(sent: Readonly<Record<string, unknown>>, tasks: Exercises): CodeDigests {
  const known = [...tasks.keys()].flatMap((id) => {
    const digest = sent[id];
    return typeof digest === 'string' ? [[id, digest.slice(0, MAX_HASH)] as const] : [];
  });
  return Object.fromEntries(known);
}

/**
 * Reads the files that somebody hands in, leaving out blank ones and those of unknown exercises. `isUnaware` means that
 * a file is too long and the sender doesn't know, because older releases don't check the size before they send.
 */
export function readHandedIn(
  text: string,
  tasks: Exercises,
): (HandedIn & { readonly isUnaware: boolean }) | undefined {
  const { key, files, tooLong } = parse(text);
  if (!isKey(key) || !isRecord(files)) return undefined;
  const known = Object.entries(files).filter(
    (each): each is [string, string] => tasks.has(each[0]) && typeof each[1] === 'string',
  );
  const long = known.filter(([, code]) => bytesIn(code) > MAX_FILE).map(([id]) => id);
  const named: readonly unknown[] = Array.isArray(tooLong) ? tooLong : [];
  return {
    key,
    files: withoutBlankFiles(Object.fromEntries(known.filter(([id]) => !long.includes(id)))),
    tooLong: [...tasks.keys()].filter((id) => long.includes(id) || named.includes(id)),
    isUnaware: long.length > 0,
  };
}

/** Reads a run of the game "Catch the bugs". A field that's missing or invalid becomes '' or 0. */
export function readCaught(text: string): Caught {
  const { number, bugs, run } = parse(text);
  return {
    number: isText(number) ? number : '',
    bugs: Number.isInteger(bugs) ? (bugs as number) : 0,
    run: isText(run) ? run : '',
  };
}

/** Reads the key of a person who leaves the room. Returns '' if there's no valid key. */
export function readKey(text: string): string {
  const { key } = parse(text);
  return isKey(key) ? key : '';
}

function parse(text: string): Readonly<Record<string, unknown>> {
  const value = tryToGet(() => JSON.parse(text) as unknown);
  return isRecord(value) ? value : {};
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}

function isKey(value: unknown): value is string {
  return typeof value === 'string' && KEY.test(value);
}

function isStage(value: unknown): value is Stage {
  return typeof value === 'string' && Object.hasOwn(STAGE_WORDS, value);
}

function isText(value: unknown): value is string {
  return typeof value === 'string' && value.length <= MAX_TEXT;
}

const VERDICTS: readonly Verdict[] = ['holds', 'violated', 'not decided', 'to do', 'error'];
const MAX_HASH = 8;
