// The messages between an attendee's laptop and the room's server, and their limits. Both ends import this file, also
// in the browser. member.ts sends the messages, and read-report.ts validates them.
import * as v from 'valibot';
import { digestText } from '../../engine/text/digest.ts';
import type { Verdict } from '../../engine/checks/verdict.ts';
import type { FailureFacts } from '../../engine/counterexample/failure-facts.ts';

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
  /** The page that a browser shows. A terminal doesn't send one, and neither do older releases. */
  readonly stage?: Stage | undefined;
  /** The id of the exercise that they opened last, if any, and the verdicts on its guarantees. */
  readonly exercise?: string | undefined;
  readonly verdicts: Readonly<Record<string, Verdict>>;
  /** The points for this exercise. Older releases don't send them. */
  readonly points?: number | undefined;
  /** The `fingerprint` of the failure's first sentence. It lets the room recognise a known mistake without the text. */
  readonly told: string;
  /** The digests of all their code, from which the room can tell whether a hand-in is up to date. Older releases don't send them. */
  readonly digests?: CodeDigests | undefined;
  /** The attempt and its story, from people who agreed to show them. */
  readonly shown?: ShownCode | undefined;
}

export interface ShownCode {
  readonly code: string;
  readonly story: string;
  /** The id of the outage that the code repairs. Without one, it's for the report's exercise. */
  readonly outage?: string | undefined;
}

/** A digest for each file of somebody's code, by the id of its exercise. */
export type CodeDigests = Readonly<Record<string, string>>;

/** Where somebody can be in the browser, in the words of the instructor's page. */
export const STAGE_WORDS = {
  home: 'home page',
  learn: 'Learn',
  break: 'Break it',
  lab: 'Lab',
  build: 'Build',
  why: 'Why it works',
  outage: 'an outage',
  catch: 'Catch the bugs',
};
export type Stage = keyof typeof STAGE_WORDS;
export const SentStage = v.picklist(Object.keys(STAGE_WORDS) as Stage[]);

/** What the kata's frame tells the room's page around it when somebody goes to another page. */
export interface FramePlace {
  readonly stage: Stage;
  readonly exercise?: string;
  readonly outage?: string;
  /** The page's address within the playground, such as `#02/build`. */
  readonly hash: string;
}

/** What the room's page tells the kata's frame: the id of the exercise that the class is at. */
export interface RoomExercise {
  readonly roomExercise: string | undefined;
}

/** What a laptop knows after each run. The story and the code stay there, unless somebody shows them. */
export interface LatestRun extends Pick<RoomReport, 'verdicts' | 'points'> {
  readonly exercise: string;
  readonly story: string;
  readonly failure?: FailureFacts | undefined;
  readonly code: string;
}

/** What the room answers. */
export interface RoomAnswer {
  /** The stamp of the room's build. A browser with another one reloads. */
  readonly build?: string | undefined;
  /** The exercise that everybody does now, or whose bugs they catch, and the seconds left once its clock has started. */
  readonly task?:
    | {
        readonly exercise: string;
        readonly seconds?: number | undefined;
        readonly isGame?: boolean | undefined;
        /** The clock is for writing code. */
        readonly isWriting?: boolean | undefined;
      }
    | undefined;
  /** The path of the kata's page that the projector shows, or whose game is being played. */
  readonly page?: string | undefined;
  /** The name under which the instructor sees this person, such as `Anna 2`. */
  readonly name?: string | undefined;
  /** The instructor doesn't know who this person is, because they have given no name. */
  readonly isAnonymous?: boolean | undefined;
  /** What's left of the break. */
  readonly restSeconds?: number | undefined;
  /** The instructor has been there, so the hand can go down. */
  readonly isHelped?: boolean | undefined;
  /** The room has no place for this person. */
  readonly isFull?: true;
  /** The instructor collects the attempts. Only somebody who has joined is told. */
  readonly collects: boolean;
  /** What this person has handed in, if anything. It has all of the room's exercises, with '' for those without a file. */
  readonly held?: CodeDigests | undefined;
}

export const FULL =
  "The room is full, so your instructor doesn't see you. Just go on, and raise your hand for help.";

/** All files that somebody hands in, by exercise. */
export interface HandedIn {
  readonly key: string;
  readonly files: Readonly<Record<string, string>>;
  /** The exercises whose files were too long to send. */
  readonly tooLong: readonly string[];
}

/** In characters, for code that's shown. The longest solution has a third of it. */
export const MAX_TEXT = 40_000;

export function bytesIn(text: string): number {
  return new TextEncoder().encode(text).length;
}

/**
 * A run of the game "Catch the bugs", on its way to the projector. It's anonymous, and the player's own browser has
 * counted the bugs.
 */
export interface Caught {
  /** The number of the exercise, such as `05`. */
  readonly number: string;
  readonly bugs: number;
  readonly run: string;
}

/** The room's answer to a `Caught`: whether it accepts the run, and a sentence for the player. */
export interface Taken {
  readonly isTaken: boolean;
  readonly sentence: string;
}

/** The end of a room's address that leads to the game. */
export function roomGamePath(exercise: string): string {
  return `?${exercise.slice(0, 2)}`;
}

/** A hash of a sentence. It ignores numbers, so that one mistake has the same hash in different runs. */
export function fingerprint(sentence: string): string {
  return digestText(sentence.replaceAll(/\d+/g, '#'));
}

/** A random key of 128 bits. It doesn't use `randomUUID`, which browsers only offer with HTTPS. */
export function newKey(): string {
  return crypto.getRandomValues(new Uint8Array(16)).toHex();
}

export const KEY = /^[\da-f]{32}$/;
