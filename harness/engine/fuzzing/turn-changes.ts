// Most people's code writes no notes. So a turn's line also says how the fields changed that the failed invariant reads.
import { changedFields, type StepChanges } from '../simulator/changes.ts';
import type { Trace, TraceEvent } from '../simulator/trace.ts';
import { differences } from '../story/changed.ts';

/** As in `a, b log: added 7`. Equal changes of several processes are told once. It's empty unless the trace has changes. */
export function describeChanges(
  { changes, fieldsRead }: Trace,
  events: readonly TraceEvent[],
): string {
  const byProcess = new Map<string, StepChanges>();
  for (const { index, process } of events) {
    const step = changes?.get(index);
    // A restart has no earlier fields.
    const before = byProcess.get(process)?.before ?? step?.before;
    if (step && before?.size) byProcess.set(process, { before, after: step.after });
  }
  // An invariant stops at the first process that breaks it, so a field counts for all processes.
  const read = new Set([...(fieldsRead?.keys() ?? [])].map((name) => name.split('.').at(-1)));
  const processesByText = new Map<string, string[]>();
  for (const [process, whole] of byProcess) {
    const fields = changedFields(whole).filter(({ name }) => read.has(name.split('.')[0]));
    for (const text of fields.flatMap((field) => differences(field)))
      processesByText.set(text, [...(processesByText.get(text) ?? []), process]);
  }
  return [...processesByText]
    .map(([text, processes]) => `${processes.map((id) => `${id}'s`).join(' and ')} ${text}`)
    .join('; ');
}
