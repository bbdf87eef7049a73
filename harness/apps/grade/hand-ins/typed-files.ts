// A shell turns `npm run grade download/*` into a path for each file, so the files of one answer may be typed one by one.
import { dirname, join } from 'node:path';
import { importedPaths, isInItsFolder } from '../../../workspace/exercises/imported-files.ts';
import { typedPath, workingDirectory } from '../../../workspace/exercises/typed-path.ts';
import { type Item, itemAt } from './item.ts';
import { joinedLoose } from './joined-items.ts';
import { type LeftOut, UNOWNED } from './left-out.ts';

/** The typed paths without the files that another of them imports. A loose answer that imports files comes with its joined text. */
export function joinTypedFiles(
  typed: readonly string[],
  leftOut: LeftOut,
): readonly (readonly [typed: string, joined?: Item])[] {
  if (typed.length === 1) return [[typed[0]!]];
  const paths = typed.map((each) => typedPath(each, workingDirectory()));
  const existing = new Set(paths.filter((path) => path !== undefined));
  // A file in its exercise's folder gets its imports from there, whether they were typed or not.
  const inFolders = new Set(existing.values().filter(isInItsFolder));
  const imported = new Set(inFolders.values().flatMap((path) => importedPaths(path).values()));
  const loose = existing.difference(inFolders).difference(imported);
  const kept = new Map<string, Item>();
  for (const [folder, files] of Map.groupBy(loose, (path) => dirname(path))) {
    const { items, unowned } = joinedLoose(files.map(itemAt), 'the whole class');
    for (const item of items) kept.set(join(folder, item.name), item);
    for (const { path } of unowned) leftOut.note([typed[paths.indexOf(path)]!], UNOWNED);
  }
  return typed.flatMap((each, nth): (readonly [string, Item?])[] => {
    const path = paths[nth];
    if (path === undefined || inFolders.has(path)) return [[each]];
    const item = kept.get(join(path));
    if (item === undefined) return [];
    return [item.path === undefined ? [each, item] : [each]];
  });
}
