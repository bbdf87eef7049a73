// Reads the times of day and the lengths that people type into an agenda. Both are returned as minutes.

const MINUTE_UNIT = String.raw`(?:min(?:ut\p{L}*|s)?\.?|m|['’′])`;
const HOUR_UNIT = String.raw`(?:h(?:ours?|rs?)?|std)\.?`;
const ROUGHLY = /^(?:[~≈]|ca\.?|about|approx\.?)\s*/i;

/** `1 h`, `1.5 hours` or `1h30`. Other decimals are left out, because `1.30 h` could be 78 or 90 minutes. */
const HOURS = String.raw`(\d(?:[.,](?:0|25|5|75))?)[ -]?${HOUR_UNIT}(?: ?([0-5]?\d) ?${MINUTE_UNIT}?)?`;
const LENGTH_IN_HOURS = new RegExp(`^${HOURS}$`, 'iu');
const LENGTH_IN_MINUTES = new RegExp(String.raw`^(\d+)(?:[.,]00?)?[ -]?${MINUTE_UNIT}?$`, 'iu');
const LENGTH_ON_CLOCK = /^0?(\d):([0-5]\d)(?::00)? ?h?$/i;

/** A length with its unit among other words, as in `Lunch (1 hour)` or `15-minute break`. */
export const LENGTH_IN_WORDS = new RegExp(
  String.raw`(?<![\p{L}\d.,:])(?:${HOURS}|\d+[ -]?${MINUTE_UNIT})(?![\p{L}\d])`,
  'giu',
);

/** Reads `90`, `90 min`, `1.5 h`, `1h30` or `1:30`. Undefined if the text is something else. */
export function parseLength(typed: string): number | undefined {
  const text = typed.replace(ROUGHLY, '');
  const [, hours, minutes = 0] = LENGTH_IN_HOURS.exec(text) ?? LENGTH_ON_CLOCK.exec(text) ?? [];
  if (hours !== undefined) return Number(hours.replace(',', '.')) * 60 + Number(minutes);
  const [, whole] = LENGTH_IN_MINUTES.exec(text) ?? [];
  return whole === undefined ? undefined : Number(whole);
}

const TIME =
  /^([01]?\d|2[0-4])(?: ?[:.h] ?([0-5]\d)(?::00)?)? ?(?:([ap])\.?m\.?|h|uhr)?(?: (?:[a-z]{1,3}t|utc))?$/i;

/** Reads `9:30`, `9.30`, `9h30`, `9 am` or `9`, as minutes since midnight. Undefined if the text is something else. */
export function parseTime(typed: string): number | undefined {
  const [, hours, minutes = 0, half] = TIME.exec(typed.replace(ROUGHLY, '')) ?? [];
  if (hours === undefined) return undefined;
  const hour = half ? (Number(hours) % 12) + (/p/i.test(half) ? 12 : 0) : Number(hours);
  return hour * 60 + Number(minutes);
}

export interface TimeRange {
  readonly start: number;
  readonly end?: number | undefined;
}

/** Reads one time, or two as in `9:00–9:30`. Undefined if the text is something else. */
export function parseTimeRange(typed: string): TimeRange | undefined {
  const times = typed
    .split(/\s*(?:[\p{Pd}→]+|\bto\b|\buntil\b|\bbis\b)\s*/iu)
    .filter(Boolean)
    .map(parseTime);
  const [start, end] = times;
  return start === undefined || times.length > 2 || times.includes(undefined)
    ? undefined
    : { start, end };
}
