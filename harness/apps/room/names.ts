import { createHash } from 'node:crypto';
import * as v from 'valibot';
import type { RoomReport } from './report.ts';

/** The name that the room has given somebody who asked for `wanted`. `who` is a digest of their secret key. */
export type GivenName = v.InferOutput<typeof GivenName>;
export const GivenName = v.object({ who: v.string(), wanted: v.string(), name: v.string() });

/**
 * Gives everybody a name that nobody else has: a second Ada becomes `Ada 2`, and so can't pass for the first. The names
 * are stored, because after a restart the second Ada may be back before the first.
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

  give({ key, name: wanted }: Pick<RoomReport, 'key' | 'name'>): string {
    const who = digestOfKey(key);
    const known = this.#given.find((each) => each.who === who && each.wanted === wanted);
    if (known !== undefined) return known.name;
    const others = this.#given.filter((each) => each.who !== who);
    const taken = new Set(others.map(({ name }) => name));
    const stem = wanted === '' ? 'somebody' : wanted;
    let name = stem;
    for (let i = 2; taken.has(name); i++) name = `${stem} ${i}`;
    this.#set([...others, { who, wanted, name }].slice(-MAX_NAMES));
    return name;
  }

  /** Frees the name of somebody who has left. */
  release(key: string): void {
    const who = digestOfKey(key);
    const others = this.#given.filter((each) => each.who !== who);
    if (others.length < this.#given.length) this.#set(others);
  }

  #set(given: readonly GivenName[]): void {
    this.#given = given;
    this.#store(given);
  }
}

/** Stands for a person in files. Their key isn't stored, because whoever has it can speak for them. */
export function digestOfKey(key: string): string {
  return createHash('sha256').update(key).digest('hex').slice(0, 32);
}

/** Twice as many as a room holds, because those who don't come back after a restart keep theirs. */
const MAX_NAMES = 1_000;
