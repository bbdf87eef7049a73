// A sweep is a test that repeats one check for each deck, game or exercise. In CI, slow sweeps only take a
// sample. That sample is always the same, because CI doesn't know what has changed, and a result has to be repeatable.

/** Whether this is `npm run verify -- --ci`. */
export const isSample = process.env['KATA_SAMPLE'] !== undefined;

/**
 * The items that a sweep goes through: in CI those that are in the sample, and otherwise all.
 *
 * @throws Error if the sample is empty, because the sweep would pass without having checked anything
 */
export function sampleOf<Item>(
  all: readonly Item[],
  isInSample: (item: Item, nth: number) => unknown,
): readonly Item[] {
  if (!isSample) return all;
  const sample = all.filter(isInSample);
  if (sample.length === 0 && all.length > 0) throw new Error("CI's sample of this sweep is empty.");
  return sample;
}

/** The exercises or outages that a sweep goes through. `sample` has their numbers or names, with spaces between. */
export function sampleById<Item extends { readonly id: string }>(
  all: readonly Item[],
  sample: string,
): readonly Item[] {
  return sampleOf(all, ({ id }) => sample.split(' ').some((name) => id.startsWith(name)));
}
