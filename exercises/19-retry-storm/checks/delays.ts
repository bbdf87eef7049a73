// Checks the attendee's `delay` for backoff and jitter. In these runs, the server is down, and every retry is allowed.
import { chart, count, failsWithChart, isWritten, type Process, simulate } from '#harness';
import type { Failure } from '../retry-storm.ts';
import { CarelessServer, cluster, PersistentClient, requestAt } from './cluster.ts';
import { CALM, Load, type Retry } from './load.ts';
import { playScenario } from './runs.ts';

/** How often each request fails in the test of backoff: enough for `1 << tries` to overflow. */
const MANY_TRIES = 36;
/** The number of requests whose waits are averaged. With so many, jitter rarely moves an average by more than a tenth. */
const REQUESTS = 60;
/** Late waits, those in the second half of the tries, have to average this many times the first wait. */
const MIN_GROWTH = 1.5;
/** An average wait below this counts as retrying at once. */
const MIN_MEAN_MS = 4;
/**
 * The least average of the late waits. It equals the timeout of one try: with shorter waits, a request that keeps failing
 * spends most of its time at the server.
 */
const MIN_LATE_MS = 100;

const CLIENTS = Array.from({ length: 100 }, (_, i) => `c${i + 1}`);
/** How often each request fails in the test of jitter. By then, a wait that doubles has reached the lesson's limit. */
const TRIES_TO_LIMIT = 16;
/** At most `MAX_TOGETHER` of the clients may retry within one window of this length. */
const WINDOW_MS = 5;
const MAX_TOGETHER = 75;
const CHART_COLUMNS = 50;
/** The chart's axis is at least this many times as long as the longest wait. */
const CHART_HEADROOM = 1.5;

/** Requests keep failing. On average, the waits grow, and none is next to nothing. */
export function backsOff(reason: Failure['reason']): () => void {
  return () => {
    const retries = playOutage(['client'], REQUESTS, MANY_TRIES, reason);
    const means = Array.from({ length: MANY_TRIES - 1 }, (_, i) =>
      mean(waitsBefore(i + 1, retries)),
    );
    const [first = 0] = means;
    const late = mean(means.slice(MANY_TRIES / 2));
    const after = reason === 'timeout' ? 'a timeout' : 'a refusal';
    const fail = (sentence: string) => {
      const axis = { from: 'retry 1', to: `retry ${means.length}` };
      const series = [{ label: 'wait in ms', values: means }];
      failsWithChart(
        'unexpected',
        sentence,
        chart('The average wait before each retry', axis, series),
      );
    };
    const firstTooShort = means.findIndex((ms) => ms < MIN_MEAN_MS);
    if (firstTooShort >= 0)
      fail(
        `The client retries almost at once after ${after}: before retry ${firstTooShort + 1}, it waits ${means[firstTooShort]!.toFixed(1)} ms on average. An overloaded server gets no rest.`,
      );
    if (late < MIN_GROWTH * first)
      fail(
        `The client's waits after ${after} don't grow: ${inMs(first)} on average before the first retry, and ${inMs(late)} when a request has failed ${MANY_TRIES / 2} times or more.`,
      );
    if (late < MIN_LATE_MS)
      fail(
        `The client hardly backs off after ${after}: when a request has failed ${MANY_TRIES / 2} times or more, it waits ${inMs(late)} on average. That has to be ${inMs(MIN_LATE_MS)} or more.`,
      );
  };
}

/** A wait may depend on the budget, or on earlier outages. So once the whole client is written, it meets two of those. */
export function keepsLimitUnderLoad(): void {
  const rows = ['outage for 5 s', 'calm for 2 s', 'refusals for 2 s'];
  isWritten(() => playScenario('client', rows, []));
}

/** Many clients keep failing. Whenever they do that at the same moment, their retries have to be spread out. */
export function spreadsOut(reason: Failure['reason']): () => void {
  return () => {
    const retries = playOutage(CLIENTS, 1, TRIES_TO_LIMIT, reason);
    for (let nth = 1; nth < TRIES_TO_LIMIT; nth++) checkSpread(waitsBefore(nth, retries), nth);
  };
}

/** Fails if too many of the waits before the nth retry are about the same. */
function checkSpread(waits: readonly number[], nth: number): void {
  const countWithin = (from: number, ms: number) =>
    waits.filter((wait) => wait >= from && wait < from + ms).length;
  // A window with more than half of all waits has their median in it.
  const median = waits.toSorted((a, b) => a - b)[waits.length / 2]!;
  const starts = waits.filter((wait) => wait <= median && median < wait + WINDOW_MS);
  const together = Math.max(...starts.map((from) => countWithin(from, WINDOW_MS)));
  if (together <= MAX_TOGETHER) return;
  const stepMs =
    WINDOW_MS * Math.ceil((CHART_HEADROOM * Math.max(1, ...waits)) / CHART_COLUMNS / WINDOW_MS);
  const values = Array.from({ length: CHART_COLUMNS }, (_, i) => countWithin(i * stepMs, stepMs));
  const axis = {
    from: '0 ms',
    to: inMs(CHART_COLUMNS * stepMs),
    events: [{ at: 0, label: 'all fail' }],
  };
  failsWithChart(
    'unexpected',
    `${together} of ${CLIENTS.length} clients wait about ${inMs(median)} after try ${nth}, to within ${WINDOW_MS} ms. If they fail together, they retry together, and the server gets the same spike again.`,
    chart('Retries, by the time since the failure', axis, [{ label: 'retries', values }]),
  );
}

function waitsBefore(nth: number, retries: readonly Retry[]): readonly number[] {
  return retries.filter((retry) => retry.nth === nth).map(({ waitedMs }) => waitedMs);
}

/** Each client makes so many requests at 0 ms, and every try fails. Returns all retries, with their waits. */
function playOutage(
  clients: readonly string[],
  requests: number,
  maxTries: number,
  failsBy: Failure['reason'],
): readonly Retry[] {
  const load = new Load();
  // `failing` is the share of tries that fail. `load.open` counts the requests that haven't ended.
  load.conditions = { ...CALM, maxTries, failing: 1, failsBy };
  const world = simulate<Process<never>>(
    cluster(load, PersistentClient, CarelessServer, clients),
  ).boot();
  for (const client of clients)
    for (let nth = 0; nth < requests; nth++) requestAt(world, 0, client);
  do world.runFor(1_000);
  while (load.open > 0);
  return load.retries;
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

function inMs(ms: number): string {
  return `${count(Math.round(ms))} ms`;
}
