import { Process } from '../world/process.ts';
import { constants } from '../world/forbid-shared-variables.ts';
import { RuleBroken } from '../world/rule-broken.ts';
import { isLiteral } from '../world/show.ts';

/**
 * Copies everything that a process may keep in a field: plain data, Map and Set, typed arrays, and
 * objects of classes made of these. An object that is in two places stays one object in the copy.
 *
 * @throws RuleBroken naming the field, e.g. `p1.pending.callback is a function`
 */
export function copyFields<T>(value: T, name: string): T {
  return new Copier(name).copy(value) as T;
}

/**
 * An object that can't be copied, because its methods belong to it: a process, or an object of a class
 * with methods in fields (`answer = () => …`). We copy its other fields, and restore them into the same
 * object.
 */
class Kept {
  readonly host: object;
  readonly fields: Readonly<Record<string, unknown>>;

  constructor(host: object, fields: Readonly<Record<string, unknown>>) {
    this.host = host;
    this.fields = fields;
  }
}

/** Tells whether a field is a method that the object had from the start. */
function isMethod(host: object, key: string, value: unknown): boolean {
  if (typeof value !== 'function') return false;
  let methods = methodsOf.get(host);
  if (methods === undefined) {
    methods = new Map(Object.entries(host).filter(([, each]) => typeof each === 'function'));
    methodsOf.set(host, methods);
  }
  return methods.get(key) === value;
}

const methodsOf = new WeakMap<object, ReadonlyMap<string, unknown>>();

/** Copies the fields of a process. @throws RuleBroken as `copyFields` does; TooLarge */
export function saveFields(
  instance: object,
  fields: Readonly<Record<string, unknown>>,
  name: string,
  mostParts = Infinity,
): Readonly<Record<string, unknown>> {
  refuseHidden(instance, name);
  const copier = new Copier(name);
  copier.know(instance, instance);
  const copy: Record<string, unknown> = {};
  for (const key in fields) {
    const before = copier.parts;
    copy[key] = copier.step(`.${key}`, fields[key]);
    if (copier.parts - before > mostParts) throw new TooLarge(key);
  }
  return copy;
}

/** A field has too many parts. The message is its name. */
export class TooLarge extends Error {}

/** Restores a copy into an instance. They share nothing afterwards. */
export function restoreFields(
  instance: object,
  fields: Readonly<Record<string, unknown>>,
  original: object,
): void {
  new Copier('', true).putBack(instance, fields, original);
}

class Copier {
  /** The number of parts that it has copied. */
  parts = 0;
  readonly #copies = new Map<object, object>();
  readonly #path: string[];
  readonly #putsBack: boolean;

  constructor(name: string, putsBack = false) {
    this.#path = [name];
    this.#putsBack = putsBack;
  }

  know(original: object, copy: object): void {
    this.#copies.set(original, copy);
  }

  /** Gives an object these fields and no others. Whatever referred to `original` then refers to it. */
  putBack(host: object, fields: Readonly<Record<string, unknown>>, original: object): object {
    this.know(original, host);
    for (const key of Object.keys(host)) {
      if (!(key in fields) && !isFunction(Reflect.get(host, key)))
        Reflect.deleteProperty(host, key);
    }
    for (const key in fields) Reflect.set(host, key, this.copy(fields[key]));
    return host;
  }

  /** Copies a part, and remembers the path to it for error messages. */
  step(step: string, value: unknown): unknown {
    this.parts++;
    if (typeof value === 'number' || typeof value === 'string') return this.copy(value);
    this.#path.push(step);
    const copy = this.copy(value);
    this.#path.pop();
    return copy;
  }

  copy(value: unknown): unknown {
    if (typeof value === 'function') throw this.#refuse('is a function');
    if (typeof value === 'symbol') throw this.#refuse('is a symbol');
    if (typeof value !== 'object' || value === null) return value;
    if (isFrozenThrough(value)) return value;
    const known = this.#copies.get(value);
    if (known !== undefined) return known;
    const copy = this.#copyObject(value);
    return Object.isFrozen(value) ? Object.freeze(copy) : copy;
  }

