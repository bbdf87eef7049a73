// Warns of a member that accidentally takes a name which is in use, such as a helper called `start` or a field called
// `send`. JavaScript silently overrides the other member, and the failure that follows looks unrelated. This works on
// the words of scanner.ts, without a parser.
import { type DeclarationWords, split } from './outline.ts';
import { placeOfLine } from './own-files.ts';
import { wordsIn } from './scanner.ts';
import { isTooOdd } from './steps.ts';

/**
 * Advice for each method or field of a process that takes a name which is already in use. `override` or a call of `super`
 * shows that it's meant. Such code may be right, so no verdict depends on this.
 */
export function collisionsIn(code: string): readonly string[] {
  const { parts, isBalanced } = split(isTooOdd(code) ? [] : wordsIn(code));
  if (!isBalanced) return [];
  const members = parts.flatMap(memberOf);
  const parents = new Map(parts.map((part) => [part.name, PARENT.exec(textOf(part))?.[1]]));
  const lineage = (name: string) => {
    const all = new Set([name]);
    for (const each of all) all.add(parents.get(each) ?? each);
    return all;
  };
  const sentences: string[] = [];
  for (const member of members) {
    const classes = lineage(member.owner);
    if (!classes.has('Process')) continue;
    const advice = adviceFor(
      member,
      members.filter(({ owner }) => classes.has(owner)),
      code,
    );
    if (advice === undefined) continue;
    const { name, line } = placeOfLine(code, '', member.line);
    sentences.push(`Line ${line}${name && ` of ${name}`}: ${advice}`);
    if (sentences.length === MAX_TOLD) break;
  }
  return sentences;
}

/** Whether every process has a member of this name. */
export function isMemberOfProcess(name: string): boolean {
  return HANDLERS.has(name) || SERVICES.has(name);
}

interface Member {
  readonly owner: string;
  readonly name: string;
  readonly line: number;
  readonly kind: 'method' | 'field';
  readonly modifiers: readonly string[];
  /** Its words after its name, with blanks between them. */
  readonly rest: string;
}

/**
 * The advice for one member, if it collides. `family` has the members of its class and of its base classes in the file.
 */
function adviceFor(member: Member, family: readonly Member[], code: string): string | undefined {
  const { owner, name, kind, modifiers, rest } = member;
  const namesakes = family.filter((it) => it.name === name && it !== member);
  const twin = namesakes.find((it) => it.owner === owner && it.line < member.line);
  if (twin !== undefined && !modifiers.some((it) => it === 'get' || it === 'set'))
    return `${owner} has '${name}' in line ${placeOfLine(code, '', twin.line).line}, too, and only one of them counts. Rename the one that you added.`;
  if (modifiers.includes('override') || rest.includes(`super . ${name} `)) return undefined;

  const rename = `Rename your ${kind}`;
  const when = HANDLERS.get(name);
  if (when !== undefined && (kind === 'method' || FUNCTION.test(rest))) {
    // Every process has to write receive, and a handler that only the world calls is no helper.
    const isHelper =
      name !== 'receive' && family.some((it) => it.rest.includes(`this . ${name} (`));
    if (!isHelper) return undefined;
    return `${name}() also runs ${when}, not only when you call it. ${rename}, unless you want that.`;
  }
  const inherited = namesakes.find((it) => it.owner !== owner);
  if (inherited === undefined && !isMemberOfProcess(name)) return undefined;
  return `your ${kind} '${name}' hides the '${name}' that ${owner} inherits from ${inherited?.owner ?? 'Process'}. ${rename}.`;
}

/**
 * The members that a declaration adds. One that can't hide anything, such as a static member or a signature, adds none.
 */
function memberOf(part: DeclarationWords): readonly Member[] {
  const { owner, words } = part;
  if (owner === undefined) return [];
  const name = part.name.slice(owner.length + 1);
  const texts = words.map(({ text }) => text);
  const at = texts.indexOf(name);
  const modifiers = texts.slice(0, at);
  const rest = texts.slice(at + 1).join(' ');
  if (name === 'constructor') return parameterFieldsOf(owner, part);
  const kind = /^[(<]/.test(rest) ? 'method' : 'field';
  const isSignature = kind === 'method' && !/\}( ;)?$/.test(rest);
  if (at < 0 || isSignature || [...modifiers, name].some((it) => HIDES_NOTHING.test(it))) return [];
  return [{ owner, name, line: words[at]!.line, kind, modifiers, rest }];
}

/** The fields of `constructor(readonly timeout: number)`. */
function parameterFieldsOf(owner: string, { words }: DeclarationWords): readonly Member[] {
  return words.flatMap(({ text, line, within }, i) => {
    const isField =
      within === '(' &&
      ACCESS.test(words[i - 1]?.text ?? '') &&
      /^[:=?]$/.test(words[i + 1]?.text ?? '');
    return isField
      ? { owner, name: text, line, kind: 'field', modifiers: [words[i - 2]?.text ?? ''], rest: '' }
      : [];
  });
}

function textOf({ words }: DeclarationWords): string {
  return words.map(({ text }) => text).join(' ');
}

/** When the world calls each handler of a `Process`. */
const HANDLERS = new Map([
  ['start', 'at boot and after every restart'],
  ['receive', 'for every message'],
  ['timeout', 'whenever a timer runs out'],
]);
/** The other members of `Process`. Importing that class would install the simulator's guards in the page. */
const SERVICES = new Set(
  'id everyone peers send broadcast setTimer cancelTimer now random disk note'.split(' '),
);
const PARENT = /\bclass \S+ (?:< .*? > )?extends (\S+)/;
const FUNCTION = /^(: [^=]*)?= (function|(\(.*?\)[^=]*|\S+ )=>)/;
const HIDES_NOTHING = /^(static|abstract|declare)$|^#/;
const ACCESS = /^(private|protected|public|readonly)$/;
/** More would push the counterexample out of a small window. */
const MAX_TOLD = 3;
