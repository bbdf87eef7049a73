// Finds all that keeps a file from running: what the simulator couldn't control or replay, and what this host lacks.
// refusal-message.ts words the findings. This is for a classroom: it catches honest mistakes early, and isn't a sandbox.
import { NO_WAITING } from '../../engine/simulator/no-waiting.ts';
import {
  HOST,
  lacksGlobal,
  lacksStatic,
  lacksUsing,
  listLackingMethods,
} from '../built-ins/lacking.ts';
import { importTrouble } from './imports.ts';
import { globalNameOf, memberKeyOf } from './portable.ts';
import { isLabel, type LookUp, visitInScope } from './scopes.ts';
import type { AttemptFile } from './split-attempt.ts';
import { childrenOf, type Node, visit } from './syntax.ts';

/** A reason not to run a file. After the file's name, `what` and `why` make a sentence. */
export interface FileRefusal {
  readonly offset: number;
  /** Such as `uses async`. */
  readonly what: string;
  /** It begins with its own comma or full stop. Refusals with the same one are told together. */
  readonly why: string;
}

/** @param code the file without its types, of which `program` is the syntax tree */
export function findRefusals(
  file: AttemptFile,
  code: string,
  program: Node,
): readonly FileRefusal[] {
  const refusals = findWhileLoading(program, code);
  const lackingMethods = withoutOwnNames(listLackingMethods(), program);
  visitInScope(program, (node, lookUp, parent = program) => {
    const found =
      judgeSyntax(node) ??
      judgeImport(node, file) ??
      judgeGlobal(node, lookUp, parent) ??
      judgeMember(node, lookUp, lackingMethods);
    if (found !== undefined) refusals.push({ offset: node.start, ...found });
  });
  return refusals;
}

/**
 * The clocks, timers and random numbers that the simulator will refuse once a handler gets to them. They may be in code
 * that never runs, so they only join the list of an attempt that's refused anyway.
 */
export function findLaterRefusals(
  code: string,
  program: Node,
  known: readonly FileRefusal[],
): readonly FileRefusal[] {
  const offsets = new Set(known.map(({ offset }) => offset));
  const refusals: FileRefusal[] = [];
  visit(program, (node) => {
    const called = offsets.has(node.start) ? undefined : unrepeatableCallIn(node, code);
    if (called === undefined) return;
    const why = `, so no run could be repeated. ${adviseOnCall(called)}`;
    refusals.push({ offset: node.start, what: `calls ${called}()`, why });
  });
  return refusals;
}

type Reason = Omit<FileRefusal, 'offset'> | undefined;

function judgeSyntax(node: Node): Reason {
  const { type, kind, meta } = node;
  if (node.async === true) return uses('async', WAITS);
  if (type === 'AwaitExpression' || node.await === true || kind === 'await using')
    return uses('await', WAITS);
  if (kind === 'using' && lacksUsing()) return uses("a 'using' declaration", HOST_LACKS);
  if (type === 'ImportExpression') return uses('import()', OUTSIDE);
  const isImportMeta = type === 'MetaProperty' && (meta as Node).name === 'import';
  return isImportMeta ? uses('import.meta', OUTSIDE) : undefined;
}

function judgeImport(node: Node, file: AttemptFile): Reason {
  const trouble = importTrouble(node, file);
  if (trouble === undefined) return undefined;
  const whatLength = trouble.search(/[,.] |$/);
  return { what: trouble.slice(0, whatLength), why: trouble.slice(whatLength) };
}

/** An attempt may have variables with the names of globals, as it often does with `process`. */
function judgeGlobal(node: Node, lookUp: LookUp, parent: Node): Reason {
  if (node.type !== 'Identifier') return undefined;
  const name = node.name as string;
  const why = REFUSED_GLOBALS.get(name) ?? (lacksGlobal(name) ? HOST_LACKS : undefined);
  if (why === undefined || isLabel(node, parent) || lookUp(name) !== undefined) return undefined;
  return uses(name, why);
}

function judgeMember(node: Node, lookUp: LookUp, lackingMethods: readonly string[]): Reason {
  const key = memberKeyOf(node);
  if (key === undefined) return undefined;
  if (lackingMethods.includes(key)) return uses(key, HOST_LACKS);
  const global = globalNameOf(node.object as Node, lookUp);
  if (global === undefined) return undefined;
  if (global === 'Array' && key === 'fromAsync') return uses('Array.fromAsync', WAITS);
  return lacksStatic(global, key) ? uses(`${global}.${key}`, HOST_LACKS) : undefined;
}

