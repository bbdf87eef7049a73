// A student may hand in a whole other project along with their work. The search would look into each of its files, and
// hold up the class, so a folder with too many source files is refused before any of them is read.
import { count } from '../../../engine/simulator/show.ts';
import { LIMITS } from '../../../teaching/attempt/limits.ts';
import { tryToGet } from '../../../workspace/system/try-to-get.ts';
import { exercisesNamed } from './file-names.ts';
import { type Item, itemsIn, MAX_LEVELS, refuseItem } from './item.ts';

/** The same folder, except that each folder in it with too many source files refuses to be listed. */
export function refusingCrowded(folder: Item): Item {
  return inspect(folder, 0).item;
}

/** The files of a refused folder don't count for those around it, so only the innermost one is refused. */
function inspect(item: Item, level: number): { readonly item: Item; readonly files: number } {
  const isSearched = level < MAX_LEVELS && item.list && !item.isLink && !FROM_KATA.test(item.name);
  const all = isSearched ? tryToGet(() => item.list!()) : undefined;
  if (all === undefined) return { item, files: 0 };
  const visible = new Set(itemsIn({ ...item, list: () => all }));
  const inner = all.map((it) =>
    visible.has(it) ? inspect(it, level + 1) : { item: it, files: 0 },
  );
  const strays = visible
    .values()
    .filter(isStray)
    .take(LIMITS.sourceFiles + 1);
  const files = inner.reduce((sum, it) => sum + it.files, [...strays].length);
  return files > LIMITS.sourceFiles
    ? { item: { ...item, list: () => refuseItem(TOO_MANY) }, files: 0 }
    : { item: { ...item, list: () => inner.map((it) => it.item) }, files };
}

function isStray({ name, list }: Item): boolean {
  return !list && /\.[cm]?[jt]sx?$/i.test(name) && exercisesNamed(name).length === 0;
}

/** A checkout has thousands of source files in these folders, and the search knows its way past them. */
const FROM_KATA = /^(?:exercises|solutions|harness|slides|checks|grader)$/;
const TOO_MANY = `it has more than ${count(LIMITS.sourceFiles)} source files, so take the attempts out of it`;
