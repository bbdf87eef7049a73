// How diagrams show this exercise: the words on each message (`says`), and the state of each process (`stands`).
import { show, type Formatter } from '#harness';
import { tally, type ProcessView, type Seen } from '../../shared/process-views.ts';
import { replicaOf, REPLICA_LEGEND } from '../../shared/replica-views.ts';
import { nameOf } from '../../shared/versions.ts';
import type { Message, Operation } from '../quorum-reads.ts';

/** `#3` marks the messages of a client's third operation. */
export const quorumReads: Formatter<Message> = {
  says: {
    fetch: ({ request, key }) => `#${request} fetch ${key}`,
    fetched: ({ request, key, value, version }) =>
      version.counter === 0 && value === null
        ? `#${request} no ${key} yet`
        : `#${request} ${key} is ${show(value)}, version ${nameOf(version)}`,
    store: ({ request, key, value, version }) =>
      `#${request} store ${key} = ${show(value)}, version ${nameOf(version)}`,
    stored: ({ request, key }) => `#${request} stored ${key}`,
  },
  formerlySaid: {
    store: ({ request, key, value, version }) =>
      `#${request} store ${key} = ${show(value)}, ${nameOf(version)}`,
    fetched: ({ request, key, value, version }) =>
      `#${request} ${key} is ${show(value)}, ${nameOf(version)}`,
  },
  stands: (seen) => clientOf(seen) ?? replicaOf(seen),
  legend: REPLICA_LEGEND,
};

/** A client's operation and what it waits for, or else how its last operation ended. */
function clientOf({ fields, noted, sent, before }: Seen<Message>): ProcessView | undefined {
  if ('gaveUp' in noted) return { is: `gives up: ${noted['outcome']}` };
  if ('responded' in noted)
    return { is: noted['value'] === undefined ? 'done' : `gets ${show(noted['value'])}` };
  const operation = (noted['invoked'] ?? fields['operation']) as Operation | undefined;
  if (operation === undefined) return undefined;
  const { op, key, value } = operation;
  const replies = tally(fields['replies'], 'reply', 'replies');
  if (op === 'read') return { is: `reads ${key}`, also: replies };
  const storing = `writes ${key} = ${show(value)}`;
  // Without the stub's field, we only hear of a write when it begins, and can't follow its phases.
  if (!fields['operation'] || sent?.type === 'store' || before.is === storing)
    return { is: storing, also: tally(fields['acks'], 'confirmation') };
  return { is: `needs a version for ${show(value)}`, also: replies };
}
