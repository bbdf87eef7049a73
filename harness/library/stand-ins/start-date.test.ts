import { afterEach, expect, test, vi } from 'vitest';
import { failureOf, failureText } from '../failure-of.ts';
import { runInProcess, systemWith } from '../in-process.ts';
import { fuzz, type KeptRun } from '../index.ts';

afterEach(() => void vi.useRealTimers().restoreAllMocks());

const DATE = '2025-01-31T10:00:00.000Z';
const failsIn2025 = systemWith(() => {
  if (new Date().getUTCFullYear() === 2025) throw new TypeError('wrong year');
});

test.for<[string, () => unknown, string]>([
  ['no mock', () => {}, '2024-01-01T00:00:00.000Z'],
  ['a spy that only watches', () => vi.spyOn(Date, 'now'), '2024-01-01T00:00:00.000Z'],
  ['a mocked class', () => vi.setSystemTime(DATE), DATE],
  ['a mocked Date.now', () => vi.spyOn(Date, 'now').mockReturnValue(Date.parse(DATE)), DATE],
])('with %s, the clock ticks from the right date', async ([, mock, date]) => {
  mock();
  let origins: number[] = [];
  await runInProcess(() =>
    setTimeout(() => {
      origins = [Date.now(), new Date().getTime()].map((ms) => ms - Math.floor(performance.now()));
    }, 500),
  );
  expect(origins).toEqual([Date.parse(date), Date.parse(date)]);
});

test('a kept run begins at the date at which it was found, whatever is mocked later', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  vi.setSystemTime(DATE);
  const { run } = (await failureOf(fuzz(failsIn2025))) as Error & { run: KeptRun };
  vi.useRealTimers();
  expect(await failureText(fuzz(failsIn2025, { replay: run }))).toContain(`began at ${DATE}`);

  vi.setSystemTime(DATE);
  const { date: _, ...undated } = run;
  await fuzz(failsIn2025, { replay: undated });
  expect(log.mock.lastCall?.[0]).toMatch(/begins at 2024-01-01T[^]*"2025-01-31T/);
  const replay = { ...run, date: 'soon' };
  expect(await failureText(fuzz(failsIn2025, { replay }))).toMatch(/^The date of a replay has/);
}, 60_000);

test.for<[string, () => unknown]>([
  ['no date', () => vi.spyOn(Date, 'now').mockReturnValue(NaN)],
  ['a date only once', () => vi.spyOn(Date, 'now').mockReturnValueOnce(1e12)],
  ['two dates', () => vi.spyOn(Date, 'now').mockReturnValueOnce(1e12).mockReturnValue(2e12)],
])('a mock that gives %s is refused', async ([, mock]) => {
  mock();
  expect(await failureText(runInProcess(() => {}))).toContain('gives no single date');
});

test.for<[string, () => unknown, () => unknown]>([
  ['sets', () => {}, () => vi.setSystemTime(DATE)],
  ['advances', () => vi.useFakeTimers({ toFake: ['Date'] }), () => vi.advanceTimersByTime(1e9)],
])('a process that %s the mocked date is refused', async ([, before, during]) => {
  before();
  expect(await failureText(runInProcess(during))).toContain('changed while fuzz ran');
});
