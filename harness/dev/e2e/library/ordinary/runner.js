// Gives table.js the functions of whichever test runner has loaded it, under the same names.
const LOADERS = {
  async vitest() {
    const { test, afterEach, expect, vi } = await import('vitest');
    return { test, afterEach, expect, ...mocksOf(vi) };
  },
  async Jest() {
    const { test, afterEach, expect, jest } = await import('@jest/globals');
    return { test, afterEach, expect, ...mocksOf(jest) };
  },
  async 'node:test'() {
    const { test, afterEach, mock } = await import('node:test');
    const { timers } = mock;
    return {
      test,
      afterEach,
      mocks: mock,
      spyOn: (owner, name) => mock.method(owner, name).mock,
      fakeTimers: {
        start: () => timers.enable(),
        advance: (ms) => timers.tick(ms),
        stop: () => timers.reset(),
      },
      restoreMocks: () => mock.reset(),
    };
  },
};

function mocksOf(mocks) {
  return {
    mocks,
    spyOn: (owner, name) => mocks.spyOn(owner, name).mock,
    fakeTimers: {
      start: () => mocks.useFakeTimers(),
      advance: (ms) => mocks.advanceTimersByTime(ms),
      stop: () => mocks.useRealTimers(),
    },
    restoreMocks() {
      mocks.useRealTimers();
      mocks.restoreAllMocks();
    },
  };
}

/** 'vitest', 'Jest' or 'node:test'. */
export const runner = process.env.RUNNER;
const loaded = await LOADERS[runner]();
/** `mocks` is the runner's own `vi`, `jest` or `mock`. node:test has no `expect`. */
export const { test, expect, mocks, spyOn, fakeTimers, restoreMocks } = loaded;
loaded.afterEach(() => void loaded.restoreMocks());
