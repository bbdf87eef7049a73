// How diagrams show this exercise: the words on each message (`says`), and the state of each process (`stands`).
import type { Formatter } from '#harness';
import type { Message, Noted } from './cluster.ts';
import { itemsIn } from '../version-vectors.ts';
import { itemsInWords, seenInWords, tagOf } from './wording.ts';

export const carts: Formatter<Message> = {
  says: {
    cart: ({ cart }) => `my cart has ${itemsInWords(itemsIn(cart))}`,
  },
  stands: ({ noted, fields }) => {
    const { cart = fields['cart'] } = noted as Partial<Noted>;
    if (cart === undefined) return undefined;
    const items = itemsIn(cart);
    const entries = cart.entries.filter(({ item }) => items.includes(item));
    return {
      is: seenInWords(cart),
      has: entries.map((entry) => ({
        place: tagOf(entry),
        value: entry.item,
      })),
    };
  },
  legend: 'Each item in a cart is shown with its tag.',
};
