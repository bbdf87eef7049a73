// No student's work may be dropped silently. So while hand-ins are searched and sorted, `LeftOut` collects each file
// that isn't graded, with the reason, and the questions that the instructor has to answer about it.
import { basename, join } from 'node:path';
import type { Exercise } from '../../../workspace/exercises/catalog.ts';
import { formatBytes, LIMITS } from '../../../teaching/attempt/limits.ts';
import { withoutGuesses } from './guessed-names.ts';

/** A path that can lead into archives: the path on the command line, followed by the names from there to an item. */
export type Way = readonly [typed: string, ...names: string[]];

export function joinWay(way: Way): string {
  return way.length === 1 ? way[0] : join(way[0], ...way.slice(1).map((it) => it.normalize('NFC')));
}

/** The two names of a file that was graded: the instructor's, and the one for its student. */
export function nameGradedFile(way: Way): { readonly path: string; readonly name: string } {
  const name = withoutGuesses(way.slice(1).join('/').normalize('NFC')) || basename(way[0]);
  return { path: joinWay(way), name };
}

/** Whether `way` leads to `outer`, or to something inside it. */
export function isWithin(outer: Way, way: Way): boolean {
  return outer.every((name, i) => name === way[i]);
}

/** Something that the instructor has to settle before a mark can be trusted. */
export interface GradingQuestion {
  /** What's unclear. */
  readonly text: string;
  /** The id of the only exercise whose mark depends on it. Default: all of them. */
  readonly exercise?: string | undefined;
  /** Whether the mark may well be right, so that only a run that writes marks or questions to a file fails for it. */
  readonly isPrecaution?: true;
  /**
   * For a question about two versions of an attempt: it stays open only if the version that doesn't count would get a
   * higher mark, or a different one.
   */
  readonly onlyIf?: 'higher' | 'different' | undefined;
  /** Whether it only asks which of the student's files counts. Full marks then leave nothing to ask. */
  readonly isAboutFiles?: true | undefined;
  /** Whether it asks whose a hand-in is, or whether a late one counts. Such a question has a row of its own. */
  readonly isOfOwner?: true;
  /** Whether it's about a quiz's score, which neither a correction nor the choice of a file settles. */
  readonly isAboutQuiz?: true;
  /** Whether it's about the instructor's own cells, so that no mark settles it until those are mended. */
  readonly isAboutDecisions?: true;
  /** Whom it's about, such as `Everybody`, if it has a row of its own in the instructor's table. */
  readonly heading?: string;
}

/** A question about files, before it's known whose they are. */
export interface FileQuestion extends GradingQuestion {
  readonly ways: readonly Way[];
  /** The file that might count instead. */
  readonly file?: OtherFile | undefined;
}

/** A file of a hand-in that isn't graded. */
export interface OtherFile {
  readonly way: Way;
  readonly item?:
    | { readonly size: number; readonly isLink?: boolean; read(): Buffer; unpack?(): Promise<void> }
    | undefined;
}

/** A file that may hold an attempt which is missing. */
export interface UnusedFile extends OtherFile {
  /** Whether it's the exercise's test file. That's only a doubt if not even the stub came with it. */
  readonly isTestFile?: true;
  /** Whether one of our checks has its name. Then it only matters to an attempt that imports a file of that name. */
  readonly isNamedLikeOurs?: true;
  /** The id of the exercise whose code went unused, if the rest of the file is graded. */
  readonly exercise?: string;
}

/** A sentence for everything that may be somebody's work, and isn't graded. */
export class LeftOut {
  readonly sentences: string[] = [];
  readonly questions: FileQuestion[] = [];
  readonly unused: UnusedFile[] = [];
  /** By path, the gravest sentence about each item. A sentence also counts for the folders that contain the item. */
  readonly #reasons = new Map<string, { sentence: string; isFailure: boolean }>();

  /** Records an item that isn't graded and raises no question by itself, such as an earlier submission. */
  note(way: Way, why: string): void {
    this.#add(`${joinWay(way)} isn't graded: ${why}.`, way, false);
  }

  /**
   * Records an item that can't be read, which also raises a question. That's about all exercises, unless `exercise` has
   * the id of the only one that the item can be meant for.
   */
  fail(
    way: Way,
    why: string,
    item?: OtherFile['item'],
    { subject = joinWay(way), exercise }: { subject?: string; exercise?: string } = {},
  ): void {
    const text = `${subject} isn't graded: ${why}.`;
    this.#add(text, way, true);
    this.questions.push({ text, exercise, ways: [way], file: { way, item }, isAboutFiles: true });
  }

  ask(text: string, ways: readonly Way[]): void {
    this.sentences.push(text);
    this.questions.push({ text, ways });
  }

  /** Records a second version of an attempt. Whether that stays a question depends on the marks of the two. */
  compare(
    counted: Way,
    file: OtherFile,
    { id }: Exercise,
    kind: Pick<GradingQuestion, 'onlyIf' | 'isAboutFiles'>,
  ): void {
    const text = `Which counts, ${joinWay(counted)} or ${joinWay(file.way)}?`;
    this.questions.push({
      text,
      ways: [counted, file.way],
      exercise: id,
      file,
      ...kind,
    });
  }

  about(way: Way): string | undefined {
    return this.#reasons.get(way.join('/'))?.sentence;
  }

  hasFailed(way: readonly string[]): boolean {
    return this.#reasons.get(way.join('/'))?.isFailure ?? false;
  }

  #add(sentence: string, way: readonly string[], isFailure: boolean): void {
    this.sentences.push(sentence);
    for (let at = way; at.length > 0 && !this.hasFailed(at); at = at.slice(0, -1))
      this.#reasons.set(at.join('/'), { sentence, isFailure });
  }
}

/**
 * Corrects the sentences about what isn't graded, after the file at `path` has been chosen for an exercise.
 *
 * @param replaced the file that would have counted, if there is one
 */
export function afterChoice(
  sentences: readonly string[],
  path: string,
  replaced: string | undefined,
): readonly string[] {
  const isOutdated = (sentence: string) => sentence.startsWith(`${path} isn't graded: `);
  const others = sentences.filter((sentence) => !isOutdated(sentence));
  if (replaced === undefined) return others;
  const instead = `${path} counts.`;
  return [
    ...others.map((it) => it.replace(`: ${replaced} counts.`, () => `: ${instead}`)),
    `${replaced} isn't graded: ${instead}`,
  ];
}

export const EMPTY = 'there are no exercises in it';
export const UNOWNED =
  "an answer imports a file of this name, but it's unclear whose this one is. Put it into a folder with that answer, or begin both names alike";
export const EMPTY_FILE = "it's empty, so ask for it again";
export const TOO_LONG = `it has more than ${formatBytes(LIMITS.attemptBytes)}, so ask for a shorter one`;
export const UNREADABLE = "it's a link or can't be read, so ask for it again";
