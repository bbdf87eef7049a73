// Saves and restores the fields of a process. The model checker keeps one instance of each process, and loads a saved
// local state into it before a step (step-world.ts). So a field may only hold what can be copied deeply, and anything
// else is refused with a message that names the field.
import { Process } from '../simulator/process.ts';
import { constants } from '../simulator/forbid-shared-variables.ts';
import { RuleBroken } from '../simulator/rule-broken.ts';
import { allowsRich, copyRich, isRich } from '../simulator/plain-data.ts';
import { NO_WAITING } from '../simulator/no-waiting.ts';
import { isLiteral, temporalKindOf } from '../simulator/show.ts';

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
export class UncopiedObject {
  readonly host: object;
  readonly fields: Readonly<Record<string, unknown>>;

  constructor(host: object, fields: Readonly<Record<string, unknown>>) {
    this.host = host;
    this.fields = fields;
  }
}

/** Tells whether a field is a method that the object had from the start. */
export function isMethod(host: object, key: string, value: unknown): boolean {
  if (typeof value !== 'function') return false;
  let methods = methodsOf.get(host);
  if (methods === undefined) {
    methods = new Map(Object.entries(host).filter(([, each]) => typeof each === 'function'));
    methodsOf.set(host, methods);
  }
  return methods.get(key) === value;
}

const methodsOf = new WeakMap<object, ReadonlyMap<string, unknown>>();

/**
 * Copies the fields of a process.
 *
 * @throws RuleBroken as `copyFields` does; TooLarge if a field has more than `maxParts` values in it
 */
export function saveFields(
  instance: object,
  fields: Readonly<Record<string, unknown>>,
  name: string,
  maxParts = Infinity,
): Readonly<Record<string, unknown>> {
  if (hasHidden(instance)) throw new RuleBroken(`${name} ${HIDDEN}`, 'nowhere');
  const copier = new Copier(name);
  copier.know(instance, instance);
  const copy: Record<string, unknown> = {};
  for (const key in fields) {
    const before = copier.parts;
    copy[key] = copier.step(key, fields[key]);
    if (copier.parts - before > maxParts) throw new TooLarge(key);
  }
  return copy;
}

/** A field has too many values in it. The error's message is the field's name. */
export class TooLarge extends Error {}

/**
 * Loads saved fields into an instance, as a fresh copy. References to `original`, their first owner, become the
 * instance.
 */
export function restoreFields(
  instance: object,
  fields: Readonly<Record<string, unknown>>,
  original: object,
): void {
  new Copier('', true).putBack(instance, fields, original);
}

/**
 * One step on the path to a nested value: a field, an index, or a function that words the step if an error needs it.
 */
type PathSegment = string | number | (() => string);

/** Makes one deep copy. It remembers the objects that it has copied, so that shared and cyclic references stay so. */
class Copier {
  /** The number of values that have been copied. */
  parts = 0;
  readonly #copies = new Map<object, object>();
  readonly #name: string;
  readonly #path: PathSegment[] = [];
  /** Whether this is a restore, which writes the fields of each `UncopiedObject` back into its host. */
  readonly #putsBack: boolean;

  constructor(name: string, putsBack = false) {
    this.#name = name;
    this.#putsBack = putsBack;
  }

  know(original: object, copy: object): void {
    this.#copies.set(original, copy);
  }

  /** Gives `host` these fields and no others, apart from methods. References to `original` then refer to `host`. */
  putBack(host: object, fields: Readonly<Record<string, unknown>>, original: object): object {
    this.know(original, host);
    for (const key of Object.keys(host)) {
      if (!(key in fields) && !isFunction(Reflect.get(host, key)))
        Reflect.deleteProperty(host, key);
    }
    for (const key in fields) {
      const copy = this.copy(fields[key]);
      if (!Object.is((host as Fields)[key], copy) || !(key in host)) Reflect.set(host, key, copy);
    }
    return host;
  }

  /** Copies a part, and remembers the path to it for error messages. */
  step(step: PathSegment, value: unknown): unknown {
    this.parts++;
    if (typeof value === 'number' || typeof value === 'string') return value;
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
    return isFrozen(value) ? Object.freeze(copy) : copy;
  }

  #copyObject(value: object): object {
    if (this.#path.length >= MAX_DEPTH) throw this.#refuse('is nested too deeply');
    const prototype = Object.getPrototypeOf(value) as object | null;
    if (Array.isArray(value)) {
      const copy = like<unknown[]>([], prototype, Array.prototype);
      this.know(value, copy);
      for (let i = 0; i < value.length; i++) {
        // A loop skips a hole, but not an undefined.
        if (i in value) copy[i] = this.step(i, value[i]);
        else copy.length = i + 1;
      }
      return copy;
    }
    if (value instanceof Map) {
      const copy = like(new Map(), prototype, Map.prototype);
      this.know(value, copy);
      for (const [key, item] of value) {
        const get = () => `.get(${String(key)})`;
        copy.set(this.step(A_KEY, key), this.step(get, item));
      }
      return copy;
    }
    if (value instanceof Set) {
      const copy = like(new Set(), prototype, Set.prototype);
      this.know(value, copy);
      for (const item of value) copy.add(this.step(A_MEMBER, item));
      return copy;
    }
    if (prototype !== Object.prototype) {
      const isTypedArray = ArrayBuffer.isView(value) && !(value instanceof DataView);
      if (isTypedArray || (allowsRich && isRich(value))) {
        const copy = copyRich(value, (part) => this.step(A_MEMBER, part));
        this.know(value, copy);
        return copy;
      }
      if (Object.prototype.toString.call(value) !== '[object Object]')
        throw this.#refuse(...describeUncopyable(value));
      if (value instanceof UncopiedObject) return this.#copyKept(value);
      if (hasHidden(value)) throw new RuleBroken(`${this.#where()} ${HIDDEN}`, 'nowhere');
      if (value instanceof Process || Object.values(value).some(isFunction))
        return this.#keep(value);
    }
    const copy = (prototype === Object.prototype ? {} : Object.create(prototype)) as Fields;
    this.know(value, copy);
    for (const key of Object.keys(value)) copy[key] = this.step(key, (value as Fields)[key]);
    return copy;
  }

