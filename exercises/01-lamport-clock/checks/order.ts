// Checks that the attempt's `compare` is a total order of timestamps.
import { violated } from '#harness';
import { compare, type Timestamp } from '../lamport-clock.ts';

/**
 * Calls `compare` both ways round, and returns a sentence if it's wrong. `expected` is what compare(a, b) should return:
 * `below 0` if a comes first, `not 0` if either may, and `0` for the same event.
 */
export function wrongOrder(a: Timestamp, b: Timestamp, expected: string): string | undefined {
  const [forth, back] = [compare(a, b), compare(b, a)];
  const isRight = expected === '0' ? forth === 0 && back === 0 : forth * back < 0;
  if (isRight && (expected !== 'below 0' || forth < 0)) return undefined;
  const [one, other] = [a, b].map(({ time, process }) => `${time}.${process}`);
  const said = `compare(${one}, ${other}) returned ${forth}`;
  if (expected === '0') return `${said}, but that's one and the same event. It should return 0.`;
  if (expected === 'below 0') {
    const why = a.time < b.time ? 'has the lower time' : 'happened before the other event';
    return forth < 0
      ? `compare(${other}, ${one}) returned ${back}, but ${one} ${why}. It should return a positive number.`
      : `${said}, but ${one} ${why}. It should return a negative number. The other way round, it returned ${back}.`;
  }
  return forth === 0 && back === 0
    ? `compare found no order between ${one} and ${other}: it returned 0. One of them has to come first.`
    : `compare contradicts itself: ${said}, and compare(${other}, ${one}) returned ${back}.`;
}

/** Names that share a beginning, an end, a length or a number. */
const NAMES = 'n n1 n2 n10 n11 n01 m1 N1 alexandria-1 alexandria-2'.split(' ');
/** Ascending times that lose their order as text, when rounded, or in 32 bits. */
const TIMES = [-10, -2, 0, 0.5, 1, 9, 10, 11, 2 ** 31, 2 ** 32 + 1, 1e15];

/** Checks `compare` with names and times that are easy to mix up. */
export function checkLookalikes(): void {
  for (const time of [1, 1e15]) checkOrder(NAMES.map((process) => ({ time, process })));
  checkOrder(TIMES.flatMap((time) => ['n11', 'n1'].map((process) => ({ time, process }))));
}

/** Sorts timestamps by insertion, and checks each pair and transitivity on the way. Pass them in the order of their times. */
function checkOrder(stamps: readonly Timestamp[]): void {
  const sorted: Timestamp[] = [];
  for (const stamp of stamps) {
    let wrong = wrongOrder(stamp, { ...stamp }, '0');
    for (const other of sorted)
      wrong ??= wrongOrder(other, stamp, other.time < stamp.time ? 'below 0' : 'not 0');
    if (wrong !== undefined) violated(wrong);
    const place = sorted.findLastIndex((other) => compare(other, stamp) < 0) + 1;
    // By transitivity, all timestamps before that place are below the new one. One that is later makes a circle.
    const later = sorted.slice(0, place).find((other) => compare(stamp, other) < 0);
    if (later !== undefined) {
      const [a, b, c] = [stamp, later, sorted[place - 1]].map(
        (each) => `${each?.time}.${each?.process}`,
      );
      violated(
        `compare goes in a circle: it puts ${a} before ${b}, that before ${c}, and that before ${a}.`,
      );
    }
    sorted.splice(place, 0, stamp);
  }
}
