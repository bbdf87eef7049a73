// The program of a worker thread that measure.ts starts. It loads the lab, measures one chunk of runs after the other,
// and answers with the samples of each.
import { parentPort, workerData } from 'node:worker_threads';
import type { CompiledTests } from '../../teaching/attempt/load.ts';
import type { LabFacts } from '../../teaching/lab/interactive-lab.ts';
import { loadCompiledLab } from '../../teaching/lab/load-compiled-lab.ts';
import { type Erased, evaluate, loadAttempt } from '../../workspace/exercises/load-attempt.ts';
import { type AttemptError, troubleOf } from '../../workspace/runner/trouble.ts';
import { takeSample } from './tables.ts';

/** What a thread needs to load a lab. */
export interface LabFiles {
  /** The exercise's compiled `lab.ts`. */
  readonly script: CompiledTests;
  /** The path of the file under test. */
  readonly attempt: string;
  readonly erased?: Erased | undefined;
}

/** A few runs of one job. */
export interface Chunk {
  readonly job: string;
  /** The first seed. */
  readonly from: number;
  readonly count: number;
}

/** A chunk's samples, up to the first error of the attempt, if there is one. */
export interface Measured {
  readonly samples: readonly LabFacts[];
  readonly trouble?: AttemptError | undefined;
}

const { script, attempt, erased } = workerData as LabFiles;
const lab = loadCompiledLab(script, await loadAttempt(attempt, { known: erased }), evaluate)();
parentPort?.on('message', (chunk: Chunk) => parentPort?.postMessage(measure(chunk)));

function measure({ job, from, count }: Chunk): Measured {
  const samples: LabFacts[] = [];
  try {
    for (let seed = from; seed < from + count; seed++) samples.push(takeSample(lab, job, seed));
    return { samples };
  } catch (error) {
    return { samples, trouble: troubleOf(error) };
  }
}
