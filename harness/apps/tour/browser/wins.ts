// Stores the visitor's wins in "Break it" in the browser. For each exercise, it maps the slug of every rule that was
// broken to the path of its first win, which has the moves (game-path.ts).
import * as v from 'valibot';
import { kataStore } from '../../../web/storage.ts';

/** The slugs of an exercise's broken rules. */
export function brokenRules(exerciseId: string): readonly string[] {
  return Object.keys(winsIn(exerciseId));
}

export function isStoredWin(exerciseId: string, path: string): boolean {
  return Object.values(winsIn(exerciseId)).includes(path);
}

export function keepWin(exerciseId: string, rule: string, path: string): void {
  kataStore.setJson(`${exerciseId}:wins`, { [rule]: path, ...winsIn(exerciseId) });
}

function winsIn(exerciseId: string): object {
  return kataStore.getJson(`${exerciseId}:wins`, v.record(v.string(), v.unknown())) ?? {};
}
