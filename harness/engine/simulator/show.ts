/**
 * Writes plain data as one line of text, the same on every machine: `{ time: 3, process: 'athens' }`. Maps, sets,
 * dates, bytes and errors are shown in full, too, because values are compared by this text.
 */
export function show(value: unknown): string {
  return write(value, []);
}

/** A number for a sentence: 20,000. */
export function count(n: number): string {
  // The first use of a locale takes about 20 ms.
  if (Number.isSafeInteger(n)) return String(n).replaceAll(/\B(?=(\d{3})+$)/g, ',');
  return n.toLocaleString('en');
}

/** What an error says. Code may throw anything. */
export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : show(error);
}

/** Whether an object was written as `{ … }`, and isn't of a class. */
export function isLiteral(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null;
}

/** The kind of a Temporal value, such as `Temporal.Instant`. Undefined for all other objects. */
export function temporalKindOf(value: object): string | undefined {
  const tag: unknown = Reflect.get(value, Symbol.toStringTag);
  return typeof tag === 'string' && tag.startsWith('Temporal.') ? tag : undefined;
}

/** What an error carries beside its name, message and stack, such as `cause` and `code`. */
export function detailsOf(error: Error): Record<string, unknown> {
  const keys = Object.getOwnPropertyNames(error).filter(
    (key) => !/^(name|message|stack)$/.test(key),
  );
  return Object.fromEntries(keys.map((key) => [key, Reflect.get(error, key)]));
}

function write(value: unknown, above: readonly unknown[]): string {
  switch (typeof value) {
    case 'string':
      return `'${value.replace(/[\\']/g, '\\$&').replace(UNSEEN, escape)}'`;
    case 'bigint':
      return `${value}n`;
    case 'function':
      return value.name === '' ? '() => …' : `[function ${value.name}]`;
    case 'object':
      break;
    default:
      return Object.is(value, -0) ? '-0' : String(value);
  }
  if (value === null) return 'null';
  if (above.includes(value)) return '[cycle]';
  const inner = (item: unknown) => write(item, [...above, value]);
  if (Array.isArray(value)) return `[${value.map(inner).join(', ')}]`;
  if (value instanceof Set) return `Set{${[...value].map(inner).join(', ')}}`;
  if (value instanceof Map) {
    return `Map{${[...value].map(([key, item]) => `${inner(key)} => ${inner(item)}`).join(', ')}}`;
  }
  if (value instanceof Date) return value.toJSON() ?? 'Invalid Date';
  if (value instanceof Uint8Array) return `${value.constructor.name}[${value.join(', ')}]`;
  if (value instanceof Error) {
    const details = inner(detailsOf(value));
    return `${value.name}: ${value.message}${details === '{}' ? '' : ` ${details}`}`;
  }
  if (temporalKindOf(value) !== undefined) return String(value);
  const fields = Object.entries(value).map(([key, item]) => `${key}: ${inner(item)}`);
  const text = fields.length === 0 ? '{}' : `{ ${fields.join(', ')} }`;
  return isLiteral(value) ? text : `${value.constructor?.name ?? ''} ${text}`;
}

/** Characters that would break a line, or be invisible. */
const UNSEEN = /[\p{Cc}\p{Zl}\p{Zp}\p{Cs}]/gu;

function escape(character: string): string {
  if (character === '\n') return '\\n';
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
}

/** A number with its noun: `1 run`, `3,000 runs`. */
export function countOf(n: number, noun: string): string {
  return `${count(n)} ${noun}${n === 1 ? '' : 's'}`;
}
