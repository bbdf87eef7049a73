// Stores the attempts that people hand in after the instructor has pressed Collect. Each person gets a folder that
// `npm run grade` can read. Beside those, room.json lists who has handed in and who hasn't, so that collecting goes on
// after a crash, and room.csv has everybody's points for a spreadsheet.
import { existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { compareNames, type HandedIn } from './report.ts';
import { removeFormulaGuards, spreadsheet } from '../../engine/text/csv.ts';
import { save } from '../../workspace/system/save.ts';
import { MAX_PEOPLE, type Person, type Room } from './room.ts';
import { digestOfKey } from './names.ts';

/** What a folder of collected attempts says about itself, in `COLLECTION`. */
export interface Collection {
  /** The exercises for which the clock ran. */
  readonly taught: readonly string[];
  readonly people: readonly Collected[];
  /** Who was in the room while the instructor collected, and has handed in nothing. */
  readonly absent: readonly Absent[];
}

type Absent = Pick<Collected, 'who' | 'name' | 'points'>;

interface Collected {
  /** A digest of the person's secret key. The key itself isn't stored, because the folder may be passed on. */
  readonly who: string;
  readonly name: string;
  readonly folder: string;
  readonly points: Person['points'];
  /** Whether they've handed in since the instructor last asked. */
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

/** The attempts of a room: a folder for each person who handed theirs in, and a table of everybody. */
export class Attempts {
  readonly folder: string;
  readonly #room: Room;
  readonly #people: Map<string, Collected>;
  /** Who hasn't handed in anything, by digest. People stay listed if they leave, or if the room crashes. */
  readonly #absent: Map<string, Absent>;

  /** If the folder has attempts from earlier, the collection goes on with those. */
  constructor(room: Room, folder: string) {
    [this.#room, this.folder] = [room, folder];
    const { people = [], absent = [] } = collectionIn(folder) ?? {};
    this.#people = new Map(people.map((each) => [each.who, each]));
    this.#absent = new Map(absent.flatMap((each) => (each.who ? [[each.who, each]] : [])));
  }

  /** How many people have handed in everything since the instructor last asked. */
  get count(): number {
    return [...this.#people.values()].filter(({ isDone }) => isDone).length;
  }

  /** The names of those who haven't handed in everything since the instructor last asked. */
  get missing(): readonly string[] {
    const late = [...this.#people.values()].filter(({ isDone }) => !isDone);
    const names = late.map(({ name, tooLong = [] }) =>
      tooLong.length === 0 ? name : `${name} (too long: ${tooLong.join(', ')})`,
    );
    return [...names, ...[...this.#absent.values()].map(({ name }) => name)].toSorted(compareNames);
  }

  /** Lists a person as missing if they came after the instructor asked. */
  expect(key: string): void {
    const who = digestOfKey(key);
    const isListed = this.#people.has(who) || this.#absent.has(who);
    if (!isListed && this.#absent.size < MAX_PEOPLE) this.saveLists();
  }

  /** Whether this person has handed in everything since the instructor last asked. */
  has(key: string): boolean {
    return this.#people.get(digestOfKey(key))?.isDone === true;
  }

  /** Asks everybody to hand in, even those who did before. Their files stay until they hand in newer ones. */
  askEverybody(): void {
    for (const [who, each] of this.#people) this.#people.set(who, { ...each, isDone: false });
    this.saveLists();
  }

  /**
   * Saves somebody's files as `npm run grade` takes them.
   *
   * @returns false if the collection is full
   */
  save({ key, files, tooLong }: HandedIn, person: Person): boolean {
    const who = digestOfKey(key);
    if (!this.#people.has(who) && this.#people.size >= MAX_PEOPLE) return false;
    const known = this.#people.get(who) ?? this.#newcomer(who, person.name);
    for (const [id, code] of Object.entries(files)) {
      const task = this.#room.tasks.get(id);
      if (task !== undefined) this.#write(join(known.folder, 'exercises', id, task.file), code);
    }
    this.#people.set(who, {
      ...known,
      points: { ...known.points, ...person.points },
      isDone: tooLong.length === 0,
      tooLong: tooLong.flatMap((id) => this.#room.tasks.get(id)?.file ?? []),
    });
    this.#absent.delete(who);
    this.saveLists();
    return true;
  }

  /** Writes room.json and room.csv. Everybody in the room who has handed in nothing is listed as absent. */
  saveLists(): void {
    const people = [...this.#people.values()];
    for (const { who, name, points } of this.#room.attendance) {
      if (!this.#people.has(who)) this.#absent.set(who, { who, name, points });
    }
    const absent = [...this.#absent.values()];
    const ids = [...this.#room.tasks.keys()];
    const rows = [...people, ...absent.map((each) => ({ ...each, folder: '' }))].map(
      ({ name, folder, points }) => [name, folder, ...ids.map((id) => points[id] ?? '')],
    );
    const collection: Collection = { taught: this.#room.day.taught, people, absent };
    this.#write(COLLECTION, `${JSON.stringify(collection)}\n`);
    save(join(this.folder, TABLE), spreadsheet([['name', 'folder', ...ids], ...rows]));
  }

  /**
   * Makes the folder for a person's first hand-in, such as `p07-ada`. Its name can't begin with a number, because it
   * would then look like an exercise.
   */
  #newcomer(who: string, name: string): Collected {
    const words = name
      .normalize('NFKD')
      .replaceAll(/\p{M}/gu, '')
      .toLowerCase()
      .match(/[a-z\d]+/g);
    // A crash may have left a folder that isn't in the list.
    const { length } = readdirSync(this.folder).filter((each) => /^p\d/.test(each));
    const number = `p${String(length + 1).padStart(2, '0')}`;
    const isTaken = [...this.#people.values()].some((each) => each.name === name);
    const folder = [number, ...(words ?? [])].join('-');
    mkdirSync(join(this.folder, folder));
    return { who, name: isTaken ? `${name} (${number})` : name, folder, points: {}, isDone: false };
  }

  /** Writes a file atomically, so that a crash leaves either the old text or the new one. */
  #write(name: string, text: string): void {
    save(join(this.folder, name), text, 'atomic');
  }
}
