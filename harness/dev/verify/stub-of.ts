// Generates the stub that attendees start from, for `npm run verify -- --fix`. Authors only write the solution, and
// mark its steps with comments. This file collects the ranges of the solution's text that would give the answer away
// (the "cuts"), and replaces each with a `todo` or with nothing.
import { readFileSync } from 'node:fs';
import MagicString from 'magic-string';
import { format, type FormatOptions } from 'oxfmt';
import { parseSync } from 'rolldown/utils';
import { type Node, visit } from '../../teaching/attempt/syntax.ts';
import { ROOT } from '../../workspace/system/paths.js';
import type { StepFunctions } from '../../teaching/attempt/steps.ts';

type Range = Pick<Node, 'start' | 'end'>;

export interface Stub {
  readonly code: string;
  /**
   * The members left in the stub that only the steps use. Each is either a help for attendees, or a part of the answer
   * that should have been `private`.
   */
  readonly unused: readonly string[];
  readonly steps: StepFunctions;
}

/**
 * Makes the stub from the solution.
 *
 * - `// Step 1: what to do` becomes `todo('1', 'what to do')`, in place of the rest of its function.
 * - What's `private` disappears. So does a line that ends with `// private`.
 * - So do the types, functions, constants and imports that aren't exported, and that nothing uses any more.
 *
 * @throws Error if the solution can't be parsed, has no step, has one that isn't marked like this, or uses a private
 *   member in given code
 */
export async function stubOf(solution: string): Promise<Stub> {
  const { program, comments, errors } = parseSync('solution.ts', solution);
  if (errors[0] !== undefined) throw new Error(errors[0].message);
  const nodes: Node[] = [];
  visit(program as unknown as Node, (node) => nodes.push(node));
  const top = program.body as unknown as readonly Node[];
  const members = nodes.filter(({ type }) => /^(Property|Method)Definition$/.test(type));

  const cuts: (Range & { readonly text: string })[] = [];
  const isCut = (node: Range) => cuts.some((cut) => isIn(node, cut));
  // Removes a range, together with the comments right above it.
  const cut = ({ start, end }: Range) => {
    const above = comments.findLast((each) => /^\n *$/.test(solution.slice(each.end, start)));
    if (above !== undefined && isAlone(solution, above)) cut({ start: above.start, end });
    else cuts.push({ start: solution.lastIndexOf('\n', start), end, text: '' });
  };
  const isUsed = (name: unknown, own: Range) =>
    nodes.some((each) => each['name'] === name && !isIn(each, own) && !isCut(each));
  const findFunction = (inner: Range) =>
    nodes.findLast((node) => /Function/.test(node.type) && isIn(inner, node));
  const lineOf = ({ start }: Range) => solution.slice(0, start).split('\n').length;

  const steps: string[][] = [];
  for (const comment of comments) {
    const [, step, what = ''] = /^ Step (\d+): (.+)$/.exec(comment.value) ?? [];
    const around = findFunction(comment);
    if (step === undefined || around === undefined) continue;
    (steps[Number(step) - 1] ??= []).push(nameAround(comment, nodes));
    const body = around['body'] as Node;
    // The cut reaches to the function's end, so it would take the closing brace of anything in between.
    const innermost = nodes.findLast((node) => isIn(comment, node));
    if (!isCut(comment) && (innermost !== body || body.type !== 'BlockStatement'))
      throw new Error(`Step ${step} in line ${lineOf(comment)} ${NESTED_STEP}`);
    const gives = /:\s*void\s*$/.test(solution.slice(around.start, body.start)) ? '' : 'return ';
    const text = `${gives}todo('${step}', ${JSON.stringify(what)});\n`;
    cuts.push({ start: comment.start, end: body.end - 1, text });
  }
  // A mark that wasn't understood would leave its answer in the stub. Above a function, it may just repeat a step's title.
  for (const comment of comments.filter((each) => !isCut(each))) {
    const [mark, number] = /^[\s*]*step\s*(\d[\w.]*)\s*(?::|-|$)/i.exec(comment.value) ?? [];
    if (mark === undefined || (!findFunction(comment) && steps[Number(number) - 1])) continue;
    throw new Error(
      `Step ${number} in line ${lineOf(comment)} would leave its answer in the stub. ${STEP_FORM}`,
    );
  }
  if (cuts.length === 0) throw new Error(NO_STEP);
  const privateMembers = members.filter((member) => member['accessibility'] === 'private');
  privateMembers.forEach(cut);
  for (const line of solution.matchAll(/\S.* \/\/ private$/gm))
    cut({ start: line.index, end: line.index + line[0].length });

  // Removing one declaration can leave another unused, so this repeats until none is left.
  const isLeftOver = (node: Node) =>
    !isCut(node) && namesOf(node).length > 0 && !namesOf(node).some((name) => isUsed(name, node));
  for (let node = top.find(isLeftOver); node !== undefined; node = top.find(isLeftOver)) cut(node);

  for (const member of privateMembers) {
    const use = findUses(member, nodes).find((each) => !isCut(each));
    if (use === undefined) continue;
    const name = solution.slice(use.start, use.end);
    throw new Error(`Line ${lineOf(use)} stays in the stub, but \`${name}\` ${LOST_MEMBER}`);
  }

  const stub = new MagicString(solution);
  for (const each of cuts.filter((one) => !cuts.some((other) => other !== one && isIn(one, other))))
    stub.update(Math.max(each.start, 0), each.end, each.text);
  // The imports of `#harness` become one line, with the names that are still used, and `todo`.
  const imports = top.filter(
    ({ type, source }) => type === 'ImportDeclaration' && (source as Node)['value'] === '#harness',
  );
  const kept = imports.flatMap((node) =>
    (node['specifiers'] as readonly Node[])
      .filter(({ local }) => isUsed((local as Node)['name'], node))
      .map(
        ({ start, end }) =>
          (node['importKind'] === 'type' ? 'type ' : '') + solution.slice(start, end),
      ),
  );
  for (const { start, end } of imports) stub.remove(start, end);
  const line = `import { ${[...kept, 'todo'].join(', ')} } from '#harness';`;
  stub.appendLeft(imports[0]?.start ?? 0, imports.length > 0 ? line : `${line}\n\n`);

  const unused = members
    .filter(
      (member) => !member['override'] && !isCut(member) && !cuts.some((each) => isIn(each, member)),
    )
    .map((member) => ({ member, name: String((member['key'] as Node)['name']) }))
    .filter(({ member, name }) => !isUsed(name, member))
    .filter(({ name }) => nodes.some((each) => each['name'] === name && isCut(each)));
  const code = await formatCode(stub.toString());
  return { code, unused: unused.map(({ name }) => name), steps };
}

