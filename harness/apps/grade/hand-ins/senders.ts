// Tells from paths alone which files are one hand-in, before any of them is read. The limits need that, so that one
// student can't use up those of the class. Whose a hand-in is in the end is for work.ts and the class list to decide.
import { isSubmission } from './gradescope-export.ts';
import { accountOf, uploadNamed } from './platforms.ts';

/** A key for the upload that these names lead through. Undefined if no platform has named any of them. */
export function platformsHandIn(names: readonly string[]): string | undefined {
  for (const name of names) {
    const upload = uploadNamed(name);
    if (upload) return accountOf(upload);
    if (isSubmission(name)) return name;
  }
  return undefined;
}

/**
 * Sorts the entries of an archive into hand-ins.
 *
 * @param isAll Whether the archive may have the whole class. Then each name below its outer folders is a hand-in, too
 */
export function byHandIn<Entry extends { readonly name: string }>(
  entries: readonly Entry[],
  isAll: boolean,
): readonly (readonly Entry[])[] {
  const paths = entries.map(({ name }) => name.split(/[\\/]/));
  const folders = paths.filter(([top]) => top !== '__MACOSX').map((path) => path.slice(0, -1));
  let depth = 0;
  while (new Set(folders.flatMap((path) => path[depth] ?? [])).size === 1) depth++;
  const keyOf = (path: readonly string[]) =>
    platformsHandIn(path) ?? (isAll ? path.slice(0, depth + 1).join('/') : '');
  return [...Map.groupBy(entries, (_, nth) => keyOf(paths[nth]!)).values()];
}
