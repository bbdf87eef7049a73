// A schedule writes its values as the letters x, y and z. Tests play it with several sets of real values behind those
// letters, to catch code that mishandles falsy values, or that joins values with a separator.
import { show } from '../../engine/simulator/show.ts';

/** The values behind the letters of a schedule. */
export type Values = Readonly<Record<string, string | number | boolean | null>>;

/** Every ASCII punctuation character and a space, so any separator that people choose is in it. */
export const PUNCTUATION = '!"#$%&\'()*+,-./:;<=>?@[\\]^_`{|}~ 🦉';

/**
 * The sets of values for x, y and z. They include 0, '', false, null and a text full of separators, which code has to
 * treat like any other value. How the values compare with each other means nothing.
 */
export const VALUES: readonly Values[] = [
  { x: 'x', y: 'y', z: 'z' },
  { x: 'y', y: 0, z: PUNCTUATION },
  { x: 0, y: '', z: 'y' },
  { x: '', y: 'x', z: false },
  { x: false, y: null, z: 0 },
  { x: null, y: false, z: 'x' },
];

/** `reports x` becomes `reports 'x'`, or whatever x stands for. */
export function inValues(words: string, values: Values): string {
  return words.replace(/\w+$/, (word) => (Object.hasOwn(values, word) ? show(values[word]) : word));
}

/** One of `VALUES` for a schedule that has names for x, y and z. Each name stands for the same value as its letter. */
export function withValueNames(values: Values, names: readonly string[] = []): Values {
  const letters = Object.keys(values);
  const rename = <T>(word: T) => names[letters.indexOf(String(word))] ?? word;
  return Object.fromEntries(
    Object.entries(values).flatMap(([letter, value]) => [
      [letter, rename(value)],
      [rename(letter), rename(value)],
    ]),
  );
}

/** Plain values for counterexamples. Unlike a letter or a number, none can be taken for a key, a process or a version. */
export const DISHES: readonly string[] = ['pizza', 'sushi', 'tacos', 'curry'];

/**
 * For `listOf`: replaces an odd value in this field with the first of the `plain` ones that the list doesn't use.
 * Equal values stay equal, and different ones stay different.
 */
export function plainValuesIn<Item extends object>(
  field: keyof Item,
  plain: readonly unknown[] = DISHES,
) {
  return (items: readonly Item[]): readonly (readonly Item[])[] => {
    const used = new Set<unknown>(items.map((item) => item[field]));
    const unused = plain.find((value) => !used.has(value));
    if (unused === undefined) return [];
    return [...used]
      .filter((value) => value !== undefined && !plain.includes(value))
      .map((odd) =>
        items.map((item) => (item[field] === odd ? { ...item, [field]: unused } : item)),
      );
  };
}
