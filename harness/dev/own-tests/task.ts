import type { OwnTask } from '../../workspace/runner/own-tests.ts';

/** What the parent process wants to be run. It's in the environment, because vitest's thread needs it too. */
export const task = JSON.parse(process.env['KATA_OWN_TESTS'] as string) as OwnTask;
