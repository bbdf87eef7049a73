// Draws the lower row of a slide's scene as SVG: each server as a cylinder with its value or its log, and the frames
// around quorums.
import { CROWN } from '../shapes.ts';
import { entriesOf, gap, token } from './tokens.ts';
import { ABOVE, BELOW, halfWidthIn, radiusIn, type StageView, xOf } from './view.ts';

/** A server in the lower row. While the stop has moved it to the upper row, only an outline marks its place. */
export function server(view: StageView, id: string): string {
  const { cast, stop, now } = view;
  const { top, bottom } = BELOW;
  const half = halfWidthIn(cast);
  const x = xOf(view, id);
  if (stop.on.includes(id)) {
    return `<ellipse class="floor" cx="${x}" cy="${bottom - 14}" rx="${half}" ry="14"/>`;
  }
  const { quorums = [] } = stop;
  const isShared = quorums.length > 1 && quorums.every((who) => hears(view, who, id));
  const side = bottom - top - 28;
  const r = radiusIn(cast);
  const isHidden = stop.hides === true && !hears(view, stop.on.at(-1) ?? '', id);
  const { slots = 1 } = cast;
  const entries = isHidden ? [] : entriesOf(now[id]?.has).slice(-slots);
  const places = Array.from({ length: slots }, (_, i) => {
    const value = entries[i];
    const at = slots === 1 ? x + 42 : x + half - 10 - r - (slots - 1 - i) * (2 * r + 14);
    return value === undefined
      ? gap(at, top + 82, r, isHidden ? '?' : '')
      : token(cast, value, at, top + 82, r);
  });
  const crown = now[id]?.leads
    ? `<g transform="translate(${x - half + 42} ${top + 58}) scale(0.8)">${CROWN}</g>`
    : '';
  return (
    `<g class="server ${isShared ? 'shared' : ''}"><path d="M${x - half} ${top + 14}v${side}a${half} 14 0 0 0 ${2 * half} 0v${-side}"/>` +
    `<ellipse cx="${x}" cy="${top + 14}" rx="${half}" ry="14"/><text x="${x - half + 22}" y="${top + 94}">${id}</text></g>` +
    (slots > 1 ? `<text class="scale" x="${x - half + 22}" y="${top + 122}">log</text>` : '') +
    crown +
    places.join('')
  );
}

/** A frame around the servers that somebody heard, with a line to them. Neighbours share a frame. */
export function quorum(view: StageView, who: string, i: number): string {
  const { servers } = view.cast;
  const isIn = servers.map((id) => hears(view, who, id));
  const firsts = servers.filter((_, at) => isIn[at] && !isIn[at - 1]);
  const lasts = servers.filter((_, at) => isIn[at] && !isIn[at + 1]);
  // The second frame is a little smaller, so that both are seen.
  const wide = halfWidthIn(view.cast) + (servers.length > 3 ? 18 : 28) - i * 10;
  const high = 24 - i * 10;
  const frames = firsts.map((first, run) => {
    const [left, right] = [xOf(view, first) - wide, xOf(view, lasts[run] as string) + wide];
    const [top, height] = [BELOW.top - high, BELOW.bottom - BELOW.top + 2 * high];
    const x = Math.min(Math.max(xOf(view, who), left + 40), right - 40);
    return (
      `<path d="M${xOf(view, who)} ${ABOVE.feet}L${x} ${top}"/>` +
      `<rect x="${left}" y="${top}" width="${right - left}" height="${height}" rx="40"/>`
    );
  });
  return `<g class="quorum q${i}">${frames.join('')}</g>`;
}

function hears({ now }: StageView, who: string, id: string): boolean {
  return now[who]?.heard.some(({ from }) => from === id) === true;
}
