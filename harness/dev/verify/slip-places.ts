import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import type { Outcome } from '../../engine/guarantee/judge.ts';
import type { Exercise } from '../../workspace/exercises/catalog.ts';
import { checkFiles } from '../../workspace/exercises/check-files.ts';
import { ROOT } from '../../workspace/system/paths.js';

/** The slips of some outcomes, each once: `exercises/…/runs.ts:19, in repair: A row names …`. */
export function slipsWithPlaces(
  exercise: Exercise,
  outcomes: readonly Outcome[],
): readonly string[] {
  const told = new Map<string, string>();
  for (const { id, slips = [] } of outcomes) {
    for (const { sentence, quotes } of slips) {
      const place = placeOf(exercise, id, quotes);
      if (!told.has(place + sentence))
        told.set(place + sentence, `${place}, in ${id}: ${sentence}`);
    }
  }
  return [...told.values()];
}

/** Searches from the guarantee on, for a line with all quotes, or else with the first. Default: the guarantee's line. */
function placeOf(exercise: Exercise, id: string, quotes: readonly string[]): string {
  const all = checkFiles(exercise).flatMap((file) =>
    readFileSync(file, 'utf8')
      .split('\n')
      .map((text, i) => ({ text, file, number: i + 1 })),
  );
  const declares = (text: string) => text.replace(/^\s*(\w+\()?/, '').startsWith(`'${id}',`);
  const begin = Math.max(
    0,
    all.findIndex(({ text }) => declares(text)),
  );
  const lines = [...all.slice(begin), ...all.slice(0, begin)];
  const find = (some: readonly string[]) =>
    lines.find(({ text }) => some.every((quote) => hasWords(text, quote)));
  const { file, number } = find(quotes) ?? find(quotes.slice(0, 1)) ?? lines[0]!;
  return `${relative(ROOT, file).replaceAll('\\', '/')}:${number}`;
}

/** A misspelt word is often a part of the right one, so only whole words count. */
function hasWords(line: string, quote: string): boolean {
  const parts = line.split(quote);
  return parts.slice(1).some((after, i) => !/\w$/.test(parts[i]!) && !/^\w/.test(after));
}
