// Draws the values in a slide's scene as SVG tokens. A value is a string from the storyboard: one word, perhaps
// followed by a detail, or a log's entries joined by commas.
import { OUTLINES, type Shape } from '../shapes.ts';
import { escape } from '../../engine/text/escape.ts';
import type { Cast } from './storyboard.ts';

/** A value: a shape with a word in it. A second word is smaller, like the ballot it was accepted in. */
export function token(
  cast: Cast,
  value: string,
  x: number,
  y: number,
  r: number,
  look = '',
): string {
  const shape = shapeOf(cast, value);
  const [word = '', detail] = value.split(' ').map(escape);
  // Above the middle, a round outline is narrower.
  const fit = condensed(wordOf(value), r * (detail === undefined ? 1.7 : 1.55));
  const text =
    detail === undefined
      ? `<text y="10"${fit}>${word}</text>`
      : `<text y="-2"${fit}>${word}</text><text class="detail" y="25">${detail}</text>`;
  return `<g class="token ${shape} ${look}" transform="translate(${x} ${y})">${OUTLINES[shape](r)}${text}</g>`;
}

/** The attributes that condense a word to `room` px, if it's likely to be wider. The reader's font isn't known. */
function condensed(word: string, room: number): string {
  const widths = [...word].map((it) =>
    /[mwMW]/.test(it) ? 28 : /[fijlrt.,:/']/.test(it) ? 11 : 19,
  );
  const isWide = widths.reduce((sum, each) => sum + each, 0) > room;
  return isWide ? ` textLength="${Math.round(room)}" lengthAdjust="spacingAndGlyphs"` : '';
}

/** The place of a value that isn't there. */
export function gap(x: number, y: number, r: number, sign = '', look = ''): string {
  return `<g class="gap ${look}" transform="translate(${x} ${y})"><circle r="${r - 2}"/><text y="15">${sign}</text></g>`;
}

/** A ballot like 1.p2 has the shape of its proposer. A question and an empty answer (–) have no colour. */
export function shapeOf({ shapes }: Cast, value: string): Shape {
  if (/^((\w\d)?\?|–)$/.test(value)) return 'question';
  const word = wordOf(value);
  return shapes[word] ?? shapes[word.split('.')[1] ?? ''] ?? 'disc';
}

/** The entries of a log, or the only value. */
export function entriesOf(has: string | undefined): readonly string[] {
  return has?.split(',').filter(Boolean) ?? [];
}

/** A value without its second word. */
export function wordOf(value: string): string {
  return value.split(' ')[0] ?? '';
}
