// A tool that mocks `Date`, such as `vi.setSystemTime`, saves that class when it loads, which may be before this library
// does. When it "restores" the class, it therefore removes our stand-in. Processes would then read the real clock, and
// a date's `constructor` would no longer be `Date`.
import { RealDate } from '../../engine/simulator/forbid-clock-and-random.ts';

/** Puts our stand-in in the place of a mocked `Date`. Returns a function that brings the mock back. */
export function suspendMockedDate(): () => void {
  const mocked = withStandIn(Date);
  globalThis.Date = withStandIn(RealDate);
  return () => (globalThis.Date = mocked);
}

function withStandIn(date: DateConstructor): DateConstructor {
  return date === RealDate ? (RealDate.prototype.constructor as DateConstructor) : date;
}

// vitest always loads first. Elsewhere, `Date` has to stay a plain property, or the mock timers of node:test would break.
if ('__vitest_worker__' in globalThis) {
  let current = Date;
  Object.defineProperty(globalThis, 'Date', {
    configurable: true,
    get: () => current,
    set(date: DateConstructor) {
      current = withStandIn(date);
    },
  });
}
