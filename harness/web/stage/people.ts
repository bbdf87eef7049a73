// Draws the upper row of a slide's scene as SVG. It has the processes that the current stop is about, usually clients.
// Each has a name, and below it either the value that it holds or a tray of the answers that it's counting.
import { CROWN } from '../shapes.ts';
import { escape } from '../../engine/text/escape.ts';
import type { StageState } from './storyboard.ts';
import { gap, token, wordOf } from './tokens.ts';
import { ABOVE, placeX, radiusIn, type StageView, xOf } from './view.ts';

/** Somebody in the row above, and what they have or are counting. */
export function person(view: StageView, id: string): string {
  const { cast, stop, now } = view;
  const { has, leads, isCounting } = now[id] as StageState;
  const counts = stop.counts === true && (isCounting || id === stop.on.at(-1) || stop.misses);
  if (counts && (isCounting || stop.order === undefined)) {
    return head(view, id, leads) + tray(view, id);
  }
  const [x, r] = [xOf(view, id), radiusIn(cast)];
  const held = has === undefined ? gap(x, ABOVE.hand, r, '?') : token(cast, has, x, ABOVE.hand, r);
  return head(view, id, leads) + held + knowledge(now[id]?.knows, x + r + 16);
}

/** What somebody knows, one word below the other. */
function knowledge(words = '', x: number): string {
  const look = words.startsWith('✓') ? 'good' : '';
  const lines = words.split(/(?<!✓) /).map((word, i, all) => {
    const y = ABOVE.hand + 10 + 32 * (i - (all.length - 1) / 2);
    return `<text x="${x}" y="${y}">${escape(word)}</text>`;
  });
  return words === '' ? '' : `<g class="knows ${look}">${lines.join('')}</g>`;
}

/** The answers so far, and an empty place for each one that's missing. */
function tray(view: StageView, id: string): string {
  const { cast, stop, now, isThere } = view;
  const { heard, has = '', isCounting } = now[id] as StageState;
  const r = radiusIn(cast);
  const isMissed = stop.misses === true && isThere;
  const isChoice = !isCounting && new Set(heard.map(({ value }) => value)).size > 1;
  const places = Array.from({ length: Math.max(cast.count?.needed ?? 0, heard.length) }, (_, i) => {
    const [x, value] = [placeX(view, id, i), heard[i]?.value];
    if (value === undefined) {
      return gap(x, ABOVE.hand, r, '', isMissed ? 'missing' : '');
    }
    const isTaken = isChoice && wordOf(value) === wordOf(has);
    return token(cast, value, x, ABOVE.hand, r, isTaken ? 'taken' : '');
  });
  const [left, right] = [placeX(view, id, 0), placeX(view, id, places.length - 1)];
  const half = r + 9;
  return `<rect class="tray" x="${left - half}" y="${ABOVE.hand - half}" width="${right - left + 2 * half}" height="${2 * half}" rx="${half}"/>${places.join('')}`;
}

/** A process's name, with an icon for a leader, a person or a server. */
function head({ cast }: Pick<StageView, 'cast'>, id: string, leads = false): string {
  const { people, labels = {} } = cast;
  const isPerson = people.includes(id) && !/^\w\d$/.test(id);
  const sign = leads ? CROWN : isPerson ? PERSON : SERVER;
  // A name such as Alice gets a capital letter, but an id such as p1 doesn't.
  const name = id.length > 2 ? `${id[0]?.toUpperCase()}${id.slice(1)}` : id;
  return `<g class="head" transform="translate(${xOf({ cast }, id) - 62} ${ABOVE.name})">${sign}<text x="34">${labels[id] ? `${name} ${labels[id]}` : name}</text></g>`;
}

type Place = readonly [x: number, y: number];

/** Compares the values of the last two processes in the row, with an arrow between them and the stop's word over it. */
export function order({ stop, now, isThere }: StageView, places: readonly Place[]): string {
  const [a, b] = places.slice(-2);
  if (stop.order === undefined || !isThere || a === undefined || b === undefined) return '';
  const { look = '', word } = stop.order(now);
  const [dx, dy] = [b[0] - a[0], b[1] - a[1]];
  const gone = 70 / Math.abs(dx);
  const line = `M${a[0] + dx * gone} ${a[1] + dy * gone}L${b[0] - dx * gone} ${b[1] - dy * gone}`;
  const [x, y] = [a[0] + dx / 2, a[1] + dy / 2 - 20 - Math.abs(dy) / 6];
  return `<g class="order ${look}"><path d="${line}"/><text x="${x}" y="${y}">${escape(word)}</text></g>`;
}

// These icons stand on the baseline of the name.
const PERSON = '<circle cy="-25" r="11"/><path d="M-22 5a22 18 0 0 1 44 0z"/>';
const SERVER = '<path d="M-20 -26v26a20 6 0 0 0 40 0v-26a20 6 0 0 0 -40 0z"/>';
