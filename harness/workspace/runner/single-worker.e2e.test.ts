import type { ChildProcess } from 'node:child_process';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { findExercise, SOLUTIONS } from '../exercises/catalog.ts';
import type { WorkerMessage } from './judge-worker.ts';
import type * as prefork from './prefork.ts';
import { isHang } from './judge-in-workers.ts';
import { type ExerciseResult, run, type RunOptions } from './run.ts';

// These tests are about the workers, so no verdict may come from the store.
vi.stubEnv('KATA_VERDICTS', 'off');

const MINUTE_MS = 60_000;
const ID = 'own-events';

/** How long the machine holds a worker up after a message, in minutes. */
let delayAfter: (said: WorkerMessage) => number;
/** The part of a core that a worker gets meanwhile. Undefined if the system doesn't tell. */
let share: number | undefined;

vi.mock('../../base/platform/processor-time.js', () => ({
  processorMs: () => (share === undefined ? undefined : Date.now() * share),
}));

// The workers are real. What one says after it was killed is dropped, as if it had never got that far.
vi.mock('./prefork.ts', async (original) => {
  const real = await original<typeof prefork>();
  const delayed = (child: ChildProcess) => {
    const emit = child.emit.bind(child);
    const kill = vi.spyOn(child, 'kill');
    const hear = (event: string, said: WorkerMessage) => {
      if (event !== 'message') return emit(event, said);
      if (kill.mock.calls.length > 0) return false;
      emit(event, said);
      vi.advanceTimersByTime(delayAfter(said) * MINUTE_MS);
      return true;
    };
    return Object.assign(child, { emit: hear });
  };
  return { ...real, takeWorker: async () => delayed(await real.takeWorker(true)) };
});

beforeEach(() => {
  share = 0;
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'Date'] });
});
afterEach(() => vi.useRealTimers());

/** The first three guarantees of the clock, which are quick, and have 25 points. */
const FEW = { among: [ID, 'sending-is-an-event', 'no-shared-clock'] };

async function judged(selection: RunOptions = FEW): Promise<ExerciseResult> {
  const options = { from: SOLUTIONS, isOneOfMany: true, ...selection };
  return (await run([findExercise('01')], options))[0] as ExerciseResult;
}

test('a worker that is suspended twice in each guarantee costs no points', async () => {
  const tried: string[] = [];
  delayAfter = (said) => {
    if (said.kind !== 'judging') return 0;
    tried.push(said.id);
    return tried.filter((id) => id === said.id).length <= 2 ? 10 : 0;
  };
  const { points, guarantees } = await judged();
  expect(points).toBe(25);
  expect(tried).toEqual(guarantees.flatMap(({ id }) => [id, id, id]));
});

test.each([
  [20, 0.01],
  [3, undefined],
])(
  'a busy machine costs no points: %d minutes a guarantee, with %s of a core',
  async (minutes, part) => {
    share = part;
    delayAfter = ({ kind }) => (kind === 'judging' ? minutes : 0);
    expect((await judged()).points).toBe(25);
  },
);

test('code that hangs in every guarantee costs a minute in all', async () => {
  share = 1;
  const began = Date.now();
  delayAfter = ({ kind }) => {
    if (kind === 'judging') vi.runAllTimers();
    return 0;
  };
  const { guarantees, points } = await judged({});
  expect([points, ...guarantees.filter(isHang).map(({ id }) => id)]).toEqual([0, ID]);
  expect(Date.now() - began).toBeLessThan(MINUTE_MS);
});

test('a laptop that sleeps for an hour after each message costs no points', async () => {
  delayAfter = () => {
    vi.setSystemTime(Date.now() + 60 * MINUTE_MS);
    vi.advanceTimersToNextTimer();
    return 0;
  };
  expect((await judged()).points).toBe(25);
});

test.each([
  ['computes', 1, 1],
  ['never gets the processor', 3, 0],
])(
  'a guarantee that %s is given up after try %d, and the others are judged',
  async (_, most, part) => {
    share = part;
    let tries = 0;
    delayAfter = (said) => {
      if (said.kind !== 'judging' || said.id !== ID) return 0;
      tries++;
      return 4;
    };
    const failed = (await judged()).guarantees.filter(({ verdict }) => verdict !== 'holds');
    expect(failed).toMatchObject([{ id: ID, story: expect.stringContaining('never finished') }]);
    expect(tries).toBe(most);
  },
);
