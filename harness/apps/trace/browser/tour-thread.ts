// Plays tours in a worker, so that an endless loop in an attempt can't freeze the page.
import type { TourJob, TourResult } from '../../../attempt/load-tour.ts';
import { timeLimit } from '../../../attempt/time-limit.ts';
import { element } from '../../../web/dom.ts';

let worker: Worker | undefined;

/** Plays one job at a time. Undefined if the worker crashes or doesn't answer. */
export function playInThread(job: TourJob): Promise<TourResult | undefined> {
  worker ??= new Worker(URL.createObjectURL(new Blob([JSON.parse(element('thread').textContent)])));
  const thread = worker;
  return new Promise((resolve) => {
    const giveUp = () => {
      limit.close();
      thread.terminate();
      worker = undefined;
      resolve(undefined);
    };
    const limit = timeLimit(TIMEOUT_MS, giveUp);
    thread.onerror = giveUp;
    thread.onmessage = ({ data }) => {
      limit.close();
      resolve(data);
    };
    thread.postMessage(job);
  });
}

/** Loops are counted, so this is only for code that can't be, such as a regular expression. */
const TIMEOUT_MS = 20_000;
