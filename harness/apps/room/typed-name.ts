// The name that somebody types to join a room. It may have any characters, so whatever writes a name has to escape it:
// html.ts for pages, csv.ts for spreadsheets, and attempts.ts for folders. Both ends import this file.
import { LIMITS } from '../../teaching/attempt/limits.ts';

/**
 * The name in a typed text, or undefined if that's too long. An empty name means that the person stays anonymous.
 * Characters that would steer a terminal or turn the text around them backwards are spelled out, as in `\u{1b}`.
 */
export function nameIn(text: string): string | undefined {
  const name = text
    .normalize('NFC')
    .replaceAll(/\s+/g, ' ')
    .trim()
    .replaceAll(STEERING, (character) => `\\u{${character.charCodeAt(0).toString(16)}}`);
  if (INVISIBLE.test(name)) return '';
  return [...name].length > LIMITS.nameCharacters ? undefined : name;
}

/** Sorts names so that Seat 2 comes before Seat 10. */
export function compareNames(a: string, b: string): number {
  return a.localeCompare(b, 'en', { numeric: true });
}

export const NAME_TOO_LONG = `A name can have at most ${LIMITS.nameCharacters} characters. Please shorten it.`;
const STEERING = /[\p{Cc}\p{Cs}\u202a-\u202e\u2066-\u2069]/gu;
const INVISIBLE = /^[ \p{Default_Ignorable_Code_Point}]*$/u;
