// An answer may come in several files. Before the search looks at a folder, this file joins each answer with the files
// beside it that it imports, and takes those out of the list. So the rest of grading sees one file for each answer,
// and its text changes whenever one of the files does. An import only ever gets a file of the same person.
import { LIMITS } from '../../../teaching/attempt/limits.ts';
import { gatherFiles, importedNames, joinFiles } from '../../../teaching/attempt/own-files.ts';
import { savedText } from '../../../teaching/attempt/saved-text.ts';
import type { Exercise } from '../../../workspace/exercises/catalog.ts';
import { tryToGet } from '../../../workspace/system/try-to-get.ts';
import { type ArchiveScope, isArchive } from './archive.ts';
import { exerciseByExports, hasMostExports } from './exports.ts';
import { exercisesNamed, isTypeScript, personIn } from './file-names.ts';
import type { Item } from './item.ts';
import { accountOf, uploadNamed } from './platforms.ts';

export interface JoinedItems {
  /** The folder's items, with each answer as one file. */
  readonly items: readonly Item[];
  /** The files that an answer imports by their name, although they may be somebody else's. They aren't in `items`. */
  readonly unowned: readonly Item[];
}

/** The items of an exercise's folder. There, a file needs exactly the name in the import, as it does for `npm test`. */
export function joinedInFolder(items: readonly Item[], exercise: Exercise): readonly Item[] {
  const answers = items.flatMap((item) => {
    const isAnswer = exercisesNamed(item.name, [exercise])[0] ?? exerciseByExports(item);
    return isAnswer?.id === exercise.id ? [{ item, exercise }] : [];
  });
  const joined = answers.flatMap((answer) =>
    joinAnswer(answer, (name) => items.find((it) => isPlain(it) && it.name.normalize() === name)),
  );
  return replaced(items, joined, () => false);
}

/**
 * The items of any other folder, which may have the files of several people, under the names that a platform gave them.
 *
 * @param scope whose the folder is, as far as that's known from outside
 */
export function joinedLoose(items: readonly Item[], scope: ArchiveScope): JoinedItems {
  const senderOf = ({ name }: Item) => {
    const upload = scope === 'one upload' ? undefined : uploadNamed(name);
    return upload ? accountOf(upload) : '';
  };
  const joined: JoinedAnswer[] = [];
  const asked = new Set<string>();
  let isShared = false;
  for (const [sender, sent] of Map.groupBy(items.filter(isPlain), senderOf)) {
    if (!sent.some((item) => importedNames(textOf(item)).length > 0)) continue;
    const answers = sent.flatMap((item) => {
      const [named, another] = exercisesNamed(item.name);
      const exercise = named && !another ? named : exerciseByExports(item);
      return exercise ? [{ item, exercise }] : [];
    });
    const wanted = new Set(sent.flatMap((item) => importedNames(textOf(item))));
    const mains = answers.filter(
      ({ item, exercise }) =>
        isCalled(item, exercise.file) ||
        !(wanted.has(sentName(item)) || wanted.has(unnumberedName(item))),
    );
    const isOnePerson =
      scope === 'one upload' ||
      (sender
        ? new Set(mains.map(({ item }) => personOf(item)).filter(Boolean)).size <= 1
        : areOnePersons(mains, wanted, scope === 'the whole class' ? items : undefined));
    isShared ||= sender !== '' || !isOnePerson;
    for (const answer of answers) {
      const find = (name: string) => {
        asked.add(name);
        const called = sent.filter((it) => isCalled(it, name));
        const signed = sent.filter((it) => isSigned(it, name, personOf(answer.item)));
        // Somebody may really have a `tally-1.ts` beside their `tally.ts`.
        const fitting = (isOnePerson && !signed[0] ? called : signed).filter(
          (it) => sentName(it) === name || !wanted.has(sentName(it)),
        );
        return newestFor(answer.item, fitting);
      };
      joined.push(...joinAnswer(answer, find));
    }
  }
  const isAnswerToo = (item: Item) => {
    const [exercise] = exercisesNamed(item.name);
    const code = joined.find((it) => it.item === item)?.code ?? textOf(item);
    return !!exercise && isCalled(item, exercise.file) && hasMostExports(code, exercise);
  };
  const imported = new Set(joined.flatMap((it) => it.imported));
  const unowned = items.filter(
    (item) =>
      isShared &&
      isPlain(item) &&
      !senderOf(item) &&
      asked.has(unnumberedName(item)) &&
      !imported.has(item) &&
      !isAnswerToo(item),
  );
  const owned = items.filter((item) => !unowned.includes(item));
  return { items: replaced(owned, joined, isAnswerToo), unowned };
}

/** Whether a file had this name before a platform, a browser or a mail program changed it, as in `tally-1.ts`. */
export function isCalled(item: Pick<Item, 'name'>, name: string): boolean {
  return sentName(item) === name || unnumberedName(item) === name;
}

