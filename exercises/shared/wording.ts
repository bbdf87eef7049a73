// Phrases for the sentences with which checks report a failure.
import type { ProcessId, TraceEvent } from '#harness';

/** Describes the timeouts and deliveries at a process: `its timer 'election' ran out`, `s2's PreVote arrived`. */
export function newsFor(id: ProcessId, events: readonly TraceEvent[]): readonly string[] {
  const news = events.flatMap((event) => {
    if (event.process !== id) return [];
    if (event.kind === 'timeout') return [`its timer '${event.timer}' ran out`];
    if (event.kind !== 'deliver') return [];
    return [`${event.from}'s ${(event.message as { readonly type: string }).type} arrived`];
  });
  return [...new Set(news)];
}

/** ` at 20 ms`, or nothing: the model checker has no time. */
export function when({ at }: { readonly at?: number | undefined }): string {
  return at === undefined ? '' : ` at ${Math.round(at)} ms`;
}
