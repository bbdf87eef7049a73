// Finds the steps of a project's failing run whose code may be listed. A project's checks only see what clients see, so
// their marks are at a client, and a stuck run may have none. This follows the causes in the trace from there to the
// servers, and never looks inside a message between servers. suspects.ts then chooses among the calls of those steps.
import { culpritOf } from '../../engine/counterexample/culprit.ts';
import type { AnyFormatter } from '../../engine/counterexample/formatter.ts';
import { STEPS, type Trace, type TraceEvent } from '../../engine/simulator/trace.ts';

/** What a failure points to. Each event is one at a server: a step, or something that a step did. */
export interface Blame {
  /** The sending of the wrong answer, or the step that last had the stuck request. */
  readonly main: TraceEvent;
  readonly isStuck: boolean;
  /** The word by which the request is recognised in a call's arguments. Undefined if no client has complained. */
  readonly request?: string | undefined;
  /** The sending of the answer that the wrong one contradicts. If the run is stuck, it's the sending of a marked message that was lost, or else the last step to which `main` led. */
  readonly other?: TraceEvent | undefined;
  /** The sending of the message on whose arrival the wrong answer was given. */
  readonly cause?: TraceEvent | undefined;
  /** In a stuck run, a timeout after which a running server never set a timer again. */
  readonly lastTimeout?: TraceEvent | undefined;
  /** A marked restart, or else one after which the server of `main` may have lacked something. */
  readonly restart?: TraceEvent | undefined;
  /** The last write before that restart, if the crash lost it. */
  readonly lostWrite?: TraceEvent | undefined;
}

/** Undefined if the failure points to no step. */
export function findBlame(
  trace: Trace,
  marks: readonly number[],
  sentence: string,
  isStuck: boolean,
): Blame | undefined {
  const blame = isStuck ? blameStuckRequest(trace, marks, sentence) : blameMarks(trace, marks);
  if (blame === undefined) return undefined;
  const marked = marks.map((mark) => trace.at(mark)).find(({ kind }) => kind === 'restart');
  const restart = marked ?? restartBefore(blame, trace);
  return { ...blame, restart, lostWrite: restart && writeLostAt(restart, trace) };
}

/** The indexes of the blamed steps and of their effects. Their calls have to be recorded, however long the run is. */
export function entriesOf(blame: Blame | undefined, trace: Trace): ReadonlySet<number> {
  if (blame === undefined) return new Set();
  const { main, other, cause, lastTimeout, restart, lostWrite } = blame;
  const events = [main, other, cause, lastTimeout, restart, lostWrite];
  const steps = events.flatMap((event) => (event ? findStepOf(event, trace) : []));
  return new Set(
    steps.flatMap((step) => [step, ...effectsOf(step, trace)]).map(({ index }) => index),
  );
}

/** The step in whose handler an event happened, which may be the event itself. */
export function findStepOf(event: TraceEvent, trace: Trace): TraceEvent {
  let step = event;
  while (!STEPS.has(step.kind) && step.index > 0) step = trace.at(step.index - 1);
  return step;
}

function blameMarks(trace: Trace, marks: readonly number[]): Blame | undefined {
  const [main, ...earlier] = marks
    .toSorted((a, b) => b - a)
    .flatMap((mark) => atServer(trace, mark) ?? []);
  // A disk that's too large says nothing against the function that wrote to it last.
  if (main === undefined || main.kind === 'write' || main.kind === 'append') return undefined;
  const last = trace.at(Math.max(...marks));
  const { id, client } = Object(isAnswer(last) ? last.message : undefined);
  const step = findStepOf(main, trace);
  const cause = step.kind === 'deliver' ? trace.at(step.cause!) : undefined;
  return { main, isStuck: false, request: client ?? id, other: earlier[0], cause };
}

function isAnswer(event: TraceEvent): event is Extract<TraceEvent, { kind: 'deliver' }> {
  return event.kind === 'deliver' && event.to === CLIENTS;
}

