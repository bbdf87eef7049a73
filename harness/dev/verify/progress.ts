// Says how far a run of `npm run verify` has come, so that nobody takes a long one for a hang.
import { relative } from 'node:path';
import type { Reporter } from 'vitest/node';
import { printError } from '../../base/invocation.js';
import { ROOT } from '../../workspace/system/paths.js';

/** Counts the test files, and names one that has failed at once. The reasons follow at the end of the run. */
export function progressReporter(update: (sentence: string) => void): Reporter {
  let all = 0;
  let done = 0;
  const tell = () => update(`${done} of ${all} test files`);
  return {
    onTestRunStart(files) {
      all = files.length;
      tell();
    },
    onTestModuleEnd(module) {
      done++;
      if (!module.ok()) printError(` ${relative(ROOT, module.moduleId)} has failed\n`);
      tell();
    },
  };
}
