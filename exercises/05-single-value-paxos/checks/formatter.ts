import { show, type Formatter } from '#harness';
import type { Message } from '../single-value-paxos.ts';
import { STORES } from './cluster.ts';
import { name } from './wording.ts';

/** How the diagrams show a message, a timer, and the state of a process. */
export const formatter: Formatter<Message> = {
  says: {
    prepare: ({ ballot }) => `prepare ${name(ballot)}`,
    promise: ({ ballot, accepted }) =>
      `promise ${name(ballot)}, accepted ${accepted ? `${show(accepted.value)} in ${name(accepted.ballot)}` : 'nothing'}`,
    accept: ({ ballot, value }) => `accept ${show(value)} in ${name(ballot)}`,
    accepted: ({ ballot, value }) => `accepted ${show(value)} in ${name(ballot)}`,
  },
  timeouts: (timer) => (timer.startsWith(STORES) ? 'gets to the accept' : undefined),
  // A process's state is drawn from what it has sent and noted, because people choose their own fields.
  stands({ sent, noted, fields, before }) {
    const also = fields['wanted'] ? `its client wants ${show(fields['wanted'])}` : '';
    if ('learned' in noted)
      return {
        ...before,
        is: 'learned',
        has: [{ ...before.has?.[0], value: show(noted['learned']), isSure: true }],
      };
    if (sent === undefined) return undefined;
    const small = name(sent.ballot);
    if (sent.type === 'prepare') return { is: `prepares ${small}`, also };
    const has = sent.type === 'promise' ? (before.has ?? []) : [{ value: show(sent.value), small }];
    if (sent.type === 'accept') return { is: `proposes in ${small}`, also, has };
    return { is: sent.type === 'promise' ? `promised ${small}` : before.is, has };
  },
  legend: 'what it has told others: value and ballot',
};
