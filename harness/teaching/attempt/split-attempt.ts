// Takes an attempt's one text apart for the loader. Each file gets its own path and lines, so a stack names the right
// file without a source map.
import { importedName, joinFiles, type OwnFile, type OwnFiles, splitFiles } from './own-files.ts';
import { fileNameOf } from './syntax.ts';

/** The text of an attempt, and the path of the exercise's own file. */
export interface AttemptText {
  /** The exercise's file, and after it those that it imports (own-files.ts). */
  readonly code: string;
  readonly path: string;
  /** The code without its types, if they have been erased already. */
  readonly js?: string | undefined;
}

/** One of an attempt's files. */
export interface AttemptFile extends AttemptText, OwnFile {
  /** All files of the attempt, with this one among them. */
  readonly all: OwnFiles<AttemptFile>;
}

export function splitAttempt({ code, js, path }: AttemptText): OwnFiles<AttemptFile> {
  const main = fileNameOf(path);
  const erased = js === undefined ? [] : splitFiles(js, main);
  const all = [] as unknown as [AttemptFile];
  for (const [nth, { name, code: own }] of splitFiles(code, main).entries())
    all.push({ name, code: own, js: erased[nth]?.code, path: pathBeside(path, name), all });
  return all;
}

/** The attempt's file that an import in `importer` means, if it has that. */
export function importedFile(importer: AttemptFile, source: string): AttemptFile | undefined {
  const name = importedName(source);
  return importer.all.find((file) => file.name === name);
}

/** Rewrites each file of an attempt, and joins the results. */
export function rewriteFiles(attempt: AttemptText, rewrite: (file: AttemptFile) => string): string {
  return joinFiles(splitAttempt(attempt).map((file) => ({ name: file.name, code: rewrite(file) })));
}

/** The path of another file in the same folder. Without a name, it's the same path. */
export function pathBeside(path: string, name = fileNameOf(path)): string {
  return path.slice(0, path.length - fileNameOf(path).length) + name;
}

/** The name that tells an imported file from the exercise's own, for which it's undefined. */
export function nameIfImported(file: AttemptFile): string | undefined {
  return file === file.all[0] ? undefined : file.name;
}
