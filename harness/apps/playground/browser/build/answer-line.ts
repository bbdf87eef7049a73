// Writes a tapped answer to the warm-up question into the function of step 1, and leaves the rest of the file as it is.
// It works on the words of scanner.ts, because the code may be laid out in any way, and may not even parse.
import { NAME, type Word, wordsIn } from '../../../../teaching/attempt/scanner.ts';

export interface AnsweredCode {
  readonly text: string;
  /** Whether the answer has taken the place of something that the visitor wrote. */
  readonly replacesOwn: boolean;
}

/**
 * The code in which the function `name` returns `answer`. That's one of `answers`, which call the function's parameter
 * `n`. Undefined if the code has no such function.
 */
export function writeAnswer(
  code: string,
  name: string,
  answer: string,
  answers: readonly string[],
): AnsweredCode | undefined {
  const words = wordsIn(code);
  const { parameter = 'n', opening, body = [] } = findFunction(words, name) ?? {};
  const adapt = (given: string) => given.replaceAll(/\bn\b/g, () => parameter);
  const put = (from: number, to: number, insert: string, replacesOwn = false) => ({
    text: code.slice(0, from) + insert + code.slice(to),
    replacesOwn,
  });
  const replace = (value: readonly Word[], replacesOwn = false) =>
    put(value[0]!.start, endOf(value.at(-1)!), adapt(answer), replacesOwn);
  const isGiven = (value: readonly Word[]) =>
    answers.some((given) => join(wordsIn(adapt(given))) === join(value));

  const todo = words.findIndex((_, at) => join(words.slice(at, at + 3)) === "todo ( '1'");
  if (todo >= 0) return replace(takeCall(words.slice(todo)));
  if (opening === undefined) return undefined;

  const returns = [opening, ...body].flatMap((word, at) =>
    word.text === 'return' || (at === 0 && word.text === '=>')
      ? [{ word, value: takeValue(body.slice(at)) }]
      : [],
  );
  const line =
    returns.find(({ value }) => isGiven(value)) ?? (returns.length === 1 ? returns[0] : undefined);
  if (line?.value.length === 0) return put(endOf(line.word), endOf(line.word), ` ${adapt(answer)}`);
  if (line) return replace(line.value, !isGiven(line.value));

  // Changing one of several `return`s might have no effect, so the answer gets a line of its own before them.
  const lineEnd = code.indexOf('\n', opening.start);
  const isOneLine = lineEnd < 0 || body[0]?.line === opening.line;
  const at = isOneLine ? endOf(opening) : lineEnd;
  return put(at, at, `${isOneLine ? ' ' : '\n  '}return ${adapt(answer)};`);
}

/** A function or an arrow function. Its body follows `opening`, which is `{`, or `=>` if it has no braces. */
function findFunction(words: readonly Word[], name: string) {
  const at = words.findIndex(
    ({ text }, i) => text === name && /^(?:function|const|let|var)$/.test(words[i - 1]?.text ?? ''),
  );
  if (at < 0) return undefined;
  const rest = words.slice(at + 1);
  const open = rest.findIndex(
    ({ text }, i) => /^[{;]$/.test(text) || (text === '=>' && rest[i + 1]?.text !== '{'),
  );
  const opening = rest[open];
  if (opening === undefined || opening.text === ';') return undefined;
  const head = rest.slice(0, open).filter(({ text }) => NAME.test(text) && text !== 'function');
  const after = rest.slice(open + 1);
  const body = opening.text === '{' ? takeUntil(after, () => false) : takeValue(after);
  return { parameter: head.find(({ text }) => text !== 'number')?.text, opening, body };
}

/** The words of the call with which these begin. */
function takeCall(words: readonly Word[]): readonly Word[] {
  const value = takeValue(words);
  const close = value.findIndex(({ text, depth }) => text === ')' && depth === words[0]!.depth + 1);
  return close < 0 ? value : value.slice(0, close + 1);
}

/** The words of the expression with which these begin. Without a semicolon, it ends with a line that isn't continued. */
function takeValue(words: readonly Word[]): readonly Word[] {
  return takeUntil(words, ({ text, line, depth }, before) => {
    if (text === ';') return true;
    const isNewLine = before !== undefined && before.line < line && depth === words[0]?.depth;
    return isNewLine && NAME.test(text) && /[\w$)\]}'`]$/.test(before.text);
  });
}

/** The words before the first that `isEnd`, or before the end of their block. If that lacks its `}`, the next export ends it. */
function takeUntil(
  words: readonly Word[],
  isEnd: (word: Word, before: Word | undefined) => boolean,
): readonly Word[] {
  let braces = 0;
  for (const [at, word] of words.entries()) {
    const isOver = braces === 0 && (word.text === '}' || isEnd(word, words[at - 1]));
    if (isOver || word.text === 'export') return words.slice(0, at);
    if (word.text === '{') braces++;
    if (word.text === '}') braces--;
  }
  return words;
}

function endOf({ start, text }: Word): number {
  return start + text.length;
}

function join(words: readonly Word[]): string {
  return words.map(({ text }) => text).join(' ');
}
