// Carts and version vectors in words, for sentences and diagrams.
import { list, show } from '#harness';
import { type Cart, type Entry, itemsIn, type Vector } from '../version-vectors.ts';

/** An entry's tag names the add that made it: `east 1` is east's first change. */
export const tagOf = ({ replica, counter }: Entry) => `${replica} ${counter}`;

/** `tea (east 1), ham (west 1)` */
export function cartInWords(cart: Cart): string {
  const tagsOf = (item: string) => cart.entries.filter((each) => each.item === item).map(tagOf);
  const items = itemsIn(cart).map((item) => `${item} (${[...new Set(tagsOf(item))].join(', ')})`);
  return items.join(', ') || 'nothing';
}

/** `ham and tea`. The same items always read the same. */
export function itemsInWords(items: readonly string[]): string {
  return items.length === 0 ? 'nothing' : list(items.toSorted());
}

/** `{ east: 2, west: 1 }`. Equal vectors always read the same. */
export function vectorInWords(vector: Vector): string {
  const ids = Object.keys(vector).filter((id) => vector[id] !== 0);
  return show(Object.fromEntries(ids.toSorted().map((id) => [id, vector[id]])));
}

/** `seen east 2, west 1` */
export function seenInWords({ seen }: Cart): string {
  return `seen ${vectorInWords(seen).replaceAll(/\{ | \}|\{\}|:/g, '') || 'nothing'}`;
}
