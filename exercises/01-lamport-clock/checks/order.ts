import { violated } from '#harness';
import { compare, LamportClock, type Timestamp } from '../lamport-clock.ts';
import { wrongOrder } from './laws.ts';

/**
 * They share a beginning, an end, a length, their letters, their number, or their hash (Aa and BB). The accent
 * comes last, or it would get the blame when only beginnings are compared.
 */
const NAMES =
  'n n1 n2 n10 n12 n21 n01 n1a n-1 m1 N1 Aa BB alexandria-in-egypt-1a alexandria-in-egypt-2a constructor rhodes rhodés'.split(
    ' ',
  );

/** In order, but not as text, when rounded, or in 32 bits. */
const TIMES = [
  -10,
  -2,
  -1,
  0,
  1e-12,
  0.0001,
  0.5,
  1,
  9,
  10,
  999_999,
  1e6,
  2 ** 31,
  2 ** 32 + 1,
  1e15 - 1,
  1e15,
];

/** The same text, if name and time are put together without anything between them. */
const GLUED = [
  { time: 1, process: 'n11' },
  { time: 1, process: '11n' },
  { time: 11, process: 'n1' },
  { time: 11, process: '1n' },
];

/** A clock takes no letter for one that it has read before, or for one of its own. */
export function lettersFromLookalikes(): void {
  for (const first of GLUED) for (const second of GLUED) checkReading('athens', [first, second]);
  for (const reader of NAMES)
    checkReading(
      reader,
      NAMES.map((process, i) => ({ time: 100 * (i + 1), process })),
    );
}

function checkReading(reader: string, letters: readonly Timestamp[]): void {
  const clock = new LamportClock(reader);
  let before = '';
  for (const letter of letters) {
    const { time } = clock.receive({ ...letter });
    const its = `a letter that ${letter.process} wrote at time ${letter.time}`;
    if (!(time > letter.time))
      violated(
        `${reader} read ${its}, and that got time ${time}. Reading has to be later than writing.${before}`,
      );
    before = ` Before that, it had read ${its}.`;
  }
}

/** Compares all names at one time, and all times under two names. The number chooses which. */
export function compareLookalikes(choice: number): void {
  const time = TIMES[(choice + TIMES.indexOf(1)) % TIMES.length] as number;
  checkOrder(NAMES.map((process) => ({ time, process })));
  const nameAt = (i: number) => NAMES[i % 2 === 0 ? 1 : choice % NAMES.length] as string;
  checkOrder(TIMES.map((each, i) => ({ time: each, process: nameAt(i) })));
  checkOrder(GLUED);
}

/** Lines the timestamps up one by one. None has a lower time than the one before it. */
function checkOrder(stamps: readonly Timestamp[]): void {
  const line: Timestamp[] = [];
  for (const stamp of stamps) {
    let wrong = wrongOrder(stamp, { ...stamp }, '0');
    for (const other of line)
      wrong ??= wrongOrder(other, stamp, other.time < stamp.time ? 'below 0' : 'not 0');
    if (wrong !== undefined) violated(wrong);
    const place = line.findLastIndex((other) => compare(other, stamp) < 0) + 1;
    const later = line.slice(0, place).find((other) => compare(stamp, other) < 0);
    if (later !== undefined) {
      const [a, b, c] = [stamp, later, line[place - 1]].map(
        (each) => `${each?.time}.${each?.process}`,
      );
      violated(
        `compare goes in a circle: it puts ${a} before ${b}, that before ${c}, and that before ${a}.`,
      );
    }
    line.splice(place, 0, stamp);
  }
}
