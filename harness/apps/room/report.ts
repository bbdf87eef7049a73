import type { Verdict } from '../../engine/guarantee/verdict.ts';

/**
 * What a laptop tells the room. It's always the whole state, never a delta: so if a report gets lost, the next one
 * makes up for it, and a server that starts again knows everybody within seconds.
 */
export interface RoomReport {
  /** A random bearer token. Only who knows it can report for this person. */
  readonly key: string;
  /** A name or a place to sit. Empty for people who stay anonymous. */
  readonly name: string;
  readonly needsHelp: boolean;
  /** The id of the exercise, and the verdicts on its guarantees. */
  readonly exercise: string;
  readonly verdicts: Readonly<Record<string, Verdict>>;
  /** Its mark. Older laptops don't send it. */
  readonly points?: number | undefined;
  /** The fingerprint of the sentence on the screen. It only tells whether it's about a known mistake. */
  readonly told: string;
  /** The attempt and its story, from people who agreed to show them. */
  readonly shown?: { readonly code: string; readonly story: string } | undefined;
}

/** What a laptop knows after each run. The story and the code stay there, unless somebody shows them. */
export interface LatestRun extends Pick<RoomReport, 'exercise' | 'verdicts' | 'points'> {
  readonly story: string;
  readonly code: string;
}

/** What the room answers. */
export interface RoomAnswer {
  /** The exercise that everybody does now, or whose bugs they catch, and how many seconds are left. */
  readonly task?:
    | { readonly exercise: string; readonly seconds: number; readonly isGame?: boolean }
    | undefined;
  /** What's left of the break. */
  readonly restSeconds?: number | undefined;
  /** The instructor has been there, so the hand can go down. */
  readonly isHelped?: boolean | undefined;
  /** The room has no place for this person. */
  readonly isFull?: true;
  /** The instructor collects the attempts, and doesn't have this person's yet. */
  readonly collects: boolean;
}

export const FULL =
  "The room is full, so your instructor doesn't see you. Just go on, and raise your hand for help.";

/** All files that somebody hands in, by exercise. */
export interface HandedIn {
  readonly key: string;
  readonly files: Readonly<Record<string, string>>;
  /** The exercises whose files had to stay behind. */
  readonly tooLong: readonly string[];
}

/** In bytes. `npm run grade` reads no longer file either. */
export const MAX_FILE = 1_000_000;
/** In bytes of JSON, for all files of a person. */
export const MAX_FILES = 4_000_000;
/** In characters, for code that's shown. The longest solution has a third of it. */
export const MAX_TEXT = 40_000;

export function bytesIn(text: string): number {
  return new TextEncoder().encode(text).length;
}

/** What an attendee hears about the files that stayed behind. */
export function tooLongToHandIn(exercises: readonly string[]): string {
  const files = exercises.map((id) => `${id.slice(3)}.ts`).join(' and ');
  return `Too long to hand in: ${files}. Your instructor has the rest. Shorten it, and hand in again.`;
}

/** A run of the game, on its way to the projector. It has no name, and their own browser has counted. */
export interface Caught {
  /** `05` */
  readonly number: string;
  readonly bugs: number;
  readonly run: string;
}

/** What the room says to that. */
export interface Taken {
  readonly isTaken: boolean;
  readonly sentence: string;
}

/** The end of a room's address that leads to the game. */
export function gamePath(exercise: string): string {
  return `?${exercise.slice(0, 2)}`;
}

/** A hash of a sentence that ignores the numbers in it. */
export function fingerprint(sentence: string): string {
  let hash = 0x811c9dc5;
  for (const character of sentence.replaceAll(/\d+/g, '#'))
    hash = Math.imul(hash ^ (character.codePointAt(0) ?? 0), 0x01000193);
  return (hash >>> 0).toString(36);
}

/** Nobody can guess it. `randomUUID` is missing where there's no HTTPS. */
export function newKey(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  return [...bytes].map((byte) => byte.toString(16).padStart(2, '0')).join('');
}

export const KEY = /^[\da-f]{32}$/;

/** What's left of a text as a name. It may be nothing, and then somebody stays anonymous. */
export function nameIn(text: string): string {
  const allowed =
    text
      .match(/[\p{L}\p{M}\p{N} .,&'’-]/gu)
      ?.join('')
      .replaceAll(/ +/g, ' ') ?? '';
  const [name = ''] = /[\p{L}\p{N}].{0,29}/u.exec(allowed) ?? [];
  return name.trim();
}

/** Letters in any language, so that a name can be no markup, no formula and no path. */
export const NAME = /^(?:[\p{L}\p{N}][\p{L}\p{M}\p{N} .,&'’-]{0,29})?$/u;
