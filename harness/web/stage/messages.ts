// Draws the messages of a slide's scene as SVG, between the upper row (the processes that the stop is `on`) and the
// servers below. A slide has to be understood at a glance, so most of this file decides which messages to leave out. A
// message's `value` is what the storyboard says it carries, and `?` means a question.
import type { Flight, Retelling } from './storyboard.ts';
import { entriesOf, shapeOf, token } from './tokens.ts';
import {
  ABOVE,
  BELOW,
  HEIGHT,
  JUST_LEFT_MS,
  placeX,
  radiusIn,
  type StageView,
  viewOf,
  xOf,
} from './view.ts';

/** The messages on their way, over the lines that they still have to go. */
export function flying(view: StageView): string {
  const { at, cast, stop, now, isThere, flights } = view;
  const all = flights.filter((flight) => isFlying(view, flight));
  // Answers matter more than the questions that are still on their way.
  const answers = all.filter(({ value }) => value !== '?');
  const drawn = (answers.length > 0 ? answers : all).map((flight) => {
    const { from, to, sent, end, value } = flight;
    const [x1, y1, x2, y2] = wayOf(view, flight);
    if (value !== '?' && stop.counts && stop.on.includes(from) && from !== stop.on.at(-1)) {
      // The stop is about somebody else, so this one only waits beside its server.
      return { line: '', sign: token(cast, value, x2 - 36, y2 - 40, 34) };
    }
    // Fast at first, so that even a slow message is seen to have left. At a stop, none has quite arrived.
    const isLate = stop.on.includes(to) && now[to]?.isCounting === false;
    const farthest = !isThere ? 1 : isLate ? 0.4 : 0.7;
    const gone = end === undefined ? 0.4 : ((at - sent.at) / (end.at - sent.at)) ** 0.15;
    const part = Math.min(gone, farthest);
    const [x, y] = [x1 + (x2 - x1) * part, y1 + (y2 - y1) * part];
    if (value === '?') {
      const asked = cast.people.includes(from) ? '?' : `${from}?`;
      return { line: '', sign: token(cast, asked, x, y, 32) };
    }
    const line = `<path class="rest ${shapeOf(cast, value)}" d="M${x} ${y}L${x2} ${y2}"/>`;
    return { line, sign: token(cast, value, x, y, radiusIn(cast) - 4) };
  });
  return [...drawn.map(({ line }) => line), ...drawn.map(({ sign }) => sign)].join('');
}

/**
 * The path of a message that has arrived or got lost since the previous stop, so that a still picture says what moved.
 * It's empty for a message that doesn't matter to this stop.
 */
export function trail(view: StageView, flight: Flight): string {
  const { since, index, stop, cast, now, cuts } = view;
  const { end, value, from, to } = flight;
  if (end === undefined || end.index <= since || end.index > index) return '';
  if (stop.quorums !== undefined || cuts.has(`${from} ${to}`)) return '';
  const way = wayOf(view, flight);
  const isRequest = stop.on.at(-1) === from && !stop.on.includes(to);
  const isReply = 'knows' in cast && stop.on.includes(to) && !stop.on.includes(from);
  if ((isRequest || isReply) && end.kind === 'lose')
    return crossedOutPath(besideAnswers(view, flight, way), 0.88);
  const isWrite = isRequest && stop.counts !== true && (cast.works || now[from]?.has === value);
  // Followers only pass on what a client asks.
  const isPassedOn = isWrite && 'leads' in cast && cast.people.includes(from) && !now[to]?.leads;
  if (isPassedOn) return '';
  if (isWrite && !cast.works && !entriesOf(now[to]?.has).includes(value))
    return crossedOutPath(way, 0.95);
  const isHeard = now[to]?.heard.some((answer) => answer.from === from) === true;
  const isAnswer = isHeard && stop.counts === true && stop.on.includes(to);
  if (!isWrite && !isAnswer && !isReply) return '';
  const [x1, y1, x2, y2] = way;
  return `<path class="trail ${shapeOf(cast, value)}" d="M${x1} ${y1}L${x2} ${y2}"/>`;
}

type Way = readonly [x1: number, y1: number, x2: number, y2: number];

/** A path that ends in ✗ after `part` of its length, for a message that was lost or refused, or a link that's cut. */
function crossedOutPath([x1, y1, x2, y2]: Way, part: number): string {
  const [x, y] = [x1 + (x2 - x1) * part, y1 + (y2 - y1) * part];
  return `<g class="stopped"><path d="M${x1} ${y1}L${x} ${y}"/><text x="${x}" y="${y + 15}">✗</text></g>`;
}

