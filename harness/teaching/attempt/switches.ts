// Builds many small changes into one copy of an attempt, each behind a switch, for the quiz (teaching/quiz/). Loading a
// copy for each change would take most of the time. For example, `if (a)` becomes `if ($ran.isOn(7) || (a))`.
import MagicString from 'magic-string';
import type { LineChange, ListedLine } from '../quiz/quiz.ts';
import { alignedWith, PADDING } from './erase-types.ts';
import { joinFiles } from './own-files.ts';
import { JavaScriptParser } from './parser.ts';
import { type AttemptFile, type AttemptText, splitAttempt } from './split-attempt.ts';
import { childrenOf, isFromOwnFile, type Node, visit } from './syntax.ts';

export interface SwitchedCode {
  /** It asks `$ran`, which is an object of the class `Switches`, about each change by its place in `changes`. */
  readonly js: string;
  readonly changes: readonly LineChange[];
  /** The lines that run, for a sheet. They lack the given functions, and the comments, which would give answers away. */
  readonly listing: readonly ListedLine[];
  /** Whether the code uses a process's `everyone`, `peers` or `broadcast`. */
  readonly readsCluster: boolean;
}

type Span = Pick<Node, 'start' | 'end'>;
type Parts = Node & Record<'test' | 'left' | 'right', Node> & { readonly operator?: string };

/**
 * @param attempt its `js` has blanks in place of the types
 * @param stub its lines aren't the student's own
 */
export function withSwitches(
  attempt: AttemptText & { readonly js: string },
  stub: string,
): SwitchedCode {
  const changes: LineChange[] = [];
  const files = splitAttempt(attempt).map((file) => ({
    name: file.name,
    ...switchFile(file, stub, changes),
  }));
  return {
    js: joinFiles(files.map(({ name, js }) => ({ name, code: js }))),
    changes,
    listing: files.flatMap(({ listing }) => listing),
    readsCluster: files.some(({ readsCluster }) => readsCluster),
  };
}

