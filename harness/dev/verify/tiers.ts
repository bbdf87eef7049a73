/** The kata's own tests, sorted by cost. A test file is quick, unless a pattern here matches it. */
export const SLOW_TIERS = {
  mutation: {
    what: 'every known mistake is caught, and every right answer passes',
    files: ['harness/**/*.mutation.test.ts'],
  },
  search: {
    what: 'long fuzzing, model checking and sweeps over all exercises',
    files: [
      'harness/library/{library,page,plan,report,storms,aimed-storms,single-faults,connection-faults,http/faults,http/broken-bodies}.test.ts',
      'harness/engine/model-checker/explore.test.ts',
      'harness/apps/**/{digest,hand-ins,members}.test.ts',
      'harness/dev/bench/**/*.test.ts',
      'harness/dev/checks/{steps,vacuity}.test.ts',
    ],
  },
  e2e: {
    what: 'whole commands, servers and sandboxes',
    files: ['harness/**/*.e2e.test.ts', 'harness/dev/e2e/*.test.ts'],
  },
  browser: {
    what: 'the pages and the slides in Chromium',
    files: ['{harness,slides}/**/*.browser.test.ts'],
  },
} as const;

export type SlowTier = keyof typeof SLOW_TIERS;

/** For each test and hook. It's only there to name one that hangs. */
export const TEST_TIMEOUT_MS = 600_000;
