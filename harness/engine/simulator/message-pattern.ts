import { show } from './show.ts';

/** Picks messages in scripts: by `type`, by any fields, or by a function. */
export type MessagePattern =
  | string
  | Readonly<Record<string, unknown>>
  | ((message: never) => boolean);

/** Whether a pattern picks a message. Without a pattern, every message fits. */
export function fits(message: unknown, pattern: MessagePattern | undefined): boolean {
  if (pattern === undefined) return true;
  if (typeof pattern === 'function') return pattern(message as never);
  if (typeof message !== 'object' || message === null) return message === pattern;
  if (typeof pattern === 'string') return (message as { readonly type?: unknown }).type === pattern;
  return Object.entries(pattern).every(
    ([key, value]) => show((message as Record<string, unknown>)[key]) === show(value),
  );
}

/** A pattern in words, for a sentence about a script that failed: `'fetch'`. */
export function patternText(pattern: MessagePattern): string {
  if (typeof pattern === 'function') return 'a certain message';
  return typeof pattern === 'string' ? `'${pattern}'` : show(pattern);
}

/** The `type` of a message. Messages without one all count as the same type. */
export function typeOf(message: unknown): string {
  const type = (message as { readonly type?: unknown } | undefined)?.type;
  return typeof type === 'string' ? type : 'message';
}
