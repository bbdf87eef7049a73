// The questions about an answer in several files: one of its files is missing, or the student has another version of it.
import { basename } from 'node:path';
import { LIMITS } from '../../../teaching/attempt/limits.ts';
import {
  gatherFiles,
  importedNames,
  joinFiles,
  splitFiles,
} from '../../../teaching/attempt/own-files.ts';
import { savedText } from '../../../teaching/attempt/saved-text.ts';
import { tryToGet } from '../../../workspace/system/try-to-get.ts';
import { isCalled, textItem } from '../hand-ins/joined-items.ts';
import {
  type FileQuestion,
  type GradingQuestion,
  joinWay,
  nameGradedFile,
  type UnusedFile,
} from '../hand-ins/left-out.ts';
import { uploadNamed, uploadOn } from '../hand-ins/platforms.ts';
import { type HandedInAttempt, readHandedInCode } from '../hand-ins/work.ts';

/** The names of the files that an answer's joined text imports, and doesn't have. `main` is the name of its first file. */
export function missingFilesOf(code: string, main: string): readonly string[] {
  const names = splitFiles(code, main).map(({ name }) => name);
  return [...new Set(importedNames(code))].filter((name) => !names.includes(name));
}

/**
 * The question about the answer at `path`, which couldn't run, if it lacks a file.
 *
 * @param isTyped Whether only that file was named on the command line, so that nobody has looked beside it
 */
export function askAboutMissingFiles(
  { id, file }: { readonly id: string; readonly file: string },
  path: string,
  code: string,
  isTyped: boolean,
): readonly GradingQuestion[] {
  const missing = missingFilesOf(code, file);
  if (missing.length === 0) return [];
  const listed = (prefix: string) =>
    new Intl.ListFormat('en').format(missing.map((name) => prefix + name));
  // Among the files of a whole class, only the platform's prefix says whose one is.
  const sent = uploadNamed(basename(path))?.file;
  const as = sent ? ` as ${listed(basename(path).slice(0, -sent.length))}` : '';
  const them = missing.length > 1 ? 'them' : 'it';
  const next = isTyped
    ? `Put ${them} beside that file, and grade their folder.`
    : `Ask for ${them}, and add ${them} to the hand-in${as}.`;
  const text = `${id} couldn't run, because ${path} came without ${listed('')}. ${next}`;
  return [{ text, exercise: id, isAboutFiles: true }];
}

/** An answer's joined text, in which the files that `read` has replace those of the same name, or fill a gap. */
export function withOtherFiles(
  code: string,
  main: string,
  read: (name: string) => string | undefined,
): string {
  const [first, ...others] = splitFiles(code, main);
  const readAny = (name: string) => read(name) ?? others.find((it) => it.name === name)?.code;
  return joinFiles(gatherFiles(first, readAny));
}

/**
 * A question for each unused file that has the name of one that the same person's attempt imports, such as a `tally.ts`
 * that was uploaded again by itself. Its candidate is the attempt with that file.
 */
export function askAboutOtherFiles(
  attempt: HandedInAttempt,
  unused: readonly UnusedFile[],
): readonly FileQuestion[] {
  const files = unused.filter(
    ({ item, exercise }) => item && !item.isLink && !exercise && item.size <= LIMITS.attemptBytes,
  );
  if (files.length === 0) return [];
  const code = readHandedInCode(attempt);
  const names = [...new Set(importedNames(code))];
  return files.flatMap(({ way, item }): readonly FileQuestion[] => {
    const name = names.find((each) => isCalled({ name: way.at(-1)! }, each));
    const text = name && tryToGet(() => savedText(item!.read()));
    if (!text) return [];
    const other = withOtherFiles(code, attempt.exercise.file, (it) =>
      it === name ? text : undefined,
    );
    if (other.trim() === code) return [];
    const [typed, ...inner] = attempt.way;
    const title = `${inner.at(-1) ?? attempt.exercise.file} with ${nameGradedFile(way).name}`;
    // A file that was uploaded by itself may be the later one, and so may count even if it's worse.
    const isUploaded = uploadOn(way) !== undefined && way.length <= attempt.way.length;
    return [
      {
        text: `Does ${joinWay(way)} count as the ${name} that ${joinWay(attempt.way)} imports?`,
        ways: [attempt.way, way],
        exercise: attempt.exercise.id,
        file: { way: [typed, ...inner.slice(0, -1), title], item: textItem(title, other) },
        onlyIf: isUploaded ? 'different' : 'higher',
      },
    ];
  });
}
