import type { SyntaxNode } from '@lezer/common';
import { parser } from '@lezer/javascript';

/**
 * Replaces all types with spaces, so that JavaScript is left and every character keeps its place. Errors then
 * name the line and column in the attendee's file.
 *
 * It works because the project only allows erasable types. `enum`, `namespace` and parameter properties stay
 * as they are, and no parser of JavaScript accepts them.
 */
export function eraseTypes(code: string): string {
  const js = code.split('');
  const erase = (from: number, to: number): void => {
    for (let at = from; at < to; at++) if (!/\s/.test(js[at] as string)) js[at] = ' ';
  };
  /** A semicolon in its place keeps the lines before and after it apart. */
  const eraseStatement = ({ from, to }: SyntaxNode): void => {
    erase(from, to);
    js[from] = ';';
  };
  const visit = (node: SyntaxNode): void => {
    const { name, from, to, parent } = node;
    if (isOnlyForTypes(node)) return eraseStatement(node);
    if (name === 'TypeAnnotation' && parent?.name === 'ArrowFunction') {
      erase(from, to);
      // No line may end before an arrow, so the parenthesis moves to the end of the type.
      const parenthesis = node.prevSibling?.lastChild;
      if (parenthesis?.name !== ')') return;
      js[parenthesis.from] = ' ';
      js[to - 1] = ')';
      return;
    }
    if (PROPERTIES.has(name) && parent?.name === 'ParamList') return;
    if (TYPES.has(name)) return erase(from, to);
    if (name === 'type' && parent?.name === 'ImportGroup') {
      return erase(from, next(node, ',')?.to ?? (parent.lastChild as SyntaxNode).from);
    }
    if (name === 'this' && parent?.name === 'ParamList') {
      return erase(from, next(node, ',')?.to ?? (parent.lastChild as SyntaxNode).from);
    }
    if ((name === 'as' || name === 'satisfies') && parent?.name === 'BinaryExpression') {
      return erase(from, parent.to);
    }
    if (name === 'implements') return erase(from, next(node, 'ClassBody')?.from ?? to);
    if (name === 'PrefixCast') erase(from, (node.lastChild as SyntaxNode).from);
    if (name === 'LogicOp' && code.slice(from, to) === '!' && node.prevSibling) erase(from, to);
    for (let child = node.firstChild; child !== null; child = child.nextSibling) visit(child);
  };
  // The parser knows the type of a variable's field, but not that of one's own. Any name of that length will do.
  visit(TYPESCRIPT.parse(code.replaceAll(/(?<=\btypeof\s+)this(?=\.)/g, 'that')).topNode);
  return js.join('');
}

const TYPESCRIPT = parser.configure({ dialect: 'ts' });

const TYPES = new Set([
  'TypeAnnotation',
  'TypePredicate',
  'TypeParamList',
  'TypeArgList',
  'Optional',
  'Privacy',
  'readonly',
  'abstract',
  'override',
]);

/** Before a parameter, these declare a field. */
const PROPERTIES = new Set(['Privacy', 'readonly', 'override']);

/** A declaration that only the compiler reads, with the `export` before it. */
function isOnlyForTypes(node: SyntaxNode): boolean {
  switch (node.name) {
    case 'TypeAliasDeclaration':
    case 'InterfaceDeclaration':
    case 'AmbientDeclaration':
      return true;
    case 'ImportDeclaration':
      return node.getChild('type') !== null;
    case 'ExportDeclaration': {
      const declared = node.firstChild?.nextSibling;
      return declared ? declared.name === 'type' || isOnlyForTypes(declared) : false;
    }
    // One form of a function that has several, or a method that others write.
    case 'FunctionDeclaration':
    case 'MethodDeclaration':
      return node.getChild('Block') === null;
    case 'PropertyDeclaration':
      return node.getChild('abstract') !== null || node.getChild('declare') !== null;
    default:
      return false;
  }
}

function next(node: SyntaxNode, name: string): SyntaxNode | undefined {
  let at = node.nextSibling;
  while (at !== null && at.name !== name) at = at.nextSibling;
  return at ?? undefined;
}
