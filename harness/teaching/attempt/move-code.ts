// The tools for moving declarations from one file to another, which `npm run diff` and carrying share. They work on the
// tokens of outline.ts, so they never take a comment, a string or a message's field for the name that they look for.
import { blankTokens } from './odd-characters.ts';
import { type CodeToken, type Declaration, outlineOf, ownerOf } from './outline.ts';

/** A question about a token. It also gets the token's index among all tokens of its declaration. */
type AboutToken<Answer> = (token: CodeToken, at: number, tokens: readonly CodeToken[]) => Answer;

/** The code with another text for each token for which `replace` has one. Every line keeps its number. */
export function replaceTokens(code: string, replace: AboutToken<string | undefined>): string {
  let [result, done] = ['', 0];
  for (const { tokens } of outlineOf(code).declarations) {
    const texts = tokens.map(replace);
    for (const [at, { text, start }] of tokens.entries()) {
      if (start < done) continue;
      // `{ votes }` has to be spelled out if its key or its variable gets another name.
      const isShorthand = tokens[at + 2]?.start === start;
      const [first, variable] = [texts[at], isShorthand ? texts[at + 2] : undefined];
      if (first === undefined && variable === undefined) continue;
      result += code.slice(done, start) + (first ?? text);
      if (isShorthand) result += `: ${variable ?? text}`;
      done = start + text.length;
    }
  }
  return result + code.slice(done);
}

/** Whether the tokens right before the one at this index have these texts. */
export function isAfter(
  texts: readonly string[],
  at: number,
  tokens: readonly CodeToken[],
): boolean {
  return texts.every((text, i) => tokens[at - texts.length + i]?.text === text);
}

/** Some declarations, and all that they use, directly or indirectly. `find` says which declarations a token uses. */
export function withAllUsed(
  declarations: readonly Declaration[],
  find: AboutToken<readonly Declaration[]>,
): readonly Declaration[] {
  const found = new Set(declarations);
  // Iterating over a set also visits what's added meanwhile.
  for (const { tokens } of found) for (const used of tokens.flatMap(find)) found.add(used);
  return [...found];
}

/** Whether a statement only connects an attempt's files: it imports one of them, or it's a list of exports. */
export function isLink({ name, tokens }: Declaration): boolean {
  if (name === 'import') return tokens.at(-1)?.text.startsWith("'.") ?? false;
  const words = tokens.slice(0, 3).map(({ text }) => text);
  return /^export (?:type )?[{*]/.test(words.join(' '));
}

/** A file in which each declaration has the lines that belong to it. */
export class CodeFile {
  readonly lines: readonly string[];
  readonly declarations: readonly Declaration[];
  readonly #hasCode: readonly boolean[];

  constructor(code: string) {
    this.lines = code.split('\n');
    this.declarations = outlineOf(code).declarations;
    this.#hasCode = blankTokens(code, ['comment'])
      .split('\n')
      .map((line) => line.trim() !== '');
  }

  membersOf(className: string): readonly Declaration[] {
    return this.declarations.filter((each) => ownerOf(each) === className);
  }

  named(name: string): Declaration | undefined {
    return this.declarations.find((each) => each.name === name);
  }

  /**
   * The indexes of a declaration's lines, with the comments and empty lines above it. A class comes whole. The heading
   * of a section belongs to no declaration.
   */
  linesOf(declaration: Declaration): readonly number[] {
    const { firstLine, lastLine } = declaration;
    const next = this.declarations.find((it) => it.firstLine > lastLine && !ownerOf(it));
    const limit = next === undefined ? this.lines.length : next.firstLine - 1;
    const end = ownerOf(declaration) ? lastLine : this.#hasCode.lastIndexOf(true, limit - 1) + 1;
    let first = firstLine - 1;
    while (first > 0 && !this.#hasCode[first - 1] && !isHeading(this.lines[first - 1])) first--;
    return Array.from({ length: end - first }, (_, i) => first + i);
  }

  /** The text of some declarations, in the file's order, and without empty lines at its ends. */
  textOf(declarations: readonly Declaration[]): string {
    const wanted = new Set(declarations.flatMap((each) => this.linesOf(each)));
    const text = this.lines.filter((_, at) => wanted.has(at)).join('\n');
    return text.replace(/^\s*\n/, '');
  }

  /** The file's text without some declarations. */
  without(declarations: readonly Declaration[]): string {
    const unwanted = new Set(declarations.flatMap((each) => this.linesOf(each)));
    return this.lines.filter((_, at) => !unwanted.has(at)).join('\n');
  }
}

/** Whether a line is the heading of a section, as our stubs write it. */
export function isHeading(line: string | undefined): boolean {
  return line?.trimStart().startsWith('// ── ') ?? false;
}

export function formatHeading(title: string): string {
  return `// ── ${title} `.padEnd(100, '─');
}
