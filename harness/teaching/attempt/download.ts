// The file that "Download all" gives, as the page and the commands read it. It's a ZIP with a clone's paths. Up to
// version 0.14 it was JSON, and people still have those files.
import { savedText } from './saved-text.ts';

export const DOWNLOAD = 'my-kata.zip';

/** An attempt in a download. */
export interface DownloadedAttempt {
  readonly id: string;
  readonly code: string;
}

/** Whether a file still has a download's own name. Browsers and platforms number the second one. */
export function hasDownloadName(name: string): boolean {
  return /^my-kata(?: ?\(\d+\)|[- ]\d+)?\.(?:zip|json(?:\.txt)?)$/i.test(name);
}

/** The attempts in a `my-kata.json`. Undefined if it's damaged, or another kind of file. */
export function parseJsonDownload(bytes: Uint8Array): readonly DownloadedAttempt[] | undefined {
  try {
    const { attempts } = JSON.parse(savedText(bytes)) as { attempts: unknown };
    return Array.isArray(attempts) && attempts.every(isAttempt) ? attempts : undefined;
  } catch {
    return undefined;
  }
}

function isAttempt(value: unknown): value is DownloadedAttempt {
  const { id, code } = (value ?? {}) as Record<string, unknown>;
  return typeof id === 'string' && typeof code === 'string';
}

/** A file in a ZIP that lies where a clone has an attempt. `id` is the name of its folder. */
export interface AttemptEntry<Entry> {
  readonly id: string;
  readonly file: string;
  readonly entry: Entry;
}

/**
 * The entries of a ZIP that are attempts. Whoever packs it again may add a folder at the top or leave `exercises/` out,
 * and their system adds files of its own. Undefined if there's work in several places, as in a class's ZIP.
 */
export function attemptEntries<Entry extends { readonly name: string }>(
  entries: readonly Entry[],
  known: readonly { readonly id: string; readonly file: string }[],
): readonly AttemptEntry<Entry>[] | undefined {
  const all = entries.flatMap((entry) => {
    const path = entry.name.replaceAll('\\', '/');
    const [, top = '', id = '', file = ''] = ATTEMPT_PATH.exec(path) ?? [];
    const exercise = known.find((each) => each.id === id);
    // A page may lack an exercise, and then has to say so. Its file is named like its folder.
    const isUnknown = !exercise && IN_CLONE.test(top) && file === `${id.replace(/^\d\d-/, '')}.ts`;
    const counts = (exercise?.file === file || isUnknown) && !isNoWork(top);
    return counts ? [{ top, id, file, entry }] : [];
  });
  const inClone = all.filter(({ top }) => IN_CLONE.test(top));
  const found = inClone.length > 0 ? inClone : all;
  const home = found[0]?.top.replace(IN_CLONE, '') ?? '';
  const hasOthers = entries.some(({ name }) => {
    const path = name.replaceAll('\\', '/');
    return /\.(?:ts|zip|json)$/i.test(path) && !path.startsWith(home) && !isNoWork(path);
  });
  return hasOthers || new Set(found.map(({ top }) => top)).size > 1 ? undefined : found;
}

/** Whether a path in a ZIP lies in a folder that has no present answers, such as the one with the earlier versions. */
export function isNoWork(path: string): boolean {
  return /(?:^|[\\/])(?:__MACOSX|node_modules|solutions|harness|\.kata)[\\/]/.test(path);
}

const ATTEMPT_PATH = /^(|.*?\/)(?:outages\/)?([^/]+)\/([^/]+\.ts)$/;
const IN_CLONE = /(?<=^|\/)exercises\/$/;
