// Checks that a request to our etcd is well-formed before it's proposed to the log, with the same rules, limits and
// errors as the real etcd. Checks that need the store's contents are in store.ts.
import type { KeyRange, Name, TxnOperation, Put, Range, Txn } from './messages.ts';
import { GrpcError } from './grpc-error.ts';
import { NO_LEASE } from './store.ts';

/**
 * Validates a request without the store, so an invalid one never gets into the log. If a request has several flaws, it
 * names the one that etcd names.
 *
 * @throws GrpcError
 */
export function checkForm(name: Name, question: object, bytes: number): void {
  if (name === 'Range') return checkRange(question);
  if (name === 'Put') checkPut(question);
  if (name === 'DeleteRange') checkKey(question);
  if (name === 'Txn') {
    const { success, failure } = question as Txn;
    checkTxn(question, MAX_OPERATIONS);
    for (const branch of [success, failure]) changedBy(branch);
  }
  if (bytes > MAX_BYTES) throw new GrpcError('too large');
}

function checkKey({ key = '' }: KeyRange): void {
  if (key === '') throw new GrpcError('no key');
}

function checkRange(range: Range): void {
  checkKey(range);
  const { sortOrder = 0, sortTarget = 0 } = range;
  const isKnown = sortOrder >= 0 && sortOrder < ORDERS && sortTarget >= 0 && sortTarget < TARGETS;
  if (!isKnown) throw new GrpcError('unknown order');
}

function checkPut(put: Put): void {
  checkKey(put);
  const { value = '', lease = NO_LEASE, ignoreValue, ignoreLease } = put;
  if (ignoreValue && value !== '') throw new GrpcError('value and no value');
  if (ignoreLease && lease !== NO_LEASE) throw new GrpcError('lease and no lease');
}

/** `most` limits each list of operations. A nested transaction only gets what its parent has left of that limit. */
function checkTxn({ compare = [], success = [], failure = [] }: Txn, most: number): void {
  const size = Math.max(compare.length, success.length, failure.length);
  if (size > most) throw new GrpcError('too many operations');
  for (const each of compare) checkKey(each);
  for (const operation of [...success, ...failure]) {
    const { range, put, deleteRange, txn } = operation;
    if (Object.keys(operation).length > 1) throw new GrpcError('malformed');
    if (range !== undefined) checkRange(range);
    else if (put !== undefined) checkPut(put);
    else if (deleteRange !== undefined) checkKey(deleteRange);
    else if (txn === undefined) throw new GrpcError('unknown key');
    else checkTxn(txn, most - size);
  }
}

interface Changed {
  readonly written: ReadonlySet<string>;
  readonly deleted: readonly KeyRange[];
}

/** The keys that a branch may change. It's refused if it writes one twice, or writes one that it deletes. */
function changedBy(operations: readonly TxnOperation[] = []): Changed {
  const written = new Set<string>();
  const deleted = operations.flatMap(({ deleteRange }) => deleteRange ?? []);
  const write = (each: string) => {
    // Here etcd takes the end `\0` literally, so that range is empty.
    const isDeleted = ({ key = '', rangeEnd = `${key}\0` }: KeyRange) =>
      key <= each && each < rangeEnd;
    if (written.has(each) || deleted.some(isDeleted)) throw new GrpcError('same key twice');
    written.add(each);
  };
  for (const { txn } of operations) {
    if (txn === undefined) continue;
    const [one, other] = [changedBy(txn.success), changedBy(txn.failure)];
    // Only one of the two is carried out, so both may write the same key.
    for (const key of new Set([...one.written, ...other.written])) write(key);
    for (const keys of [...one.deleted, ...other.deleted]) deleted.push(keys);
  }
  for (const { put } of operations) if (put !== undefined) write(put.key ?? '');
  return { written, deleted };
}

/** etcd's default for `--max-txn-ops`. */
const MAX_OPERATIONS = 128;
/** etcd's default for `--max-request-bytes`, less the 17 or 18 that it puts around a request. */
const MAX_BYTES = 1.5 * 1024 * 1024 - 17;
/** The numbers of values in etcd's enums `SortOrder` and `SortTarget`. */
const ORDERS = 3;
const TARGETS = 5;
