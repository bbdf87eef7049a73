// The visitor's present code for each exercise. All changes to it go through this file, which has one rule: before
// anything but ordinary editing overwrites their code, that code is saved as a version. If it can't be, nothing is
// overwritten.
import { digestText } from '../../../../engine/text/digest.ts';
import { kataStore, type PrefixedStorage } from '../../../../web/storage.ts';
import type { PageExercise } from '../exercise.ts';
import { keepScore, type Score, scoreOf } from '../site/points.ts';
import { replacesMostWork } from './large-edit.ts';
import {
  type CodeVersion,
  openVersionDatabase,
  ORIGINS,
  type VersionDatabase,
  VersionHistory,
} from './versions.ts';

export type DraftExercise = Pick<PageExercise, 'id' | 'stub' | 'blank'>;

/** The stub and the blank class have none of the visitor's work in them. */
export function isOwnWork({ stub, blank }: DraftExercise, text: string): boolean {
  return text !== stub && text !== blank;
}

/** One text has taken the place of another as the visitor's code. */
export interface DraftReplacement {
  readonly before: string;
  readonly text: string;
}

export class Drafts {
  readonly store: PrefixedStorage;
  readonly versions: VersionHistory;
  /** For each exercise, the saved text that this tab's typing continues. Any other saved text is from another tab. */
  readonly #bases = new Map<string, string>();
  /** For each exercise, what this tab has replaced last, until the editor asks for it. */
  readonly #replacements = new Map<string, DraftReplacement>();
  /** The exercises whose code has been replaced since their last score. That code may be a version without points. */
  readonly #unscored = new Set<string>();
  #waitingEdits = 0;

  constructor(store: PrefixedStorage, database: VersionDatabase = openVersionDatabase()) {
    this.store = store;
    this.versions = new VersionHistory(store, database);
  }

  /** Whether typed code is only unsaved because it waits for a version to be written. */
  get isWaiting(): boolean {
    return this.#waitingEdits > 0;
  }

  textOf({ id, stub }: DraftExercise): string {
    return this.store.get(id) ?? stub;
  }

  /** An exercise's versions, without the stub that "Start over" may have saved in a tab of an earlier release. */
  async listVersions(exercise: DraftExercise): Promise<readonly CodeVersion[] | undefined> {
    const versions = await this.versions.list(exercise.id);
    return versions?.filter(({ text }) => isOwnWork(exercise, text));
  }

  /**
   * Saves what the visitor has typed. `before` is what their editor showed before that. This doesn't wait for anything,
   * unless the saved code has to become a version first: because the edit replaces most of it, or because it's from
   * another tab, and this one hasn't seen it.
   *
   * @returns whether it has kept another tab's code
   */
  async type(exercise: DraftExercise, text: string, before: string): Promise<boolean> {
    const { id } = exercise;
    if (!this.store.isUnsaved(id)) this.#bases.set(id, before);
    const pointsBefore = scoreOf(id, this.store)?.points;
    this.store.hold(id, text);
    let kept: string | undefined;
    let hasKeptOtherTab = false;
    // A later key may have saved everything while this one waited.
    while (this.store.isUnsaved(id)) {
      const [saved, typed] = [this.store.getSaved(id) ?? exercise.stub, this.textOf(exercise)];
      const isFromOtherTab = saved !== this.#bases.get(id) && isOwnWork(exercise, saved);
      if (saved === kept || !(isFromOtherTab || replacesMostWork(exercise, saved, typed))) {
        this.store.set(id, typed);
        break;
      }
      const origin = isFromOtherTab ? ORIGINS.otherTab : ORIGINS.largeEdit;
      const points = saved === before ? pointsBefore : undefined;
      this.#waitingEdits++;
      const isKept = await this.#keep(exercise, saved, origin, points);
      this.#waitingEdits--;
      if (!isKept) break;
      this.#bases.set(id, saved);
      kept = saved;
      hasKeptOtherTab ||= isFromOtherTab;
    }
    return hasKeptOtherTab;
  }

  /** Makes other code the visitor's. Resolves to false, and leaves their code as it is, if the storage is full or off. */
  async replace(exercise: DraftExercise, text: string, origin: string): Promise<boolean> {
    const { id, stub } = exercise;
    const kept = new Set([text]);
    // The visitor may type, here or in another tab, while a version is being saved.
    for (;;) {
      const texts = [this.store.getSaved(id) ?? stub, this.textOf(exercise)];
      const atRisk = texts.find((each) => isOwnWork(exercise, each) && !kept.has(each));
      if (atRisk === undefined) break;
      if (!(await this.#keep(exercise, atRisk, origin))) return false;
      kept.add(atRisk);
    }
    const before = this.textOf(exercise);
    if (!this.store.trySave(id, text) && text !== before) {
      if (isOwnWork(exercise, before)) return false;
      // There's nothing to lose here, so somebody whose browser saves nothing can still open their download.
      this.store.hold(id, text);
    }
    this.#replacements.set(id, { before, text });
    this.#unscored.add(id);
    return true;
  }

  /** What this tab has replaced since the last call. Any other change to the stored code, except typing, is another tab's. */
  takeReplacement({ id }: DraftExercise): DraftReplacement | undefined {
    const replacement = this.#replacements.get(id);
    this.#replacements.delete(id);
    return replacement;
  }

  /**
   * Stores what the tests say about a text, also in the version that it came from. The first green one becomes a
   * version, so that a tick can be restored.
   */
  async recordScore(exercise: DraftExercise, text: string, score: Score): Promise<void> {
    const { id } = exercise;
    keepScore(id, { ...score, digest: digestText(text) }, this.store);
    // Each key leads to a score, and reading the versions every time would slow the typing.
    if (!this.#unscored.delete(id) && !score.isGreen) return;
    const versions = await this.versions.list(id);
    const same = versions?.find((version) => version.text === text);
    const isFirstGreen = score.isGreen && versions?.every(({ points }) => points !== score.points);
    if (isFirstGreen || (same && same.points !== score.points))
      await this.#keep(exercise, text, ORIGINS.green, score.points);
  }

  #keep(
    exercise: DraftExercise,
    text: string,
    origin: string,
    points = text === this.textOf(exercise) ? scoreOf(exercise.id, this.store)?.points : undefined,
  ): Promise<boolean> {
    return this.versions.add(exercise.id, [{ text, origin, time: Date.now(), points }]);
  }
}

/** The drafts of the course on this page. */
export const drafts = new Drafts(kataStore);
