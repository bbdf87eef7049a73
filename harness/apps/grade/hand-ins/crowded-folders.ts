// A student may hand in a whole other project along with their work. The search would look into each of its files, and
// hold up the class, so too many or too large source files are refused before any of them is read. The limits are for
// each hand-in, so what different people have handed in isn't added up.
import { count } from '../../../engine/simulator/show.ts';
import { formatBytes, LIMITS } from '../../../teaching/attempt/limits.ts';
import { tryToGet } from '../../../workspace/system/try-to-get.ts';
import { ARCHIVE } from './archive.ts';
import { exercisesNamed, isTypeScript } from './file-names.ts';
import { type Item, itemsIn, MAX_LEVELS, refuseItem } from './item.ts';
import { isFromKata } from './our-files.ts';
import { platformsHandIn } from './senders.ts';

/** How many source files something has that aren't named after an exercise, and how large the TypeScript among them is. */
interface Load {
  readonly files: number;
  readonly bytes: number;
}

/** What's kept or refused as a whole: a subfolder, or the loose source files of one hand-in. */
interface Part extends Load {
  readonly items: readonly Item[];
  /** Whether it has an upload, an archive, or a file that's named after an exercise. */
  readonly hasWork: boolean;
}

/**
 * The same folder, except that each part of it with too many source files refuses to be read.
 *
 * @param isUpload Whether a platform says that all of it is one hand-in
 */
export function refusingCrowded(folder: Item, isUpload = false): Item {
  return inspect(folder, 0, isUpload).items[0]!;
}

/** What's refused doesn't count for the folders around it, so only the innermost part is refused. */
function inspect(folder: Item, level: number, isUpload: boolean): Part {
  const isSearched =
    level < MAX_LEVELS && folder.list && !folder.isLink && !FROM_KATA.test(folder.name);
  const all = isSearched ? tryToGet(() => folder.list!()) : undefined;
  if (all === undefined)
    return { items: [folder], files: 0, bytes: 0, hasWork: folder.name === 'exercises' };
  const visible = itemsIn({ ...folder, list: () => all });
  const senderOf = ({ name }: Item) => (isUpload ? undefined : platformsHandIn([name]));
  const searched = new Set(visible.filter((it) => it.list || isStray(it)));
  const list = all.filter((it) => !searched.has(it));
  let hasWork = visible.some((it) => senderOf(it) || mayBeWork(it));
  const handIns = [...Map.groupBy(searched, senderOf)].map(([sender, items]) => {
    const isOne = isUpload || sender !== undefined;
    const folders = items.filter((it) => it.list).map((it) => inspect(it, level + 1, isOne));
    hasWork ||= folders.some((it) => it.hasWork);
    // Without a platform's names, a folder with work in it may be another student's.
    const isApart = (part: Part) => part.hasWork && !isOne;
    list.push(...folders.filter(isApart).flatMap((it) => it.items));
    const loose = looseFiles(items.filter((it) => !it.list));
    return { sender, parts: [loose, ...folders.filter((it) => !isApart(it))] };
  });
  const limit = limitPassedBy(sumOf(handIns.flatMap(({ parts }) => parts)));
  if (limit && !hasWork) return refused({ items: [folder], hasWork }, limit);
  const kept = handIns.map(({ sender, parts }) => ({ sender, parts: withinLimits(parts) }));
  const items = [...list, ...kept.flatMap(({ parts }) => parts.flatMap((it) => it.items))];
  const own = kept.find(({ sender }) => sender === undefined)?.parts ?? [];
  return { ...sumOf(own), items: [{ ...folder, list: () => items }], hasWork };
}

function looseFiles(items: readonly Item[]): Part {
  const read = items.filter((it) => isTypeScript(it.name) && it.size <= LIMITS.documentBytes);
  const bytes = read.reduce((sum, { size }) => sum + size, 0);
  return { items, files: items.length, bytes, hasWork: false };
}

/** Refuses the large parts until the others fit. A part is large if it has at least half of the average. */
function withinLimits(parts: readonly Part[]): readonly Part[] {
  const total = sumOf(parts);
  const limit = limitPassedBy(total);
  if (limit === undefined) return parts;
  const average = total[limit] / parts.filter((part) => part[limit] > 0).length;
  return withinLimits(parts.map((it) => (2 * it[limit] >= average ? refused(it, limit) : it)));
}

function limitPassedBy({ files, bytes }: Load): keyof Load | undefined {
  if (files > LIMITS.sourceFiles) return 'files';
  return bytes > LIMITS.archiveBytes ? 'bytes' : undefined;
}

/** One file stands for all loose ones, so that the instructor gets one sentence and not thousands. */
function refused({ items, hasWork }: Omit<Part, keyof Load>, limit: keyof Load): Part {
  const { name, list } = items.find((it) => !isFromKata(it)) ?? items[0]!;
  const why = `its hand-in has more than ${TOO_MUCH[limit]}, so take the attempts out of it`;
  const refuse = () => refuseItem(why);
  const item = { name, size: 0, read: refuse, ...(list ? { list: refuse } : { refusal: why }) };
  return { items: [item], files: 0, bytes: 0, hasWork };
}

function sumOf(parts: readonly Load[]): Load {
  const sum = (key: keyof Load) => parts.reduce((all, part) => all + part[key], 0);
  return { files: sum('files'), bytes: sum('bytes') };
}

function mayBeWork({ name, list }: Item): boolean {
  return !list && (ARCHIVE.test(name) || exercisesNamed(name).length > 0);
}

function isStray({ name }: Item): boolean {
  return /\.[cm]?[jt]sx?$/i.test(name) && exercisesNamed(name).length === 0;
}

/** A checkout has thousands of source files in these folders, and the search knows its way past them. */
const FROM_KATA = /^(?:exercises|solutions|harness|slides|checks|grader)$/;
const TOO_MUCH = {
  files: `${count(LIMITS.sourceFiles)} source files`,
  bytes: `${formatBytes(LIMITS.archiveBytes)} of source files`,
};
