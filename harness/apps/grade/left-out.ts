import { join } from 'node:path';

/** What was typed, and the names that lead from there to a file or a folder, also through archives. */
export type Way = readonly [typed: string, ...names: string[]];

export function pathOf(way: Way): string {
  return way.length === 1 ? way[0] : join(way[0], ...way.slice(1).map((it) => it.normalize('NFC')));
}

/** A sentence for everything that may be somebody's work, and isn't graded. */
export class LeftOut {
  readonly sentences: string[] = [];
  /** Whether a mark may be missing or wrong until the instructor does something. */
  isIncomplete = false;
  /** The gravest sentence about each item, and about everything around it. */
  readonly #reasons = new Map<string, { sentence: string; isFailure: boolean }>();

  /** For what's left out rightly, such as an earlier submission. */
  note(way: Way, why: string): void {
    this.#add(`${pathOf(way)} isn't graded: ${why}.`, way, false);
  }

  /** For what can't be read. */
  fail(way: Way, why: string): void {
    this.#add(`${pathOf(way)} isn't graded: ${why}.`, way, true);
  }

  ask(question: string, way?: Way): void {
    this.#add(question, way ?? [], true);
  }

  about(way: Way): string | undefined {
    return this.#reasons.get(way.join('/'))?.sentence;
  }

  hasFailed(way: readonly string[]): boolean {
    return this.#reasons.get(way.join('/'))?.isFailure ?? false;
  }

  #add(sentence: string, way: readonly string[], isFailure: boolean): void {
    this.sentences.push(sentence);
    this.isIncomplete ||= isFailure;
    for (let at = way; at.length > 0 && !this.hasFailed(at); at = at.slice(0, -1))
      this.#reasons.set(at.join('/'), { sentence, isFailure });
  }
}

export const EMPTY = 'there are no exercises in it';
export const TOO_LARGE = "it's too large, so unpack it yourself";
export const TOO_LONG = 'it has more than a megabyte, so ask for a shorter one';
export const UNREADABLE = "it's a link or can't be read, so ask for it again";
