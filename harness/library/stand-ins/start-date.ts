// Chooses the date at which the runs of a test begin.
import { RealDate } from '../../engine/simulator/forbid-clock-and-random.ts';
import { refuse } from '../../engine/system/system.ts';
import type { KeptRun } from '../fuzz-options.ts';
import { warnings } from '../warnings.ts';
import {
  isDateStandInInPlace,
  isSameClock,
  readMockedDate,
  suspendMockedDate,
} from './mocked-date.ts';

/** Where runs begin unless the test has mocked the date. It isn't 0, which much code takes for "never". */
export const EPOCH_MS = RealDate.UTC(2024, 0);
/** Where the runs of the current test begin. */
export let startMs = EPOCH_MS;

export const showDate = (ms: number): string => new RealDate(ms).toISOString();
/** A mock that ticks gives a slightly later date each time that it's asked, which isn't worth a warning. */
export const isAboutStart = (ms: number): boolean => Math.abs(ms - startMs) < 60_000;

/** Lets runs begin at the date of the replay, or else at the mocked one. The mock is set aside until `end`. */
export function chooseStartDate(replay: KeptRun | undefined) {
  const mocked = readMockedDate();
  startMs = replay ? dateOfReplay(replay) : (mocked?.ms ?? EPOCH_MS);
  if (mocked && !isAboutStart(mocked.ms))
    warnings.add(
      `Warning: this replay begins at ${showDate(startMs)}, and not at the date that the test has mocked. To move it there, give it "date": "${showDate(mocked.ms)}".`,
    );
  let resumeMock: (() => void) | undefined = suspendMockedDate();
  const end = () => {
    resumeMock?.();
    resumeMock = undefined;
    startMs = EPOCH_MS;
  };
  /** Ends a test that has passed. @throws RuleBroken if it has set a date in the meantime, which the runs didn't follow */
  const endUnchanged = () => {
    const wasInPlace = isDateStandInInPlace();
    end();
    const latest = mocked && readMockedDate();
    if (!wasInPlace || (mocked && latest && !isSameClock(mocked, latest)))
      refuse(
        'The mocked date was changed while fuzz ran, but each process has a clock of its own, so set the date before you call fuzz.',
      );
  };
  return { end, endUnchanged };
}

function dateOfReplay({ date }: KeptRun): number {
  const ms = date === undefined ? EPOCH_MS : typeof date === 'string' ? RealDate.parse(date) : NaN;
  if (Number.isNaN(ms)) refuse(`The date of a replay has to look like "${showDate(EPOCH_MS)}".`);
  return ms;
}

/** The real servers get their time in microseconds, which have to be positive and exact, even after a clock has jumped. */
export function checkDateForServers(ms: number): void {
  if (ms < RealDate.UTC(1971, 0) || ms >= RealDate.UTC(2200, 0))
    refuse(
      `PostgreSQL and Redis can't begin at ${showDate(ms)}, so mock a date between 1971 and 2199.`,
    );
}