  #copyObject(value: object): object {
    if (this.#path.length > MAX_DEPTH) throw this.#refuse('is nested too deeply');
    const prototype = Object.getPrototypeOf(value) as object | null;
    if (Array.isArray(value)) {
      const copy: unknown[] = Object.setPrototypeOf([], prototype);
      this.know(value, copy);
      for (let i = 0; i < value.length; i++) {
        // A loop skips a hole, but not an undefined.
        if (i in value) copy[i] = this.step(`[${i}]`, value[i]);
        else copy.length = i + 1;
      }
      return copy;
    }
    if (value instanceof Map) {
      const copy: Map<unknown, unknown> = Object.setPrototypeOf(new Map(), prototype);
      this.know(value, copy);
      for (const [key, item] of value) {
        copy.set(this.step(' (a key)', key), this.step(`.get(${String(key)})`, item));
      }
      return copy;
    }
    if (value instanceof Set) {
      const copy: Set<unknown> = Object.setPrototypeOf(new Set(), prototype);
      this.know(value, copy);
      for (const item of value) copy.add(this.step(' (a member)', item));
      return copy;
    }
    if (ArrayBuffer.isView(value) && !(value instanceof DataView)) {
      return (value as Uint8Array).slice();
    }
    if (Object.prototype.toString.call(value) !== '[object Object]') {
      throw this.#refuse(`is a ${value.constructor?.name || 'thing of its own kind'}`);
    }
    if (value instanceof Kept) return this.#copyKept(value);
    refuseHidden(value, this.#path.join(''));
    const hasMethods = prototype !== Object.prototype && Object.values(value).some(isFunction);
    if (hasMethods || value instanceof Process) return this.#keep(value);
    const copy = Object.create(prototype) as Record<string, unknown>;
    this.know(value, copy);
    for (const key of Object.keys(value)) {
      copy[key] = this.step(`.${key}`, (value as Record<string, unknown>)[key]);
    }
    return copy;
  }

  #keep(host: object): Kept {
    const fields: Record<string, unknown> = {};
    const kept = new Kept(host, fields);
    this.know(host, kept);
    for (const [key, value] of Object.entries(host)) {
      if (!isMethod(host, key, value)) fields[key] = this.step(`.${key}`, value);
    }
    return kept;
  }

  #copyKept(kept: Kept): object {
    if (this.#putsBack) return this.putBack(kept.host, kept.fields, kept);
    const fields: Record<string, unknown> = {};
    const copy = new Kept(kept.host, fields);
    this.know(kept, copy);
    for (const key in kept.fields) fields[key] = this.copy(kept.fields[key]);
    return copy;
  }

  #refuse(what: string): RuleBroken {
    return new RuleBroken(`${this.#path.join('')} ${what}. ${PLAIN_FIELDS}`, 'nowhere');
  }
}

/**
 * Tells whether data is plain and frozen in every part, like a received message. Such data needn't be
 * copied.
 */
function isFrozenThrough(value: object): boolean {
  if (!isFixed(value)) return false;
  const known = frozenThrough.get(value);
  if (known !== undefined) return known;
  const answer =
    (Array.isArray(value) || isLiteral(value)) &&
    Object.values(value).every((item) =>
      typeof item === 'object' && item !== null
        ? isFrozenThrough(item)
        : typeof item !== 'function' && typeof item !== 'symbol',
    );
  // What is not frozen yet may be so later.
  if (answer) frozenThrough.set(value, true);
  return answer;
}

/** A copy of a constant would be another object, and code may compare a field with it: `this.best === nothing`. */
function isFixed(value: object): boolean {
  return Object.isFrozen(value) || constants.has(value);
}

const frozenThrough = new WeakMap<object, true>();

/** Freezes arrays, object literals and their parts, so that they needn't be copied. */
export function freezeThrough(value: unknown): void {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return;
  if (!Array.isArray(value) && !isLiteral(value)) return;
  Object.freeze(value);
  for (const item of Object.values(value)) freezeThrough(item);
}

function isFunction(value: unknown): boolean {
  return typeof value === 'function';
}

/** Refuses private names (`#count`): we can't read them, so different states would look the same. */
function refuseHidden(value: object, path: string): void {
  for (let at: unknown = value; at !== null && at !== Process.prototype;) {
    const { constructor } = at as { constructor?: unknown };
    if (Object.hasOwn(at as object, 'constructor') && typeof constructor === 'function') {
      if (hides(constructor)) throw new RuleBroken(`${path} ${HIDDEN}`, 'nowhere');
    }
    at = Object.getPrototypeOf(at);
  }
}

