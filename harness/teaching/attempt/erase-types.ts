// Turns an attempt's TypeScript into JavaScript, in Node and in a browser, without a compiler. It parses the file with
// acorn, and `Eraser` overwrites each piece of type syntax with spaces. Most of the special cases are places where
// spaces alone would change the meaning, usually through automatic semicolon insertion. translate.ts deals with the
// syntax that needs code of its own.
import { tsPlugin } from '@sveltejs/acorn-typescript';
import { type Options, Parser, type TokenType, tokTypes } from 'acorn';
import { type Extensible, indexScopes } from './parser.ts';
import type { FileRefusal } from './refusals.ts';
import { namesIn } from './scopes.ts';
import { childrenOf, type Node } from './syntax.ts';
import { type Edits, translate } from './translate.ts';

/**
 * Replaces all types with spaces, so that JavaScript is left and every character keeps its place. Errors then
 * name the line and column in the attendee's file.
 *
 * Enums, namespaces and parameter properties need code of their own. That makes their lines longer, and moves no other.
 *
 * @param refusals gets the TypeScript that an attempt can't use, such as a decorator. That's erased, too
 * @throws acorn's SyntaxError or TooDeep, with the offset in `pos`
 */
export function eraseTypes(code: string, refusals: FileRefusal[] = []): string {
  const { js, added, refused } = erased(code);
  for (const refusal of refused) refusals.push(refusal);
  for (const [at, text] of added) js[at] = text + (js[at] ?? '');
  return js.join('');
}

/** The code with `PADDING` wherever `eraseTypes` added something to `js`, so that an offset means the same in both. */
export function alignedWith(js: string, code: string): string {
  if (js.length === code.length) return code;
  const typed = code.split('');
  for (const [at, { length }] of erased(code).added)
    typed[at] = PADDING.repeat(length) + (typed[at] ?? '');
  return typed.join('');
}

export const PADDING = '\0';

function erased(code: string): Eraser {
  const program = new TypeScriptParser(OPTIONS, code).parse();
  const eraser = new Eraser(code, program);
  eraser.visit(program, program);
  return eraser;
}

/** Too many `<T>(…)` are nested to parse in time. This is no SyntaxError, so that the parser doesn't backtrack. */
export class TooDeep extends Error {
  readonly pos: number;

  constructor(pos: number) {
    super(`${MAX_ANGLES} levels of <T>(…)`);
    this.pos = pos;
  }
}

/** A cast, a generic call and a generic arrow begin alike. The parser tries one, then another, so each level can double its time. */
const MAX_ANGLES = 8;

interface WithTypes {
  start: number;
  lastTokStart: number;
  input: string;
  end: number;
  type: TokenType;
  finishToken(type: TokenType, value: unknown): void;
  raise(offset: number, message: string): void;
  /** Backtracks if it fails. */
  tryParse(read: unknown): unknown;
}

/**
 * acorn with its TypeScript plugin, changed to tolerate type errors, to bound its backtracking, and to blame the right
 * place.
 */
