// Makes one module of an attempt's files, for the tools that move declarations: carrying, and the trials of
// `npm run diff`. In one module, moved code finds every name that it needs. Like the outline, this goes by heuristics,
// so whoever relies on the result judges it first.
import { withoutBlankHeader } from '../attempt/blank-header.ts';
import { CodeFile, formatHeading, isLink, replaceTokens } from '../attempt/move-code.ts';
import { type Declaration, FILE, ownerOf } from '../attempt/outline.ts';
import { importedName, splitFiles } from '../attempt/own-files.ts';
import { bindingsOf, importsIn, importedFrom } from './imports.ts';

interface NamedFile {
  /** Empty for the exercise's own file. */
  readonly name: string;
  readonly file: CodeFile;
}

/** Why an attempt's files can't become one, as a clause. Undefined if they can. */
export function obstacleToOneFile(text: string): string | undefined {
  const files = filesOf(text);
  if (files.length === 1) return undefined;
  const exporters = new Map<string, string>();
  for (const { name, file } of files) {
    const where = name || "the exercise's file";
    const odd = file.declarations.find(changesName);
    if (odd) return `line ${odd.firstLine} of ${where} uses \`as\` or a default export`;
    for (const each of exportsOf(file)) {
      const first = exporters.getOrInsert(each, where);
      if (first !== where) return `both ${first} and ${where} export something called ${each}`;
    }
  }
  return undefined;
}

/** The files' code, in the order in which it runs, below their imports of packages. A single file stays as it is. */
export function inOneFile(text: string): string {
  const files = filesOf(text);
  if (files.length === 1) return text;
  const imports = files.flatMap(({ file }) => importsIn(file).filter((each) => !isLink(each)));
  const taken = new Set([
    ...imports.flatMap(bindingsOf).map(({ name }) => name),
    ...files.flatMap(({ file }) => exportsOf(file)),
  ]);
  const bodies = new Map(
    files.map((each, nth) => {
      const exported = exportsOf(each.file);
      const own = new Set(topLevelOf(each.file).map(({ name }) => name));
      const clashes = own.intersection(taken).difference(new Set(exported));
      for (const name of own) taken.add(name);
      return [each, bodyOf(each.file, clashes, `InFile${nth + 1}`)];
    }),
  );
  const sections = inRunningOrder(files).map(
    (each) =>
      `${formatHeading(`From ${each.name || "the exercise's own file"}`)}\n\n${bodies.get(each)}`,
  );
  return `${[mergeImports(imports), ...sections].join('\n\n')}\n`;
}

function filesOf(text: string): readonly NamedFile[] {
  return splitFiles(text, '').map(({ name, code }) => ({ name, file: new CodeFile(code) }));
}

/** Whether a statement lets another file know something by another name than its own. */
function changesName(declaration: Declaration): boolean {
  const words = wordsOf(declaration);
  if (words[0] === 'export' && words[1] === 'default') return true;
  return isLink(declaration) && words.includes('as');
}

/** The declarations that give a file a name of its own. */
function topLevelOf({ declarations }: CodeFile): readonly Declaration[] {
  return declarations.filter(
    (each) => !ownerOf(each) && !isLink(each) && DECLARES.test(wordsOf(each).slice(0, 5).join(' ')),
  );
}

/** The names that a file declares and exports, with the word `export` or in a list. */
function exportsOf(file: CodeFile): readonly string[] {
  const listed = file.declarations.filter(isLink).flatMap(wordsOf);
  return topLevelOf(file)
    .filter(({ name, tokens }) => tokens[0]?.text === 'export' || listed.includes(name))
    .map(({ name }) => name);
}

/** A file without its imports and lists of exports. Each name in `clashes` gets the suffix. */
function bodyOf(file: CodeFile, clashes: ReadonlySet<string>, suffix: string): string {
  const exported = exportsOf(file);
  const firstWords = topLevelOf(file).flatMap(({ name, tokens: [first] }) =>
    exported.includes(name) && first?.text !== 'export' ? [first?.start] : [],
  );
  const lines = replaceTokens(file.lines.join('\n'), ({ text, scope, start }) => {
    if (firstWords.includes(start)) return `export ${text}`;
    return scope === FILE && clashes.has(text) ? text + suffix : undefined;
  }).split('\n');
  const gone = file.declarations.filter((each) => each.name === 'import' || isLink(each));
  const stays = (_: string, at: number) =>
    !gone.some(({ firstLine, lastLine }) => firstLine <= at + 1 && at < lastLine);
  return withoutBlankHeader(lines.filter(stays).join('\n')).trim();
}

/** Each file comes after those that it imports. A file that only has its types imported comes last. */
function inRunningOrder(files: readonly NamedFile[]): readonly NamedFile[] {
  const begun = new Set<NamedFile>();
  const run = (each: NamedFile): readonly NamedFile[] => {
    if (begun.has(each)) return [];
    begun.add(each);
    const imported = each.file.declarations
      .filter((it) => isLink(it) && !ONLY_TYPES.test(wordsOf(it).join(' ')))
      .map((it) => importedName(importedFrom(it)?.slice(1, -1) ?? ''))
      .flatMap((source) => files.find(({ name }) => name === source) ?? []);
    return [...imported.flatMap(run), each];
  };
  return files.flatMap(run);
}

/** One statement for each package, and one for each `import * as`. */
function mergeImports(imports: readonly Declaration[]): string {
  const statements = [...Map.groupBy(imports, importedFrom)].flatMap(([source, same]) => {
    const texts = [...Map.groupBy(same.flatMap(bindingsOf), ({ name }) => name).values()].map(
      (alike) => (alike.find(({ text }) => !text.startsWith('type ')) ?? alike[0]!).text,
    );
    const named = texts.filter((text) => !text.includes('*'));
    const wholes = texts.filter((text) => text.includes('*'));
    const clauses = named.length > 0 ? [`{ ${named.join(', ')} }`, ...wholes] : wholes;
    return clauses.map((clause) => `import ${clause} from ${source};`);
  });
  return statements.join('\n');
}

function wordsOf({ tokens }: Declaration): readonly string[] {
  return tokens.map(({ text }) => text);
}

const DECLARES =
  /^(?:export |abstract |async )*(?:class|function|const|let|var|type|interface|enum) [^{[]/;
const ONLY_TYPES = /^\w+ (?:type |\{ (?:type \S+ )+\})/;
