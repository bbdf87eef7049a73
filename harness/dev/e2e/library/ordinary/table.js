// Ordinary tests, which the library must not break. Each passes in plain Node, and ../runners.test.ts demands the same
// with the built library, under vitest, Jest and node:test. To add a row, write a test, and name any new package in
// ../packed-library.ts.
import { assertLogs, assertRefused, inProcess } from './in-process.js';
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { devNull, tmpdir } from 'node:os';
import { join } from 'node:path';
import { inspect } from 'node:util';
import createDebug from 'debug';
import { dequal } from 'dequal';
import pino from 'pino';
import sinon from 'sinon';
import timekeeper from 'timekeeper';
import winston from 'winston';
import { expect, fakeTimers, mocks, restoreMocks, runner, spyOn, test } from './runner.js';

const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const newFolder = () => fs.mkdtempSync(join(tmpdir(), 'test-'));

// ── Fake timers ──────────────────────────────────────────────────────────────────────────────────

function assertFakeTimersWork() {
  const fired = [];
  fakeTimers.start();
  setTimeout(() => fired.push('soon'), 1_000);
  setTimeout(() => fired.push('later'), 60_000);
  fakeTimers.advance(1_000);
  fakeTimers.stop();
  assert.deepEqual(fired, ['soon']);
}

// This row comes first, because no run may have happened yet.
test('fake timers work before the first run', assertFakeTimersWork);

test('fake timers work between two runs', async () => {
  await inProcess(() => sleep(1));
  assertFakeTimersWork();
  assert.equal(await inProcess(() => sleep(1).then(() => 'awake')), 'awake');
});

test('a run under fake timers is refused', async () => {
  fakeTimers.start();
  await assertRefused(
    inProcess(() => {}),
    /fuzz has virtual time of its own/,
  );
});

test('a spy on setTimeout sees the timer of a process, which still runs out', async () => {
  const spy = spyOn(globalThis, 'setTimeout');
  await inProcess(() => sleep(17));
  assert.ok(spy.calls.some((call) => (call.arguments ?? call)[1] === 17));
});

// vitest does this whenever it reports something, so the runner would hang.
test('ticks go on after a process has saved and restored process.nextTick', async () => {
  await inProcess(() => {
    const { nextTick } = process;
    process.nextTick = nextTick;
  });
  await new Promise((resolve) => process.nextTick(resolve));
});

// ── Mocked dates ─────────────────────────────────────────────────────────────────────────────────

const now = Date.parse('2025-01-31T10:00:00Z');
const TIMERS = ['Timeout', 'Interval', 'Immediate'].flatMap((name) => [
  `set${name}`,
  `clear${name}`,
]);
const doNotFake = [...TIMERS, 'hrtime', 'nextTick', 'performance', 'queueMicrotask'];
/** Each runner's way to fake only the class. */
const fakeDate = {
  vitest: () => mocks.useFakeTimers({ now, toFake: ['Date'] }),
  Jest: () => mocks.useFakeTimers({ now, doNotFake }),
  'node:test': () => mocks.timers.enable({ now, apis: ['Date'] }),
}[runner];
const DATE_MOCKS = {
  ...(runner === 'vitest' && { setSystemTime: () => mocks.setSystemTime(now) }),
  "the runner's fake Date": fakeDate,
  "the runner's stub of Date.now": () =>
    expect ? mocks.spyOn(Date, 'now').mockReturnValue(now) : mocks.method(Date, 'now', () => now),
  "sinon's fake Date": () => sinon.useFakeTimers({ now, toFake: ['Date'] }),
  "sinon's stub of Date.now": () => sinon.stub(Date, 'now').returns(now),
  'timekeeper.freeze': () => timekeeper.freeze(now),
  'timekeeper.travel': () => timekeeper.travel(now),
};
const today = () => new Date(Date.now()).toISOString().slice(0, 10);

async function withMockedDate(mock, work) {
  try {
    mock();
    await work();
  } finally {
    restoreMocks();
    sinon.restore();
    if (timekeeper.isKeepingTime()) timekeeper.reset();
  }
}

for (const [name, mock] of Object.entries(DATE_MOCKS))
  test(`a process sees the date of ${name}, which leaves nothing behind`, async () => {
    await withMockedDate(mock, async () => {
      assert.deepEqual([await inProcess(today), today()], ['2025-01-31', '2025-01-31']);
    });
    assert.equal(new Date().constructor, Date);
    assert.equal(dequal(new Date(1), new Date(2)), false);
    assert.notEqual(await inProcess(today), '2025-01-31');
  });

test('a fake date equals one that was made earlier', () => {
  const earlier = new Date(now);
  return withMockedDate(fakeDate, () => assert.ok(dequal(new Date(), earlier)));
});

test('sinon stubs the class Date, in the test and in a process', () => {
  const fixed = new Date(now);
  return withMockedDate(
    () => sinon.stub(globalThis, 'Date').returns(fixed),
    async () => {
      assert.equal(new Date(), fixed);
      assert.equal(await inProcess(() => new Date().getUTCFullYear()), 2025);
    },
  );
});

test('sinon spies on the class Date', () =>
  withMockedDate(
    () => sinon.spy(globalThis, 'Date'),
    () => assert.deepEqual([new Date(5).getTime(), Date.calledWith(5)], [5, true]),
  ));

