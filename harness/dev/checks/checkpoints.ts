// Reads the checkpoints of a lesson: sentences such as "Now `repair` is green", which promise a verdict after a step.
// Tests can then check each promise. A sentence that sounds like one but can't be parsed is an error, so that no
// promise goes unchecked.

/** What a lesson says of some guarantees, once the steps up to `step` are written. */
export interface Checkpoint {
  readonly step: number;
  readonly green: readonly string[];
  readonly red: readonly string[];
}

/**
 * The checkpoints up to the end of a lesson's task, outside its folds. Each belongs to the last step above it.
 *
 * @param ids the exercise's guarantees
 * @param code the solution. An id that's also a word of this code may mean a function or a message
 * @throws Error if a sentence may promise a verdict, and isn't understood
 */
export function checkpointsIn(
  lesson: string,
  ids: readonly string[],
  code: string,
): readonly Checkpoint[] {
  const wordsOfCode = new Set(code.match(/[\w-]+/g));
  const mayPromise = (text: string) => {
    const named = namesIn(text).filter((name) => ids.includes(name));
    return (
      ANY_COLOUR.test(text) || named.some((id) => !wordsOfCode.has(id) || ANY_VERDICT.test(text))
    );
  };
  let step = 0;
  return sentencesIn(lesson).flatMap((sentence) => {
    step = Number([...sentence.matchAll(STEP)].at(-1)?.[1] ?? step);
    const text = NO_PROMISES.reduce((rest, phrase) => rest.replace(phrase, ''), sentence);
    if (mayPromise(text.replaceAll(CLAIM, '')))
      throw new Error(`This sentence may promise a verdict: "${sentence}"\n${ADVICE}`);
    const checkpoint = { step, green: [] as string[], red: [] as string[] };
    for (const [, allBut, list = '', colour] of text.matchAll(CLAIM)) {
      const named = namesIn(list);
      const unknown = named.find((id) => !ids.includes(id));
      if (unknown !== undefined) throw new Error(`There's no guarantee ${unknown}: "${sentence}"`);
      const meant = allBut ? ids.filter((id) => !named.includes(id)) : named;
      checkpoint[colour === 'green' ? 'green' : 'red'].push(...meant);
    }
    return checkpoint.green.length + checkpoint.red.length > 0 ? [checkpoint] : [];
  });
}

function sentencesIn(lesson: string): readonly string[] {
  return lesson
    .replace(/^## (Why it works|What is checked)[^]*/m, '')
    .replaceAll(/<details>[^]*?<\/details>|```[^]*?```|<!--[^]*?-->|^#.*/gm, '')
    .split(/\n\s*\n|(?<=[.?!])(?<!^\d+\.|\| \d+\.)\s+/m)
    .map((sentence) => sentence.replaceAll(/\s+/g, ' ').trim());
}

function namesIn(text: string): readonly string[] {
  return [...text.matchAll(/`([^`]+)`/g)].map(([, name = '']) => name);
}

const STEP = /(\d+)\. \*\*`/g;
const CLAIM =
  /(all but )?(?<!only )((?:`[^`]+`(?:, | and ))*`[^`]+`) (?:(?:is|are|should be|turns?) (green|red)|finds? a bug)/g;
/** The word "red" alone may be a server's name. */
const ANY_COLOUR = /\bgreen\b|\b(is|are|be|turns?|stays?|go|goes) red\b/i;
const ANY_VERDICT = /\b(red|pass(es)?|holds?|fails?|works?|succeeds?|tests?|guarantees?)\b|[✓✗]/i;

/** Phrases with a colour or a guarantee that promise no verdict after a step. */
const NO_PROMISES = [
  // The entries of exercise 10 have colours as values.
  /\w=green/g,
  /^All green\?|^When all is green|once everything is green|even if it's green/,
  /^(When|If) `[\w-]+` is red,/,
  /`[\w-]+` (demands|uses) |(look at|From|while) `[\w-]+`(?! is| are)/g,
  // These are about a Raft that was carried into project 22, and not about a step of its solution.
  /^(Level \d+ is|`npm test 22 \d+` and `npm test 22 \d+` are) then green/,
  // A project lists its levels.
  /^- \*\*`[\w-]+`\*\*:|\| \d+ `[\w-]+`/g,
];

const ADVICE =
  'Word it like "Now `a` and `b` are green, but `c` is red". If it promises nothing, add it to NO_PROMISES in harness/dev/checks/checkpoints.ts.';
