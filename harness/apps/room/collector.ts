import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { STATE_DIR } from '../../workspace/system/paths.js';
import { Attempts } from './attempts.ts';
import type { Day } from './day/day.ts';
import type { MergeEntry } from './overview.ts';
import type { Room } from './room.ts';
import { compareNames } from './typed-name.ts';

/**
 * Knows which collection is open. One begins with the first press of Collect, and ends with a night or when the day
 * begins again. Nothing can reach its folder after that, so it's never rewritten.
 */
export class Collector {
  readonly #day: Day;
  readonly #room: Room;
  readonly #parent: string;
  #attempts: Attempts | undefined;

  /** Each collection gets a folder in `parent`. */
  constructor(day: Day, room: Room, parent = join(STATE_DIR, 'room')) {
    [this.#day, this.#room, this.#parent] = [day, room, parent];
  }

  /** The open collection, if there is one. */
  get attempts(): Attempts | undefined {
    const { collectsIn } = this.#day.decided;
    if (collectsIn === undefined) return undefined;
    if (this.#attempts?.folder !== collectsIn)
      this.#attempts = new Attempts(this.#room, collectsIn);
    return this.#attempts;
  }

  /**
   * Opens the collection, which asks everybody to hand in.
   *
   * @throws Error if the folder can't be written. Then no collection begins.
   */
  ask(): void {
    const attempts = this.attempts ?? new Attempts(this.#room, this.#newFolder());
    attempts.saveLists();
    this.#attempts = attempts;
    this.#day.decide({ collectsIn: attempts.folder });
  }

  /** Everybody whom the instructor can merge: those in the room, and those who are only left in the collection. */
  listEntries(): readonly MergeEntry[] {
    const { listed = [] } = this.attempts ?? {};
    const handedIn = new Set(listed.filter((each) => each.hasHandedIn).map(({ who }) => who));
    const names = new Map([...listed, ...this.#room.everybody].map(({ who, name }) => [who, name]));
    const entries = [...names].map(([who, name]) => ({
      who,
      name,
      isAway: this.#room.reportsOf(who).length === 0,
      hasHandedIn: handedIn.has(who),
    }));
    return entries.toSorted((a, b) => compareNames(a.name, b.name));
  }

  /** Makes one person of two entries, in the room and in the open collection. Returns false if those aren't two entries. */
  merge(who: string, other: string): boolean {
    const entries = this.listEntries();
    const [kept, merged] = [who, other].map((id) => entries.find((each) => each.who === id));
    if (kept === undefined || merged === undefined || kept === merged) return false;
    this.#room.merge(kept, other);
    this.attempts?.followMerges();
    return true;
  }

  /** A folder that doesn't exist yet, named after the time, such as `2026-05-07T14-30-00`. */
  #newFolder(ms = this.#day.now()): string {
    const name = new Date(ms).toISOString().slice(0, 19).replaceAll(':', '-');
    const folder = join(this.#parent, name);
    return existsSync(folder) ? this.#newFolder(ms + 1000) : folder;
  }
}
