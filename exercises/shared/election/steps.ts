// Groups the events of a trace by the handler call that they belong to. The checks of a walk use that to judge what a
// process did in response to each message or timeout.
import type { ProcessId, Trace, TraceEvent } from '#harness';

/** The sending or the delivery of a message. */
export type Posted<Message> = Extract<TraceEvent, { kind: 'send' | 'deliver' }> & {
  readonly message: Message;
};

/** One call of a handler, and what came of it. */
export interface Step<Message> {
  /** The event that called the handler: a start, a restart, a delivery, a timeout, or a call by the test. */
  readonly trigger: TraceEvent;
  /** The trigger again, if it's a delivery. */
  readonly got: Posted<Message> | undefined;
  readonly sent: Posted<Message>[];
  /** The step's other events, including the crash if it ended in one. */
  readonly did: TraceEvent[];
}

/** Returns a function that gives the steps which the processes `ids` have taken since it was last called. */
export function stepsIn<Message>(
  trace: Trace,
  ids: readonly ProcessId[],
): () => readonly Step<Message>[] {
  let seen = 0;
  return () => {
    const steps: Step<Message>[] = [];
    for (const { events } = trace; seen < events.length; seen++) {
      const event = events[seen] as TraceEvent;
      if (!ids.includes(event.process)) continue;
      if (TRIGGERS.has(event.kind)) {
        const got = event.kind === 'deliver' ? (event as Posted<Message>) : undefined;
        steps.push({ trigger: event, got, sent: [], did: [] });
      } else if (event.kind === 'send') steps.at(-1)?.sent.push(event as Posted<Message>);
      else steps.at(-1)?.did.push(event);
    }
    return steps;
  };
}

const TRIGGERS: ReadonlySet<string> = new Set(['start', 'restart', 'deliver', 'timeout', 'step']);
