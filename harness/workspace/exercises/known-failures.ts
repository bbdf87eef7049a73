import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Exercise } from './catalog.ts';

/**
 * The sentence that the screen shows for each known mistake, by the mistake's title: `told.json` next to the
 * solution. A check keeps it true, so every change of a sentence shows up in its diff.
 */
export function knownFailures(exercise: Exercise): Readonly<Record<string, string>> {
  const path = knownFailuresFile(exercise);
  return existsSync(path) ? (JSON.parse(readFileSync(path, 'utf8')) as Record<string, string>) : {};
}

export function knownFailuresFile({ solution }: Pick<Exercise, 'solution'>): string {
  return join(dirname(solution), 'told.json');
}

/** Whether two sentences say the same. Numbers don't count, nor the plural after one. */
export function isAlike(one: string, other: string): boolean {
  const bare = (text: string) =>
    text.replaceAll(/\d+/g, '#').replaceAll(/(# \w+?)(y|ies|s)\b/g, '$1');
  return bare(one) === bare(other);
}
