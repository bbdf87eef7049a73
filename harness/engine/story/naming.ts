// Finds the processes that a sentence names, for stories, tours and the cluster's picture.
import type { ProcessId } from '../simulator/process.ts';

/** Those of `processes` whose ids are whole words of the sentence. "s1's log" names `s1`, but "s10" and "1.s1" don't. */
export function processesIn(
  sentence: string,
  processes: readonly ProcessId[],
): readonly ProcessId[] {
  const text = ` ${wordsOf(sentence).join(' ')} `;
  return processes.filter((id) => text.includes(` ${wordsOf(id).join(' ')} `));
}

/** The words of a text, without punctuation. A dot or a hyphen inside a word belongs to it, as in the ballot `1.p1`. */
export function wordsOf(text: string): readonly string[] {
  return text.match(/[\p{L}\d]+(?:[.-][\p{L}\d]+)*/gu) ?? [];
}