/** Adds a file's changes to `changes`, so that their numbers go on from file to file. */
function switchFile(
  { name: fileName, code, js = '', all }: AttemptFile,
  stub: string,
  changes: LineChange[],
): Omit<SwitchedCode, 'changes'> {
  // A file that's only imported for its types never runs.
  if (js === '') return { js, listing: [], readsCluster: false };
  const isOneOfSeveral = all.length > 1;
  const inFile = isOneOfSeveral ? { file: fileName } : {};
  const typed = alignedWith(js, code);
  const comments: Span[] = [];
  const onComment = comments as never;
  const program = new JavaScriptParser(
    { ecmaVersion: 'latest', sourceType: 'module', onComment },
    js,
  ).parse() as Parts;
  const givenParts = findGivenParts(program, typed, stub, isOneOfSeveral);
  const leftOut = [...comments, ...givenParts, ...childrenOf(program).filter(isFromOwnFile)];
  const listing = listingOf(typed, js, leftOut).map((each) => ({ ...each, ...inFile }));
  const listed = new Set(listing.map(({ line }) => line));
  const text = new MagicString(js);
  const lines = code.split('\n');
  const given = new Set(stub.split('\n').map((line) => line.trim()));
  const lineAt = (offset: number) => js.slice(0, offset).split('\n').length;
  const isOneLine = ({ start, end }: Span) => lineAt(start) === lineAt(end);
  const source = ({ start, end }: Span) =>
    typed.slice(start, end).replaceAll(PADDING, '').replaceAll(/\s+/g, ' ');
  /** `before` gets the number of the switch. Outer nodes have to be wrapped first. */
  const add = (node: Span, what: string, before: (nth: number) => string, after: string) => {
    const line = lineAt(node.start);
    const isOwn = listed.has(line) && !given.has(lines[line - 1]?.trim() ?? '');
    const nth = changes.push({ line, ...inFile, what, isOwn }) - 1;
    text.appendRight(node.start, before(nth)).prependLeft(node.end, after);
  };

  function addChangesIn(node: Parts, parent?: Node): void {
    const { type, test, left, right, operator = '' } = node;
    // A change within such a loop may keep it from ending, and it takes a second to find that out.
    if (/^(While|DoWhile|For)Statement/.test(type)) return;
    const isInBlock = /Block|SwitchCase/.test(parent?.type ?? '');
    const isShort = /^(If|ForOf)Statement/.test(type) && isOneLine(node);
    // A missing note only misleads the tests, and says nothing about the algorithm.
    const isNeeded = /^(super\b|this\.note\()/.test(source(node));
    if (isInBlock && (type === 'ExpressionStatement' || isShort) && !isNeeded)
      add(node, 'is left out', (nth) => `;if(!$ran.isOn(${nth})){`, '}');
    if (type === 'IfStatement') {
      add(test, 'has a condition that is always true', (nth) => `($ran.isOn(${nth})||(`, '))');
      if (!isInBlock || !isShort)
        add(test, 'has a condition that is never true', (nth) => `(!$ran.isOn(${nth})&&(`, '))');
    }
    if (type === 'LogicalExpression' && operator !== '??')
      for (const part of [left, right].filter((each) => each.operator !== operator))
        add(
          part,
          `lacks ${source(part)}`,
          (nth) => `($ran.isOn(${nth})?${operator === '&&'}:(`,
          '))',
        );
    const other = type === 'BinaryExpression' && OFF_BY_ONE[operator];
    if (other) {
      // The range of a node leaves out its parentheses, so the operands are wrapped up to the operator.
      const at =
        left.end + js.slice(left.end, right.start).replaceAll(COMMENT, blank).indexOf(operator);
      add(
        node,
        `has ${other} in place of ${operator} in ${source(node)}`,
        (nth) => ` $ran.compare(${nth},'${operator}','${other}',`,
        ')',
      );
      text.update(at, at + operator.length, ',');
    }
    for (const child of childrenOf(node)) addChangesIn(child as Parts, node);
  }

  addChangesIn(program);
  let readsCluster = false;
  visit(program, ({ name }) => {
    readsCluster ||= name === 'everyone' || name === 'peers' || name === 'broadcast';
  });
  return { js: text.toString(), listing, readsCluster };
}

/**
 * The functions, methods and whole classes that are as in the stub, apart from their layout. An unwritten step isn't given.
 *
 * @param mayAddExport whether a part may have gained the word `export`, so that another file can use it
 */
function findGivenParts(
  program: Node,
  typed: string,
  stub: string,
  mayAddExport: boolean,
): readonly Span[] {
  const squeeze = (text: string) =>
    text
      .replaceAll(COMMENT, '')
      .replaceAll(PADDING, '')
      .replaceAll(/[\s;,'"]/g, '');
  const given = squeeze(stub);
  const findIn = (node: Node): readonly Span[] => {
    const { type, start } = (node.declaration ?? node) as Node;
    if (/^(FunctionDeclaration|ClassDeclaration|MethodDefinition)$/.test(type)) {
      const text = squeeze(typed.slice(mayAddExport ? start : node.start, node.end));
      if (given.includes(text) && !text.includes('todo(')) return [node];
    }
    return childrenOf(node).flatMap(findIn);
  };
  return findIn(program);
}

/** The lines of the typed code that have more than types, imports and what's left out. */
function listingOf(typed: string, js: string, leftOut: readonly Span[]): readonly ListedLine[] {
  const linesOf = (text: string) => {
    const without = leftOut.reduce(
      (rest, { start, end }) =>
        rest.slice(0, start) + blank(rest.slice(start, end)) + rest.slice(end),
      text,
    );
    return without.replaceAll(PADDING, '').split('\n');
  };
  const running = linesOf(js);
  return linesOf(typed)
    .map((text, i) => ({ line: i + 1, text: text.trimEnd() }))
    .filter(
      ({ line, text }) => /[^\s;]/.test(running[line - 1] ?? '') && !text.startsWith('import '),
    );
}

function blank(text: string): string {
  return text.replaceAll(/./g, ' ');
}

const COMMENT = /\/\*.*?\*\/|\/\/[^\n]*/gs;
const OFF_BY_ONE: Readonly<Record<string, string>> = { '<': '<=', '<=': '<', '>': '>=', '>=': '>' };
