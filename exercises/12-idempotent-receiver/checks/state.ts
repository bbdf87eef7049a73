// What the invariant knows about a run: each server's reply and balance for each entry of the log. An entry is a client's
// request to add an amount to an account. The invariant is that each request counts once.
import type { Fact, Protocol, Rule } from '#harness';
import { type Handled, isSame, type Message } from './server.ts';

/**
 * The server `by` handled the log's `n`th entry, which has this `request`, and came to this `reply` and `balance`. `via`
 * is the server that the client had asked. `at` is the event's time, and `index` its place in the trace.
 */
export interface Action extends Pick<Fact<Message>, 'by' | 'at' | 'index'>, Handled {}

/** Everything that was handled, in the order of the log. */
export type Past = readonly Action[];

export type AccountRule = Rule<Message, Past>;
export type AccountProtocol = Pick<
  Protocol<Message, 'once', Past>,
  'check' | 'following' | 'stateMonitor'
>;

/** The balance before the nth entry. The invariant has checked that the servers agree, so any server's will do. */
export function balanceBefore(past: Past, n: number): number {
  return past.findLast((each) => each.n < n)?.balance ?? 0;
}

/** Whether `isTrue` holds for any two actions of which `later` is further on in the log than `earlier`. */
export function hasPair(past: Past, isTrue: (later: Action, earlier: Action) => boolean): boolean {
  return past.some((later) =>
    past.some((earlier) => later.n > earlier.n && isTrue(later, earlier)),
  );
}

/** Whether two actions are about the same request: the same client, and the same request number. */
export const isRetry = (later: Action, earlier: Action) => isSame(later.request, earlier.request);

/** The action in a fact, if the fact is a server's note about an entry. An attempt may note other things. */
export function actionIn(fact: Fact<Message>): Action | undefined {
  if (fact.type !== 'note') return undefined;
  const { by, at, index, about } = fact;
  if (typeof about !== 'object' || about === null || !('n' in about && 'request' in about))
    return undefined;
  // Field by field, because spreading is slow, and each entry of each log comes through here.
  const { n, request, via, reply, balance } = about as Handled;
  return { by, at, index, n, request, via, reply, balance };
}

export const initial = (): Past => [];

/**
 * Inserts an action, sorted by entry and server. If a server handles an entry again after a crash, the first action
 * stays.
 */
export function next(past: Past, fact: Fact<Message>): Past {
  const action = actionIn(fact);
  if (action === undefined) return past;
  const previous = past.findLastIndex(
    ({ by, n }) => n < action.n || (n === action.n && by <= action.by),
  );
  const isKnown = past[previous]?.n === action.n && past[previous].by === action.by;
  return isKnown ? past : past.toSpliced(previous + 1, 0, action);
}