class TypeScriptParser extends indexScopes(
  Parser.extend(tsPlugin()) as unknown as Extensible<WithTypes>,
) {
  #furthest = { offset: -1, message: '' };
  /** The offset of each `<` at which a try is going on. */
  readonly #angles = new Set<number>();

  override tryParse(read: unknown): unknown {
    const { start, input } = this;
    if (input[start] !== '<' || this.#angles.has(start)) return super.tryParse(read);
    if (this.#angles.add(start).size > MAX_ANGLES) throw new TooDeep(start);
    try {
      return super.tryParse(read);
    } finally {
      this.#angles.delete(start);
    }
  }

  /** The plugin takes words such as `type` and `assert` for keywords even where they name a function, a class or a label. */
  override finishToken(type: TokenType, value: unknown): void {
    const before = this.type.label;
    super.finishToken(type, value);
    if (type.keyword !== undefined || type.label !== 'name') return;
    const isNamed =
      BEFORE_NAMES.has(before) && !LINE_BREAK.test(this.input.slice(this.lastTokStart, this.start));
    if (isNamed || this.input[this.end] === ':') this.type = tokTypes.name;
  }

  /** Lets type errors pass. An attempt is judged by what it does. */
  override raise(offset: number, message: string): void {
    // The message about a regular expression quotes it, so it may have any word.
    if (TYPE_ERRORS.test(message) && !message.includes('regular expression')) return;
    if (offset >= this.#furthest.offset) this.#furthest = { offset, message };
    // The plugin excuses this one in a declaration.
    if (message.startsWith('Comma is not permitted')) return super.raise(offset, message);
    // acorn would count the lines before it, and a try fails at almost every `a < b`.
    throw Object.assign(new SyntaxError(message), { pos: offset });
  }

  raiseRecoverable(offset: number, message: string): void {
    this.raise(offset, message);
  }

  override parse(): Node {
    try {
      return super.parse();
    } catch (error) {
      // The plugin trips over some half-typed lines, such as `export type`. People need the line then, too.
      if (error instanceof TooDeep) throw error;
      if (error instanceof TypeError) super.raise(this.lastTokStart, 'Unexpected token');
      // It backtracks, and would blame the head of a generic arrow for a typo in its body.
      const { offset, message } = this.#furthest;
      if (offset > (error as { readonly pos: number }).pos) super.raise(offset, message);
      throw error;
    }
  }
}

const BEFORE_NAMES = new Set(['function', 'class', 'break', 'continue']);

const OPTIONS: Options = {
  ecmaVersion: 'latest',
  sourceType: 'module',
  // The plugin needs them.
  locations: true,
  // Otherwise the closing one in `(a) as B` would count as a part of the cast.
  preserveParens: true,
};

/**
 * The parser's complaints that are ignored. Where one is an error in JavaScript, too, the second parser still finds it.
 */
const TYPE_ERRORS =
  /modifier|abstract|ambient|accessor|already been declared|is not defined|required element|cannot be optional|on a constructor|cast in parameter/i;

class Eraser {
  readonly js: string[];
  /** The code to insert at each offset. */
  readonly added = new Map<number, string>();
  readonly refused: FileRefusal[] = [];
  readonly #edits: Edits = {
    erase: (from, to) => this.#erase(from, to),
    insert: (at, text) => this.added.set(at, (this.added.get(at) ?? '') + text),
    find: (token, from) => this.#find(token, from),
    isErased: isOnlyForTypes,
    refuse: ({ start, end }, what, instead) => {
      const why = `, which the tests can't run. ${instead}.`;
      this.refused.push({ offset: start, what: `has ${what}`, why });
      this.#erase(start, end);
    },
  };
  readonly #code: string;
  readonly #program: Node;
  #typeNames: ReadonlySet<unknown> | undefined;
  /** The offsets of expressions that can begin with neither a brace nor a line break. */
  readonly #delicate = new Set<number | undefined>();

  constructor(code: string, program: Node) {
    this.js = code.split('');
    this.#code = code;
    this.#program = program;
  }

  visit(node: Node, parent: Node, grandparent = parent): void {
    const { type, start, end } = node;
    if (TYPES.has(type)) return this.#erase(start, end);
    // A semicolon in its place keeps the lines before and after it apart.
    if (isOnlyForTypes(node) || this.#isDefaultType(node)) return this.#erase(start, end, ';');
    if (this.#isTypeInList(node, parent)) {
      const next = this.#nextToken(end);
      return this.#erase(start, this.#code[next] === ',' ? next + 1 : end);
    }
    const delicate = DELICATE.get(type);
    if (delicate !== undefined) this.#delicate.add((node[delicate] as Node | null)?.start);
    for (const child of childrenOf(node)) this.visit(child, node, parent);
    this.#eraseOwnTokens(node, parent);
    translate(node, parent.declaration === node ? grandparent : parent, this.#edits);
    // Without its semicolon, `a = b as C` would continue in a next line that begins with a parenthesis.
    const isStatement = ENDS_WITH_SEMICOLON.has(type) && (parent.init ?? parent.left) !== node;
    if (isStatement && this.js[end - 1] === ' ') this.js[end - 1] = ';';
  }

  /** Erases the keywords and marks of TypeScript that have no node of their own. */
  #eraseOwnTokens(node: Node, parent: Node): void {
    const { start, end } = node;
    switch (node.type) {
      case 'TSAsExpression':
      case 'TSSatisfiesExpression':
      case 'TSNonNullExpression':
        this.#erase((node.expression as Node).end, end);
        if (!changesPrecedence(node, parent)) return;
        this.#edits.insert(start, '(');
        return this.#edits.insert(end, ')');
      case 'TSTypeAssertion':
        return this.#eraseAssertion(start, uncast(node).start);
      case 'VariableDeclarator':
        if (node.definite) this.js[this.#find('!', start)] = ' ';
        return;
      case 'Identifier':
      case 'ObjectPattern':
      case 'ArrayPattern':
        // The parser also calls the `a` in `a?.<B>()` optional.
        if (node.optional && parent.callee !== node)
          this.js[this.js.lastIndexOf('?', end - 1)] = ' ';
        return;
      case 'ArrowFunctionExpression':
        return this.#moveParentheses(node);
      case 'ClassDeclaration':
      case 'ClassExpression':
        return this.#eraseInHeading(node);
      case 'PropertyDefinition':
      case 'MethodDefinition':
        return this.#eraseInMember(node);
    }
  }

  /** `() => <A>{}` would become a block, so it becomes `() => 0||{}`. There's no room for parentheses. */
  #eraseAssertion(from: number, to: number): void {
    this.#erase(from, to);
    const isBlock = /^(\{|function\b|class\b)/.test(this.#code.slice(to));
    if (!this.#delicate.has(from) || !(isBlock || this.#hasLineBreak(from, to))) return;
    const filler = `0${this.js.slice(from + 1, to).join('')}`.replace('  ', '||');
    this.js.splice(from, filler.length, ...filler);
  }

  /** No line may end after `async` or `return`, or before an arrow. So the parentheses enclose long types. */
  #moveParentheses({ start, params, typeParameters, returnType }: Node): void {
    const move = (from: number, to: number): void => {
      if (!this.#hasLineBreak(Math.min(from, to), Math.max(from, to))) return;
      this.js[to] = this.js[from] as string;
      this.js[from] = ' ';
    };
    const [generic, result] = [typeParameters, returnType] as (Node | undefined)[];
    const last = (params as readonly Node[]).at(-1) ?? generic;
    if (generic) move(this.#find('(', generic.end), generic.start);
    if (result) move(this.#find(')', last?.end ?? start), result.end - 1);
  }

  #eraseInHeading(node: Node): void {
    if (node.abstract) this.#erase(node.start, node.start + 'abstract'.length);
    if (!node.implements) return;
    const before = node.superTypeParameters ?? node.superClass ?? node.typeParameters ?? node.id;
    const from = (before as Node | null)?.end ?? this.#find('class', node.start) + 'class'.length;
    this.#erase(from, (node.body as Node).start);
  }

  #eraseInMember({ start, key, optional, definite }: Node): void {
    const { start: keyStart, end: keyEnd } = key as Node;
    for (const { 0: word, index } of this.#code.slice(start, keyStart).matchAll(MODIFIERS)) {
      // Without the semicolon, `private [a] = 1` would continue the field before it.
      this.#erase(start + index, start + index + word.length, index === 0 ? ';' : ' ');
    }
    if (optional || definite) this.js[this.#find(optional ? '?' : '!', keyEnd)] = ' ';
  }

  #isDefaultType({ type, declaration }: Node): boolean {
    if (type !== 'ExportDefaultDeclaration') return false;
    this.#typeNames ??= typeNamesIn(this.#program);
    return this.#typeNames.has((declaration as Node).name);
  }

  /** A type among imports or exports, or `this` among parameters. */
  #isTypeInList({ type, name, importKind, exportKind, local }: Node, parent: Node): boolean {
    if (type === 'Identifier') return name === 'this' && parent.params !== undefined;
    if (type === 'ImportSpecifier') return importKind === 'type';
    if (type !== 'ExportSpecifier') return false;
    // `export { A }` may leave out the word `type`.
    this.#typeNames ??= typeNamesIn(this.#program);
    return exportKind === 'type' || this.#typeNames.has((local as Node).name);
  }

  #erase(from: number, to: number, first = ' '): void {
    for (let at = from; at < to; at++)
      if (!LINE_BREAK.test(this.js[at] as string)) this.js[at] = ' ';
    if (first !== ' ') this.js[from] = first;
  }

  #hasLineBreak(from: number, to: number): boolean {
    return LINE_BREAK.test(this.#code.slice(from, to));
  }

  #nextToken(from: number): number {
    SPACES_AND_COMMENTS.lastIndex = from;
    SPACES_AND_COMMENTS.test(this.#code);
    return SPACES_AND_COMMENTS.lastIndex;
  }

  /** The offset of a token that the parser has seen. No string may come before it. */
  #find(token: string, from: number): number {
    let at = this.#nextToken(from);
    while (at < this.#code.length && !this.#code.startsWith(token, at))
      at = this.#nextToken(at + 1);
    return at;
  }
}

/** A declaration that only the compiler reads, with the `export` before it. */
function isOnlyForTypes(node: Node): boolean {
  switch (node.type) {
    case 'TSTypeAliasDeclaration':
    case 'TSInterfaceDeclaration':
    case 'TSIndexSignature':
    case 'TSDeclareFunction':
      return true;
    case 'ImportDeclaration':
    case 'TSImportEqualsDeclaration':
      return node.importKind === 'type';
    case 'ExportNamedDeclaration':
    case 'ExportDefaultDeclaration':
    case 'ExportAllDeclaration':
      return node.declaration
        ? isOnlyForTypes(node.declaration as Node)
        : node.exportKind === 'type';
    case 'TSModuleDeclaration':
      return node.declare === true || isOnlyForTypes(node.body as Node);
    case 'TSModuleBlock':
      return childrenOf(node).every(isOnlyForTypes);
    // An overload, or an abstract method.
    case 'MethodDefinition':
      return (node.value as Node).type === 'TSDeclareMethod';
    case 'PropertyDefinition':
      return node.abstract === true || node.declare === true;
    default:
      return node.declare === true;
  }
}

/** The names at the top of a file that are types, and not values as well. */
function typeNamesIn(program: Node): ReadonlySet<unknown> {
  const [types, values] = [new Set(), new Set()];
  for (const statement of childrenOf(program)) {
    const node = (statement.declaration ?? statement) as Node;
    const parts = node.type === 'ImportDeclaration' ? node.specifiers : node.declarations;
    for (const { id, local = id, importKind } of (parts ?? [node]) as readonly Node[]) {
      const isType = importKind === 'type' || isOnlyForTypes(statement);
      for (const name of namesIn(local)) (isType ? types : values).add(name);
    }
  }
  return new Set([...types].filter((name) => !values.has(name)));
}

/** `a + b as C * d` means `(a + b) * d`. Without the cast, it needs those parentheses. */
function changesPrecedence(cast: Node, parent: Node): boolean {
  const inner = uncast(cast);
  if (inner.type !== 'BinaryExpression' || parent.type !== 'BinaryExpression') return false;
  const rank = ({ operator }: Node) => OPERATORS.findIndex((each) => each.includes(operator));
  return parent.left === cast && rank(parent) > rank(inner);
}

/** The `a` in `<B>a! as C`. */
function uncast(node: Node): Node {
  return node.type.startsWith('TS') ? uncast(node.expression as Node) : node;
}

/** The operators that bind more tightly than `as`, from the weakest to the strongest. */
const OPERATORS: readonly unknown[][] = [['<<', '>>', '>>>'], ['+', '-'], ['*', '/', '%'], ['**']];

const TYPES = new Set([
  'TSTypeAnnotation',
  'TSTypeParameterDeclaration',
  'TSTypeParameterInstantiation',
]);
const ENDS_WITH_SEMICOLON = new Set([
  'ExpressionStatement',
  'VariableDeclaration',
  'ReturnStatement',
  'ThrowStatement',
  'ExportDefaultDeclaration',
  'PropertyDefinition',
]);
/** For each kind of node, the field whose expression can begin with neither a brace nor a line break. */
const DELICATE = new Map([
  ['ArrowFunctionExpression', 'body'],
  ['ExpressionStatement', 'expression'],
  ['ReturnStatement', 'argument'],
  ['ThrowStatement', 'argument'],
  ['YieldExpression', 'argument'],
]);
const MODIFIERS = /\b(?:public|protected|private|readonly|override|abstract)\b/g;
const LINE_BREAK = /[\n\r\u2028\u2029]/;
const SPACES_AND_COMMENTS = /(?:\s|\/\/.*|\/\*[^]*?\*\/)*/y;
