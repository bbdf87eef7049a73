// What the checks know about a coordinator's request: the votes after each of its steps, and the outcomes that it noted.
import { GRACE_MS, type ProcessId, type Trace, type TraceEvent } from '#harness';
import type { Answer, Outcome } from '../majority-quorum.ts';

/** A coordinator asks, gets an answer, or one of its timers runs out. Only the first answer of each replica that it asked is a vote. */
export interface Step {
  readonly event: TraceEvent;
  readonly asked: readonly ProcessId[];
  readonly votes: ReadonlyMap<ProcessId, Answer>;
  /** The number of replicas that were asked, and their votes so far. */
  readonly n: number;
  readonly yes: number;
  readonly no: number;
  readonly isTimeUp: boolean;
  /** The sender of the last answer that wasn't a vote. */
  readonly ignored: ProcessId | undefined;
  /** The outcome that the coordinator noted in this step. */
  readonly noted: string | undefined;
  /** Whether a short timer is running after this step, to which the coordinator may have left its reaction. */
  readonly mayReactLater: boolean;
}

/** A finished run, with the notes of anna's outcomes. */
export interface Request {
  readonly trace: Trace;
  readonly outcomes: ReturnType<typeof outcomesOf>;
}

/** Reads a coordinator's steps from a trace, and counts the votes along the way. */
export function stepsOf(trace: Trace, id: ProcessId): readonly Step[] {
  const own = trace.events.filter(({ process }) => process === id);
  const asked = own.flatMap((event) => (event.kind === 'send' ? [event.to] : []));
  const outcomes = outcomesOf(trace, id);
  let votes = new Map<ProcessId, Answer>();
  let ignored: ProcessId | undefined;
  let isTimeUp = false;
  const shortTimers = new Set<string>();
  return own.flatMap((event) => {
    if (!['step', 'deliver', 'timeout'].includes(event.kind)) return [];
    if (event.kind === 'timeout' && !shortTimers.delete(event.timer)) isTimeUp = true;
    for (const effect of own) {
      if (effect.cause !== event.index || effect.kind === 'timeout' || !('timer' in effect))
        continue;
      if (effect.kind === 'timer-set' && effect.ms <= GRACE_MS) shortTimers.add(effect.timer);
      else shortTimers.delete(effect.timer);
    }
    if (event.kind === 'deliver') {
      const { answer } = event.message as { readonly answer: Answer };
      if (votes.has(event.from) || !asked.includes(event.from)) ignored = event.from;
      else votes = new Map(votes).set(event.from, answer);
    }
    const yes = [...votes.values()].filter((vote) => vote === 'yes').length;
    const counts = { n: asked.length, yes, no: votes.size - yes };
    const noted = outcomes.find(({ cause }) => cause === event.index)?.text;
    const mayReactLater = shortTimers.size > 0;
    return { event, asked, votes, ...counts, isTimeUp, ignored, noted, mayReactLater };
  });
}

/** The notes in which a coordinator reported an outcome, oldest first. */
export function outcomesOf(trace: Trace, id: ProcessId) {
  return trace.all('note').filter((note) => note.process === id && outcomeIn(note) !== undefined);
}

/** The outcome that a note reports, even a misspelt one. Undefined for the notes that an attendee has added. */
export function outcomeIn({ text, about }: { readonly text: string; readonly about: unknown }) {
  const { outcome } = (about ?? {}) as { readonly outcome?: unknown };
  return String(outcome) === text ? text : undefined;
}

export function isOutcome(text: string | undefined): text is Outcome {
  return text === 'reached' || text === 'failed' || text === 'timed out';
}
