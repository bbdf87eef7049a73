// The part of erase-types.ts for TypeScript that has an effect at run time, and so can't just be blanked out: enums,
// namespaces and parameter properties. The code that replaces them looks odd, because it's fitted around the original
// text, where every expression has to stay on its line.
import { listDeclaredNames, visitInScope } from './scopes.ts';
import { childrenOf, type Node } from './syntax.ts';

/** Changes to a file, by the offsets of its original text. None adds or removes a line. */
export interface Edits {
  erase(from: number, to: number): void;
  insert(at: number, text: string): void;
  /** The offset of the next such token. */
  find(token: string, from: number): number;
  /** Whether a declaration is only for the type checker. */
  isErased(node: Node): boolean;
  /** Notes TypeScript that an attempt can't use, and erases it, so that the rest of the file can be checked, too. */
  refuse(span: Pick<Node, 'start' | 'end'>, what: string, instead: string): void;
}

/**
 * Writes JavaScript for a node that's more than a type: an enum, a namespace, or a class with parameter properties. It
 * behaves like TypeScript's output for ES2023. Compilers move the code around it, but probes and stacks need its places.
 *
 * @param parent the node around it, or around its `export`
 */
export function translate(node: Node, parent: Node, edits: Edits): void {
  if (node.accessor === true) {
    const start = edits.find('accessor', node.start);
    edits.refuse(
      { start, end: start + 'accessor'.length },
      'an accessor field',
      "Delete 'accessor'",
    );
  }
  switch (node.type) {
    case 'TSEnumDeclaration':
      return translateEnum(node, parent, edits);
    case 'TSModuleDeclaration':
      return translateNamespace(node, parent, edits);
    case 'ClassBody':
      return translateParameters(node, parent, edits);
    case 'TSImportEqualsDeclaration':
      return translateAlias(node, edits);
    case 'TSExportAssignment':
      return edits.refuse(node, "'export ='", "Put 'export' before each declaration");
    case 'Decorator':
      return edits.refuse(node, 'a decorator', 'Call a function instead');
  }
}

/** `import Ballot = Paxos.Ballot` becomes a constant. */
function translateAlias(node: Node, edits: Edits): void {
  if ((node.moduleReference as Node).type === 'TSExternalModuleReference')
    return edits.refuse(node, "'import … = require'", "Use 'import … from'");
  const at = edits.find('import', node.start);
  edits.erase(at, at + 'import'.length);
  edits.insert(at + 'import'.length, 'const');
}

/** The members become a list of expressions, so that their commas and values stay where they are. */
function translateEnum(node: Node, parent: Node, edits: Edits): void {
  const add = "(key)=>{$enum[key]=$last;if(typeof $last!=='string')$enum[$last]=key}";
  const opening = `{let $enum=${keyOf(node)},$last=-1,$add=${add};[`;
  enclose(node, parent, edits, opening, ']}');
  const keys = new Set<unknown>(namesakesOf(node, parent, edits).flatMap(membersOf).map(keyOf));
  for (const member of membersOf(node)) {
    const { id, initializer } = member as Node & { id: Node; initializer?: Node };
    edits.erase(id.start, id.end);
    edits.insert(id.end, initializer ? '$last' : '$last++');
    edits.insert(member.end, `,$add(${JSON.stringify(keyOf(member))})`);
    if (!initializer) continue;
    visitInScope(initializer, (each, lookUp, outer) => {
      const isProperty = !outer?.computed && (outer?.property ?? outer?.key) === each;
      const isType = outer?.type.startsWith('TS') && outer.expression !== each;
      if (keys.has(each.name) && !isProperty && !isType && !lookUp(each.name))
        edits.insert(each.start, ' $enum.');
    });
  }
}

/** The block runs in a function, and the namespace's object gets a getter and a setter for each export. */
function translateNamespace(node: Node, parent: Node, edits: Edits): void {
  const exportsOf = ({ body }: Node) =>
    childrenOf(body as Node).filter((each) => each.declaration && !edits.isErased(each));
  const exportedBy = (each: Node) =>
    [innerOf(each) ?? exportsOf(each)].flat().flatMap(listDeclaredNames) as string[];
  for (const { start } of exportsOf(node)) edits.erase(start, start + 'export'.length);
  const properties = exportedBy(node).map(
    (name) => `${name}:{enumerable:true,get:()=>${name},set:($value)=>${name}=$value}`,
  );
  // A block also sees what the earlier blocks of its namespace export.
  const inherited = namesakesOf(node, parent, edits)
    .filter(({ type, start }) => type === node.type && start < node.start)
    .flatMap(exportedBy);
  const opening = `{(($space,{${inherited.join()}}=$space)=>{{Object.defineProperties($space,{${properties.join()}});`;
  enclose(node, parent, edits, opening, `}})(${keyOf(node)})}`);
}

/** The `B` of `namespace A.B`. */
function innerOf({ body }: Node): Node | undefined {
  return (body as Node | undefined)?.type === 'TSModuleDeclaration' ? (body as Node) : undefined;
}

/** Replaces the heading and braces of an enum or a namespace. Declarations with one name fill one object. */
function enclose(node: Node, parent: Node, edits: Edits, opening: string, closing: string): void {
  const isFirst = namesakesOf(node, parent, edits)[0] === node;
  const { start } = childrenOf(parent).find((each) => each.declaration === node) ?? node;
  const inner = innerOf(node);
  const inside = inner?.start ?? edits.find('{', node.start) + 1;
  edits.erase(isFirst ? node.start : start, inside);
  edits.insert(inside, `${isFirst ? `const ${keyOf(node)}={}` : ''};${opening}`);
  if (!inner) edits.erase(node.end - 1, node.end);
  edits.insert(node.end, closing);
}

/** As in TypeScript, the fields are declared before all others, but set after them. */
function translateParameters(body: Node, { superClass }: Node, edits: Edits): void {
  const found = childrenOf(body).find(
    (each) => each.kind === 'constructor' && !edits.isErased(each),
  );
  if (found === undefined) return;
  const { params, body: block } = found.value as { params: Node[]; body: Node };
  const properties = params.filter(({ type }) => type === 'TSParameterProperty');
  if (properties.length === 0) return;
  for (const property of properties) {
    const parameter = property.parameter as Node;
    const { name, start } = (parameter.left ?? parameter) as Node & { name: string };
    edits.erase(property.start, start);
    edits.insert(body.start + 1, `${name};`);
    if (!superClass) edits.insert(block.start + 1, `this.${name}=${name};`);
    for (const { end } of superCallsIn(block)) edits.insert(end, `,this.${name}=${name}`);
  }
}

function superCallsIn(node: Node): readonly Node[] {
  if ((node.callee as Node | undefined)?.type === 'Super') return [node];
  return node.type === 'ClassBody' ? [] : childrenOf(node).flatMap(superCallsIn);
}

/** The declarations of values that have a node's name and scope, in order. */
function namesakesOf(node: Node, parent: Node, edits: Edits): readonly Node[] {
  return childrenOf(parent)
    .flatMap((each) => (edits.isErased(each) ? [] : ((each.declaration ?? each) as Node)))
    .filter((each) => each.id && keyOf(each) === keyOf(node));
}

function membersOf({ members = [] }: Node): readonly Node[] {
  return members as Node[];
}

function keyOf({ id }: Node): string {
  return String((id as Node).name ?? (id as Node).value);
}
