import type { GenericSchema, InferOutput } from 'valibot';
import { parseJson } from '../teaching/attempt/parse-json.ts';

/**
 * The part of `localStorage` whose keys begin with a prefix. If the browser is full or refuses, as in some private
 * windows, the values stay in memory until the page is closed.
 */
export class PrefixedStorage {
  readonly prefix: string;
  /** A store that's only read, for the names that this one hasn't saved yet. */
  readonly inherited: PrefixedStorage | undefined;
  readonly #unsaved = new Map<string, string>();

  constructor(prefix: string, inherited?: PrefixedStorage) {
    this.prefix = prefix;
    this.inherited = inherited;
  }

  /** Whether something would be lost if the page were closed now. */
  get hasUnsaved(): boolean {
    return this.#unsaved.size > 0;
  }

  isUnsaved(name: string): boolean {
    return this.#unsaved.has(name);
  }

  /** Whether the browser keeps what's stored. Unlike `hasUnsaved`, this knows before anything is lost. */
  canSave(): boolean {
    try {
      // The key has no prefix, so that other tabs take no notice of it.
      localStorage.setItem('storage-probe', '');
      localStorage.removeItem('storage-probe');
      return !this.hasUnsaved;
    } catch {
      return false;
    }
  }

  /** The names that have a value, without the prefix. */
  names(): readonly string[] {
    const saved = listKeys().flatMap((key) => this.#nameIn(key) ?? []);
    return [...new Set([...saved, ...this.#unsaved.keys(), ...(this.inherited?.names() ?? [])])];
  }

  get(name: string): string | undefined {
    return this.#unsaved.get(name) ?? this.getSaved(name);
  }

  /** What the browser has saved, which is what other tabs see. */
  getSaved(name: string): string | undefined {
    try {
      return localStorage.getItem(this.prefix + name) ?? this.inherited?.getSaved(name);
    } catch {
      return undefined;
    }
  }

  set(name: string, text: string): void {
    if (!this.trySave(name, text)) this.hold(name, text);
  }

  /** Returns whether the browser has saved the text. If it hasn't, nothing has changed. */
  trySave(name: string, text: string): boolean {
    try {
      localStorage.setItem(this.prefix + name, text);
      this.#unsaved.delete(name);
      return true;
    } catch {
      return false;
    }
  }

  /** Keeps a text in memory only, until it's set again. */
  hold(name: string, text: string): void {
    this.#unsaved.set(name, text);
  }

  /** Undefined if it's missing, or doesn't fit the schema. */
  getJson<Schema extends GenericSchema>(
    name: string,
    schema: Schema,
  ): InferOutput<Schema> | undefined {
    return parseJson(this.get(name) ?? '', schema).value;
  }

  setJson(name: string, value: unknown): void {
    this.set(name, JSON.stringify(value ?? null));
  }

  /** Calls `changed` when another tab saves something else under a name, here or in the inherited store. */
  onOtherTab(changed: (name: string) => void): void {
    window.addEventListener('storage', ({ key }) => {
      const name = this.#nameIn(key);
      if (name !== undefined) changed(name);
    });
    this.inherited?.onOtherTab(changed);
  }

  #nameIn(key: string | null): string | undefined {
    return key?.startsWith(this.prefix) ? key.slice(this.prefix.length) : undefined;
  }
}

function listKeys(): readonly string[] {
  try {
    return Object.keys(localStorage);
  } catch {
    return [];
  }
}

/**
 * Begins the name of a frame on a room's projector, and the room's secret path follows. The class has to see the empty
 * stub there, and not the instructor's own draft.
 */
export const PROJECTOR_FRAME = 'projected';
const windowName = (globalThis as { name?: string }).name ?? '';
export const isProjected = windowName.startsWith(PROJECTOR_FRAME);

/**
 * The drafts and the progress of the playground, and the best runs of the game. A page's two scripts are bundled
 * separately, but have to see the same unsaved values, so they share one instance.
 */
export const kataStore = ((globalThis as { kataStore?: PrefixedStorage }).kataStore ??=
  openKataStore(windowName, globalThis.location?.pathname ?? '/'));

export function openKataStore(nameOfWindow: string, path: string): PrefixedStorage {
  return nameOfWindow.startsWith(PROJECTOR_FRAME)
    ? openProjectorStore(nameOfWindow)
    : openCourseStore(path);
}

/**
 * The store of the course that has a page at this path. A browser has one storage for a whole host, and one for all
 * files on a disk, so the path keeps courses apart. Up to version 0.15.0, all courses wrote to `kata:`. Nobody can tell
 * whose those values are, so each course inherits them.
 */
export function openCourseStore(path: string): PrefixedStorage {
  const course = path.replace(/\/(?:index|playground|outages|catch)(?:\.html)?$/, '/');
  // A path never contains `#`.
  return new PrefixedStorage(`kata@${course}#`, new PrefixedStorage('kata:'));
}

/** The paths of the other courses that have code in this browser. One of them may be this course, before it moved. */
export function findOtherCourses({ prefix }: PrefixedStorage): readonly string[] {
  const others = listKeys().filter((key) => !key.startsWith(prefix));
  return [...new Set(others.flatMap((key) => /^kata@(.*)#[^:]+$/.exec(key)?.[1] ?? []))];
}

/** What was typed and played in the frames of one name. A day that begins again has another name, and so begins empty. */
export function openProjectorStore(frameName: string): PrefixedStorage {
  return new PrefixedStorage(`${frameName}:`);
}

/** Deletes what earlier days have left on the projector, because nothing can lead there again. */
export function forgetOtherProjectors(frameName: string): void {
  for (const name of new PrefixedStorage(PROJECTOR_FRAME).names()) {
    const key = PROJECTOR_FRAME + name;
    if (!key.startsWith(`${frameName}:`)) localStorage.removeItem(key);
  }
}
