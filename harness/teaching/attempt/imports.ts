// Decides what an attempt may import: `#harness`, fast-check, and the attendee's own files beside it. What a module of
// Node does, such as a clock, couldn't be replayed. For everything else, there's a sentence that says what to do.
import { identifierIn } from './module-to-function.ts';
import { importedName } from './own-files.ts';
import { type AttemptFile, importedFile } from './split-attempt.ts';
import type { Node } from './syntax.ts';

/**
 * Why a node's import is refused, as the rest of a sentence that begins with the file's name. It looks at all forms of
 * the statement `import`, and at `export … from`.
 */
export function importTrouble(node: Node, file: AttemptFile): string | undefined {
  const source = (node.source as Node | null | undefined)?.value;
  if (typeof source !== 'string' || node.type === 'ImportExpression') return undefined;
  const names = ((node.specifiers ?? []) as readonly Node[]).flatMap(exportedName);
  if (source.startsWith('.')) return fileTrouble(source, names, file);
  if (source === 'fast-check' && node.type === 'ImportDeclaration')
    return names.includes('default') ? NO_DEFAULT_EXPORT : undefined;
  if (source !== '#harness') return `imports '${source}'. ${ONLY_HARNESS}`;
  const missing = names.find((name) => !OFFERED.includes(name));
  if (missing === undefined) return undefined;
  return `imports '${missing}' from '#harness', which offers your file only ${OFFERED.join(', ')}`;
}

/**
 * Finds an import from another exercise of a name that the file declares, too. The parser would only call that name a
 * duplicate, and the attendee would delete the wrong one.
 */
export function findNeedlessImport(
  file: AttemptFile,
  name: string,
): { readonly trouble: string; readonly offset: number } | undefined {
  const pattern = String.raw`import\s*\{[^}]*\b${RegExp.escape(name)}\b[^}]*\}\s*from\s*['"]([^'"]+)`;
  const found = new RegExp(pattern).exec(file.code);
  if (found === null || !OTHER_EXERCISE.test(found[1]!)) return undefined;
  return { trouble: fileTrouble(found[1]!, [name], file)!, offset: found.index };
}

/** The first of an attempt's files that declares a name at its top level, and the offset of that declaration. */
export function findTopLevel(
  files: readonly AttemptFile[],
  name: string,
): { readonly file: AttemptFile; readonly offset: number } | undefined {
  const pattern = String.raw`^(?:\w+ )*(?:class|function|const|let) ${RegExp.escape(name)}\b`;
  return files
    .map((file) => ({ file, offset: file.code.search(new RegExp(pattern, 'm')) }))
    .find(({ offset }) => offset >= 0);
}

function fileTrouble(
  source: string,
  names: readonly string[],
  file: AttemptFile,
): string | undefined {
  if (importedFile(file, source)) return undefined;
  const [main] = file.all;
  const name = importedName(source);
  if (name !== undefined)
    return `imports '${source}', but ${name} isn't there. It has to lie beside ${main.name}, in the exercise's folder`;
  if (!OTHER_EXERCISE.test(source))
    return `imports '${source}'. An answer can only import your own .ts files that lie right beside ${main.name} and aren't tests, such as './tally.ts'`;
  const advice = names.map((each) => adviseOn(each, file)).join('. ') || 'Copy what you need';
  return `imports '${source}', but each answer has to work without the other exercises. ${advice}`;
}

/** What to do instead of importing a name from another exercise. Stubs have the earlier functions that they need. */
function adviseOn(name: string, importer: AttemptFile): string {
  const found = findTopLevel([importer, ...importer.all], name);
  if (found === undefined) return `Copy ${name} into this file, or into one beside it`;
  const { file, offset } = found;
  const line = file.code.slice(0, offset).split('\n').length;
  const step = file === importer ? 'delete the import' : `import it from './${file.name}'`;
  return `${name} is in ${file.name} already, at line ${line}, so ${step}`;
}

/** The exported name that a specifier asks for. `import *` asks for none. */
function exportedName({ type, imported, local }: Node): readonly string[] {
  if (type === 'ImportNamespaceSpecifier') return [];
  return [identifierIn(type === 'ExportSpecifier' ? local : imported)];
}

/** The exports of `author.ts`. Types are among them, because an import may leave out the word `type`. */
export const OFFERED = [
  'Process',
  'ProcessId',
  'Disk',
  'FlushFailed',
  'show',
  'todo',
  'Operation',
  'linearizable',
  'register',
  'FaultName',
  'System',
];
const OTHER_EXERCISE = /^(?:\.\.\/)+(?:exercises\/)?\d\d-[^/]+\/[^/]+$/;
const NO_DEFAULT_EXPORT =
  "imports fast-check's default export, which version 5 no longer has. Write import * as fc from 'fast-check'";
const ONLY_HARNESS =
  "Your file can only import '#harness', 'fast-check' and your own files, because the tests have to see and replay everything it does";