/** Code in the project's format. */
export async function formatCode(code: string): Promise<string> {
  const style = JSON.parse(readFileSync(`${ROOT}.oxfmtrc.json`, 'utf8')) as FormatOptions;
  return (await format('stub.ts', code, style)).code;
}

/** The name of the function that has a comment in it: `majority`, or `Acceptor.onPrepare`. */
function nameAround(comment: Range, nodes: readonly Node[]): string {
  const named =
    /^(ClassDeclaration|FunctionDeclaration|VariableDeclarator|(Method|Property)Definition)$/;
  const around = nodes.filter((node) => named.test(node.type) && isIn(comment, node));
  const names = around.map(({ id, key }) => ((id ?? key) as Node)['name']);
  return names.slice(0, around[0]?.type === 'ClassDeclaration' ? 2 : 1).join('.');
}

/** Each `this.name` in a member's class that means this member. */
function findUses(member: Node, nodes: readonly Node[]): readonly Node[] {
  const classOf = (inner: Node) =>
    nodes.findLast((node) => node.type === 'ClassBody' && isIn(inner, node));
  return nodes.filter(
    (node) =>
      node.type === 'MemberExpression' &&
      (node['object'] as Node).type === 'ThisExpression' &&
      (node['property'] as Node)['name'] === (member['key'] as Node)['name'] &&
      classOf(node) === classOf(member),
  );
}

/** The names that a statement declares. An export has none here, so it's never removed as unused. */
function namesOf({ id, declarations = [{ id }] }: Node): readonly unknown[] {
  return (declarations as readonly Node[]).flatMap(({ id }) => (id as Node)?.['name'] ?? []);
}

function isIn(inner: Range, outer: Range): boolean {
  return outer.start <= inner.start && inner.end <= outer.end;
}

/** Whether only spaces precede this range on its line. */
function isAlone(text: string, { start }: Range): boolean {
  return /(^|\n) *$/.test(text.slice(0, start));
}

const STEP_FORM =
  'Write `// Step 1: what to do` inside its function, with a plain number, which several functions may share';
const NESTED_STEP =
  'is inside a branch, a loop or another statement, but a step replaces the rest of its function. Move the mark above that statement, or into a method that you call there';
const LOST_MEMBER =
  "is private, so it wouldn't be there. Remove its `private`, or make that line a part of a step";
const NO_STEP = 'It has no step. Begin each part that attendees write with `// Step 1: what to do`';
