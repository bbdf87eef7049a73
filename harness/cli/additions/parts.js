// @ts-check
// Parses a TypeScript file into the parts that merge.js compares and moves. Each part knows which names it declares and
// which it uses, so that an added statement can bring its imports and helper functions along.
import { parseAst } from 'rolldown/parseAst';
import { KINDS } from '../../workspace/exercises/guarantee-calls.js';

/** @typedef {{ type: string, start: number, end: number, [key: string]: any }} Node An ESTree node */

/**
 * @typedef {object} Part The unit of a merge: a top-level statement, one name of an import or export, or a list's item
 * @property {string} code
 * @property {string} comments Those above it
 * @property {string} shape Equal for parts that differ only in layout, quotes and comments
 * @property {string | undefined} id What a file may have only once: a guarantee's id, a mistake's title, a name
 * @property {readonly string[]} declares
 * @property {readonly string[]} uses The names that it doesn't declare itself
 * @property {number} line
 * @property {number} end Its end in the file, in characters
 * @property {readonly Part[]} items The arguments of an `example`, or the entries of `mistakes`
 * @property {Node | undefined} points The value of `points` among a guarantee's options
 * @property {readonly string[][]} edits What an entry of `mistakes` replaces, and by what
 * @property {{ source: string, name: string | undefined, isType?: boolean }} [from] What it takes from another file
 */

/** @returns {Part[]} @throws if the text isn't TypeScript */
export function parseParts(/** @type {string} */ text) {
  const statements = statementsOf(text);
  return statements.flatMap((node, i) => {
    const part = partOf(text, node, statements[i - 1]?.end ?? 0);
    if (!node.source) return [part];
    if (!node.specifiers?.length)
      return [{ ...part, uses: [], from: { source: node.source.value, name: undefined } }];
    return node.specifiers.map((/** @type {Node} */ each) => ({
      ...part,
      ...specifierOf(text, node, each),
    }));
  });
}

function statementsOf(/** @type {string} */ text) {
  return /** @type {Node[]} */ (parseAst(text, { lang: 'ts', preserveParens: false }).body);
}

/** @returns {Part} */
function partOf(/** @type {string} */ text, /** @type {Node} */ node, after = node.start) {
  const call = node.expression ?? node.declaration;
  const [callee, first] = [call?.callee?.name, call?.arguments?.[0]];
  const declares = declaredBy(node);
  /** @type {Node[]} */
  const items =
    callee === 'example' ? call.arguments : (callee === 'mistakes' && first?.properties) || [];
  const title = KINDS.includes(callee) ? first?.value : (node.key?.value ?? node.key?.name);
  return {
    code: text.slice(node.start, node.end),
    comments: text.slice(after, node.start).trim(),
    shape: JSON.stringify(node, (key, value) =>
      LAYOUT.includes(key) ? undefined : typeof value === 'bigint' ? `${value}` : value,
    ),
    id: title ? `'${title}'` : callee === 'mistakes' ? 'list of mistakes' : declares[0],
    declares,
    uses: [...new Set(usedBy(node))].filter((name) => !declares.includes(name)),
    line: text.slice(0, node.start).split('\n').length,
    end: node.end,
    points: KINDS.includes(callee) ? fieldOf(call.arguments[2], 'points') : undefined,
    edits: editsIn(fieldOf(node.value, 'edit')),
    items: items.map((each) => partOf(text, each)),
  };
}

/** The value of a field in an object literal. @returns {Node | undefined} */
function fieldOf(/** @type {Node | undefined} */ object, /** @type {string} */ name) {
  return object?.properties?.find((/** @type {Node} */ { key }) => key?.name === name)?.value;
}

/** The [from, to] pairs of a known mistake's `edit`, as far as they're plain strings. @returns {string[][]} */
function editsIn(/** @type {Node | undefined} */ list) {
  /** @type {Node[]} */
  const elements = list?.elements ?? [];
  const texts = elements.map((each) =>
    each?.quasis?.length === 1 ? each.quasis[0].value.cooked : each?.value,
  );
  return typeof texts[0] === 'string' ? [texts] : elements.flatMap(editsIn);
}

/** One name of an import or export, as a statement of its own. */
function specifierOf(
  /** @type {string} */ text,
  /** @type {Node} */ statement,
  /** @type {Node} */ { start, end, local, imported, exported, importKind },
) {
  const source = statement.source.value;
  const name = exported ? local.name : imported?.name;
  const kind = (statement.importKind ?? statement.exportKind) === 'type' ? 'type ' : '';
  const what = name ? `{ ${text.slice(start, end)} }` : text.slice(start, end);
  const rest = text.slice(statement.source.start, statement.end);
  const id = exported ? `export ${exported.name}` : local.name;
  return {
    code: `${exported ? 'export' : 'import'} ${kind}${what} from ${rest}`,
    comments: '',
    shape: `${id} ${name} ${source}`,
    id,
    declares: exported ? [] : [local.name],
    uses: [],
    from: { source, name, isType: kind !== '' || importKind === 'type' },
  };
}

/** The names that a declaration or a pattern binds. @returns {string[]} */
function declaredBy(/** @type {Node | null | undefined} */ node) {
  if (!node) return [];
  if (node.type === 'Identifier') return [node.name];
  return [node[BINDINGS[node.type] ?? 'id']].flat().flatMap(declaredBy);
}

/** The free variables of a node. @returns {string[]} */
function usedBy(/** @type {Node} */ node) {
  if (node.type === 'Identifier')
    return [node.name, ...(node.typeAnnotation ? usedBy(node.typeAnnotation) : [])];
  const children = Object.entries(node)
    .filter(([key]) => node.computed || !['key', 'property', 'label'].includes(key))
    .flatMap(([, value]) => value)
    .filter((child) => child?.type);
  const declarations = children.filter(({ type }) => type.endsWith('Declaration'));
  const bound = [node.params, node.param, declarations].flat().flatMap(declaredBy);
  return children.flatMap(usedBy).filter((name) => !bound.includes(name));
}

const LAYOUT = ['start', 'end', 'raw'];
/** Where a node has the names that it binds, unless that's `id`. @type {Record<string, string>} */
const BINDINGS = {
  ExportNamedDeclaration: 'declaration',
  VariableDeclaration: 'declarations',
  ObjectPattern: 'properties',
  Property: 'value',
  ArrayPattern: 'elements',
  AssignmentPattern: 'left',
  RestElement: 'argument',
};
