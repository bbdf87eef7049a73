// The earlier versions of the visitor's code. They're in IndexedDB, because `localStorage` holds only about five
// million characters, and a browser reads all of it before the page can use any.
import { createStore, get, update } from 'idb-keyval';
import * as v from 'valibot';
import type { PrefixedStorage } from '../../../../web/storage.ts';

export interface CodeVersion {
  readonly text: string;
  /** Why it was kept, in the words that the list shows. */
  readonly origin: string;
  /** When it was kept, in ms of `Date.now()`. A copy from version 0.15.0 or earlier has no time. */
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
  green: 'The first time that all was green',
  otherTab: 'Written in another tab',
  otherPage: 'Written on another page',
  copy: 'Set aside by an earlier release',
} as const;

export function originBeforeOpening({ name }: Pick<File, 'name'>): string {
  return `Before you opened ${name}`;
}

type Versions = readonly CodeVersion[];

/** Where the lists of versions are kept. A change sees the latest list, even if two tabs make one at the same time. */
export interface VersionDatabase {
  read(key: string): Promise<Versions | undefined>;
  change(key: string, change: (versions: Versions | undefined) => Versions): Promise<void>;
}

export function openVersionDatabase(): VersionDatabase {
  const table = createStore('kata', 'versions');
  return {
    read: async (key) => get(key, table),
    change: async (key, change) => update(key, change, table),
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
      (versions) => versions ?? this.#readCopies(id),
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

  #change(id: string, change: (versions: Versions) => Versions): Promise<boolean> {
    return this.#database
      .change(this.#store.prefix + id, (versions) => change(versions ?? this.#readCopies(id)))
      .then(
        () => true,
        () => false,
      );
  }

  /** The copies that version 0.15.0 or earlier has set aside. They're the first versions of an exercise. */
  #readCopies(id: string): Versions {
    const stored = this.#store.get(`${id}:copies`);
    if (stored === undefined) return [];
    const copies = this.#store.getJson(`${id}:copies`, v.array(v.string()));
    // A value in an unknown format may still have somebody's work in it, so it counts as one copy.
    return (copies ?? [stored]).map((text) => ({ text, origin: ORIGINS.copy }));
  }
}
