// The rules of the lesson for what the attendee's `delay` (of the client) and `next` (of the server) return.
import { breaksRule, count, isJudged, show } from '#harness';
import type { Failure, Request } from '../retry-storm.ts';

const MAX_FIRST_DELAY_MS = 2_000;
export const MAX_DELAY_MS = 60_000;

export function checkDelay(ms: number, { tries }: Failure): void {
  if (!Number.isFinite(ms) || ms < 0)
    breaksRule(
      'delay',
      `The client's delay after try ${tries} is ${show(ms)}. It has to be a number of ms, 0 or more.`,
    );
}

export function checkDelayLimit(ms: number, { tries }: Failure): void {
  const most = tries === 1 ? MAX_FIRST_DELAY_MS : MAX_DELAY_MS;
  if (ms <= most) return;
  const [wanted, limit] = [count(Math.ceil(ms)), count(most)];
  breaksRule(
    'delay',
    `The client wants to wait ${wanted} ms after try ${tries}, but ${limit} ms is the limit. The server may be back long before that.`,
  );
}

/** For a server that has chosen no request. Nothing wakes it until the next one arrives. */
export function checkIdle(queue: readonly Request[], now: number, workMs: number): void {
  const waiting = queue.find(({ deadline }) => now + workMs < deadline);
  if (waiting === undefined || !isJudged('staysBusy')) return;
  breaksRule(
    'next',
    `The server stays idle, although a request in its queue has ${Math.round(waiting.deadline - now)} ms left. next() returned nothing.`,
  );
}

/** Ends the check, because the server has chosen something that doesn't wait in its queue. */
export function failNotWaiting(chosen: Request): never {
  breaksRule(
    'next',
    typeof chosen.id === 'number'
      ? "The server chose a request that it has already worked on, or refused. next() has to take its choice out of the queue, and admit() mustn't put anything into it."
      : `The server's next() returned ${show(chosen)}, which isn't a request.`,
  );
}
