// Copies the values that processes send and store, so that no two processes ever share an object. By default, only
// plain data (roughly what JSON has) may travel. The library also allows "rich" values: Map, Set, Date, bytes and
// errors.
import { culprit } from './running.ts';
import { RuleBroken } from './rule-broken.ts';
import { detailsOf, isLiteral, temporalKindOf } from './show.ts';
import { withoutStack } from './stack.ts';
import { work } from './work.ts';

/** Whether rich values may travel. By default they may not, so that messages can also go over real sockets. */
export let allowsRich = false;

/** Allows rich values until the returned function is called. Unlike a run's settings, this lasts across an `await`. */
export function allowRich(): () => void {
  allowsRich = true;
  return () => (allowsRich = false);
}

/**
 * Copies plain data (null, booleans, numbers, strings, bigints, arrays, object literals) and freezes the copy.
 * So neither the sender nor the receiver can change it later. Where rich values are allowed, it copies them, too.
 *
 * @throws RuleBroken naming the path, e.g. `message.items[2].callback is a function`
 */
export function copyPlain<T>(value: T, name: string, freezes = true): T {
  const before = richCopies;
  const copy = tryCopy(value, 0, freezes);
  if (copy !== NOT_PLAIN && richCopies > before) changeable.add(copy as object);
  if (copy !== NOT_PLAIN) return copy as T;
  const fault = findFault(value, name, []) ?? `${name} is nested too deeply`;
  const cannot = name.startsWith('disk ') ? "can't save" : "can't send";
  throw new RuleBroken(
    `${culprit()} ${cannot} this: ${fault}. ${allowsRich ? RICH_DATA : PLAIN_DATA}`,
  );
}

/**
 * The value to hand to a message's receiver. Rich values can't be frozen, so each receiver gets its own copy of those.
 */
export function toDeliver(message: unknown): unknown {
  return richCopies > 0 && changeable.has(message as object) ? tryCopy(message, 0) : message;
}

let richCopies = 0;
/** The results of `copyPlain` that have a rich value inside. */
const changeable = new WeakSet<object>();

/** Makes a deep copy that isn't frozen. A value that couldn't be a message is returned as it is. */
export function copyUnfrozen(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(copyUnfrozen);
  if (!isLiteral(value))
    return tryCopy(value, 0) === NOT_PLAIN ? value : copyRich(value, copyUnfrozen);
  const copy: Record<string, unknown> = {};
  for (const key in value) copy[key] = copyUnfrozen((value as typeof copy)[key]);
  return copy;
}

/** Whether it's a Map, Set, Date, Uint8Array, Buffer or error. Other subclasses may have state that a copy would lose. */
export function isRich(value: object): boolean {
  return value instanceof Error || RICH.includes(Object.getPrototypeOf(value));
}

const RICH = [Map, Set, Date, Uint8Array, globalThis.Buffer].map((kind) => kind?.prototype);

/** Copies a rich value. `inner` copies each of its parts. */
export function copyRich(value: object, inner: (part: unknown) => unknown): object {
  if (value instanceof Set) return new Set([...value].map(inner));
  if (value instanceof Map)
    return new Map([...value].map(([key, item]) => [inner(key), inner(item)]));
  // A Buffer's own slice() shares its memory.
  if (ArrayBuffer.isView(value)) return Uint8Array.prototype.slice.call(value);
  // `new Date` may be forbidden here.
  if (!(value instanceof Error)) return structuredClone(value);
  const copy = withoutStack(() =>
    value instanceof DOMException ? new DOMException('', value.name) : new Error(),
  );
  // Otherwise V8 formats this stack before it's replaced, which is slow.
  delete copy.stack;
  for (const key of new Set(['name', 'message', ...Object.getOwnPropertyNames(value)])) {
    const enumerable = Object.prototype.propertyIsEnumerable.call(value, key);
    const part = inner(Reflect.get(value, key));
    Object.defineProperty(copy, key, {
      value: part,
      enumerable,
      writable: true,
      configurable: true,
    });
  }
  return Object.setPrototypeOf(copy, Object.getPrototypeOf(value)) as Error;
}

