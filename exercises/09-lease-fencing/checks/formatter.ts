// How diagrams show this exercise: the words on each arrow, and the state of workers, the ledger and the store.
import type { Formatter } from '#harness';
import { heldFields, type ProcessView, type Seen } from '../../shared/process-views.ts';
import type { Condition, Lock, Message, Worker } from '../lease-fencing.ts';

// A free lock shows its `until` too, unless that's 0, because some attempts go by it.
const showLock = ({ holder, token, until }: Lock) =>
  `${holder || 'free'}, token ${token}${holder === '' && until === 0 ? '' : ` until ${until}`}`;

const formerLock = ({ holder, token, until }: Lock) =>
  holder === '' && until === 0
    ? `nobody ${token}`
    : `${holder || 'nobody'} ${token} until ${until}`;

const showCondition = ({ ifMatch, ifNoneMatch }: Condition) =>
  ifNoneMatch === undefined ? (ifMatch === undefined ? '' : ` if ${ifMatch}`) : ' if no lock';

export const leasesAndTokens: Formatter<Message> = {
  says: {
    GET: () => 'GET the lock',
    PUT: ({ lock, condition }) => `PUT ${showLock(lock)}${showCondition(condition)}`,
    DELETE: () => 'DELETE',
    200: ({ etag, lock }) => `200 ${lock === undefined ? 'written' : showLock(lock)}, ETag ${etag}`,
    204: () => '204 deleted',
    404: () => '404 no lock',
    409: () => '409 try again',
    412: () => '412 not written',
    read: ({ token }) => `read with token ${token}`,
    balance: ({ balance }) => `balance ${balance}`,
    write: ({ token, balance }) => `write ${balance} with token ${token}`,
    written: () => 'written',
    refused: ({ token }) => `token ${token} is refused`,
  },
  formerlySaid: {
    GET: () => 'GET',
    PUT: ({ lock, condition }) => `PUT ${formerLock(lock)}${showCondition(condition)}`,
    200: ({ etag, lock }) => `200 ${lock === undefined ? '' : `${formerLock(lock)}, `}ETag ${etag}`,
    read: ({ token }) => `read with ${token}`,
    write: ({ token, balance }) => `write ${balance} with ${token}`,
    refused: ({ token }) => `refuse ${token}`,
  },
  // A process's state: `is` describes it, and `has` is its token. The fields tell the processes apart: a worker has a
  // `task`, the ledger a `balance`, and the store `conflicts`.
  stands(seen) {
    if ('task' in seen.fields) return workerOf(seen);
    if ('balance' in seen.fields) return ledgerOf(seen);
    if (!('conflicts' in seen.fields)) return undefined;
    const { lock } = heldFields(seen, ['lock']) as { lock?: Lock };
    if (lock === undefined) return { is: 'no lock' };
    const has = [{ value: `token ${lock.token}` }];
    if (lock.holder === '') return { is: 'lock is free', has };
    return { is: `locked by ${lock.holder}`, also: `until ${lock.until}`, has };
  },
  legend: 'The store keeps the lease, and the ledger the money.',
};

/** A worker saves neither its lease nor its task, so a crash takes both. */
function workerOf({ fields, isDown }: Seen<Message>): ProcessView {
  const { token = 0, task } = (isDown ? {} : fields) as Partial<Worker>;
  const plan = task?.sum === undefined ? `wants to add ${task?.amount}` : `its sum is ${task.sum}`;
  const also = task ? plan : '';
  if (token === 0) return { is: 'has no lease', also, leads: false };
  return { is: 'holds the lease', also, leads: true, has: [{ value: `token ${token}` }] };
}

/** The ledger with its newest token. If an attempt has another field for that, it's the last one that was let in. */
function ledgerOf(seen: Seen<Message>): ProcessView {
  const { fields, sent, before, isDown, disk } = seen;
  const { balance = 0, newest } = heldFields(seen, ['balance', 'newest']);
  const is = `balance ${balance}`;
  if ('token' in Object(fields['newest'])) {
    const { token } = Object(newest);
    return { is, has: token ? [{ value: `token ${token}` }] : [] };
  }
  if (sent?.type === 'balance' || sent?.type === 'written')
    return { is, has: [{ value: `token ${sent.token}` }] };
  const isForgotten = isDown && [...(disk?.keys() ?? [])].every((key) => key === 'balance');
  return { is, has: isForgotten ? [] : (before.has ?? []) };
}
