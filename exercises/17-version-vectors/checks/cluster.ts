// The replicas of a shopping cart. The attendee only writes pure functions, and this process calls them.
import {
  breaksRule,
  declareRules,
  effortFromNow,
  Process,
  type ProcessId,
  same,
  show,
  type Simulation,
} from '#harness';
import {
  add,
  type Cart,
  emptyCart,
  itemsIn,
  merge,
  remove,
  type Vector,
} from '../version-vectors.ts';
import { cartInWords, seenInWords } from './wording.ts';

declareRules({ rules: ['carts'] });

export const replicas = ['east', 'west', 'north'] as const;

export function cluster(size: number = replicas.length) {
  return { processes: Object.fromEntries(replicas.slice(0, size).map((id) => [id, Replica])) };
}

export function cartOf(world: Pick<Simulation, 'machine'>, id: ProcessId): Cart {
  return (world.machine(id).toLookAt() as Replica).cart;
}

/**
 * How many more entries than changes a cart may have. A merge that keeps copies doubles the cart each time, and would soon
 * take minutes.
 */
const MAX_SPARE_ENTRIES = 100;
/**
 * The loop iterations and calls after which a long history ends early. Otherwise slow code would be taken for an infinite
 * loop.
 */
const MAX_EFFORT = 700_000;

/** The number of changes that `afterAddAndRemove` makes. */
const ADD_AND_REMOVE = 2;

/** The note that a replica makes about each new cart. */
export interface Noted {
  readonly does: 'add' | 'remove' | 'merge';
  /** The item that it adds or removes, or the replica whose cart it merges. */
  readonly what: string;
  readonly cart: Cart;
  readonly items: readonly string[];
  /** The changes that have really reached it. The tests count them, so that they needn't trust `cart.seen`. */
  readonly reached: Vector;
}

export interface Message {
  readonly type: 'cart';
  readonly cart: Cart;
  readonly reached: Vector;
}

/** Keeps a cart, and changes it only with the functions under test. It never waits for another replica. */
export class Replica extends Process<Message> {
  cart = emptyCart();
  #reached: Vector = {};

  /** A shopper can only remove what's in the cart. */
  change(does: 'add' | 'remove', item: string): void {
    if (does === 'remove' && !itemsIn(this.cart).includes(item)) return;
    this.#reached = { ...this.#reached, [this.id]: (this.#reached[this.id] ?? 0) + 1 };
    this.#update(does, item, [this.cart], () => ({ add, remove })[does](this.cart, item, this.id));
  }

  /** Adds so many other items, and removes each at once. That leaves no notes: the next change or merge is judged. */
  tryItems(count: number): void {
    const effort = effortFromNow();
    for (let nth = 1; nth <= count && effort() < MAX_EFFORT; nth++) {
      this.cart = afterAddAndRemove(this.cart, `item${nth}`, this.id);
      this.#reached = {
        ...this.#reached,
        [this.id]: (this.#reached[this.id] ?? 0) + ADD_AND_REMOVE,
      };
      // An occasional merge, whose result is dropped, counts towards the effort. So the loop also ends if `merge` gets
      // slow.
      if (nth % 40 === 0) merge(this.cart, this.cart);
    }
  }

  /** Merges the carts of so many new replicas, each of which has added and removed an item. Only the last merge is noted. */
  meetReplicas(count: number): void {
    const effort = effortFromNow();
    for (let nth = 1; nth < count && effort() < MAX_EFFORT; nth++) {
      const id = `phone${nth}`;
      this.cart = merge(this.cart, afterAddAndRemove(emptyCart(), 'gum', id));
      this.#reached = { ...this.#reached, [id]: ADD_AND_REMOVE };
    }
    const last = `phone${count}`;
    this.receive(
      {
        type: 'cart',
        cart: afterAddAndRemove(emptyCart(), 'gum', last),
        reached: { [last]: ADD_AND_REMOVE },
      },
      last,
    );
  }

  /** Sends its cart to other replicas, which merge it. */
  share(others: readonly ProcessId[] = this.peers): void {
    for (const to of others)
      this.send(to, { type: 'cart', cart: this.cart, reached: this.#reached });
  }

  override receive({ cart, reached }: Message, from: ProcessId): void {
    const highest = (id: string) => Math.max(this.#reached[id] ?? 0, reached[id] ?? 0);
    const ids = Object.keys({ ...this.#reached, ...reached });
    this.#reached = Object.fromEntries(ids.map((id) => [id, highest(id)]));
    // A message is frozen. With a copy, code that writes to it gets the sentence below, and not a TypeError.
    const other = structuredClone(cart);
    this.#update('merge', from, [this.cart, other], () => merge(this.cart, other));
  }

  /** Takes the cart that `call` returns, and notes it for the invariants. Fails if it's malformed, or a `given` cart was changed. */
  #update(does: Noted['does'], what: string, given: readonly Cart[], call: () => Cart): void {
    const before = JSON.parse(JSON.stringify(given)) as unknown;
    const cart = call();
    if (!same(before, JSON.parse(JSON.stringify(given))))
      breaksRule(
        'carts',
        `${this.id}'s ${does} changed a cart that it was given. Leave it alone, and return a new one.`,
      );
    if (!isCart(cart)) {
      breaksRule(
        'carts',
        `${this.id}'s ${does} returned ${show(cart)}, which isn't a cart. A cart is { seen, entries }, and each entry is { item, replica, counter }.`,
      );
    }
    const changes = Object.values(this.#reached).reduce((sum, count) => sum + count, 0);
    if (cart.entries.length > changes + MAX_SPARE_ENTRIES) {
      breaksRule(
        'carts',
        `${this.id}'s ${does} returned ${cart.entries.length} entries, far more than there were adds. Keep each entry only once.`,
      );
    }
    this.cart = cart;
    const about: Noted = { does, what, cart, items: itemsIn(cart), reached: this.#reached };
    const did = does === 'merge' ? 'merges' : `${does}s ${what}`;
    this.note(`${did}, has ${cartInWords(cart)}; ${seenInWords(cart)}`, about);
  }
}

function afterAddAndRemove(cart: Cart, item: string, id: ProcessId): Cart {
  return remove(add(cart, item, id), item, id);
}

function isCart(cart: Cart | undefined): boolean {
  if (typeof cart?.seen !== 'object' || cart.seen === null || !Array.isArray(cart.entries))
    return false;
  return cart.entries.every(
    (entry) =>
      typeof entry?.item === 'string' &&
      typeof entry.replica === 'string' &&
      typeof entry.counter === 'number',
  );
}