const NOT_PLAIN = Symbol('not plain');
/** Deeper than any message that a person writes. A cycle gets there at once. */
const MAX_DEPTH = 100;

function tryCopy(value: unknown, depth: number, freezes = true): unknown {
  if (typeof value !== 'object' || value === null) {
    return typeof value === 'function' || typeof value === 'symbol' ? NOT_PLAIN : value;
  }
  if (depth > MAX_DEPTH) return NOT_PLAIN;
  work.done++;
  if (Array.isArray(value)) {
    const copy: unknown[] = [];
    for (let i = 0; i < value.length; i++) {
      const item = tryCopy(value[i], depth + 1, freezes);
      if (item === NOT_PLAIN) return NOT_PLAIN;
      copy.push(item);
    }
    return freezes ? Object.freeze(copy) : copy;
  }
  if (!isLiteral(value)) return allowsRich && isRich(value) ? tryCopyRich(value, depth) : NOT_PLAIN;
  const source = value as Record<string, unknown>;
  const copy: Record<string, unknown> = {};
  for (const key in source) {
    const item = source[key];
    if (key === '__proto__') return NOT_PLAIN;
    if (typeof item === 'object' || typeof item === 'function' || typeof item === 'symbol') {
      const inner = tryCopy(item, depth + 1, freezes);
      if (inner === NOT_PLAIN) return NOT_PLAIN;
      copy[key] = inner;
    } else {
      copy[key] = item;
    }
  }
  return freezes ? Object.freeze(copy) : copy;
}

function tryCopyRich(value: object, depth: number): unknown {
  richCopies++;
  let last: unknown;
  const copy = copyRich(value, (part) => last !== NOT_PLAIN && (last = tryCopy(part, depth + 1)));
  return last === NOT_PLAIN ? NOT_PLAIN : copy;
}

/** Explains which part of a value can't be copied. It only runs after `tryCopy` has failed, so it may be slow. */
function findFault(value: unknown, path: string, above: readonly unknown[]): string | undefined {
  if (typeof value === 'function') return `${path} is a function`;
  if (typeof value === 'symbol') return `${path} is a symbol`;
  if (typeof value !== 'object' || value === null) return undefined;
  if (above.includes(value)) return `${path} contains itself (a cycle)`;
  if (above.length > MAX_DEPTH) return `${path.slice(0, 40)}… is nested too deeply`;
  if (allowsRich && isRich(value)) {
    if (value instanceof Error) return findFault(detailsOf(value), path, [...above, value]);
    const parts = value instanceof Map || value instanceof Set ? [...value] : [];
    return findFault(parts, `[...${path}]`, [...above, value]);
  }
  if (!Array.isArray(value) && !isLiteral(value)) {
    const temporal = temporalKindOf(value);
    if (temporal !== undefined)
      return `${path} is a ${temporal} (use its toString(), and read that with ${temporal}.from)`;
    if (value instanceof Iterator) return `${path} is a generator or an iterator (use [...it])`;
    const kind = value.constructor?.name ?? 'an object of its own kind';
    return value instanceof Map || value instanceof Set
      ? `${path} is a ${kind} (use an object, or [...it])`
      : `${path} is an instance of ${kind}`;
  }
  for (const [key, item] of Object.entries(value)) {
    if (key === '__proto__') return `${path} has a key named __proto__`;
    const step = Array.isArray(value) ? `[${key}]` : `.${key}`;
    const fault = findFault(item, path + step, [...above, value]);
    if (fault !== undefined) return fault;
  }
  return undefined;
}

const RICH_DATA =
  'Messages and stored values are made of plain data, Map, Set, Date, Uint8Array, Buffer and errors.';
const PLAIN_DATA =
  'Messages and stored values are plain data: numbers, strings, booleans, null, arrays and object literals.';
