// Reads a deadline as people write it, such as `2027-01-15 17:00` or `Fri, 15 January 2027 at 5pm`. Blackboard's file
// names have no time zone, so a deadline has none either, and is compared as digits (see `Upload.time`).

type Wrong = (why: string) => Error;
type Day = readonly [year: number, month: number, day: number];

/** The last second that's still on time. A day or a minute counts to its end. @throws unless it can only mean one moment */
export function parseDeadline(typed: string, wrong: Wrong): number {
  const unknown = () =>
    wrong(
      `'${typed}' isn't a date with a year and without a time zone, as in '${DEADLINE_EXAMPLE}'`,
    );
  const [, weekday = '', date = '', clock] = DEADLINE.exec(typed.toLowerCase()) ?? [];
  const time = clock === undefined ? END_OF_DAY : timeIn(clock);
  const days = daysMeantBy(date).filter(exists);
  const [day, other] = [...new Map(days.map((it) => [formatDay(it), it])).values()];
  if (day === undefined || time === undefined) throw unknown();
  if (other) {
    const lines = [day, other].map(
      (it) => `'deadline=${formatDay(it)}${clock ? ` ${clock}` : ''}'`,
    );
    throw wrong(`'${typed}' could be either of two days, so write ${lines.join(' or ')}`);
  }
  if (weekday && !WEEKDAYS[dateOf(day).getUTCDay()]?.startsWith(weekday))
    throw wrong(`${formatDay(day)} falls on another weekday than '${typed}' says`);
  return Number(formatDay(day).replaceAll('-', '')) * 1_000_000 + time;
}

/** Such as `2027-01-15 17:00:59`. `parseDeadline` reads that again. */
export function formatAttemptTime(digits: number): string {
  return `${digits}`.replace(/^(\d{4})(..)(..)(..)(..)(..)$/, '$1-$2-$3 $4:$5:$6');
}

/** Numbers before the year may be the day and the month in either order. */
function daysMeantBy(date: string): readonly Day[] {
  const words = date.replaceAll(/(?<=\d)(st|nd|rd|th)\b|\bof\b/g, '').match(/\d+|[^\d ,./-]+/g);
  if (words?.length !== 3) return [];
  const [first = 0, second = 0, third = 0] = words.map((word) =>
    /^\d+$/.test(word) ? +word : MONTHS.findIndex((it) => word[2] && it.startsWith(word)) + 1,
  );
  if (first > 1000) return [[first, second, third]];
  const [dayFirst, monthFirst] = [[third, second, first] as const, [third, first, second] as const];
  const named = words.findIndex((word) => /\D/.test(word));
  return named < 0 ? [dayFirst, monthFirst] : [named === 0 ? monthFirst : dayFirst];
}

/** As the digits of hours, minutes and seconds. Midnight and 12am are refused, because people mean either end of a day. */
function timeIn(clock: string): number | undefined {
  if (clock === 'noon') return timeIn('12:00');
  if (clock === '24:00') return END_OF_DAY;
  const [hours = 0, minutes = 0, seconds = 59] = clock.match(/\d+/g)!.map(Number);
  const half = /[ap]/.exec(clock)?.[0];
  const isOnClock = half ? hours >= 1 && hours <= (half === 'a' ? 11 : 12) : hours <= 23;
  if (!isOnClock || minutes > 59 || seconds > 59) return undefined;
  return (half === 'p' ? (hours % 12) + 12 : hours) * 10_000 + minutes * 100 + seconds;
}

function exists(day: Day): boolean {
  return day[0] >= 2000 && day[0] <= 9999 && dateOf(day).toJSON()?.startsWith(formatDay(day));
}

function dateOf([year, month, day]: Day): Date {
  return new Date(Date.UTC(year, month - 1, day));
}

function formatDay(day: Day): string {
  return day.map((part) => `${part}`.padStart(2, '0')).join('-');
}

export const DEADLINE_EXAMPLE = 'deadline=2027-01-15 17:00';
const END_OF_DAY = 235_959;
const WEEKDAYS = 'sunday monday tuesday wednesday thursday friday saturday'.split(' ');
const MONTHS =
  'january february march april may june july august september october november december'.split(
    ' ',
  );
const DEADLINE =
  /^(?:(sun|mon|tue|wed|thu|fri|sat)[a-z]*[., ]+)?(.*?)(?:(?:,? (?:at )?|(?<=\d)t)(noon|\d\d?(?:[:.]\d\d){0,2} ?[ap]\.?m\.?|\d\d?(?::\d\d){1,2}))?$/;