/** A file in memory. */
export function textItem(name: string, text: string): Item {
  const bytes = Buffer.from(text);
  return { name, size: bytes.length, read: (length) => bytes.subarray(0, length) };
}

/** A file that may be the answer to an exercise. */
interface AnswerItem {
  readonly item: Item;
  readonly exercise: Exercise;
}

interface JoinedAnswer extends AnswerItem {
  readonly code: string;
  readonly imported: readonly Item[];
}

/** Empty if the answer imports nothing, so that it stays the file that it is. */
function joinAnswer(
  answer: AnswerItem,
  find: (name: string) => Item | undefined,
): readonly JoinedAnswer[] {
  const code = isPlain(answer.item) ? textOf(answer.item) : '';
  if (importedNames(code).length === 0) return [];
  const imported: Item[] = [];
  const files = gatherFiles({ name: answer.exercise.file, code }, (name) => {
    const item = find(name);
    const text = item === answer.item ? undefined : tryToGet(() => item && savedText(item.read()));
    if (item && text !== undefined) imported.push(item);
    return text;
  });
  return [{ ...answer, code: joinFiles(files), imported }];
}

/**
 * The items with the joined answers in place of their files. An imported file may look like an answer, and import the
 * real one in turn, so the likeliest answers go first.
 */
function replaced(
  items: readonly Item[],
  joined: readonly JoinedAnswer[],
  isAnswerToo: (item: Item) => boolean,
): readonly Item[] {
  const likelihood = ({ item, exercise, code }: JoinedAnswer) =>
    4 * Number(isCalled(item, exercise.file)) +
    2 * Number(hasMostExports(code, exercise)) +
    Number(exercisesNamed(item.name).length > 0);
  const imported = new Set<Item>();
  const answers = new Map<Item, Item>();
  for (const answer of joined.toSorted((a, b) => likelihood(b) - likelihood(a))) {
    if (imported.has(answer.item)) continue;
    answers.set(answer.item, textItem(answer.item.name, answer.code));
    for (const item of answer.imported) if (!isAnswerToo(item)) imported.add(item);
  }
  return items.filter((item) => !imported.has(item)).map((item) => answers.get(item) ?? item);
}

/**
 * Whether the loose answers in a folder are one person's, so that the `tally.ts` beside them is that person's, too.
 *
 * @param inClass all items of the folder, if it may have the whole class
 */
function areOnePersons(
  answers: readonly AnswerItem[],
  wanted: ReadonlySet<string>,
  inClass: readonly Item[] | undefined,
): boolean {
  const people = new Set(answers.map(({ item }) => personOf(item)));
  if (inClass === undefined) return people.size <= 1;
  const others = inClass.filter((it) => it.list || uploadNamed(it.name) || isArchive(it));
  for (const { name } of others) if (personIn(name)) people.add(personIn(name));
  // A browser numbers two people's files of the same name.
  const namesakes = Map.groupBy(inClass, unnumberedName);
  const isTwice = (name: string) => (namesakes.get(name)?.length ?? 0) > 1;
  const names = [...wanted, ...answers.map(({ exercise }) => exercise.file)];
  return people.size <= 1 && !names.some(isTwice);
}

/** Whether a file has this name together with this person's, as `ada-tally.ts` has. */
function isSigned(item: Item, name: string, person: string): boolean {
  if (person === '') return false;
  const wordsOf = (text: string) => (text.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? []).join();
  const [stem, sent] = [name, sentName(item)].map((it) => it.replace(/\.ts(\.txt)?$/, ''));
  return [`${person} ${stem}`, `${stem} ${person}`].map(wordsOf).includes(wordsOf(sent!));
}

/** The newest of these files that didn't come in a later submission than the answer, because that one may be late. */
function newestFor(answer: Item, files: readonly Item[]): Item | undefined {
  const timeOf = ({ name }: Item) => {
    const { time = 0, isLate = false } = uploadNamed(name) ?? {};
    return time + Number(isLate);
  };
  const serialOf = ({ name }: Item) => uploadNamed(name)?.serial ?? 0;
  return files
    .filter((item) => timeOf(item) <= timeOf(answer))
    .toSorted((a, b) => timeOf(a) - timeOf(b) || serialOf(a) - serialOf(b))
    .at(-1);
}

/** Whether it's a source file that can be read. A link could lead to a solution. */
function isPlain({ name, list, isLink, size }: Item): boolean {
  return !list && !isLink && size <= LIMITS.attemptBytes && isTypeScript(name);
}

function textOf(item: Item): string {
  return tryToGet(() => savedText(item.read())) ?? '';
}

function sentName({ name }: Pick<Item, 'name'>): string {
  return uploadNamed(name)?.file ?? name.normalize();
}

/** A file's name without the number that a second upload gets, and without the `.txt` of an editor. */
function unnumberedName(item: Pick<Item, 'name'>): string {
  return sentName(item).replace(/(?:-\d+| ?\(\d+\))?\.ts(?:\.txt)?$/, '.ts');
}

function personOf(item: Item): string {
  return personIn(sentName(item)).toLowerCase();
}
