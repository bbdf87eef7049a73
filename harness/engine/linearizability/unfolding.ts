// Lets the model checker judge linearizability. Its events have no times, so a monitor keeps the clients' history as a
// list of invocations and responses (`unfold`), and turns that into operations for the checker (`operationsOf`).
import { show } from '../simulator/show.ts';
import { BadHistory, type Operation } from './history.ts';

/** A client invokes an operation, or gets a response. An unfinished history is a list of these. */
export type ClientEvent =
  | ({ readonly kind: 'invoked' } & Pick<Operation, 'client' | 'op' | 'key' | 'argument'>)
  | ({ readonly kind: 'responded' } & Pick<Operation, 'client' | 'result'>);

/**
 * Adds an event to an unfinished history, for the model checker's monitor. The verdict only depends on which responses
 * came before which invocations. So all histories that agree on this become the same one, and there are fewer to judge.
 */
export function unfold(
  history: readonly ClientEvent[],
  event: ClientEvent,
): readonly ClientEvent[] {
  let place = history.length;
  while (place > 0 && mayFollow(event, history[place - 1] as ClientEvent)) place--;
  return history.toSpliced(place, 0, event);
}

/**
 * Whether `other` belongs after `event`. Neighbouring invocations are sorted by client, and so are neighbouring
 * responses.
 */
function mayFollow(event: ClientEvent, other: ClientEvent): boolean {
  return other.kind === event.kind && other.client > event.client;
}

/**
 * Turns an unfinished history into operations. Their times are indexes in it.
 *
 * @throws BadHistory for a response without an invocation
 */
export function operationsOf(history: readonly ClientEvent[]): readonly Operation[] {
  const operations: { -readonly [Key in keyof Operation]: Operation[Key] }[] = [];
  history.forEach((event, at) => {
    const { kind, ...rest } = event;
    if (kind === 'invoked') {
      operations.push({ ...(rest as Operation), invokedAt: at });
      return;
    }
    const open = operations.findLast(({ client }) => client === event.client);
    if (open === undefined || open.respondedAt !== undefined) {
      throw new BadHistory(`${event.client} got ${show(event.result)}, and waited for nothing`);
    }
    open.result = event.result;
    open.respondedAt = at;
  });
  return operations;
}
