// The command's end of a worker (judge-worker.ts) that holds a lab. Somebody else's code gets the same sandbox and the
// same checks of its messages as when it's judged.
import type { ChildProcess } from 'node:child_process';
import type { CompiledTests } from '../../teaching/attempt/load.ts';
import type { LabAnswer, LabRequest } from '../../teaching/lab/lab-requests.ts';
import type { AttemptError } from '../../teaching/lab/tables.ts';
import { checkedMessage } from './check-message.ts';
import type { AttemptToJudge, ToMeasure } from './judge-worker.ts';
import { takeWorker } from './prefork.ts';
import { processorLimit } from './processor-limit.ts';
import { sandboxFor } from './sandbox.ts';

/** The answer to a request, or why the attempt has given none. */
type Answered<Request extends LabRequest> =
  | (Extract<LabAnswer, { kind: Request['kind'] }> & { readonly trouble?: undefined })
  | { readonly trouble: AttemptError };

export class LabWorker {
  readonly #task: Omit<ToMeasure, 'request'>;
  /** Undefined before the first request, and after the attempt has ended its process. */
  #child: ChildProcess | undefined;

  /** @param lab the exercise's compiled `lab.ts` */
  constructor(lab: CompiledTests, attempt: AttemptToJudge) {
    this.#task = { ...attempt, lab };
  }

  /** Only one request may be open at a time. */
  async ask<Request extends LabRequest>(request: Request): Promise<Answered<Request>> {
    const isNew = this.#child === undefined;
    const child = (this.#child ??= await takeWorker(true, await sandboxFor(this.#task)));
    // What the attempt prints has no place in a table.
    for (const stream of [child.stdout, child.stderr]) stream?.resume();
    const cancelLimit = processorLimit([child.pid as number], LIMIT_MS, () => this.end());
    const message = await new Promise<unknown>((resolve) => {
      const take = (said: unknown) => {
        child.off('message', take).off('close', take);
        resolve(said);
      };
      child.on('message', take).on('close', take);
      child.send(isNew ? { ...this.#task, request } : { request }, () => {});
    });
    cancelLimit();
    const said = checkedMessage(message, []);
    if (said?.kind === request.kind || said?.kind === 'lab trouble') return said as never;
    this.end();
    return { trouble: { sentence: said?.kind === 'rejected' ? said.sentence : NO_ANSWER } };
  }

  end(): void {
    this.#child?.kill('SIGKILL');
    this.#child = undefined;
  }
}

/** The CPU time for a request. A handful of runs takes less than a second. */
const LIMIT_MS = 60_000;
const NO_ANSWER = 'The code never finished, or used up all memory.';
