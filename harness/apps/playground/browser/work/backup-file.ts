// The file of "Download all". The present answers lie where a clone has them, which is all that `grade` and the terminal
// read. Everything else is in `.kata/browser/`, which they and git ignore: a file for each version, and an index.
import { attemptEntries, parseJsonDownload } from '../../../../teaching/attempt/download.ts';
import { savedText } from '../../../../teaching/attempt/saved-text.ts';
import type { PageExercise } from '../exercise.ts';
import type { EarnedScore } from '../site/points.ts';
import type { BackedUpExercise, Backup } from './backup.ts';
import type { CodeVersion } from './versions.ts';
import { readZip, writeZip, type ZipFile } from './zip.ts';

type FileExercise = Pick<PageExercise, 'id' | 'file' | 'outage'>;

interface Index {
  readonly exercises: readonly {
    readonly id: string;
    readonly score?: EarnedScore | undefined;
    /** In the order of their files. */
    readonly versions: readonly Omit<CodeVersion, 'text'>[];
  }[];
  readonly progress: Backup['progress'];
}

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
  const answers = known.flatMap((exercise): readonly ZipFile[] => {
    const text = exercises.find(({ id }) => id === exercise.id)?.code;
    return text === undefined
      ? []
      : [{ name: `${folderInClone(exercise)}/${exercise.file}`, text }];
  });
  const versionFiles = exercises.flatMap(({ id, versions }) =>
    versions.map(({ text }, nth) => ({ name: versionPath(id, nth), text })),
  );
  const index: Index = {
    exercises: exercises.map(({ id, score, versions }) => ({
      id,
      score,
      versions: versions.map(({ origin, time, points }) => ({ origin, time, points })),
    })),
    progress,
  };
  const indexFile = { name: INDEX, text: JSON.stringify(index, undefined, 2) };
  return writeZip([...answers, ...versionFiles, indexFile], date);
}

/**
 * Reads a ZIP or a `my-kata.json`. Undefined if any part is damaged, or it isn't one person's. The points in downloads of
 * version 0.15.0 and earlier don't say which code earned them, so that code comes without a score, and is tested anew.
 */
export async function readBackup(
  file: Pick<File, 'name' | 'arrayBuffer'>,
  known: readonly FileExercise[],
): Promise<Backup | undefined> {
  try {
    const bytes = await file.arrayBuffer();
    if (/\.zip$/i.test(file.name)) return await readZippedBackup(bytes, known);
    const attempts = parseJsonDownload(new Uint8Array(bytes));
    const exercises = attempts?.map(({ id, code }) => ({ id, code, versions: [] }));
    return exercises && { exercises, progress: {} };
  } catch {
    return undefined;
  }
}

/** @throws if the ZIP is damaged */
async function readZippedBackup(
  bytes: ArrayBuffer,
  known: readonly FileExercise[],
): Promise<Backup | undefined> {
  const entries = readZip(bytes);
  const attempts = attemptEntries(entries, known);
  const byPath = new Map(entries.map((entry) => [entry.name.replaceAll('\\', '/'), entry]));
  // Whoever packs the download again may add a folder at the top.
  const indexPaths = [...byPath.keys()].filter((it) => it.endsWith(INDEX));
  if (attempts === undefined || indexPaths.length > 1) return undefined;
  const top = indexPaths[0]?.slice(0, -INDEX.length);
  const read = async (path: string) => savedText(await byPath.get(top + path)!.read());
  const index: unknown = top === undefined ? EMPTY_INDEX : JSON.parse(await read(INDEX));
  if (!isIndex(index)) return undefined;

  const exercises = new Map<string, BackedUpExercise>();
  for (const { id, score, versions } of index.exercises) {
    const withTexts = versions.map(async ({ origin, time, points }, nth) => {
      return { text: await read(versionPath(id, nth)), origin, time, points };
    });
    exercises.set(id, { id, score, versions: await Promise.all(withTexts) });
  }
  for (const { id, entry } of attempts) {
    const code = savedText(await entry.read());
    exercises.set(id, { id, versions: [], ...exercises.get(id), code });
  }
  return { exercises: [...exercises.values()], progress: index.progress };
}

const EMPTY_INDEX: Index = { exercises: [], progress: {} };

/** @throws TypeError if a list is missing */
function isIndex(value: unknown): value is Index {
  const { exercises, progress } = value as Index;
  const isVersion = ({ origin, time = 0, points = 0 }: Omit<CodeVersion, 'text'>) =>
    typeof origin === 'string' && Number.isFinite(time) && Number.isFinite(points);
  const isExercise = ({ id, score, versions }: Index['exercises'][number]) =>
    typeof id === 'string' && Number.isFinite(score?.points ?? 0) && versions.every(isVersion);
  return (
    exercises.every(isExercise) && Object.values(progress).every((it) => typeof it === 'string')
  );
}