/** A server that has given a right answer since its last restart had recovered, so then there's none. */
function restartBefore({ main, other, isStuck }: Blame, trace: Trace): TraceEvent | undefined {
  const answered = trace
    .all('send')
    .findLast(
      ({ from, to, index }) =>
        from === main.process && to === CLIENTS && (isStuck || index === other?.index),
    );
  return trace
    .all('restart')
    .findLast(
      ({ process, index }) =>
        process === main.process && index <= main.index && index > (answered?.index ?? -1),
    );
}

function writeLostAt({ process, index }: TraceEvent, trace: Trace): TraceEvent | undefined {
  const past = trace.events.slice(0, index).filter((event) => event.process === process);
  const write = past.findLast(({ kind }) => kind === 'write' || kind === 'append');
  const loss = past.findLast(({ kind }) => kind === 'forgot');
  return write && loss && loss.index > write.index ? write : undefined;
}

/** A marked event, or if that's an answer's arrival at a client, its sending. */
function atServer(trace: Trace, mark: number): TraceEvent | undefined {
  const event = trace.at(mark);
  return isAnswer(event) ? trace.at(event.cause!) : culpritOf(trace, [mark]);
}

/** A client tries all servers, and most may ignore or forward its request. So a step that saved something comes first. */
function blameStuckRequest(
  trace: Trace,
  marks: readonly number[],
  sentence: string,
): Blame | undefined {
  const { name, steps = [] } =
    (trace as Trace & AnyFormatter).stuckRequest?.(trace, sentence) ?? {};
  const recent = steps.slice(-MAX_TRIES);
  const made = (step: TraceEvent, kind: TraceEvent['kind']) =>
    effectsOf(step, trace).some((event) => event.kind === kind);
  const main =
    recent.findLast((step) => made(step, 'write') || made(step, 'append')) ??
    recent.findLast((step) => made(step, 'send')) ??
    recent.at(-1);
  if (main === undefined) return undefined;
  const loss = marks.map((mark) => trace.at(mark)).find(({ kind }) => kind === 'lose');
  const other = loss ? trace.at(loss.cause!) : lastConsequenceOf(main, trace);
  return { main, isStuck: true, request: name, other, lastTimeout: lastTimeoutIn(trace) };
}

function lastTimeoutIn({ events }: Trace): TraceEvent | undefined {
  const latest = new Map<string, TraceEvent>();
  for (const event of events) if (CHANGES_TIMERS.has(event.kind)) latest.set(event.process, event);
  const endMs = events.at(-1)?.at ?? 0;
  return [...latest.values()].find(
    ({ kind, process, at }) =>
      kind === 'timeout' && process !== CLIENTS && at < endMs - MAX_TIMER_MS,
  );
}

function effectsOf(step: TraceEvent, { events }: Trace): readonly TraceEvent[] {
  let end = step.index + 1;
  while (end < events.length && !STEPS.has(events[end]!.kind)) end++;
  return events.slice(step.index + 1, end);
}

/** The last arrival at a server of a message that a step sent, or that was sent in reply to one of those, and so on. */
function lastConsequenceOf(step: TraceEvent, trace: Trace): TraceEvent | undefined {
  const caused = new Set([step.index]);
  let last: TraceEvent | undefined;
  for (const event of trace.events.slice(step.index + 1)) {
    const isMessage = event.kind === 'send' || event.kind === 'deliver';
    if (!isMessage || event.to === CLIENTS || !caused.has(event.cause ?? -1)) continue;
    caused.add(event.index);
    if (event.kind === 'deliver') last = event;
  }
  return last;
}

/** The process that plays all clients of a store. */
const CLIENTS = 'clients';
const CHANGES_TIMERS = new Set(['timer-set', 'timeout', 'crash', 'restart']);
/** The longest timer that the lessons allow. A server that had no timeout for longer has no timer left. */
const MAX_TIMER_MS = 2_000;
/** So many tries of a request reach each of nine servers twice. Earlier tries may have met a fault. */
const MAX_TRIES = 18;
