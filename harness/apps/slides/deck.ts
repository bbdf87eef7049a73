// A deck is one Markdown file. The browser shows it through reveal.js and a test reads it in Node;
// both cut it at the separators below, so that what is tested is what is shown.

export interface Slide {
  readonly text: string;
  readonly notes: string | undefined;
}

export interface Deck {
  readonly title: string;
  /** In order; the slides of a vertical stack follow the one above them. */
  readonly slides: readonly Slide[];
  /** With \n as its only line ending, which is what the separators look for. */
  readonly markdown: string;
}

/** What separates two slides, and a slide from its notes. reveal.js takes these regular expressions as strings. */
export const separators = {
  separator: '\\n---\\n',
  verticalSeparator: '\\n--\\n',
  notesSeparator: '^Note:',
} as const;

/** In the notes, each answer to a question gets a line of its own: `**2** (3 min): No.` */
const BEFORE_AN_ANSWER = / (?=\*\*\d+\*\* \()/g;

/** An editor doesn't show a space after `---`, and it would make one slide of two. */
const AFTER_A_SEPARATOR = /(?<=^---?)[ \t]+$/gm;

/** Parses a deck's Markdown into its title and its slides. */
export function deck(text: string): Deck {
  const markdown = text
    .replaceAll('\r\n', '\n')
    .replaceAll(AFTER_A_SEPARATOR, '')
    .replaceAll(BEFORE_AN_ANSWER, '\n\n');
  const between = new RegExp(`${separators.separator}|${separators.verticalSeparator}`);
  const slides = markdown.split(between).map(slide);
  return { title: titleOf(slides[0]?.text ?? ''), slides, markdown };
}

/** The minutes with which a slide's notes begin: `Minutes 5–45.` In an instructor's deck, the end may be missing. */
export function spanOf(
  timed: Slide | undefined,
): { readonly from: number; readonly to: number | undefined } | undefined {
  const [, from, to] = /^Minutes (\d+)(?:–(\d+))?/.exec(timed?.notes ?? '') ?? [];
  if (from === undefined) return undefined;
  return { from: Number(from), to: to === undefined ? undefined : Number(to) };
}

/** A slide's notes without the minutes with which they begin. */
export function withoutSpan({ notes = '' }: Slide): string {
  return notes.replace(/^Minutes \d+(?:[–-]\d+)?[.:]?\s*/, '');
}

/** A slide's first heading, in Markdown, or '' if it has none. */
export function readHeading({ text }: Slide): string {
  return /^#+ (.+)$/m.exec(text)?.[1]?.trim() ?? '';
}

/** Whether people write code at a slide: "Exercise NN", or a second round like "Step 5: write for 20 minutes". */
export function isWritingSlide({ text }: Slide): boolean {
  return /^## (Exercise \d\d|.*: write for \d+ minutes)/m.test(text);
}

/**
 * Adjusts the times in a deck for an exercise that has `more` minutes than its lesson says, or fewer if that's negative.
 * The difference goes to the time for writing code, and all later slides move by as much.
 */
export function retimeDeck(text: string, more: number): string {
  const writing = /^## Exercise \d\d.*write for (\d+) minutes/m.exec(text);
  if (writing === null || more === 0) return text;
  const shift = Math.max(more, MIN_WRITING_MINUTES - Number(writing[1]));
  const moved = (minutes: string) => String(Number(minutes) + shift);
  const [own = '', ...later] = text.slice(writing.index).split(/^(?=---?\s*$)/m);
  return [
    text.slice(0, writing.index),
    own.replaceAll(/(?<=write for |^Minutes \d+–)\d+/gm, moved),
    ...later.map((each) => each.replaceAll(/(?<=^Minutes (?:\d+–)?)\d+/gm, moved)),
  ].join('');
}

/** An exercise that's short of time loses minutes for writing, but keeps this many. */
export const MIN_WRITING_MINUTES = 5;

function slide(text: string): Slide {
  const parts = text.split(new RegExp(separators.notesSeparator, 'gim'));
  // As reveal.js does it: with a second separator on the slide there are no notes at all.
  if (parts.length !== 2) return { text, notes: undefined };
  return { text: parts[0] ?? '', notes: parts[1]?.trim() };
}

function titleOf(firstSlide: string): string {
  return /^# (.+)$/m.exec(firstSlide)?.[1]?.trim() ?? '';
}
