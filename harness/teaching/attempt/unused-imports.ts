// Editors add imports by themselves, such as `import { log } from 'console'`. TypeScript drops an import that nothing
// uses, and so do we: refusing it would cost an attempt all its points for a line that has no effect.
import { isLabel, listDeclaredNames, visitInScope } from './scopes.ts';
import { childrenOf, type Node } from './syntax.ts';

/** The import declarations that bind names, none of which the code uses. */
export function findUnusedImports(program: Node): readonly Node[] {
  const usedNames = findUsedNames(program);
  return childrenOf(program).filter((statement) => {
    const names = statement.type === 'ImportDeclaration' ? listDeclaredNames(statement) : [];
    return names.length > 0 && !names.some((name) => usedNames.has(name));
  });
}

/** The names of a file's top level that occur outside its imports. */
export function findUsedNames(program: Node): ReadonlySet<unknown> {
  const usedNames = new Set<unknown>();
  visitInScope(program, (node, lookUp, parent) => {
    if (node.type !== 'Identifier' || !parent || parent.type.startsWith('Import')) return;
    const isVariable = parent.local === node || !isLabel(node, parent);
    if (isVariable && lookUp(node.name) === program) usedNames.add(node.name);
  });
  return usedNames;
}

/** Replaces statements with a semicolon and spaces, so that every other character keeps its line and column. */
export function blankStatements(code: string, statements: readonly Node[]): string {
  return statements.reduce((text, { start, end }) => {
    const blanks = text.slice(start + 1, end).replaceAll(/./g, ' ');
    return `${text.slice(0, start)};${blanks}${text.slice(end)}`;
  }, code);
}
