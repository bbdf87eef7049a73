import { show, type Formatter } from '#harness';
import {
  heldFields,
  isOnDisk,
  tally,
  type ProcessView,
  type Seen,
} from '../../shared/process-views.ts';
import type { Ballot, Proposal } from '../single-value-paxos.ts';
import { SLOW_DISK_TIMER } from './cluster.ts';
import type { GivenMessage } from './messages.ts';
import { ballotName } from './wording.ts';

/** How the diagrams show a message, a timer, and the state of a process. */
export const formatter: Formatter<GivenMessage> = {
  says: {
    prepare: ({ ballot }) => `prepare ${ballotName(ballot)}`,
    promise: ({ ballot, accepted }) =>
      `promise ${ballotName(ballot)}, accepted ${accepted ? `${show(accepted.value)} in ${ballotName(accepted.ballot)}` : 'nothing'}`,
    accept: ({ ballot, value }) => `accept ${show(value)} in ${ballotName(ballot)}`,
    accepted: ({ ballot, value }) => `accepted ${show(value)} in ${ballotName(ballot)}`,
  },
  timeouts: (timer) => (timer.startsWith(SLOW_DISK_TIMER) ? 'gets to the accept' : undefined),
  // A process after an event: what it `is`, and the value that it `has`, with the ballot in `small` print.
  stands: (seen) => acceptorInFields(seen) ?? (seen.isDown ? afterCrash(seen) : withProgress(seen)),
  legend: 'Proposers (p) ask acceptors (a). Ballot 1.p2 is round 1 of p2.',
};

/** An acceptor that keeps its promise and its vote as the solution does. Undefined for any other process. */
function acceptorInFields(seen: Seen<GivenMessage>): ProcessView | undefined {
  if (!('round' in Object(seen.fields['promised']) && 'accepted' in seen.fields)) return undefined;
  const { promised, accepted } = heldFields(seen, ['promised', 'accepted']) as {
    promised?: Ballot & { readonly proposer?: string };
    accepted?: Proposal;
  };
  if (accepted && !accepted.ballot) return undefined;
  return {
    is: `promised ${promised?.proposer ? ballotName(promised) : 'nothing'}`,
    also: accepted ? '' : "hasn't voted",
    has: accepted ? [{ value: show(accepted.value), small: ballotName(accepted.ballot) }] : [],
  };
}

/** A proposer loses its client's request. An acceptor with fields of its own keeps at most what's on its disk. */
function afterCrash(seen: Seen<GivenMessage>): ProcessView {
  const { is, has = [] } = seen.before;
  if (is !== '' && !is.startsWith('promised')) return { is: 'is idle' };
  return {
    is: is === '' || seen.disk?.size ? is : 'promised nothing',
    has: has.filter(({ value }) => isOnDisk(seen, value)),
  };
}

/** Adds what a busy proposer's client wants, and how many acceptors have answered in this phase. */
function withProgress(seen: Seen<GivenMessage>): ProcessView | undefined {
  const view = viewInMessages(seen);
  const { is, has } = view ?? seen.before;
  if (!/^(prepares|proposes)/.test(is)) return view;
  const { wanted, voices } = seen.fields;
  const remarks = [
    tally(voices, is.startsWith('proposes') ? 'vote' : 'promise'),
    wanted && show(wanted) !== has?.[0]?.value && `wants ${show(wanted)}`,
  ];
  return { ...(view ?? seen.before), also: remarks.filter(Boolean).join(', ') };
}

/** A process by what it has sent and noted, which works whatever fields people choose. */
function viewInMessages({ sent, noted, before }: Seen<GivenMessage>): ProcessView | undefined {
  if ('learned' in noted)
    return {
      is: 'learned',
      has: [{ ...before.has?.[0], value: show(noted['learned']), isSure: true }],
    };
  if (sent === undefined) return undefined;
  const small = ballotName(sent.ballot);
  if (sent.type === 'prepare') return { is: `prepares ${small}` };
  if (sent.type === 'promise') return { is: `promised ${small}`, has: before.has ?? [] };
  const has = [{ value: show(sent.value), small }];
  return { is: sent.type === 'accept' ? `proposes in ${small}` : before.is, has };
}
