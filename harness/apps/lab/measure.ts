// Takes the measurements of `npm run lab`. The runs are split into chunks of a few seeds, and a pool of workers goes
// through them.
import type { LabFacts } from '../../teaching/lab/interactive-lab.ts';
import type { AttemptError, Result } from '../../teaching/lab/tables.ts';
import type { LabWorker } from '../../workspace/runner/lab-worker.ts';

/**
 * Runs each job of a lab `runs` times, with the seeds from 1 on. A sample depends only on its job and its seed, so it
 * doesn't matter which worker takes it. A job in which the attempt fails has no samples.
 */
export async function measure(
  workers: readonly LabWorker[],
  jobs: readonly string[],
  runs: number,
  progress: (done: number) => void,
): Promise<readonly Result[]> {
  const allSeeds = Array.from({ length: runs }, (_, i) => i + 1);
  const chunks = jobs.flatMap((job) =>
    Array.from({ length: Math.ceil(runs / CHUNK) }, (_, i) => {
      return { job, seeds: allSeeds.slice(i * CHUNK, (i + 1) * CHUNK) };
    }),
  );
  const measured: { samples?: readonly LabFacts[]; trouble?: AttemptError | undefined }[] = [];
  const failedJobs = new Set<string>();
  const waiting = chunks.entries();
  let done = 0;
  const work = async (worker: LabWorker): Promise<void> => {
    for (const [i, chunk] of waiting) {
      // A job that has failed is skipped: a step that's still to do is still to do with every other seed.
      if (!failedJobs.has(chunk.job)) {
        const answer = await worker.ask({ kind: 'measure', ...chunk });
        measured[i] = answer;
        if (answer.trouble !== undefined) failedJobs.add(chunk.job);
      }
      progress((done += chunk.seeds.length));
    }
  };
  await Promise.all(workers.map(work));
  return jobs.map((job) => {
    const own = measured.filter((_, i) => chunks[i]?.job === job);
    const trouble = own.find((each) => each.trouble !== undefined)?.trouble;
    if (trouble !== undefined) return { job, samples: [], trouble };
    return { job, samples: own.flatMap(({ samples = [] }) => samples) };
  });
}

/** Runs that a worker gets at a time: enough that handing them over takes no time. */
const CHUNK = 5;
