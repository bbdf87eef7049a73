// The state of a slide's scene at one moment (`StageView`), and the geometry that all parts of its drawing share.
import {
  type Cast,
  type LocatedStop,
  type Flight,
  type Now,
  cutsAfter,
  stageAfter,
  type Retelling,
} from './storyboard.ts';

// All positions and sizes are in px of a slide.
export const WIDTH = 1152;
export const HEIGHT = 484;
/**
 * The y of the upper row's names, of the values that its processes hold, and of the point where messages come and go.
 */
export const ABOVE = { name: 46, hand: 118, feet: 182 };
/** The upper and the lower edge of the servers' row. */
export const BELOW = { top: 304, bottom: 450 };

/** All that decides how the stage looks at a moment. */
export interface StageView {
  readonly cast: Cast;
  readonly flights: readonly Flight[];
  readonly stop: LocatedStop;
  /** Whether the stop is reached. What it's about is only shown then. */
  readonly isThere: boolean;
  /** Virtual time in ms. */
  readonly at: number;
  /** The last entry that has happened, and the state after it. */
  readonly index: number;
  readonly now: Now;
  /** The state at the stop, which tells an answer on its way which slot it's going to fill. */
  readonly atStop: Now;
  /** The entry of the stop before. */
  readonly since: number;
  /** The links that are cut, each in one direction, like `s1 s3`. */
  readonly cuts: ReadonlySet<string>;
}

/**
 * The view at the virtual time `ms` on the way to the stop with the index `which`. Any later time gives the stop
 * itself.
 */
export function viewOf(retelling: Retelling, which: number, ms: number): StageView {
  const { storyboard: cast, flights, stops, trace } = retelling;
  const stop = stops[which] as LocatedStop;
  const isThere = ms >= stop.at;
  const index = isThere
    ? stop.index
    : trace.events.findLastIndex((event) => event.at <= ms && event.index <= stop.index);
  return {
    cast,
    flights,
    stop,
    isThere,
    at: Math.min(ms, stop.at + JUST_LEFT_MS),
    index,
    now: stageAfter(retelling, index),
    atStop: stageAfter(retelling, stop.index),
    since: stops[which - 1]?.index ?? -1,
    cuts: cutsAfter(trace, index),
  };
}

export function xOf({ cast: { people, servers } }: Pick<StageView, 'cast'>, id: string): number {
  const row = people.includes(id) ? people : servers;
  return (WIDTH * (row.indexOf(id) + 0.5)) / row.length;
}

/** The x of the slot for a process's `i`th answer. There's one slot for each answer that it needs. */
export function placeX(view: StageView, id: string, i: number): number {
  const needed = view.cast.count?.needed ?? 1;
  return xOf(view, id) + (i - (needed - 1) / 2) * (2 * radiusIn(view.cast) + 14);
}

/** The radius of a value's token. Three have to fit side by side, and one into a narrow server. */
export function radiusIn({ count, servers }: Cast): number {
  if ((count?.needed ?? 1) > 2) return 36;
  return servers.length > 4 ? 42 : 48;
}

/** Half the width of a server's cylinder. */
export function halfWidthIn({ servers, slots = 1 }: Cast): number {
  if (slots > 1) return 54 + 56 * slots;
  // A name has to fit beside the value.
  if (servers.length < 4 && servers.some(({ length }) => length > 3)) return 160;
  return servers.length > 4 ? 96 : 118;
}

/** A message that's sent at a stop is drawn this far on its way, so that people see it leave. */
export const JUST_LEFT_MS = 0.5;