/** Leaves out the names that a file gives to its own methods or fields. */
function withoutOwnNames(names: readonly string[], program: Node): readonly string[] {
  const left = new Set<unknown>(names);
  if (left.size > 0) visit(program, ({ key }) => void left.delete((key as Node | undefined)?.name));
  return [...left] as string[];
}

/**
 * Finds random numbers, clocks and timers at the top level, and in the file's functions that are called from there. In
 * handlers, the simulator refuses them.
 */
function findWhileLoading(program: Node, code: string): FileRefusal[] {
  const refusals: FileRefusal[] = [];
  const functions = topLevelFunctions(program);
  const running = new Set([program]);
  const search = (node: Node): void => {
    if (node.params !== undefined || (node.type === 'PropertyDefinition' && !node.static)) return;
    if (node.type === 'CallExpression' || node.type === 'NewExpression') {
      const [callee, args] = [node.callee as Node, node.arguments as readonly Node[]];
      const called = unrepeatableCallIn(node, code);
      if (called !== undefined)
        refusals.push({
          offset: node.start,
          what: `calls ${called}()`,
          why: ` while it loads, so no run could be repeated. ${adviseOnCall(called)}`,
        });
      for (const each of [callee, ...(CALLS_AT_ONCE.has(memberKeyOf(callee)) ? args : [])]) {
        const { params, body } = functions.get(each.name) ?? each;
        if (params !== undefined) running.add(body as Node);
      }
    }
    for (const child of childrenOf(node)) search(child);
  };
  for (const node of running) search(node);
  return refusals;
}

/** What each name at the top level stands for. Among these values are the functions. */
function topLevelFunctions(program: Node): ReadonlyMap<unknown, Node> {
  return new Map(
    childrenOf(program)
      .map((node) => (node.declaration ?? node) as Node)
      .flatMap((node) => (node.declarations ?? [node]) as readonly Node[])
      .filter(({ id }) => (id as Node | null | undefined)?.type === 'Identifier')
      .map((node) => [(node.id as Node).name, (node.init ?? node) as Node]),
  );
}

/** The name of the clock, the timer or the source of random numbers that a node calls, if it does. */
function unrepeatableCallIn(node: Node, code: string): string | undefined {
  if (node.type !== 'CallExpression' && node.type !== 'NewExpression') return undefined;
  const { start, end } = node.callee as Node;
  const name = end - start > MAX_NAME_LENGTH ? '' : code.slice(start, end);
  const called = node.type === 'NewExpression' ? `new ${name}` : name;
  const isFixedDate = called === 'new Date' && (node.arguments as readonly Node[]).length > 0;
  return UNREPEATABLE.test(called) && !isFixedDate ? called : undefined;
}

function adviseOnCall(called: string): string {
  return INSTEAD.find(([names]) => names.test(called))?.[1] ?? 'Call this.now() in a handler';
}

function uses(name: string, why: string): Reason {
  return { what: `uses ${name}`, why };
}

const UNREPEATABLE =
  /^(Math\.random|crypto\.(randomUUID|getRandomValues)|(new )?Date|(Date|performance)\.now|(Temporal\.)?Now\.\w+|set(Timeout|Interval))$/;
/** More characters than any name of `UNREPEATABLE` has. A long chain of calls would be copied once for each of them. */
const MAX_NAME_LENGTH = 40;
const INSTEAD: readonly (readonly [names: RegExp, advice: string])[] = [
  [/random/i, 'Call this.random() in a handler'],
  [/^set/, 'Call this.setTimer() in a handler'],
  [/timeZoneId/, "Name a time zone, such as 'UTC'"],
];
/** The methods of arrays that call the function that they get. */
const CALLS_AT_ONCE = new Set<unknown>(
  'from map flatMap filter forEach reduce sort toSorted'.split(' '),
);

export const WAITS = `. ${NO_WAITING}`;
export const HOST_LACKS = `, which ${HOST.name} lacks. That's no mistake in your code. ${HOST.remedy}`;
const OUTSIDE =
  ", which the simulator can't control. Use what Process offers, and console.log to print";
const REFUSED_GLOBALS: ReadonlyMap<string, string> = new Map([
  ...['process', 'globalThis', 'global', 'require', 'eval', 'Function'].map(
    (name) => [name, OUTSIDE] as const,
  ),
  ['Promise', WAITS],
]);
