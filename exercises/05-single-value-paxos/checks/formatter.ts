import { show, type Formatter } from '#harness';
import type { Message } from '../single-value-paxos.ts';
import { SLOW_DISK_TIMER } from './cluster.ts';
import { ballotName } from './wording.ts';

/** How the diagrams show a message, a timer, and the state of a process. */
export const formatter: Formatter<Message> = {
  says: {
    prepare: ({ ballot }) => `prepare ${ballotName(ballot)}`,
    promise: ({ ballot, accepted }) =>
      `promise ${ballotName(ballot)}, accepted ${accepted ? `${show(accepted.value)} in ${ballotName(accepted.ballot)}` : 'nothing'}`,
    accept: ({ ballot, value }) => `accept ${show(value)} in ${ballotName(ballot)}`,
    accepted: ({ ballot, value }) => `accepted ${show(value)} in ${ballotName(ballot)}`,
  },
  timeouts: (timer) => (timer.startsWith(SLOW_DISK_TIMER) ? 'gets to the accept' : undefined),
  // A process after an event: what it `is`, and the value that it `has`, with the ballot in `small` print. That's drawn
  // from what it has sent and noted, because people choose their own fields.
  stands({ sent, noted, fields, before }) {
    const also = fields['wanted'] ? `its client wants ${show(fields['wanted'])}` : '';
    if ('learned' in noted)
      return {
        ...before,
        is: 'learned',
        has: [{ ...before.has?.[0], value: show(noted['learned']), isSure: true }],
      };
    if (sent === undefined) return undefined;
    const small = ballotName(sent.ballot);
    if (sent.type === 'prepare') return { is: `prepares ${small}`, also };
    const has = sent.type === 'promise' ? (before.has ?? []) : [{ value: show(sent.value), small }];
    if (sent.type === 'accept') return { is: `proposes in ${small}`, also, has };
    return { is: sent.type === 'promise' ? `promised ${small}` : before.is, has };
  },
  legend: 'the value that it proposed or accepted, with its ballot',
};
