import { isRich } from '../simulator/plain-data.ts';
import { show } from '../simulator/show.ts';
import type { Sentences } from '../simulator/trace.ts';
import { oneLine } from '../text/wrap.ts';

/**
 * A message as a sentence, if there's one for its type. Otherwise its type, then its values: `prepare 1.p1`. Nested
 * values are joined by dots, as papers write ballots and timestamps.
 *
 * ```ts
 * label({ type: 'prepare', ballot: { round: 1, process: 'p1' } }); // → 'prepare 1.p1'
 * ```
 */
export function label(message: unknown, says: Sentences = {}): string {
  if (typeof message !== 'object' || message === null || isRich(message)) return joined(message);
  if (Array.isArray(message)) return message.map(joined).join(' ');
  const { type, ...rest } = message as Record<string, unknown>;
  const said = sentenceFor(message, says[String(type)]);
  if (said !== undefined) return oneLine(said);
  const words = Object.values(rest).map(joined);
  return (type === undefined ? words : [joined(type), ...words]).join(' ');
}

/** Undefined if there's none, or if the attempt left out a field that it's about. */
export function sentenceFor(
  message: object,
  say: Sentences[string] | undefined,
): string | undefined {
  try {
    const said = say?.(message as never);
    const gap = /\bundefined\b|\bNaN\b/;
    // A string in the message may have those words itself, as in `GET /orders/undefined`.
    return gap.test(said ?? '') && !gap.test(JSON.stringify(message)) ? undefined : said;
  } catch {
    return undefined;
  }
}

/** A value in few letters, without the names of its fields. */
export function joined(value: unknown): string {
  if (typeof value !== 'object' || value === null) return text(value);
  if (Array.isArray(value)) return `[${value.map(joined).join(',')}]`;
  if (isRich(value)) return text(show(value));
  const values = Object.values(value);
  return values.length === 0 ? '{}' : values.map(joined).join('.');
}

function text(value: unknown): string {
  return oneLine(String(value)).replaceAll(UUID, '$1…') || "''";
}

const UUID = /([\da-f]{4})[\da-f]{4}(?:-[\da-f]{4}){3}-[\da-f]{12}/gi;
