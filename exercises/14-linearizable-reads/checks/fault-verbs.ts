// The rows of a schedule that let time pass, or inject a fault: crashes, pauses, wrong clocks and network partitions.
import { type PlayedRow, type ProcessId, verbsFor } from '#harness';
import { linksBetween } from '../../shared/raft-log/links.ts';
import { conditionsOf } from './exchange.ts';
import type { ReadRun } from './state.ts';

// A caption is for the diagram: `questions get lost`.
const verb = verbsFor<ReadRun>({ caption: /\w+(?: \w+)*/ });

/** A cell chooses the link to its process, the link from it, or both. */
const LINKS = { cells: ['to', 'from', 'both'] };
/** The drift of a clock that runs at a tenth of the true speed, in parts per million. */
const SLOW_PPM = -900_000;
/** A row `rest` ends early after so many events. */
const MAX_EVENTS_AT_REST = 1_500;

export const faultVerbs = [
  verb('wait {ms:number} ms', (run, { ms }) => void run.runFor(ms)),

  // A long wait. It ends early if an attempt has a timer that ticks all day, and would fill the trace.
  verb('rest {ms:number} ms', (run, { ms }) => {
    const untilMs = run.nowMs + ms;
    const maxTraceLength = run.trace.length + MAX_EVENTS_AT_REST;
    for (let stepMs = 500; run.nowMs < untilMs && run.trace.length < maxTraceLength; stepMs *= 2)
      run.runFor(Math.min(stepMs, untilMs - run.nowMs));
  }),

  // The server stays down.
  verb('{who} crashes', (run, { who }) => void run.crash(who)),
  verb(
    '{who} pauses {ms:number} ms',
    (run, { who, ms }) => void run.pause(who).runFor(ms).resume(who),
  ),

  // A server's clock becomes slow, or is set forward or back.
  verb('{who} drifts', (run, { who }) => void run.driftClock(who, SLOW_PPM)),
  verb('{who} jumps {ms:number} ms', (run, { who, ms }) => void run.stepClock(who, ms)),

  // A server's clock runs faster than true time. When it slows down again, a step keeps it from going back.
  verb('{who} runs {speed:number} times as fast', (run, { who, speed }) => {
    const slowedMs = Math.max(0, Math.ceil(run.nowMs * (conditionsOf(run).speed - speed)));
    run.driftClock(who, (speed - 1) * 1e6).stepClock(who, slowedMs);
    conditionsOf(run).speed = speed;
  }),

  // A link that's cut loses all messages, until a row with the same caption heals it.
  verb('{who} cuts links: {caption}', LINKS, (run, row) => void run.cut(linksIn(row), row.caption)),
  verb(
    '{who} heals links: {caption}',
    LINKS,
    (run, row) => void run.heal(linksIn(row), row.caption),
  ),

  // A link that's held keeps its messages. After `release`, all messages arrive by themselves.
  verb('{who} holds links', LINKS, (run, row) => {
    for (const link of linksIn(row)) run.hold(...link);
  }),
  verb('release', (run) => void run.release()),
];

function linksIn({ who, answers }: PlayedRow): (readonly [ProcessId, ProcessId])[] {
  return [...answers].flatMap(([id, way]) => {
    if (way === 'both') return linksBetween(who, [id]);
    return [way === 'to' ? [who, id] : [id, who]];
  });
}
