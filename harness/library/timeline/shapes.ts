import { addTo } from './exchanges.ts';

/** A text without its numbers and ids. */
export function outlineOf(text: string): string {
  return text.replaceAll(WORD, (word) => (NUMBERED.test(word) ? '*' : word));
}

/**
 * Each text without the words that keep changing among texts like it: counters, times, cursors and fresh ids. A number
 * that has few values or a usual one stays, so `UPDATE 1` stands out among many `UPDATE 0`. So do the words of
 * `clues`, such as the id of the one job among many that ran twice.
 */
export function shapesOf(texts: readonly string[], clues: string): readonly string[] {
  const telling = new Set<string | undefined>(clues.replaceAll(OUR_NUMBERS, '').match(WORD));
  const parsed = texts.map((whole) => {
    const text = whole.replaceAll(OUR_NUMBERS, '');
    const words: string[] = text.match(WORD) ?? [];
    // The first words say who does what.
    return { words, frame: outlineOf(words.slice(0, 3).join()) + text.replaceAll(WORD, '*') };
  });
  const alike = new Map<string, string[][]>();
  for (const { frame, words } of parsed) addTo(alike, frame, words);
  for (const group of alike.values()) {
    for (const place of group[0]?.keys() ?? []) {
      if (keepsChanging(group.map((words) => words[place] as string)))
        for (const words of group) if (!telling.has(words[place])) words[place] = '*';
    }
  }
  return parsed.map(({ frame, words }) => frame + words.join());
}

function keepsChanging(words: readonly string[]): boolean {
  const counts = [...countsOf(words)];
  const numbered = counts.filter(([word]) => NUMBERED.test(word));
  return numbered.length > FEW_VALUES && counts.every(([, n]) => n <= words.length / 2);
}

export function countsOf(texts: readonly string[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const text of texts) counts.set(text, (counts.get(text) ?? 0) + 1);
  return counts;
}

/** Request ids and times that we add, which say nothing of the code under test. */
const OUR_NUMBERS = /#\d+|sent \d+|After [\d,]+ ms/g;
const WORD = /[\w-]+(?:[.:]\d\w*)*…?/g;
/** A shortened UUID ends in `…`, and may have no digit left. */
const NUMBERED = /[\d…]/;
/** A shrunk run seldom has more orders, accounts or amounts. */
const FEW_VALUES = 5;
