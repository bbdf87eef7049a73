import { availableParallelism } from 'node:os';
import { withProgress } from '../../base/progress.js';

/**
 * Maps the items, and works on as many at a time as the machine has cores. They begin in their order.
 *
 * @param doing begins the line of progress, as in "Testing exercise 3 of 28". A single item shows its own progress
 */
export async function mapOnAllCores<Item, Result>(
  doing: string,
  items: readonly Item[],
  map: (item: Item, nth: number) => Promise<Result>,
): Promise<Result[]> {
  if (items.length <= 1) return Promise.all(items.map(map));
  const results: Result[] = [];
  const waiting = items.entries();
  let done = 0;
  const describe = () => `${doing} ${Math.min(done + 1, items.length)} of ${items.length}`;
  await withProgress(describe(), (update) => {
    const work = async () => {
      for (const [nth, item] of waiting) {
        results[nth] = await map(item, nth);
        done++;
        update(describe());
      }
    };
    return Promise.all(Array.from({ length: availableParallelism() }, work));
  });
  return results;
}
