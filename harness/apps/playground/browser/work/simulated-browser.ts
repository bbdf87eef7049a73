// A browser's storage for tests, with no browser around it. Several tabs can share it, and it can be full.
import { vi } from 'vitest';
import { openCourseStore } from '../../../../web/storage.ts';
import { Drafts } from './drafts.ts';
import type { CodeVersion, StoredHistory, VersionDatabase } from './versions.ts';

export class SimulatedBrowser {
  /** Which of the two storages refuses to save anything. */
  readonly full = new Set<'drafts' | 'versions'>();
  readonly #histories = new Map<string, StoredHistory>();
  readonly #database: VersionDatabase = {
    read: async (key) => this.#histories.get(key) ?? {},
    change: async (key, change) => {
      if (this.full.has('versions')) throw new Error('The quota is exceeded.');
      this.#histories.set(key, change(this.#histories.get(key) ?? {}));
    },
  };

  /** Becomes the global `localStorage`, whose own properties are its entries, as in a browser. */
  constructor(stored: Readonly<Record<string, string>> = {}) {
    const entries = { ...stored };
    const methods = {
      getItem: (key: string) => entries[key] ?? null,
      setItem: (key: string, text: string) => {
        if (this.full.has('drafts')) throw new Error('The quota is exceeded.');
        entries[key] = text;
      },
    };
    vi.stubGlobal('localStorage', Object.setPrototypeOf(entries, methods));
  }

  /** Writes a list of versions as a tab of version 0.16.0 does. */
  storeList(key: string, versions: readonly CodeVersion[]): void {
    this.#histories.set(key, { ...this.#histories.get(key), versions });
  }

  openTab(): Drafts {
    return new Drafts(openCourseStore('/'), this.#database);
  }
}
