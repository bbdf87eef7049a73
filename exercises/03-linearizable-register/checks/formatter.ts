// How diagrams show this exercise: the words on each message (`says`), and the state of each process (`stands`).
import { show, type Formatter } from '#harness';
import { type ProcessView, type Seen } from '../../shared/process-views.ts';
import { replicaOf, REPLICA_LEGEND } from '../../shared/replica-views.ts';
import { nameOf } from '../../shared/versions.ts';
import type { Message, Operation } from '../linearizable-register.ts';

/** `#3` marks the messages of a client's third operation. */
export const oneRegister: Formatter<Message> = {
  says: {
    fetch: ({ request }) => `#${request} fetch`,
    fetched: ({ request, value, version }) =>
      `#${request} it's ${show(value)}, version ${nameOf(version)}`,
    store: ({ request, value, version }) =>
      `#${request} store ${show(value)}, version ${nameOf(version)}`,
    stored: ({ request }) => `#${request} stored`,
  },
  formerlySaid: {
    fetched: ({ request, value, version }) => `#${request} it's ${show(value)}, ${nameOf(version)}`,
    store: ({ request, value, version }) => `#${request} store ${show(value)}, ${nameOf(version)}`,
  },
  stands: (seen) => clientOf(seen) ?? replicaOf(seen),
  legend: REPLICA_LEGEND,
};

/** A client's operation, or else how its last operation ended. */
function clientOf({ fields, noted, sent }: Seen<Message>): ProcessView | undefined {
  if ('gaveUp' in noted) return { is: 'gives up' };
  if ('responded' in noted)
    return { is: 'value' in noted ? `gets ${show(noted['value'])}` : 'done' };
  const begun = noted['invoked'] as Operation | undefined;
  if (begun) return { is: begun.op === 'read' ? 'reads' : `writes ${show(begun.value)}` };
  const isReading = (fields['operation'] as Operation | undefined)?.op === 'read';
  return isReading && sent?.type === 'store' ? { is: `passes on ${show(sent.value)}` } : undefined;
}
