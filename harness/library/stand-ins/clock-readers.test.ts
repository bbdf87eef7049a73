/** What reads a clock without asking `Date` or `performance.now`. */
import { uptime } from 'node:os';
import { expect, test, vi } from 'vitest';
import { runInProcess } from '../in-process.ts';

vi.spyOn(console, 'log').mockImplementation(() => {});

const formatter = new Intl.DateTimeFormat('en-US', { timeZone: 'UTC' });
// Code may keep this function, because it's bound to its formatter.
const { format } = formatter;
const { Now } = Object(Reflect.get(globalThis, 'Temporal'));

/** What `read` returns in a process, after one second. */
async function readInProcess(read: () => unknown): Promise<unknown> {
  let result: unknown;
  await runInProcess(() => setTimeout(() => (result = read()), 1_000));
  return result;
}

test.for<[string, () => unknown, unknown]>([
  ['format', () => formatter.format(), '1/1/2024'],
  ['a format that was kept', () => format(undefined), '1/1/2024'],
  ['formatToParts', () => formatter.formatToParts().at(-1)?.value, '2024'],
  ['a new file', () => new File([], 'a').lastModified - Date.now(), 0],
  ['a mark', () => performance.mark('a').startTime - performance.now(), 0],
  ['a measurement', () => performance.measure('a').duration - performance.now(), 0],
  ['os.uptime', () => uptime() - process.uptime(), 0],
])("%s reads the process's clock", async ([, read, expected]) => {
  expect(await readInProcess(read)).toBe(expected);
});

test.runIf(Now)("Temporal.Now reads the process's clock, in the zone that it's given", async () => {
  const read = () => [
    Now.instant().epochMilliseconds - Date.now(),
    Now.zonedDateTimeISO().epochMilliseconds - Date.now(),
    Now.plainDateTimeISO('UTC').year,
    Now.plainDateISO('America/New_York').toString(),
    Now.plainTimeISO('Asia/Tokyo').hour,
  ];
  expect(await readInProcess(read)).toEqual([0, 0, 2024, '2023-12-31', 9]);
});

test('a time that a process passes is used as it is, even 0', async () => {
  const read = () => [
    format(0),
    formatter.formatToParts(0).at(-1)?.value,
    new File([], 'a', { lastModified: 0 }).lastModified,
    performance.mark('start', { startTime: 0 }).startTime,
    performance.measure('a', 'start', 'start').duration,
    performance.measure('a', { start: 5, duration: 2 }).startTime,
  ];
  expect(await readInProcess(read)).toEqual(['1/1/1970', '1970', 0, 0, 0, 5]);
});

test('outside a process, Intl reads the real clock', async () => {
  await readInProcess(format);
  const [before, formatted, after] = [Date.now(), format(), Date.now()];
  expect([format(before), format(after)]).toContain(formatted);
  expect(formatter.format).toBe(format);
});
