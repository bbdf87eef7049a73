// Explains why an attendee's file can't be parsed, if the cause is a tool and not a typo: a word processor's format,
// git's conflict markers, or curly quotes from a chat. The parser would only say "Unexpected character", so each flaw
// comes with a remedy.
import { blankTokens, INVISIBLE, nameOfCharacter, oddCharactersIn } from './odd-characters.ts';
import { place } from './syntax.ts';
import { LIMITS } from './limits.ts';

/** Damage to a file by an editor or by git: a wrong format, conflict markers, a typographic character. */
export interface Flaw {
  readonly kind: 'no code' | 'format' | 'conflict' | 'character';
  /** What it is, and where. */
  readonly sentence: string;
  /** What to do in the editor. */
  readonly remedy: string;
  readonly offset: number;
}

/** Why a text isn't code at all. `name` is that of its file. */
export function flawOfFormat(text: string, name: string): Flaw | undefined {
  const flaw = (kind: Flaw['kind'], what: string, remedy: string): Flaw => {
    return { kind, sentence: `${name} ${what}.`, remedy, offset: 0 };
  };
  if (/^[\s\0]*$/.test(text)) return flaw('no code', 'is empty', UNDO);
  if (/^\s*\{\\rtf/.test(text)) return flaw('format', 'is rich text (RTF)', MAKE_PLAIN);
  // Word's files have a zero among their first bytes, and UTF-16 without a byte order mark has one after each letter.
  // Code can only have one in a comment or a string.
  const isBinary = /^(?:%PDF|.\0.\0|[^\n/'"`]{0,16}\0)/.test(text);
  return isBinary ? flaw('format', "isn't plain text", COPY) : undefined;
}

/** Finds the flaw that keeps code from being parsed. Only call it for such code: it may find one in code that runs. */
export function flawIn(code: string, name: string): Flaw | undefined {
  const format = flawOfFormat(code, name);
  if (format !== undefined) return format;
  // The first marker may be in a comment that the second one cuts in two.
  if (MARKER.test(blankTokens(code, ['comment', 'string']))) {
    const offset = code.search(MARKER);
    const sentence = `${name} has git's conflict markers at ${spot(code, offset)}.`;
    return { kind: 'conflict', sentence, remedy: CONFLICT, offset };
  }
  const [first, ...others] = oddCharactersIn(code).filter(({ isIllegal }) => isIllegal);
  if (first === undefined) return undefined;
  const { character, offset } = first;
  const more = others.length === 0 ? '' : `, and ${others.length} more like it`;
  const what = `${nameOfCharacter(character)} at ${spot(code, offset)}${more}`;
  return {
    kind: 'character',
    sentence: `${name} has ${what}.`,
    remedy: remedyFor(character),
    offset,
  };
}

/** Names the first invisible character in a name or a string. Such code runs, but may not do what it seems to. */
export function invisibleIn(code: string, name: string): string | undefined {
  const found = oddCharactersIn(code).find(({ isIllegal }) => !isIllegal);
  if (found === undefined) return undefined;
  const what = `${nameOfCharacter(found.character)} at ${spot(code, found.offset)}`;
  return `${name} has ${what}, so that name or string isn't what it looks like. ${RETYPE}`;
}

/** The offset of the first bracket that's inside hundreds of others, if there is one. */
export function tooDeepAt(code: string): number | undefined {
  let depth = 0;
  for (const { 0: bracket, index } of blankTokens(code, ['comment', 'string']).matchAll(
    /[()[\]{}]/g,
  )) {
    depth = '([{'.includes(bracket) ? depth + 1 : Math.max(0, depth - 1);
    if (depth > LIMITS.nesting) return index;
  }
  return undefined;
}

function remedyFor(character: string): string {
  if (INVISIBLE.test(character)) return RETYPE;
  if (character === '\uFFFD') return LEGACY;
  const [, plain, setting] = PLAIN.find(([pattern]) => pattern.test(character)) ?? [];
  if (plain === undefined) return 'Delete it, or type what it stands for.';
  return `Type ${plain} instead. In TextEdit, first turn off Edit > Substitutions > ${setting}.`;
}

function spot(code: string, offset: number): string {
  const [, line, column] = place('', code, offset).split(':');
  return `line ${line}, column ${column}`;
}

const MARKER = /^(?:<{7}|={7}|>{7}|\|{7})(?: |$)/m;

const PLAIN: readonly (readonly [RegExp, string, string])[] = [
  [/[‘’‚‛´′‹›]/, "a straight '", 'Smart Quotes'],
  [/[“”„‟″«»]/, 'a straight "', 'Smart Quotes'],
  [/[‐‑‒–—−]/, '- or --', 'Smart Dashes'],
  [/…/, 'three dots', 'Smart Dashes'],
];

const UNDO = 'If your editor still has it open, undo and save again.';
const MAKE_PLAIN =
  'In TextEdit, choose Format > Make Plain Text, and save. In Word or WordPad, save it as plain text.';
const COPY = 'Copy your code into a code editor, such as VS Code, and save it as UTF-8.';
const LEGACY = "It stands for a letter that isn't saved as UTF-8, so save the file as UTF-8.";
const CONFLICT = 'Keep one version, and delete the lines with <<<<<<<, ======= and >>>>>>>.';
const RETYPE = "You can't see it in most editors, so type that line again. VS Code highlights it.";
