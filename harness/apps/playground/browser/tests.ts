import { timeLimit } from '../../../attempt/time-limit.ts';
import { element, type Thread } from '../../../web/dom.ts';
import type { PageJob, ThreadMessage } from './worker.ts';

/** Judges attempts in a thread of its own, which can be ended whatever the attempt does. */
export class Tests {
  #thread: Thread<PageJob | undefined, ThreadMessage>;
  /** The number of the latest job. Reports about earlier ones are dropped. */
  #number = 0;
  /** The number of jobs that the worker hasn't finished. */
  #open = 0;
  #timeout: ReturnType<typeof timeLimit> | undefined;
  #timeoutMs = 0;
  /** Gives the latest job a second, longer try, because the machine may be busy. */
  #retry: (() => void) | undefined;
  readonly #heard: (report: ThreadMessage) => void;

  constructor(heard: (report: ThreadMessage) => void) {
    this.#heard = heard;
    this.#thread = this.#start();
  }

  /** Judges an attempt, and abandons earlier ones. Loops are counted, so the timeout is only for code that can't be. */
  run(attempt: Omit<PageJob, 'number'>, timeoutMs: number, isRetry = false): void {
    this.#retry = isRetry ? undefined : () => this.run(attempt, 4 * timeoutMs, true);
    this.#timeoutMs = timeoutMs;
    const job = { ...attempt, number: ++this.#number };
    // A thread that has judged something is several times faster than a new one, so it gets a moment to finish.
    if (this.#open > 0) {
      this.#wait(MOMENT_MS, () => {
        this.#replace();
        this.#give(job);
        this.#waitFor('');
      });
    } else this.#waitFor('');
    this.#give(job);
  }

  /** Abandons the latest job, because the user goes on writing. */
  stop(): void {
    this.#number++;
    this.#retry = undefined;
    this.#thread.postMessage(undefined);
  }

  /** Ends the thread for good. */
  close(): void {
    this.#timeout?.close();
    this.#thread.terminate();
  }

  #give(job: PageJob): void {
    this.#open++;
    this.#thread.postMessage(job);
  }

  #start(): Thread<PageJob | undefined, ThreadMessage> {
    const thread: Thread<PageJob | undefined, ThreadMessage> = new Worker(WORKER_URL);
    thread.onmessage = ({ data }) => {
      if (LAST.has(data.kind)) this.#open--;
      if (this.#open > 0) this.#waitFor(data.kind === 'judging' ? data.id : '');
      else this.#timeout?.close();
      if (data.number === this.#number) this.#heard(data);
    };
    return thread;
  }

  #replace(): void {
    this.#thread.terminate();
    this.#thread = this.#start();
    this.#open = 0;
  }

  #waitFor(id: string): void {
    this.#wait(this.#timeoutMs, () => {
      this.#replace();
      if (this.#retry !== undefined) return this.#retry();
      this.#heard({ kind: 'stuck', id, number: this.#number });
    });
  }

  #wait(ms: number, act: () => void): void {
    this.#timeout?.close();
    this.#timeout = timeLimit(ms, act);
  }
}

/** The kinds of report that end a job. */
const LAST: ReadonlySet<ThreadMessage['kind']> = new Set(['done', 'stopped', 'unreadable']);

/** A page from the disk can't load a worker from there, so it contains the worker's code. */
export const WORKER_URL = URL.createObjectURL(new Blob([element('thread').textContent ?? '']));

const MOMENT_MS = 100;
