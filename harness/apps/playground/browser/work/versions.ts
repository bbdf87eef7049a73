// The earlier versions of the visitor's code. They're in IndexedDB, because `localStorage` holds only about five
// million characters, and a browser reads all of it before the page can use any.
import { createStore, getMany, promisifyRequest } from 'idb-keyval';
import * as v from 'valibot';
import { digestText } from '../../../../engine/text/digest.ts';
import type { PrefixedStorage } from '../../../../web/storage.ts';

export interface CodeVersion {
  readonly text: string;
  /** Why it was kept, in the words that the list shows. */
  readonly origin: string;
  /** When it was kept, in ms of `Date.now()`. A text from version 0.15.0 or earlier has no time. */
  readonly time?: number | undefined;
  /** Undefined if the tests hadn't finished with it. */
  readonly points?: number | undefined;
}

export const ORIGINS = {
  startOver: 'Before “Start over”',
  blank: 'Before “Blank class”',
  carry: 'Before you carried code here',
  answer: 'Before you tried a given answer',
  link: 'Before you took the code of a link',
  fromLink: 'From a link',
  course: 'Before you copied from another address',
  restore: 'Before you restored a version',
  largeEdit: 'Before an edit replaced most of your code',
  green: 'The first time that all was green',
  otherTab: 'Written in another tab',
  otherPage: 'Written on another page',
  copy: 'Set aside by an earlier release',
  oldDraft: 'Written in an earlier release',
} as const;

export function originBeforeOpening({ name }: Pick<File, 'name'>): string {
  return `Before you opened ${name}`;
}

type Versions = readonly CodeVersion[];

/** What the database has for one exercise. */
export interface StoredHistory {
  readonly versions?: Versions | undefined;
  /**
   * The digests of those texts of version 0.15.0 or earlier that have been in the list. They stay in that release's
   * keys, so this is what tells a deleted one from a new one. Version 0.16.0 writes the list without this.
   */
  readonly adopted?: readonly string[] | undefined;
}

/** Where the lists of versions are kept. A change sees the latest list, even if two tabs make one at the same time. */
export interface VersionDatabase {
  read(key: string): Promise<StoredHistory>;
  change(key: string, change: (history: StoredHistory) => StoredHistory): Promise<void>;
}

export function openVersionDatabase(): VersionDatabase {
  const table = createStore('kata', 'versions');
  // The list is an entry of its own, because a tab of version 0.16.0 may still read and change it.
  const adoptedKey = (key: string) => `${key}:adopted`;
  return {
    async read(key) {
      const [versions, adopted] = await getMany([key, adoptedKey(key)], table);
      return { versions, adopted };
    },
    change: async (key, change) =>
      table('readwrite', (entries) => {
        const [list, digests] = [entries.get(key), entries.get(adoptedKey(key))];
        // Requests succeed in their order.
        digests.onsuccess = () => {
          const { versions, adopted } = change({ versions: list.result, adopted: digests.result });
          entries.put(versions, key);
          entries.put(adopted, adoptedKey(key));
        };
        return promisifyRequest(entries.transaction);
      }),
  };
}

/** The versions of all exercises of one course. Each text is kept once, and only `delete` ever removes one. */
export class VersionHistory {
  readonly #store: PrefixedStorage;
  readonly #database: VersionDatabase;

  constructor(store: PrefixedStorage, database: VersionDatabase) {
    this.#store = store;
    this.#database = database;
  }

  /** An exercise's versions, the oldest first. Undefined if the browser refuses to read them. */
  list(id: string): Promise<Versions | undefined> {
    return this.#database.read(this.#store.prefix + id).then(
      (history) => this.#withOldTexts(id, history),
      () => undefined,
    );
  }

  /** Resolves to whether the browser has saved them. A text that's there already keeps its time and its origin. */
  add(id: string, added: Versions): Promise<boolean> {
    return this.#change(id, (versions) => {
      const byText = new Map<string, CodeVersion>();
      for (const version of [...versions, ...added]) {
        const first = byText.get(version.text) ?? version;
        byText.set(version.text, { ...first, points: version.points ?? first.points });
      }
      return [...byText.values()].toSorted((a, b) => (a.time ?? 0) - (b.time ?? 0));
    });
  }

  delete(id: string, { text }: CodeVersion): Promise<boolean> {
    return this.#change(id, (versions) => versions.filter((version) => version.text !== text));
  }

  /** Records which old texts the list has dealt with, so that all that an old tab saves from now on is known to be new. */
  async adoptOldTexts(id: string): Promise<void> {
    if (this.#store.inherited?.names().length) await this.add(id, []);
  }

  #change(id: string, change: (versions: Versions) => Versions): Promise<boolean> {
    return this.#database
      .change(this.#store.prefix + id, (history) => {
        const before = this.#withOldTexts(id, history);
        const versions = change(before);
        const listed = new Set([...before, ...versions].map(({ text }) => text));
        const digests = this.#readOldTexts(id)
          .filter(({ text }) => listed.has(text))
          .map(({ text }) => digestText(text));
        return { versions, adopted: [...new Set([...this.#adoptedIn(id, history), ...digests])] };
      })
      .then(
        () => true,
        () => false,
      );
  }

  /**
   * The stored versions, after what version 0.15.0 or earlier has saved. A tab of such a release may stay open for
   * weeks, and go on saving.
   */
  #withOldTexts(id: string, history: StoredHistory): Versions {
    const { versions = [] } = history;
    const adopted = new Set(this.#adoptedIn(id, history));
    const known = new Set(versions.map(({ text }) => text));
    // Until this release saves a draft, the old one is the visitor's present code.
    const present = this.#store.getSaved(id);
    const unseen = this.#readOldTexts(id).filter(({ text, origin }) => {
      const isPresent = origin === ORIGINS.oldDraft && text === present;
      if (isPresent || known.has(text) || adopted.has(digestText(text))) return false;
      known.add(text);
      return true;
    });
    return [...unseen, ...versions];
  }

  #adoptedIn(id: string, { versions, adopted }: StoredHistory): readonly string[] {
    if (adopted !== undefined || versions === undefined) return adopted ?? [];
    // Version 0.16.0 began each list with the copies, so the visitor has deleted any that it lacks. It left the old
    // draft out, which is why that only counts as deleted if they've emptied the list.
    return this.#readOldTexts(id)
      .filter(({ origin }) => origin === ORIGINS.copy || versions.length === 0)
      .map(({ text }) => digestText(text));
  }

  /** The copies that version 0.15.0 or earlier has set aside, and its draft. */
  #readOldTexts(id: string): Versions {
    const stored = this.#store.get(`${id}:copies`);
    // A value in an unknown format may still have somebody's work in it, so it counts as one copy.
    const copies =
      stored === undefined
        ? []
        : (this.#store.getJson(`${id}:copies`, v.array(v.string())) ?? [stored]);
    const draft = this.#store.inherited?.getSaved(id);
    return [
      ...copies.map((text) => ({ text, origin: ORIGINS.copy })),
      ...(draft === undefined ? [] : [{ text: draft, origin: ORIGINS.oldDraft }]),
    ];
  }
}
