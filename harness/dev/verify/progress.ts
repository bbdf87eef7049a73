// Shows how far a run of `npm run verify` has come, so that nobody takes a long one for a hang.
import { relative } from 'node:path';
import type { Reporter } from 'vitest/node';
import { ROOT } from '../../workspace/system/paths.js';

/** A log can't rewrite its last line, so it gets a new one at most this often. */
const LOG_INTERVAL_MS = 30_000;

interface ProgressOutput {
  readonly isTTY?: boolean;
  write(text: string): unknown;
}

/** Counts the test files, and names one that has failed at once. The reasons follow at the end of the run. */
export function progressReporter(output: ProgressOutput, now = Date.now): Reporter {
  let all = 0;
  let done = 0;
  let loggedAt = now();
  const tell = () => {
    if (output.isTTY) output.write(`\r ${done} of ${all} test files `);
    else if (now() - loggedAt >= LOG_INTERVAL_MS) {
      loggedAt = now();
      output.write(` ${done} of ${all} test files\n`);
    }
  };
  return {
    onTestRunStart(files) {
      all = files.length;
      tell();
    },
    // Some files take minutes.
    onTestCaseResult() {
      if (!output.isTTY) tell();
    },
    onTestModuleEnd(module) {
      done++;
      if (!module.ok())
        output.write(`${output.isTTY ? '\r' : ''} ${relative(ROOT, module.moduleId)} has failed\n`);
      tell();
    },
  };
}