  #keep(host: object): UncopiedObject {
    const fields: Record<string, unknown> = {};
    const kept = new UncopiedObject(host, fields);
    this.know(host, kept);
    for (const [key, value] of Object.entries(host)) {
      if (!isMethod(host, key, value)) fields[key] = this.step(key, value);
    }
    return kept;
  }

  #copyKept(kept: UncopiedObject): object {
    if (this.#putsBack) return this.putBack(kept.host, kept.fields, kept);
    const fields: Record<string, unknown> = {};
    const copy = new UncopiedObject(kept.host, fields);
    this.know(kept, copy);
    for (const key in kept.fields) fields[key] = this.copy(kept.fields[key]);
    return copy;
  }

  #refuse(what: string, advice = PLAIN_DATA): RuleBroken {
    return new RuleBroken(`${this.#where()} ${what}. ${COPIES_FIELDS} ${advice}`, 'nowhere');
  }

  #where(): string {
    const words = (step: PathSegment) =>
      typeof step === 'string' ? `.${step}` : typeof step === 'number' ? `[${step}]` : step();
    return this.#name + this.#path.map(words).join('');
  }
}

/** What a built-in object is, and what to keep in its place. */
function describeUncopyable(value: object): readonly [what: string, advice?: string] {
  const tag = Object.prototype.toString.call(value).slice('[object '.length, -1);
  if (tag === 'Promise') return ['is a promise', NO_WAITING];
  if (tag.endsWith('Generator')) return ['is a generator', NO_WAITING];
  if (value instanceof Iterator) return ['is an iterator', 'Keep its items in an array instead.'];
  if (temporalKindOf(value) !== undefined)
    return [`is a ${tag}`, `Keep its toString() instead, and read that with ${tag}.from.`];
  return [`is a ${value.constructor?.name || tag}`];
}

const A_KEY = () => ' (a key)';
const A_MEMBER = () => ' (a member)';

/** An empty collection of the same class. Setting a prototype is slow, even if it's the usual one. */
function like<T extends object>(empty: T, prototype: object | null, usual: object): T {
  return prototype === usual ? empty : (Object.setPrototypeOf(empty, prototype) as T);
}

/**
 * Tells whether data is plain and frozen in every part, like a received message. Such data needn't be
 * copied.
 */
function isFrozenThrough(value: object): boolean {
  if (frozenThrough.has(value)) return true;
  if (!isFixed(value)) return false;
  const answer =
    isArrayOrLiteral(value) &&
    Object.values(value).every((item) =>
      typeof item === 'object' && item !== null
        ? isFrozenThrough(item)
        : typeof item !== 'function' && typeof item !== 'symbol',
    );
  // What is not frozen yet may be so later.
  if (answer) frozenThrough.add(value);
  return answer;
}

/**
 * Whether an object is frozen, or a constant of the code under test. Plain data of that kind is kept as it is, because
 * code may compare a field with a constant: `this.best === nothing`.
 */
export function isFixed(value: object): boolean {
  return isFrozen(value) || constants.has(value);
}

export function isArrayOrLiteral(value: object): boolean {
  return Array.isArray(value) || isLiteral(value);
}

/** Asks `isExtensible` first, because that's much quicker than `isFrozen`. */
function isFrozen(value: object): boolean {
  return !Object.isExtensible(value) && Object.isFrozen(value);
}

const frozenThrough = new WeakSet<object>();

function isFunction(value: unknown): boolean {
  return typeof value === 'function';
}

/**
 * Whether an object's class uses private names (`#count`). We can't read those, so different states would look the
 * same.
 */
function hasHidden(value: object): boolean {
  for (let at: unknown = value; at !== null && at !== Process.prototype;) {
    const { constructor } = at as { constructor?: unknown };
    if (Object.hasOwn(at as object, 'constructor') && typeof constructor === 'function') {
      if (hides(constructor)) return true;
    }
    at = Object.getPrototypeOf(at);
  }
  return false;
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

type Fields = Record<string, unknown>;

const MAX_DEPTH = 100;
const COPIES_FIELDS =
  'This test tries every order of events, so it must be able to copy all fields.';
const PLAIN_DATA = 'Keep only plain data, Map, Set and objects made of these in them.';
const HIDDEN =
  'has a field with a private name (#…), which this test cannot copy. Write `private` instead of #.';
