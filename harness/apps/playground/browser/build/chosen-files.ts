// Joins the files that somebody has chosen or dropped at once, so that each answer among them is one file.
import { LIMITS } from '../../../../teaching/attempt/limits.ts';
import { gatherFiles, isOwnName, joinFiles } from '../../../../teaching/attempt/own-files.ts';
import { savedText } from '../../../../teaching/attempt/saved-text.ts';

/** The name that a file had before a browser numbered it, or an editor gave it another ending. */
export function nameBeforeSaving(name: string): string {
  return name.normalize().replace(/(?: ?\(\d+\))?\.ts(?:\.txt|\.rtf)?$/, '.ts');
}

/**
 * Each exercise's file takes in those that it imports. If there's only one answer, it also takes the code that nothing
 * imports yet. All other files stay as they are.
 *
 * @param mains the names of the exercises' own files. If two of those import each other, the earlier one is the answer.
 */
export async function joinChosenFiles(
  chosen: readonly File[],
  mains: readonly string[],
): Promise<readonly File[]> {
  const sources = new Map<string, { readonly file: File; readonly code: string }>();
  for (const file of chosen) {
    const name = nameBeforeSaving(file.name);
    if (isOwnName(name) && file.size <= LIMITS.attemptBytes && !sources.has(name))
      sources.set(name, { file, code: savedText(new Uint8Array(await file.arrayBuffer())) });
  }
  const read = (name: string) => sources.get(name)?.code;
  const candidates = mains
    .filter((name) => sources.has(name))
    .map((name) => gatherFiles({ name, code: read(name)! }, read))
    .toSorted((a, b) => b.length - a.length);
  // An imported file may be named like another exercise's, as `quorum.ts` is.
  const taken = new Set<string>();
  const answers = candidates.filter((files) => {
    if (taken.has(files[0].name)) return false;
    for (const { name } of files) taken.add(name);
    return true;
  });
  const unused = [...sources]
    .filter(([name]) => answers.length === 1 && !taken.has(name))
    .map(([name, { code }]) => ({ name, code }));
  const several = answers.map((files) => [...files, ...unused]).filter(({ length }) => length > 1);
  const parts = new Set(several.flat().map(({ name }) => sources.get(name)?.file));
  const joined = several.map((files) => {
    const { name, lastModified } = sources.get(files[0]!.name)!.file;
    return new File([joinFiles(files)], name, { lastModified });
  });
  return [...joined, ...chosen.filter((file) => !parts.has(file))];
}
