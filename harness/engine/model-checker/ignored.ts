import type { Inboxes } from './inboxes.ts';
import type { Transitions } from './transitions.ts';

/** A message was dropped too early. The search has to start again, and will keep it. */
export class DroppedTooEarly extends Error {}

/**
 * A state-space reduction: drops messages that a process will ignore for good, such as the third vote when two were
 * enough. States that only differ in such messages become one. The shortest runs stay the same: a step that changes
 * nothing is in none of them.
 *
 * Nobody knows beforehand what a process will ignore for good. So we drop each message that it ignores
 * now, and try it in every local state that comes later. If it does something there, the search starts
 * again and keeps it.
 */
export class Ignored {
  readonly #transitions: Transitions;
  readonly #inboxes: Inboxes;
  /** The messages that turned out to matter after all, and are never dropped again. */
  readonly #kept = new Set<number>();
  /** For each local state: the messages that were dropped there or earlier. */
  #dropped: Set<number>[] = [];
  /** For each local state: the local states one step later. */
  readonly #later: Set<number>[] = [];

  constructor(transitions: Transitions, inboxes: Inboxes) {
    this.#transitions = transitions;
    this.#inboxes = inboxes;
  }

  /** Prepares for another search, which will know what the last one found out. */
  beginAgain(): void {
    this.#dropped = [];
  }

  /** Removes the ignored messages from an inbox. @throws DroppedTooEarly */
  dropFrom(inbox: number, local: number): number {
    let left = inbox;
    for (let nth = 0; nth < this.#inboxes.size(left);) {
      if (this.drops(this.#inboxes.letter(left, nth), local))
        left = this.#inboxes.remove(left, nth);
      else nth++;
    }
    return left;
  }

  /** Whether a message can be dropped in this local state. If so, that's recorded. @throws DroppedTooEarly */
  drops(envelope: number, local: number): boolean {
    if (this.#kept.has(envelope) || !this.#transitions.isIgnored(local, envelope)) return false;
    if (this.#dropped[local]?.has(envelope) !== true) this.#drop(envelope, local);
    return true;
  }

  /** Takes note that one step leads from a local state to another. @throws DroppedTooEarly */
  follow(local: number, target: number): void {
    const later = (this.#later[local] ??= new Set());
    if (later.has(target)) return;
    later.add(target);
    for (const envelope of this.#dropped[local] ?? []) this.#drop(envelope, target);
  }

  /**
   * Marks a message as dropped in the local state `first` and all later ones, and checks that each of them ignores it.
   */
  #drop(envelope: number, first: number): void {
    const locals = [first];
    for (const local of locals) {
      const dropped = (this.#dropped[local] ??= new Set());
      if (dropped.has(envelope)) continue;
      dropped.add(envelope);
      if (!this.#transitions.isIgnored(local, envelope)) {
        this.#kept.add(envelope);
        throw new DroppedTooEarly();
      }
      locals.push(...(this.#later[local] ?? []));
    }
  }
}
