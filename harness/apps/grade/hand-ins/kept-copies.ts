// A student who resets an exercise before zipping their checkout, or before "Download all", hands in a stub. Their work
// is then among the copies in `.kata/`, which the search for hand-ins skips like any hidden folder. This file finds those
// copies, so that the instructor can be asked about them. None ever counts by itself.
import { COPIES } from '../../../base/copies.js';
import { LIMITS } from '../../../teaching/attempt/limits.ts';
import { savedText } from '../../../teaching/attempt/saved-text.ts';
import { type Exercise, exercises } from '../../../workspace/exercises/catalog.ts';
import { tryToGet } from '../../../workspace/system/try-to-get.ts';
import { type Item, unpackFiles } from './item.ts';
import { joinedInFolder } from './joined-items.ts';
import type { LeftOut, OtherFile, UnusedFile, Way } from './left-out.ts';
import { hasOnlyStubCode, isStubCode, type Work } from './work.ts';

interface KeptCopy extends UnusedFile {
  readonly isKept: true;
  readonly code: string;
}

interface PlacedItem {
  readonly item: Item;
  readonly way: Way;
}

export function isKeptCopy(file: OtherFile): file is KeptCopy {
  return 'isKept' in file;
}

/** Whether a kept copy is among somebody's files already, as it is when two downloads have the same ZIP. */
export function isRepeatedCopy(file: UnusedFile, files: readonly UnusedFile[]): boolean {
  return (
    isKeptCopy(file) &&
    files.some((it) => isKeptCopy(it) && it.exercise === file.exercise && it.code === file.code)
  );
}

/** Records the copies of each exercise that a checkout lacks or has as a stub, the newest first, and each text once. */
export async function recordKeptCopies(
  checkout: Item,
  { way, attempts }: Work,
  leftOut: LeftOut,
): Promise<void> {
  const root = { item: checkout, way };
  const resets = itemsAt(root, COPIES.split('/')).flatMap(newestFirstIn);
  const browser = itemsAt(root, BROWSER_VERSIONS);
  if (resets.length === 0 && browser.length === 0) return;
  for (const exercise of exercises()) {
    const { id } = exercise;
    if (attempts.some((it) => it.exercise.id === id && !hasOnlyStubCode(it))) continue;
    const copies: PlacedItem[] = [];
    for (const folder of resets.flatMap((it) => itemsAt(it, [id])).slice(0, MAX_COPIES))
      copies.push(...(await answerIn(folder, exercise)));
    copies.push(...browser.flatMap((folder) => itemsAt(folder, [id])).flatMap(newestFirstIn));
    leftOut.unused.push(...(await writtenAmong(copies.slice(0, MAX_COPIES), exercise)));
  }
}

/** The exercise's file in a copy of its folder, joined with the files that were kept with it. */
async function answerIn(folder: PlacedItem, exercise: Exercise): Promise<readonly PlacedItem[]> {
  const items = newestFirstIn(folder).map(({ item }) => item);
  await unpackFiles(items);
  return joinedInFolder(items, exercise)
    .filter(({ name }) => name === exercise.file)
    .map((item) => ({ item, way: [...folder.way, item.name] }));
}

async function writtenAmong(
  copies: readonly PlacedItem[],
  exercise: Exercise,
): Promise<readonly KeptCopy[]> {
  const written = new Map<string, KeptCopy>();
  for (const { item, way } of copies.filter((it) => it.item.size <= LIMITS.attemptBytes)) {
    await item.unpack?.();
    const code = tryToGet(() => savedText(item.read()).trim());
    if (code && !written.has(code) && !isStubCode(code, exercise))
      written.set(code, { item, way, exercise: exercise.id, isKept: true, code });
  }
  return [...written.values()];
}

/** The item at this path, if there is one. */
function itemsAt(folder: PlacedItem, [name, ...rest]: readonly string[]): readonly PlacedItem[] {
  if (name === undefined) return [folder];
  return newestFirstIn(folder)
    .filter(({ item }) => item.name === name)
    .flatMap((inner) => itemsAt(inner, rest));
}

/** A later copy has a higher number. Links are left out, because they could lead to somebody else's work. */
function newestFirstIn({ item, way }: PlacedItem): readonly PlacedItem[] {
  return (tryToGet(() => item.list?.()) ?? [])
    .filter(({ isLink }) => !isLink)
    .toSorted((a, b) => BY_NUMBER.compare(b.name, a.name))
    .map((inner) => ({ item: inner, way: [...way, inner.name] }));
}

const BY_NUMBER = new Intl.Collator('en', { numeric: true });
/** The page's backup-file.ts puts a folder for each exercise there. */
const BROWSER_VERSIONS = ['.kata', 'browser'];
/** For one exercise. It's more than anybody resets, and bounds what a hand-in can have unpacked. */
const MAX_COPIES = 50;
