// The file that "Download all" gives, as the page and the commands read it. It's a ZIP with a clone's paths. Up to
// version 0.14 it was JSON, and people still have those files.
import * as v from 'valibot';
import { savedText } from './saved-text.ts';
import { readonlyList, parseJson } from './parse-json.ts';

export const DOWNLOAD = 'my-kata.zip';

const JsonDownload = v.object({
  attempts: readonlyList(v.object({ id: v.string(), code: v.string() })),
});

/** Whether a file still has a download's own name. Browsers and platforms number the second one. */
export function hasDownloadName(name: string): boolean {
  return /^my-kata(?: ?\(\d+\)|[- ]\d+)?\.(?:zip|json(?:\.txt)?)$/i.test(name);
}

/** The attempts in a `my-kata.json`. @throws an error that says what's wrong with it */
export function parseJsonDownload(
  bytes: Uint8Array,
): v.InferOutput<typeof JsonDownload>['attempts'] {
  const { value, fault } = parseJson(savedText(bytes), JsonDownload);
  if (fault !== undefined) throw new Error(`it's damaged (${fault}), so ask for it again`);
  return value.attempts;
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
