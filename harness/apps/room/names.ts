import { createHash } from 'node:crypto';
import * as v from 'valibot';

/** The name that the room has given somebody who asked for `wanted`. `who` is their id. */
export type GivenName = v.InferOutput<typeof GivenName>;
export const GivenName = v.object({ who: v.string(), wanted: v.string(), name: v.string() });

/**
 * Gives everybody a name that nobody else has: a second Ada becomes `Ada 2`, and so can't pass for the first. The names
 * are stored, because after a restart the second Ada may be back before the first. She loses her number once the plain
 * name is free.
 */
export class Names {
  #given: readonly GivenName[];
  readonly #store: (given: readonly GivenName[]) => void;

  constructor(
    given: readonly GivenName[] = [],
    store: (given: readonly GivenName[]) => void = () => {},
  ) {
    this.#given = given;
    this.#store = store;
  }

  give(who: string, wanted: string): string {
    const known = this.#given.find((each) => each.who === who && each.wanted === wanted);
    const stem = wanted === '' ? 'somebody' : wanted;
    if (known?.name === stem) return stem;
    const others = this.#given.filter((each) => each.who !== who);
    const taken = new Set(others.map(({ name }) => name));
    if (known !== undefined && taken.has(stem)) return known.name;
    let name = stem;
    for (let i = 2; taken.has(name); i++) name = `${stem} ${i}`;
    this.#set([...others, { who, wanted, name }].slice(-MAX_NAMES));
    return name;
  }

  /** The name that somebody has asked for, which is empty if they stay anonymous. Undefined if they have left. */
  wantedBy(who: string): string | undefined {
    return this.#given.find((each) => each.who === who)?.wanted;
  }

  /** Frees the name of somebody who has left. */
  release(who: string): void {
    const others = this.#given.filter((each) => each.who !== who);
    if (others.length < this.#given.length) this.#set(others);
  }

  #set(given: readonly GivenName[]): void {
    this.#given = given;
    this.#store(given);
  }
}

/**
 * The id of a browser or a checkout, and so of the person who has joined with it. Files and the instructor's page have
 * this in place of the key, because whoever has the key can speak for that person.
 */
export function digestOfKey(key: string): string {
  return createHash('sha256').update(key).digest('hex').slice(0, 32);
}

/** Twice as many as a room holds, because those who don't come back after a restart keep theirs. */
const MAX_NAMES = 1_000;
