// How diagrams show this exercise: the words on each arrow, and the state of workers, the ledger and the store.
import type { Formatter } from '#harness';
import type { Condition, Lock, Message } from '../lease-fencing.ts';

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
  // `token`, the ledger a `balance`, and the store `conflicts`.
  stands({ fields, sent, before }) {
    const { lock, balance, token } = fields as Partial<{
      lock: Lock;
      balance: number;
      token: number;
    }>;
    if (token !== undefined) {
      const has = token === 0 ? [] : [{ value: String(token) }];
      return { is: token === 0 ? 'has no lease' : 'holds the lease', leads: token > 0, has };
    }
    if (balance !== undefined) {
      const admits = sent?.type === 'balance' || sent?.type === 'written';
      return {
        is: `balance ${balance}`,
        has: admits ? [{ value: String(sent.token) }] : (before.has ?? []),
      };
    }
    if (!('conflicts' in fields)) return undefined;
    if (lock === undefined) return { is: 'no lock' };
    const is = lock.holder === '' ? 'lock is free' : `${lock.holder} until ${lock.until}`;
    return { is, has: [{ value: String(lock.token) }] };
  },
  legend: 'its token, or the last one that it let in',
};
