import { join } from 'node:path';
import type { Exercise } from '../../workspace/exercises/catalog.ts';

/** What was typed, and the names that lead from there to a file or a folder, also through archives. */
export type Way = readonly [typed: string, ...names: string[]];

export function pathOf(way: Way): string {
  return way.length === 1 ? way[0] : join(way[0], ...way.slice(1).map((it) => it.normalize('NFC')));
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
  /** For two versions: it's only open if the mark of the one that doesn't count is like this. */
  readonly onlyIf?: 'higher' | 'different' | undefined;
  /** Whether it asks whose a hand-in is. */
  readonly isOfOwner?: true;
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
  readonly item?: { readonly size: number; read(): Buffer } | undefined;
}

/** A file that may hold an attempt which is missing. */
export interface UnusedFile extends OtherFile {
  /** Whether it's the exercise's test file. That's only a doubt if not even the stub came with it. */
  readonly isTestFile?: true;
  /** The id of the exercise whose code went unused, if the rest of the file is graded. */
  readonly exercise?: string;
}

/** A sentence for everything that may be somebody's work, and isn't graded. */
export class LeftOut {
  readonly sentences: string[] = [];
  readonly questions: FileQuestion[] = [];
  readonly unused: UnusedFile[] = [];
  /** The gravest sentence about each item, and about everything around it. */
  readonly #reasons = new Map<string, { sentence: string; isFailure: boolean }>();

  /** For what raises no question by itself, such as an earlier submission. */
  note(way: Way, why: string): void {
    this.#add(`${pathOf(way)} isn't graded: ${why}.`, way, false);
  }

  /** For what can't be read. */
  fail(way: Way, why: string, item?: OtherFile['item'], subject = pathOf(way)): void {
    const sentence = `${subject} isn't graded: ${why}.`;
    this.#add(sentence, way, true);
    this.questions.push({ text: sentence, ways: [way], file: { way, item } });
  }

  ask(text: string, ways: readonly Way[]): void {
    this.sentences.push(text);
    this.questions.push({ text, ways });
  }

  /** For another version of an attempt. Whether that's a question depends on their marks. */
  compare(
    counted: Way,
    file: OtherFile,
    { id }: Exercise,
    onlyIf: GradingQuestion['onlyIf'],
  ): void {
    const text = `Which counts, ${pathOf(counted)} or ${pathOf(file.way)}?`;
    this.questions.push({ text, ways: [counted, file.way], exercise: id, file, onlyIf });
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

export const EMPTY = 'there are no exercises in it';
export const EMPTY_FILE = "it's empty, so ask for it again";
export const TOO_LARGE = "it's too large, so unpack it yourself";
export const TOO_LONG = 'it has more than a megabyte, so ask for a shorter one';
export const UNREADABLE = "it's a link or can't be read, so ask for it again";