const hiding = new WeakMap<object, boolean>();

function hides(constructor: object): boolean {
  let answer = hiding.get(constructor);
  if (answer === undefined) {
    answer = /\bthis\.#\w/.test(Function.prototype.toString.call(constructor));
    hiding.set(constructor, answer);
  }
  return answer;
}

/**
 * Writes everything that `copyFields` can copy as text. Two values have the same text if and only if no
 * handler can tell them apart (unless it tries to change something frozen). The order of keys and
 * members counts, because a loop sees it.
 */
export class Texts {
  /** Short names for the texts of parts. */
  readonly #names = new Map<string, string>();
  /** The number of parts so far that could still change. */
  #loose = 0;
  /** The same for frozen parts. They never change, so it's worked out once. */
  readonly #frozen = new WeakMap<object, string>();
  readonly #strings = new Map<string, string>();
  /** The other objects so far. It matters whether two places share one of them. */
  readonly #met = new Map<object, number>();

  of(value: unknown): string {
    if (this.#met.size > 0) this.#met.clear();
    return typeof value === 'object' && value !== null ? this.#partsOf(value) : this.#part(value);
  }

  #part(value: unknown): string {
    switch (typeof value) {
      case 'string':
        return this.#quoted(value);
      case 'number':
        return Object.is(value, -0) ? '-0' : `${value}`;
      case 'bigint':
        return `${value}n`;
      case 'object':
        return value === null ? 'null' : (this.#frozen.get(value) ?? this.#object(value));
      default:
        return typeof value === 'boolean' ? `${value}` : typeof value;
    }
  }

  #object(value: object): string {
    const loose = this.#loose;
    const text = this.#partsOf(value);
    let name = this.#names.get(text);
    if (name === undefined) this.#names.set(text, (name = `@${this.#names.size}`));
    if (this.#loose === loose) this.#frozen.set(value, name);
    return name;
  }

  #partsOf(value: object): string {
    if (!isFixed(value)) {
      this.#loose++;
      const met = this.#met.get(value);
      if (met !== undefined) return `^${met}`;
      this.#met.set(value, this.#met.size);
    } else if (!Array.isArray(value) && !isLiteral(value)) this.#loose++;
    // Without the length, a single hole would look like nothing.
    if (Array.isArray(value)) {
      let text = `${value.length}[`;
      for (let i = 0; i < value.length; i++) text += i in value ? `${this.#part(value[i])},` : ',';
      return `${text}]`;
    }
    if (value instanceof Map) return `Map{${this.#pairs([...value])}}`;
    if (value instanceof Set) return `Set{${[...value].map((item) => this.#part(item)).join()}}`;
    if (ArrayBuffer.isView(value)) return `${value.constructor.name}[${String(value)}]`;
    if (value instanceof Kept) return `${value.host.constructor.name}${this.#part(value.fields)}`;
    const { constructor } = value as { constructor?: unknown };
    let text = typeof constructor === 'function' && constructor !== Object ? constructor.name : '';
    // Explorations write millions of these, so there are no arrays in between.
    text += '{';
    for (const key of Object.keys(value)) {
      const item = (value as Record<string, unknown>)[key];
      if (!isMethod(value, key, item)) text += `${this.#quoted(key)}:${this.#part(item)},`;
    }
    return `${text}}`;
  }

  #quoted(text: string): string {
    let quoted = this.#strings.get(text);
    if (quoted === undefined) this.#strings.set(text, (quoted = JSON.stringify(text)));
    return quoted;
  }

  #pairs(pairs: readonly (readonly [unknown, unknown])[]): string {
    return pairs.map(([key, item]) => `${this.#part(key)}:${this.#part(item)}`).join();
  }
}

const MAX_DEPTH = 100;
const PLAIN_FIELDS =
  'This test tries every order of events, so it must be able to copy all fields. Keep only plain data, Map, Set and objects made of these in them.';
const HIDDEN =
  'has a field with a private name (#…), which this test cannot copy. Write `private` instead of #.';
