import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';

/**
 * A stream of random numbers. Each concern, such as a process, gets its own stream from the same seed. So if one
 * of them draws more numbers, the others still get the same ones.
 */
export class RandomStream {
  readonly #generator: ReturnType<typeof xoroshiro128plus>;

  constructor(seed: number, concern: string) {
    this.#generator = xoroshiro128plus(mix(seed, concern));
  }

  /** A number from 0 up to, not including, 1. */
  fraction(): number {
    return (this.#generator.next() >>> 0) / 2 ** 32;
  }

  /** An integer from `min` to `max`, both included. */
  integer(min: number, max: number): number {
    return uniformInt(this.#generator, min, max);
  }
}

/**
 * Hashes the seed and the concern's name: FNV-1a, then MurmurHash3's last step. Without that step, `p1` and `p2`
 * would draw nearly the same first number. It only uses integers, so it gives the same result on every machine.
 */
function mix(seed: number, concern: string): number {
  let hash = (0x811c9dc5 ^ seed) | 0;
  for (let i = 0; i < concern.length; i++) {
    hash = Math.imul(hash ^ concern.charCodeAt(i), 0x01000193);
  }
  return scramble(hash);
}

/** Makes each bit of a 32-bit number depend on all others. */
export function scramble(bits: number): number {
  let hash = Math.imul(bits ^ (bits >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return hash ^ (hash >>> 16);
}
