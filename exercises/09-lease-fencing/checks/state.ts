// What the invariants know about a run: the latest writes to the lock, and the highest tokens at the ledger.
import type { Fact, ProcessId, Protocol, Rule } from '#harness';
import type { Message } from '../lease-fencing.ts';
import { type Change, etagOf } from './store.ts';

/** Something that a worker did to the lock, or the ledger for a worker. */
export interface Action extends Pick<Fact<Message>, 'by' | 'at' | 'index'> {
  /** A worker `locks` when it writes or deletes the lock. When it `shows` a token, the ledger `serves` or `refuses` it. */
  readonly does: 'locks' | 'shows' | 'serves' | 'refuses' | 'crashes';
  /** The holder of the lease, or the worker that the ledger answers. Empty if the lease is free. */
  readonly worker: ProcessId;
  readonly token: number;
  /** The ledger crashed before it could answer, so it may have saved this token or not. */
  readonly isCutOff?: boolean;
  /** The write left the lock as it was, so the ETag didn't change. */
  readonly isSame?: boolean;
}

/**
 * The last action of each kind that matters: the `lock` as it is now, the `newest` lease, the last lease of each worker
 * (`anna's`), and the highest token that the ledger was `shown`, and that it has `served`.
 */
export type Past = Readonly<Record<string, Action | undefined>>;

export type LeaseRule = Rule<Message, Past>;
export type LeaseProtocol = Pick<
  Protocol<Message, string, Past>,
  'play' | 'following' | 'stateMonitor'
>;

/** All keys are there from the start. Otherwise their order would make equal states differ in model checking. */
export const initial = (): Past => ({
  lock: undefined,
  newest: undefined,
  shown: undefined,
  served: undefined,
  "anna's": undefined,
  "ben's": undefined,
  "cara's": undefined,
});

export function next(past: Past, fact: Fact<Message>): Past {
  const action = lockWriteIn(fact) ?? ledgerActionIn(fact);
  if (action === undefined) return past;
  const { does, worker, token } = action;
  const { newest, shown, served } = past;
  switch (does) {
    case 'locks':
      if (worker === '') return { ...past, lock: action };
      return {
        ...past,
        lock: action,
        newest: isHigher(action, newest) ? action : newest,
        [`${worker}'s`]: action,
      };
    case 'shows': {
      if (isHigher(action, shown)) return { ...past, shown: action };
      // A second worker shows the token that the ledger crashed on, and hasn't served since. Either worker may own it
      // now, depending on what was saved, so the state names neither.
      const isOwnerUnknown =
        shown?.isCutOff &&
        token === shown.token &&
        worker !== shown.worker &&
        isHigher(action, served);
      return isOwnerUnknown ? { ...past, shown: { ...shown, worker: '' } } : past;
    }
    case 'serves':
      return isHigher(action, served) ? { ...past, served: action } : past;
    case 'crashes':
      return shown && isHigher(shown, served)
        ? { ...past, shown: { ...shown, isCutOff: true } }
        : past;
    case 'refuses':
      return past;
  }
}

const isHigher = (action: Action, other: Action | undefined) => action.token > (other?.token ?? 0);

/** The write to the lock in a fact, if the fact is the store's note about one. A deleted lock has token 0. */
export function lockWriteIn(fact: Fact<Message>): Action | undefined {
  if (fact.type !== 'note' || fact.by !== 'store') return undefined;
  const { by, lock, before } = fact.about as Change;
  const { holder: worker, token } = lock ?? { holder: '', token: 0 };
  const isSame =
    lock !== undefined && lock.until === before?.until && etagOf(lock) === etagOf(before);
  return { by, does: 'locks', worker, token, isSame, at: fact.at, index: fact.index };
}

/** The action in a fact, if the ledger gets a request, answers one, or crashes. */
export function ledgerActionIn(fact: Fact<Message>): Action | undefined {
  if (fact.by !== 'ledger') return undefined;
  const { type, by, peer: worker, at, index } = fact;
  if (type === 'crash') return { by, does: 'crashes', worker: '', token: 0, at, index };
  if (!('token' in fact)) return undefined;
  const does = type.startsWith('got ') ? 'shows' : type === 'refused' ? 'refuses' : 'serves';
  return { by, does, worker, token: fact.token, at, index };
}

/** The token in a worker's note that it holds the lease. Undefined for any other note. */
export function tokenIn(note?: { readonly about?: unknown }): number | undefined {
  return (note?.about as { readonly leads?: number } | undefined)?.leads;
}
