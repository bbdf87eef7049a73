import { isRich } from '../simulator/plain-data.ts';
import type { Sentences } from '../simulator/trace.ts';
import { joined } from './label.ts';

/** Words for those parts of a value that an exercise knows, such as a client's request. */
type Special = (part: object) => string | undefined;

/** A formatter's `says` for messages that attendees design themselves: each is told with the names of its fields. */
export function byFieldNames(special?: Special): Record<string, (message: unknown) => string> {
  const say: Sentences[string] = (message) => withFieldNames(message, special);
  return new Proxy({}, { get: () => say });
}

/**
 * Plain data in few letters, with the names of its fields. Undefined fields are left out.
 *
 * ```ts
 * withFieldNames({ type: 'pull', has: { s1: 2 }, wants: [7, 9] }); // → 'pull has={s1=2} wants=[7,9]'
 * ```
 */
export function withFieldNames(value: unknown, special?: Special): string {
  const formatPart = (part: unknown): string => {
    if (typeof part !== 'object' || part === null || isRich(part)) return joined(part);
    if (Array.isArray(part)) return `[${part.map(formatPart).join(',')}]`;
    const words = special?.(part);
    if (words !== undefined) return words;
    const fields = Object.entries(part)
      .filter(([, field]) => field !== undefined)
      .map(([name, field]) =>
        name === 'type' ? formatPart(field) : `${name}=${formatPart(field)}`,
      );
    return part === value && fields.length > 0 ? fields.join(' ') : `{${fields.join(' ')}}`;
  };
  return formatPart(value);
}
