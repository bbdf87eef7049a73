// Lets the stand-in for `Date` live beside a test's mocks of it, whichever tool has made them. Outside `fuzz`, a mock
// stays in charge. For `fuzz`, we ask it for its date, and set it aside, because a process's clock has to tick.
import { runInNewContext } from 'node:vm';
import { RealDate } from '../../engine/simulator/forbid-clock-and-random.ts';
import { refuse } from '../../engine/system/system.ts';

let standIn: { readonly Date: DateConstructor; readonly now: () => number };

/**
 * Called once, when the global `Date` has become the stand-in.
 *
 * A tool that was loaded earlier has saved the native class, derives its mock from that, and "restores" it afterwards.
 * Packages recognize a date by `date.constructor === Date`, so the constructor is whichever of the two is in use.
 */
export function adoptDateStandIn(): void {
  standIn = { Date, now: Date.now };
  const { prototype } = RealDate;
  const isNativeInUse = () =>
    Date === RealDate || Object.prototype.isPrototypeOf.call(RealDate, Date);
  const asConstructor = { value: RealDate, configurable: true, writable: true };
  Object.defineProperty(prototype, 'constructor', {
    get: () => (isNativeInUse() ? RealDate : standIn.Date),
    set(this: object, value: unknown) {
      if (this !== prototype)
        Object.defineProperty(this, 'constructor', { ...asConstructor, value, enumerable: true });
    },
  });
  // When Node prints a date, it skips a getter, and would take the name of the next constructor, which is Object.
  const parent = Object.create(Object.getPrototypeOf(prototype), { constructor: asConstructor });
  Object.setPrototypeOf(prototype, parent);
}

/** Puts the stand-in back, if a tool has restored the native `Date`, which would let processes read the real clock. */
export function restoreDateStandIn(): void {
  if (Date === RealDate) globalThis.Date = standIn.Date;
}

/** Puts the stand-in in the place of any mock of `Date` or `Date.now`. Returns a function that brings those back. */
export function suspendMockedDate(): () => void {
  const [mock, { now }] = [Date, standIn.Date];
  globalThis.Date = standIn.Date;
  Date.now = standIn.now;
  return () => {
    standIn.Date.now = now;
    globalThis.Date = mock;
  };
}

export const isDateStandInInPlace = (): boolean =>
  Date === standIn.Date && Date.now === standIn.now;

/** What a mock has said, and what the real clock said at that moment. */
export interface MockedDate {
  readonly ms: number;
  readonly realMs: number;
}

/**
 * The date that `Date.now()` or `new Date()` gives, unless that's the real one, as it is with a spy that only watches.
 * @throws RuleBroken if the mock gives no date, or another one each time
 */
export function readMockedDate(): MockedDate | undefined {
  const readers = [() => new Date().getTime(), ...(Date.now ? [() => Date.now()] : [])];
  // Otherwise, a mock that has just frozen the real date would only sometimes differ from it.
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);
  const [first, ...later] = readers.flatMap((reader) => {
    const readings = [readUnlessReal(reader), readUnlessReal(reader)];
    if (readings[0] === undefined && readings[1] === undefined) return [];
    return readings.map((each) => each ?? refuse(NO_STEADY_DATE));
  });
  if (first && !later.every((each) => isSameClock(first, each))) refuse(NO_STEADY_DATE);
  return first;
}

/** Whether a mock has stood still or ticked with the real clock between two readings. */
export function isSameClock(earlier: MockedDate, later: MockedDate): boolean {
  const passedMs = later.ms - earlier.ms;
  return passedMs >= 0 && passedMs <= later.realMs - earlier.realMs + TICK_MS;
}

function readUnlessReal(read: () => number): MockedDate | undefined {
  const beforeMs = realNow();
  let ms = NaN;
  try {
    ms = new RealDate(read() + 0).getTime();
  } catch {
    // A stub that returns nothing is refused below.
  }
  if (Number.isNaN(ms)) refuse(NO_STEADY_DATE);
  const realMs = realNow();
  return beforeMs <= ms && ms <= realMs ? undefined : { ms, realMs };
}

/** The clock of a new context, because ours may have been mocked before this library was loaded. */
const realNow = (): number => (untouched ??= runInNewContext('Date') as DateConstructor).now();
let untouched: DateConstructor | undefined;
/** Fake timers that follow the real clock do so in steps, by default of 20 ms. */
const TICK_MS = 100;
const NO_STEADY_DATE =
  "The test's mock of Date gives no single date at which runs could begin, so let it return a fixed one.";