/** Moves the start of a crossed-out path sideways, because the answers that are being counted arrive in the middle. */
function besideAnswers(
  { stop }: StageView,
  { to }: Pick<Flight, 'to'>,
  [x1, y1, x2, y2]: Way,
): Way {
  const side = stop.counts === true && !stop.on.includes(to) ? (x2 < x1 ? -110 : 110) : 0;
  return [x1 + side, y1, x2, y2];
}

/** The links that are cut at the moment: from somebody above, or a wall between servers. */
export function cutLinks(view: StageView): string {
  const { stop, cast, cuts } = view;
  const { servers } = cast;
  if (cuts.size === 0) return '';
  const links = stop.on.flatMap((from) =>
    servers.flatMap((to) => {
      if (stop.on.includes(to) || !cuts.has(`${from} ${to}`)) return [];
      return [crossedOutPath(besideAnswers(view, { to }, wayOf(view, { from, to })), 0.97)];
    }),
  );
  const walls = servers.slice(1).flatMap((right, i) => {
    const isWall = servers
      .slice(0, i + 1)
      .every((a) => servers.slice(i + 1).every((b) => cuts.has(`${a} ${b}`)));
    const x = (xOf(view, servers[i] as string) + xOf(view, right)) / 2;
    return isWall
      ? [
          `<g class="wall"><path d="M${x} ${BELOW.top}V${HEIGHT}"/><text x="${x}" y="${BELOW.top - 12}">cut</text></g>`,
        ]
      : [];
  });
  return [...links, ...walls].join('');
}

/** Stretches of virtual time on the way to a stop in which something is seen to move. */
export function legsTo(
  retelling: Retelling,
  which: number,
): readonly (readonly [number, number])[] {
  const { stop, since } = viewOf(retelling, which, Infinity);
  const from = retelling.trace.events[since]?.at ?? 0;
  const until = stop.at + JUST_LEFT_MS;
  const cuts = retelling.flights.flatMap(({ sent, end }) => [sent.at, end?.at ?? until]);
  const times = [...new Set([from, ...cuts, until])]
    .filter((at) => at >= from && at <= until)
    .toSorted((a, b) => a - b);
  const legs = times.slice(1).map((at, i) => [times[i] as number, at] as const);
  return legs.filter(([a, b]) => {
    const view = viewOf(retelling, which, (a + b) / 2);
    return view.flights.some((flight) => isFlying(view, flight));
  });
}

/**
 * Whether a message is under way and worth a look: it goes between the rows, and it's a question or an
 * answer of somebody who still counts, or a write that will change something.
 */
function isFlying({ cast, stop, isThere, now, at, index }: StageView, flight: Flight): boolean {
  const { from, to, value, sent, end } = flight;
  const isUnderWay = sent.index <= index && sent.at < at && (end?.index ?? Infinity) > index;
  const isRequest = stop.on.includes(from);
  if (!isUnderWay || isRequest === stop.on.includes(to) || stop.quorums !== undefined) return false;
  if (stop.counts === true && now[isRequest ? from : to]?.isCounting === true) return true;
  // What somebody else has sent before, and a vote that isn't needed any more.
  if (stop.counts === true && isRequest && from === stop.on.at(-1)) return false;
  if (!isRequest) return stop.counts === true && isThere && now[to]?.has === value;
  return value !== '?' && !cast.works && !entriesOf(now[to]?.has).includes(value);
}

/** Where a message begins and ends. */
function wayOf(view: StageView, { from, to }: Pick<Flight, 'from' | 'to'>): Way {
  const { stop, atStop, isThere } = view;
  const top = BELOW.top - 8;
  if (stop.on.includes(from)) {
    // Two that ask the same server come from two sides.
    const side = (stop.on.indexOf(from) - (stop.on.length - 1) / 2) * 130;
    return [xOf(view, from), ABOVE.feet, xOf(view, to) + side, top];
  }
  const place = atStop[to]?.heard.findIndex((answer) => answer.from === from) ?? -1;
  const hasPlace = place >= 0 && stop.counts === true && !(isThere && stop.order);
  if (place < 0) {
    const side = Math.sign(xOf(view, from) - xOf(view, to)) * 60;
    return [xOf(view, from), top, xOf(view, to) + side, ABOVE.feet + 4];
  }
  const x = hasPlace ? placeX(view, to, place) : xOf(view, to) + 36 * place - 18;
  return [xOf(view, from), top, x, ABOVE.feet + 4];
}
