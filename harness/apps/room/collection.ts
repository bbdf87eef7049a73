// What a folder of collected attempts says about itself. attempts.ts writes it, and `npm run grade` reads it.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { removeFormulaGuards } from '../../engine/text/csv.ts';
import type { AttendeeProgress } from './progress.ts';

/** The contents of the file `COLLECTION`. */
export interface Collection {
  /** The exercises for which the clock ran. */
  readonly taught: readonly string[];
  readonly people: readonly Collected[];
  /** Who was in the room while the instructor collected, and has handed in nothing. */
  readonly absent: readonly Absent[];
}

export type Absent = Pick<Collected, 'who' | 'name' | 'points'>;

export interface Collected {
  /** A digest of the person's secret key. The key itself isn't stored, because the folder may be passed on. */
  readonly who: string;
  readonly name: string;
  readonly folder: string;
  readonly points: AttendeeProgress['points'];
  /** Whether the folder has the code that their laptop had when the room last heard of it. */
  readonly isDone: boolean;
  /** The files that were too long to send when this person last handed in. */
  readonly tooLong?: readonly string[];
}

export const COLLECTION = 'room.json';
export const TABLE = 'room.csv';

/** Reads a folder's room.json. Returns undefined if that file is missing or damaged. */
export function collectionIn(folder: string): Collection | undefined {
  try {
    const read = JSON.parse(readFileSync(join(folder, COLLECTION), 'utf8')) as Collection;
    const { taught, people, absent = absentInTable(folder) } = read;
    const names = [...people, ...absent].map(({ name }) => name);
    const paths = people.flatMap((each) => [each.folder, ...(each.tooLong ?? [])]);
    const isOurs = people.every((each) => /^p\d/.test(each.folder));
    return isOurs &&
      Array.isArray(taught) &&
      [...taught, ...names, ...paths].every((each) => typeof each === 'string')
      ? { taught, people, absent }
      : undefined;
  } catch {
    return undefined;
  }
}

/** The people who handed in nothing. Older releases list them only in room.csv, as rows without a folder. */
function absentInTable(folder: string): readonly Absent[] {
  const path = join(folder, TABLE);
  const text = existsSync(path) ? readFileSync(path, 'utf8') : '';
  return [...text.matchAll(/^"((?:[^"]|"")+)","",/gm)].map(([, name = '']) => ({
    who: '',
    name: removeFormulaGuards(name.replaceAll('""', '"')),
    points: {},
  }));
}
