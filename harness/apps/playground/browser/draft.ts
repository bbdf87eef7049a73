import { kataStore } from '../../../web/storage.ts';
import type { PageExercise } from './exercise.ts';

/** The text that somebody writes for an exercise. Whatever takes its place, a copy can be brought back. */
export class AttemptDraft {
  readonly #id: string;
  /** The texts to begin with. They need no copy. */
  readonly #beginnings: readonly string[];
  #text: string;

  constructor({ id, stub, blank = stub }: PageExercise) {
    this.#id = id;
    this.#beginnings = [stub, blank];
    this.#text = kataStore.get(id) ?? stub;
  }

  get text(): string {
    return this.#text;
  }

  get isUntouched(): boolean {
    return this.#beginnings.includes(this.#text);
  }

  get hasCopies(): boolean {
    return this.#copies().some((copy) => copy !== this.#text);
  }

  /** Keeps the text after each change. */
  write(text: string): void {
    const there = kataStore.get(this.#id);
    // Another tab has written something that this one hasn't seen.
    if (there !== undefined && there !== this.#text) this.#setAside(there);
    this.#text = text;
    kataStore.set(this.#id, text);
  }

  /** Puts another text in its place. */
  replace(text: string): void {
    this.#setAside(this.#text);
    this.write(text);
  }

  /** Swaps the text for the copy made last. Calling it again goes through all of them. */
  bringBack(): void {
    const copies = this.#copies().filter((copy) => copy !== this.#text);
    const text = copies.pop();
    if (text === undefined) return;
    this.#keepCopies(this.isUntouched ? copies : [this.#text, ...copies]);
    this.write(text);
  }

  /** Takes over what another tab has written. */
  follow(): void {
    this.#text = kataStore.get(this.#id) ?? this.#text;
  }

  #setAside(text: string): void {
    if (this.#beginnings.includes(text)) return;
    this.#keepCopies([...this.#copies().filter((copy) => copy !== text), text]);
  }

  #copies(): readonly string[] {
    const text = kataStore.get(`${this.#id}:copies`) ?? '[]';
    try {
      const copies: unknown = JSON.parse(text);
      if (Array.isArray(copies) && copies.every((each) => typeof each === 'string')) return copies;
    } catch {
      // See below.
    }
    // In another format, it may still have somebody's work in it.
    return [text];
  }

  #keepCopies(copies: readonly string[]): void {
    kataStore.setJson(`${this.#id}:copies`, copies.slice(-MAX_COPIES));
  }
}

/** The copies kept for each exercise. For all exercises together, that's less than half of a browser's storage quota. */
const MAX_COPIES = 20;
