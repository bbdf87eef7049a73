import { CodeFile } from '../attempt/move-code.ts';
import type { Declaration } from '../attempt/outline.ts';
import { NAME } from '../attempt/scanner.ts';

/** The code, with those of the donor's imports that it uses and lacks, because it has received some of the donor's code. */
export function withImportsOf(donor: CodeFile, code: string): string {
  const file = new CodeFile(code);
  const words = new Set(file.declarations.flatMap(({ tokens }) => tokens.map(({ text }) => text)));
  const known = new Set([
    ...file.declarations.map(({ name }) => name),
    ...importsIn(file).flatMap((each) => bindingsOf(each).map(({ name }) => name)),
  ]);
  let result = code;
  for (const each of importsIn(donor)) {
    const missing = bindingsOf(each).filter(({ name }) => words.has(name) && !known.has(name));
    if (missing.length === 0) continue;
    const same = importsIn(new CodeFile(result)).find(
      (it) => importedFrom(it) === importedFrom(each),
    );
    const brace = same?.tokens.findIndex(({ text }) => text === '}') ?? -1;
    const last = same?.tokens[1]?.text === '{' ? same.tokens[brace - 1] : undefined;
    const end = last && last.start + last.text.length;
    result =
      end === undefined
        ? `${donor.lines.slice(each.firstLine - 1, each.lastLine).join('\n')}\n${result}`
        : [result.slice(0, end), ...missing.map(({ text }) => text)].join(', ') + result.slice(end);
  }
  return result;
}

export function importsIn({ declarations }: CodeFile): readonly Declaration[] {
  return declarations.filter(({ name }) => name === 'import');
}

/** The names that an import brings in, each with its text between the braces, such as `type ProcessId`. */
export function bindingsOf({ tokens }: Declaration): readonly { name: string; text: string }[] {
  const texts = tokens.slice(1, -2).map(({ text }) => text);
  return texts.flatMap((name, at) => {
    if (!NAME.test(name) || name === 'type' || name === 'as' || texts[at + 1] === 'as') return [];
    const own = texts.slice(texts[at - 1] === 'as' ? at - 2 : at, at + 1);
    const isType = texts[0] === 'type' || texts[at - own.length] === 'type';
    return { name, text: `${isType ? 'type ' : ''}${own.join(' ')}` };
  });
}

export function importedFrom({ tokens }: Declaration): string | undefined {
  return tokens.at(-1)?.text;
}
