import { copyRich, isRich } from './plain-data.ts';
import { isLiteral, show } from './show.ts';

/** The fields of a process before and after one step. */
export interface StepChanges {
  readonly before: FieldCopies;
  readonly after: FieldCopies;
}

/** Copies of fields, by name: `clock.time` for one in an object of a class. */
export type FieldCopies = ReadonlyMap<string, unknown>;

export interface FieldChange {
  readonly name: string;
  readonly before: unknown;
  readonly after: unknown;
}

/** The fields that a step changed. */
export function changedFields({ before, after }: StepChanges): readonly FieldChange[] {
  const names = [...new Set([...before.keys(), ...after.keys()])];
  return names
    .map((name) => ({ name, before: before.get(name), after: after.get(name) }))
    .filter((change) => show(change.before) !== show(change.after));
}

/** Begins the name of a ghost variable: a field that a check adds to a process, and that its code doesn't have. */
const GHOST = 'ghost ';

/** Copies the fields of a process as they are now. Methods and ghost variables are left out. */
export function snapshot(fields: object, path = ''): FieldCopies {
  const copies = new Map<string, unknown>();
  for (const key of Object.keys(fields)) {
    const name = `${path}${key.replace(OPENED, '#$1')}`;
    try {
      const value: unknown = Reflect.get(fields, key);
      if (isTool(value) || key.startsWith(GHOST)) continue;
      if (path === '' && isOfAClass(value)) {
        for (const [inner, copy] of snapshot(value, `${name}.`)) copies.set(inner, copy);
      } else {
        copies.set(name, copyOf(value, []));
      }
    } catch {
      // A getter or a proxy may throw. That must not replace the failure that's being drawn.
      copies.set(name, '[unreadable]');
    }
  }
  return copies;
}

/** Tells whether a value has nothing to show: a method, or an object that has only such fields, like a disk. */
function isTool(value: unknown, above: readonly unknown[] = []): boolean {
  if (typeof value === 'function') return true;
  const fields = isOfAClass(value) && !above.includes(value) ? Object.values(value) : [];
  return fields.length > 0 && fields.every((field) => isTool(field, [...above, value]));
}

/** The objects of a package often all point at each other, and the paths through them are too many to copy. */
const MAX_NESTED_INSTANCES = 3;

function copyOf(value: unknown, above: unknown[]): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (above.includes(value)) return '[cycle]';
  if (isOfAClass(value) && above.filter(isOfAClass).length >= MAX_NESTED_INSTANCES)
    return `[${value.constructor?.name}]`;
  above.push(value);
  const copy = copyParts(value, (item) => copyOf(item, above));
  above.pop();
  return copy;
}

function copyParts(value: object, inner: (item: unknown) => unknown): unknown {
  if (Array.isArray(value)) return value.map(inner);
  if (value instanceof Map || value instanceof Set || isRich(value)) return copyRich(value, inner);
  const copy: Record<string, unknown> = { ...value };
  for (const key in copy) if (typeof copy[key] === 'object') copy[key] = inner(copy[key]);
  return copy;
}

function isOfAClass(value: unknown): value is object {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return false;
  if (value instanceof Map || value instanceof Set || ArrayBuffer.isView(value)) return false;
  return !isLiteral(value) && !isRich(value);
}

/** `#count` of a second class that has one: harness/attempt/instrument.ts opens private names. */
const OPENED = /^#(.+)\$\d+$/;