// ── Loggers ──────────────────────────────────────────────────────────────────────────────────────

const LOGGERS = {
  winston() {
    const logger = winston.createLogger({ transports: [new winston.transports.Console()] });
    return (line) => logger.info(line);
  },
  'winston on stderr'() {
    const { combine, simple, timestamp } = winston.format;
    const transports = [new winston.transports.Console({ stderrLevels: ['error'] })];
    const logger = winston.createLogger({ format: combine(timestamp(), simple()), transports });
    return (line) => logger.error(line);
  },
  pino() {
    const logger = pino();
    return (line) => logger.info(line);
  },
  debug: () => Object.assign(createDebug('shop'), { enabled: true }),
};

for (const [name, makeLogger] of Object.entries(LOGGERS)) {
  test(`${name} logs if a module has made it`, () => assertLogs(makeLogger()));
  test(`${name} logs if its process has made it`, () => assertLogs((line) => makeLogger()(line)));
}

test('a process writes to a stream that leads nowhere', async () => {
  const stream = fs.createWriteStream(devNull);
  await inProcess(() => new Promise((resolve) => stream.write('ordered tea', resolve)));
  await new Promise((resolve) => stream.end(resolve));
});

test("a spy on the console sees a process's line", async () => {
  const spy = spyOn(console, 'info');
  await inProcess(() => console.info('ordered tea'));
  assert.equal(spy.calls.length, 1);
});

test("a process appends to a log's stream, whether or not that's open yet", async () => {
  const stream = fs.createWriteStream('orders.log', { flags: 'a' });
  for (const line of ['1', '2']) await inProcess(() => stream.write(line));
  await new Promise((resolve) => stream.end(resolve));
  assert.equal(fs.readFileSync('orders.log', 'utf8'), '12');
  fs.rmSync('orders.log');
});

// ── Snapshots ────────────────────────────────────────────────────────────────────────────────────

test('a promise prints as usual after a run', async () => {
  await inProcess(() => {});
  if (expect) expect(Promise.resolve()).toMatchInlineSnapshot(`Promise {}`);
  // node:test tags each promise itself.
  else assert.doesNotMatch(inspect(Promise.resolve()), /owner|abandoned/);
});

test('the values that a process has made print as usual', async () => {
  const made = await inProcess(() => [new Date(0), new Map([['tea', 1]]), new RangeError('full')]);
  assert.match(inspect(made), /1970-01-01T00:00:00.000Z,\s+Map\(1\) { 'tea' => 1 },\s+RangeError/);
  if (expect)
    expect(made).toMatchInlineSnapshot(`
      [
        1970-01-01T00:00:00.000Z,
        Map {
          "tea" => 1,
        },
        [RangeError: full],
      ]
    `);
});

// ── Temporary files ──────────────────────────────────────────────────────────────────────────────

test('a process copies, changes, moves and removes temporary files', async () => {
  const folder = newFolder();
  fs.mkdirSync(join(folder, 'fixture'));
  fs.writeFileSync(join(folder, 'fixture/orders'), 'tea');
  await inProcess(() => {
    const own = newFolder();
    fs.cpSync(join(folder, 'fixture'), own, { recursive: true });
    fs.writeFileSync(join(own, 'orders'), Buffer.from('s'), { flag: 'r+' });
    fs.renameSync(join(own, 'orders'), join(folder, 'kept'));
    fs.rmSync(own, { recursive: true });
  });
  assert.equal(fs.readFileSync(join(folder, 'kept'), 'utf8'), 'sea');
  fs.rmSync(folder, { recursive: true });
});

test('a test writes and removes files with promises after a run', async () => {
  await inProcess(() => {});
  const file = join(newFolder(), 'orders');
  await fs.promises.writeFile(file, 'tea');
  assert.equal(await inProcess(() => fs.promises.readFile(file, 'utf8')), 'tea');
  await fs.promises.rm(join(file, '..'), { recursive: true });
});

// ── Equality ─────────────────────────────────────────────────────────────────────────────────────

// Jest never finds two promises equal.
if (runner === 'vitest')
  test('promises from before and after a run are equal', async () => {
    const older = Promise.resolve();
    await inProcess(() => {});
    await older;
    expect({ tail: Promise.resolve() }).toEqual({ tail: Promise.resolve() });
    expect({ tail: older }).toEqual({ tail: older.then() });
  });

test("a process's values equal the test's own, unless they differ", async () => {
  const make = (ms) => ({ at: new Date(ms), drinks: new Set(['tea']), bytes: Buffer.from('tea') });
  const made = await inProcess(() => make(5));
  assert.deepEqual(made, make(5));
  assert.notDeepEqual(made, make(6));
  assert.deepEqual([dequal(made, make(5)), dequal(made, make(6))], [true, false]);
  expect?.(made).toStrictEqual(make(5));
  expect?.(made).not.toEqual(make(6));
  expect?.(made.at).toEqual(expect.any(Date));
});

test('a failed assertion in a process fails the test, with its message', async () => {
  await assert.rejects(
    inProcess(() => assert.equal('tea', 'milk', 'wrong drink')),
    /wrong drink/,
  );
});
