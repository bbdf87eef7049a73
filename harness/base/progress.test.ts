import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { type Invocation, print, withInvocation } from './invocation.js';
import { divertProgress, withProgress } from './progress.js';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

interface Setting {
  readonly terminals?: readonly ('stdout' | 'stderr')[];
  readonly columns?: number;
  readonly args?: readonly string[];
  readonly env?: Record<string, string>;
}

const TERMINAL: Setting = { terminals: ['stdout', 'stderr'] };

/** All that a command writes to its two streams, in order. An erased line ends in `<erased>`. */
async function written(
  { terminals = [], columns, args = [], env = {} }: Setting,
  command: () => Promise<unknown>,
): Promise<string> {
  let text = '';
  const stream = (name: 'stdout' | 'stderr') => ({
    isTTY: terminals.includes(name),
    columns,
    write: (more: string) => void (text += more),
  });
  const given = { argv: args, env, stdout: stream('stdout'), stderr: stream('stderr') };
  await withInvocation(given as unknown as Invocation, async () => void (await command()));
  const withoutWrapping = text.replaceAll('\u001B[?7l', '').replaceAll('\u001B[?7h', '');
  return withoutWrapping.replaceAll('\r\u001B[K', '<erased>');
}

const waitFor = (seconds: number) =>
  withProgress('Waiting', () => vi.advanceTimersByTime(seconds * 1_000));

test('a terminal gets one line that counts the seconds, and is gone in the end', async () => {
  expect(await written(TERMINAL, () => waitFor(2))).toBe(
    ' Waiting<erased> Waiting (1 s)<erased> Waiting (2 s)<erased>',
  );
});

test("the line makes way for the command's own output, and returns below it", async () => {
  const work = () => {
    print('A result\n');
    vi.advanceTimersByTime(250);
  };
  expect(await written(TERMINAL, () => withProgress('Waiting', work))).toBe(
    ' Waiting<erased>A result\n Waiting<erased>',
  );
});

test('the line is erased if the work fails', async () => {
  const failing = () => withProgress('Waiting', () => Promise.reject(new Error())).catch(() => {});
  expect(await written(TERMINAL, failing)).toBe(' Waiting<erased>');
});

test('work that blocks the thread shows each update at once, and hides the work inside it', async () => {
  const work = () =>
    withProgress('1 of 2', async (update) => {
      await withProgress('Inside', () => {});
      update('2 of 2');
    });
  expect(await written(TERMINAL, work)).toBe(' 1 of 2<erased> 2 of 2<erased>');
});

test('a sentence that ends in a colon is followed by the work inside it', async () => {
  const work = () => withProgress('Trying step 5:', () => withProgress('Test 1 of 2', () => {}));
  expect(await written(TERMINAL, work)).toBe(
    ' Trying step 5<erased> Trying step 5. Test 1 of 2<erased>',
  );
});

test('in a narrow terminal, the sentence is cut, and the seconds stay', async () => {
  const work = () =>
    withProgress('Testing 1 of 2, a-long-name', () => vi.advanceTimersByTime(1_000));
  expect(await written({ ...TERMINAL, columns: 26 }, work)).toBe(
    ' Testing 1 of 2, a-lon...<erased> Testing 1 of 2,... (1 s)<erased>',
  );
});

test.for<[string, Setting]>([
  ['a pipe', {}],
  ['a terminal that a pager also writes to', { terminals: ['stderr'] }],
  ['a terminal beside JSON in a file', { terminals: ['stderr'], args: ['--json'] }],
  ['a screen reader', { ...TERMINAL, args: ['--plain'] }],
  ['a dumb terminal', { ...TERMINAL, env: { TERM: 'dumb' } }],
])('%s gets a plain line now and then, and none for short work', async ([, setting]) => {
  expect(await written(setting, () => waitFor(1))).toBe('');
  expect(await written(setting, () => waitFor(12))).toBe(
    ' Waiting (1 s)\n Waiting (6 s)\n Waiting (11 s)\n',
  );
});

test('ten minutes fill no more than a screen or two of a log', async () => {
  expect((await written({}, () => waitFor(600))).split('\n').length).toBeLessThan(40);
});

test('a command that keeps printing needs no lines of progress in a pipe', async () => {
  const work = () => {
    for (const round of '123') {
      vi.advanceTimersByTime(1_000);
      print(`round ${round}\n`);
    }
  };
  expect(await written({}, () => withProgress('Waiting', work))).toBe(
    'round 1\nround 2\nround 3\n',
  );
});

test.for<[string, Setting]>([
  ['a program that asks for JSON', { args: ['--json'] }],
  ['somebody who has turned it off', { ...TERMINAL, env: { KATA_PROGRESS: 'off' } }],
])('%s gets no progress', async ([, setting]) => {
  expect(await written(setting, () => waitFor(60))).toBe('');
});

test('a command with a window gets each new line, and the terminal none', async () => {
  const lines: string[] = [];
  const inWindow = () => {
    divertProgress((line) => lines.push(line));
    return waitFor(1);
  };
  expect(await written(TERMINAL, inWindow)).toBe('');
  expect(lines).toEqual(['Waiting', 'Waiting (1 s)']);
});
