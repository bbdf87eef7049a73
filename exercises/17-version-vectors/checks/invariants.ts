// Safety of version vectors and tags, and the sentences of the central invariant, which is in the test file.
// An event has the attendee's vector, `cart.seen`, and the true one that the checks keep, `reached`.
// In an event, the replica `by` `does` an add, a remove or a merge. `what` is the item, or the replica whose cart it
// merges. An `Objection` is a sentence with the earlier events that show it, or undefined if all is well.
import { show } from '#harness';
import { orderOf, wrongOrder } from './order.ts';
import type { CartEvent, Objection, Past } from './state.ts';
import { tagOf, vectorInWords } from './wording.ts';

/** A longer vector doesn't fit into a sentence. */
const MAX_REPLICAS_SHOWN = 5;

/** A cart's vector counts the changes that have reached it, and a new entry has the latest count. */
export function counts(event: CartEvent, past: Past): Objection {
  const { cart, reached, does } = event;
  const ids = Object.keys({ ...reached, ...cart.seen });
  const wrong = ids.find((id) => (cart.seen[id] ?? 0) !== (reached[id] ?? 0));
  if (wrong === undefined) return does === 'add' ? wrongTag(event, past) : undefined;
  const found =
    ids.length > MAX_REPLICAS_SHOWN
      ? `counts ${cart.seen[wrong] ?? 0} instead of ${reached[wrong] ?? 0} for ${wrong}, one of ${ids.length} replicas`
      : `is ${vectorInWords(cart.seen)} instead of ${vectorInWords(reached)}`;
  const rule =
    does === 'merge'
      ? 'A merged cart has seen the changes of both carts, each once.'
      : `Each ${does} is one more change of its replica.`;
  return [`${eventInWords(event)}, and its version vector ${found}. ${rule}`];
}

/** `compare` knows how a cart is related to the latest one of each replica. */
export function order(event: CartEvent, past: Past): Objection {
  for (const other of new Map(past.map((each) => [each.by, each])).values()) {
    const wrong = wrongOrder(
      other.cart.seen,
      event.cart.seen,
      orderOf(other.reached, event.reached),
    );
    if (wrong !== undefined) return [wrong, other];
  }
  return undefined;
}

/** The sentence about an item that's missing, although no remove has seen this add. */
export function lost(event: CartEvent, add: CartEvent, removes: Past): Objection {
  const item = add.what;
  if (event === add) return [`${eventInWords(event)}, but ${item} isn't in its cart.`];
  const remove = removes.findLast(({ what }) => what === item);
  const why =
    remove === undefined
      ? `${add.by} had added it at ${add.at} ms, and no remove of it has reached ${event.by}.`
      : `${remove.by} had removed ${item}, but without having seen ${add.by}'s add at ${add.at} ms, so that add wins.`;
  return [`${eventInWords(event)}, and lost ${item}. ${why}`, add];
}

/** The sentence about an item that's there, although each add of it was removed. */
export function cameBack(event: CartEvent, item: string, removes: Past): Objection {
  const remove = removes.findLast(({ what }) => what === item);
  if (remove === undefined)
    return [`${eventInWords(event)}, and has ${show(item)}, which no replica has added.`];
  if (remove === event) return [`${eventInWords(event)}, but ${item} is still in its cart.`];
  return [
    `${eventInWords(event)}, and has ${item}, although ${remove.by} had removed it. Every add of ${item} that has reached ${event.by} was removed.`,
    remove,
  ];
}

/** The entry that an add makes is tagged with its replica and that replica's new count, such as `east 2`. */
function wrongTag(event: CartEvent, past: Past): Objection {
  const old = past.findLast(({ by }) => by === event.by)?.cart.entries.map(tagOf) ?? [];
  const right = `${event.by} ${event.reached[event.by]}`;
  const wrong = event.cart.entries.map(tagOf).find((tag) => tag !== right && !old.includes(tag));
  if (wrong === undefined) return undefined;
  return [
    `${eventInWords(event)} with the tag ${wrong} instead of ${right}. A tag names the change that made the entry.`,
  ];
}

function eventInWords({ by, does, what }: CartEvent): string {
  return {
    add: `${by} added ${what}`,
    remove: `${by} removed ${what}`,
    merge: `${by} merged ${what}'s cart`,
  }[does];
}
