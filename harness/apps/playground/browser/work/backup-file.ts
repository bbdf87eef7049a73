// The file of "Download all". The present answers lie where a clone has them, which is all that `grade` and the terminal
// read. Everything else is in `.kata/browser/`, which they and git ignore: a file for each version, and an index.
import * as v from 'valibot';
import { attemptEntries, parseJsonDownload } from '../../../../teaching/attempt/download.ts';
import {
  gatherFiles,
  isOwnName,
  joinFiles,
  splitFiles,
} from '../../../../teaching/attempt/own-files.ts';
import { savedText } from '../../../../teaching/attempt/saved-text.ts';
import type { PageExercise } from '../exercise.ts';
import { EarnedScore } from '../site/points.ts';
import type { BackedUpExercise, Backup } from './backup.ts';
import { FiniteNumber, readonlyList, parseJson } from '../../../../teaching/attempt/parse-json.ts';
import { ArchiveTooLarge } from '../../../../teaching/attempt/archive-errors.ts';
import { formatBytes, LIMITS } from '../../../../teaching/attempt/limits.ts';
import { readZip, writeZip } from '../../../../teaching/attempt/zip.ts';

type FileExercise = Pick<PageExercise, 'id' | 'file' | 'outage'>;

type Index = v.InferOutput<typeof Index>;
const Index = v.object({
  exercises: readonlyList(
    v.object({
      id: v.string(),
      score: v.optional(EarnedScore),
      /** The answer's further files, in the editor's order. Without this list, one that nothing imports would be lost. */
      files: v.optional(readonlyList(v.string())),
      /** In the order of their files. */
      versions: readonlyList(
        v.object({
          origin: v.string(),
          time: v.optional(FiniteNumber),
          points: v.optional(FiniteNumber),
        }),
      ),
    }),
  ),
  progress: v.record(v.string(), v.string()),
});

const FOLDER = '.kata/browser/';
const INDEX = `${FOLDER}index.json`;

/** Where a clone has the exercise's file. */
export function folderInClone({ id, outage }: FileExercise): string {
  return `exercises/${outage ? 'outages/' : ''}${id}`;
}

function versionPath(id: string, nth: number): string {
  return `${FOLDER}${id}/version-${nth + 1}.ts`;
}

export function writeBackup(
  { exercises, progress }: Backup,
  known: readonly FileExercise[],
  date: Date,
): Promise<Blob> {
  const furtherFiles = new Map<string, readonly string[]>();
  const answers = known.flatMap((exercise) => {
    const text = exercises.find(({ id }) => id === exercise.id)?.code;
    const files = text === undefined ? [] : splitFiles(text, exercise.file);
    if (files.length > 1)
      furtherFiles.set(
        exercise.id,
        files.slice(1).map(({ name }) => name),
      );
    return files.map(({ name, code }) => [`${folderInClone(exercise)}/${name}`, code] as const);
  });
  const versionFiles = exercises.flatMap(({ id, versions }) =>
    versions.map(({ text }, nth) => [versionPath(id, nth), text] as const),
  );
  const index: Index = {
    exercises: exercises.map(({ id, score, versions }) => ({
      id,
      score,
      files: furtherFiles.get(id),
      versions: versions.map(({ origin, time, points }) => ({ origin, time, points })),
    })),
    progress,
  };
  const indexFile = [INDEX, JSON.stringify(index, undefined, 2)] as const;
  return writeZip([...answers, ...versionFiles, indexFile], date);
}

/**
 * Reads a ZIP or a `my-kata.json`. The points in downloads of version 0.15.0 and earlier don't say which code earned
 * them, so that code comes without a score, and is tested anew.
 *
 * @throws an error that says why it can't be read, if any part is damaged, or it isn't one person's
 */
export async function readBackup(file: File, known: readonly FileExercise[]): Promise<Backup> {
  if (/\.zip$/i.test(file.name)) return readZippedBackup(file, known);
  if (file.size > LIMITS.downloadBytes)
    throw new ArchiveTooLarge(formatBytes(LIMITS.downloadBytes));
  const attempts = parseJsonDownload(new Uint8Array(await file.arrayBuffer()));
  return { exercises: attempts.map((attempt) => ({ ...attempt, versions: [] })), progress: {} };
}

async function readZippedBackup(file: File, known: readonly FileExercise[]): Promise<Backup> {
  // A browser is slow to read a file in thousands of small pieces, so one of an ordinary size is read at once.
  const zip = file.size > LIMITS.downloadBytes ? file : new Uint8Array(await file.arrayBuffer());
  const entries = await readZip(zip, LIMITS.downloadBytes);
  const attempts = attemptEntries(entries, known);
  const byPath = new Map(entries.map((entry) => [entry.name.replaceAll('\\', '/'), entry]));
  // Whoever packs the download again may add a folder at the top.
  const indexPaths = [...byPath.keys()].filter((it) => it.endsWith(INDEX));
  if (attempts === undefined || indexPaths.length > 1)
    throw new Error("it may have several people's work, so unpack it and open one file at a time");
  const top = indexPaths[0]?.slice(0, -INDEX.length);
  const read = async (path: string) => {
    const entry = byPath.get(top + path);
    if (entry === undefined) throw new Error(`it's damaged, because ${path} is missing`);
    return savedText(await entry.read());
  };
  const { value: index, fault } =
    top === undefined ? { value: EMPTY_INDEX } : parseJson(await read(INDEX), Index);
  if (index === undefined) throw new Error(`its ${INDEX} is damaged: ${fault}`);

  const exercises = new Map<string, BackedUpExercise>();
  for (const { id, score, versions } of index.exercises) {
    const withTexts = versions.map(async ({ origin, time, points }, nth) => {
      return { text: await read(versionPath(id, nth)), origin, time, points };
    });
    exercises.set(id, { id, score, versions: await Promise.all(withTexts) });
  }
  for (const { id, file, entry } of attempts) {
    const folder = entry.name.replaceAll('\\', '/').slice(0, -file.length);
    const beside = new Map<string, string>();
    for (const [path, other] of byPath) {
      const name = path.slice(folder.length).normalize();
      if (path.startsWith(folder) && isOwnName(name))
        beside.set(name, savedText(await other.read()));
    }
    const listed = index.exercises.find((each) => each.id === id)?.files ?? [];
    const code = joinAnswer(file, listed, beside);
    exercises.set(id, { id, versions: [], ...exercises.get(id), code });
  }
  return { exercises: [...exercises.values()], progress: index.progress };
}

/** An answer's text: its own file, those that the index lists, and all that these import. A clone has others, too. */
function joinAnswer(
  main: string,
  listed: readonly string[],
  folder: ReadonlyMap<string, string>,
): string {
  const read = (name: string) => folder.get(name.normalize());
  const files = [main, ...listed].flatMap((name) => {
    const code = read(name);
    return code === undefined ? [] : [{ name, code }];
  });
  return joinFiles(gatherFiles({ name: main, code: joinFiles(files) }, read));
}

const EMPTY_INDEX: Index = { exercises: [], progress: {} };
