// Takes the measurements of `npm run lab`. The runs are split into chunks of a few seeds, and a pool of worker threads
// (measuring-thread.ts) works through them.
import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import { Worker } from 'node:worker_threads';
import type { Chunk, LabFiles, Measured } from './measuring-thread.ts';
import type { Result } from './tables.ts';
import { erasedFile } from '../../workspace/exercises/load-attempt.ts';
import { programFile } from '../../workspace/build/programs.js';

/**
 * Runs each job of a lab `runs` times, with the seeds from 1 on, on all cores. A sample depends only on its job and its
 * seed, so it doesn't matter which thread takes it. A job in which the attempt fails has no samples.
 */
export async function measure(
  files: LabFiles,
  jobs: readonly string[],
  runs: number,
  progress: (done: number) => void,
): Promise<readonly Result[]> {
  const chunks = jobs.flatMap((job) =>
    Array.from({ length: Math.ceil(runs / CHUNK) }, (_, i): Chunk => {
      return { job, from: 1 + i * CHUNK, count: Math.min(CHUNK, runs - i * CHUNK) };
    }),
  );
  const measured: Measured[] = [];
  const failedJobs = new Set<string>();
  const waiting = chunks.entries();
  const entry = await programFile('labThread');
  let done = 0;
  const work = async (): Promise<void> => {
    const thread = new Worker(entry, {
      workerData: { ...files, erased: erasedFile(files.attempt) },
    });
    try {
      for (const [i, chunk] of waiting) {
        // A job that has failed is skipped: a step that's still to do is still to do with every other seed.
        if (!failedJobs.has(chunk.job)) {
          thread.postMessage(chunk);
          const [own] = (await once(thread, 'message')) as [Measured];
          measured[i] = own;
          if (own.trouble !== undefined) failedJobs.add(chunk.job);
        }
        progress((done += chunk.count));
      }
    } finally {
      await thread.terminate();
    }
  };
  await Promise.all(Array.from({ length: availableParallelism() }, work));
  return jobs.map((job) => {
    const own = measured.filter((_, i) => chunks[i]?.job === job);
    const trouble = own.find((each) => each.trouble !== undefined)?.trouble;
    if (trouble !== undefined) return { job, samples: [], trouble };
    return { job, samples: own.flatMap(({ samples }) => samples) };
  });
}

/** Runs that a thread gets at a time: enough that handing them over takes no time. */
const CHUNK = 5;
