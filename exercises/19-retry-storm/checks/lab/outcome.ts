// What the lab shows of a run: its figures, its summary and its picture.
import { count, type LabLook, type LabMark, type LabOutcome, type LabTimeline } from '#harness';
import type { Second } from '../load.ts';
import { type LabRun, PAUSE_AT_MS, RUN_MS, type Settings, STEP_MS } from './run.ts';

/** The rates are per second, and like the growth, they're measured over the run's last `END_MS`. */
export interface Facts {
  /** How long fewer than half of the requests succeeded. */
  readonly outageMs: number;
  /** The end is `open` if the server is up, but retries from its outage are still to come. */
  readonly ends: 'up' | 'down' | 'open';
  readonly tries: number;
  readonly goodput: number;
  readonly queueGrowth: number;
}

/** The requests that the server can work on in a second. */
export const CAPACITY = 100;
const END_MS = 5_000;

export function outcomeOf({ steps, postponedAtMs }: LabRun, settings: Settings): LabOutcome<Facts> {
  const isDown = ({ requests, successes }: Second) => successes < requests / 2;
  const end = steps.slice(-END_MS / STEP_MS);
  const last = end.at(-1)!;
  const postponed = postponedAtMs.filter((ms) => isDown(steps[Math.floor(ms / STEP_MS)] ?? last));
  const rateOf = (what: keyof Second) =>
    Math.round((1000 * end.reduce((sum, step) => sum + step[what], 0)) / END_MS);
  const facts: Facts = {
    outageMs: steps.filter(isDown).length * STEP_MS,
    ends: isDown(last) ? 'down' : postponed.length > 0 ? 'open' : 'up',
    tries: rateOf('requests') + rateOf('retries'),
    goodput: rateOf('successes'),
    queueGrowth: last.queue - end[0]!.queue,
  };
  return {
    facts,
    figures: [
      { label: 'The outage', value: describeOutage(facts), isBad: isDown(last) },
      { label: 'Goodput at the end', value: `${facts.goodput}/s`, isBad: isDown(last) },
      { label: 'Queue at the end', value: count(last.queue) },
    ],
    summary:
      facts.ends === 'open'
        ? `The server is up for now, but the client waits so long that ${count(postponed.length)} of the outage's retries only come after the end of this run.`
        : `In each of the last ${END_MS / 1000} seconds, the client sends about ${facts.tries} tries for ${settings.rate} new requests, and gets ${facts.goodput} replies in time.`,
    picture: draw(steps, settings),
  };
}

export function describeOutage({ ends, outageMs }: Facts): string {
  if (ends === 'down') return 'goes on';
  if (ends === 'open') return `${outageMs / 1000} s so far`;
  return outageMs === 0 ? 'none' : `${outageMs / 1000} s`;
}

type Layer = readonly [look: LabLook, says: string, amount: (step: Second) => number];

const TRIES: readonly Layer[] = [
  ['faint', 'new requests', ({ requests }) => requests],
  ['second', 'retries', ({ retries }) => retries],
];
const REPLIES: readonly Layer[] = [
  ['good', 'replies in time', ({ replies, late }) => replies - late],
  ['bad', 'late replies', ({ late }) => late],
];

function draw(steps: readonly Second[], { pauseMs }: Settings): LabTimeline {
  const lane = (label: string, layers: readonly Layer[], usualMost: number) => {
    const marks = steps.flatMap((step, nth) => stack(layers, step, nth * STEP_MS));
    const most = Math.max(usualMost, ...marks.map(({ values }) => values![1]));
    return {
      label,
      marks,
      scale: { most, line: CAPACITY, says: `capacity: ${CAPACITY}/s` },
    };
  };
  return {
    untilMs: RUN_MS,
    fault:
      pauseMs > 0
        ? { from: PAUSE_AT_MS, to: PAUSE_AT_MS + pauseMs, label: 'the server pauses' }
        : undefined,
    lanes: [lane('tries', TRIES, 3 * CAPACITY), lane('replies', REPLIES, 1.4 * CAPACITY)],
    legend: [...TRIES, ...REPLIES].map(([look, says]) => [look, says]),
  };
}

/** The bars of one step, each on top of the one before. */
function stack(layers: readonly Layer[], step: Second, from: number): readonly LabMark[] {
  let top = 0;
  return layers.flatMap(([look, says, amount]): LabMark[] => {
    const rate = (1000 * amount(step)) / STEP_MS;
    if (rate === 0) return [];
    top += rate;
    return [
      {
        from,
        to: from + STEP_MS,
        look,
        values: [top - rate, top],
        says: `${rate} ${says} a second.`,
      },
    ];
  });
}
