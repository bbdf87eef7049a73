// Recognises what `await` would wait for, and which promises stand for a handler.

/** Whether a value is a promise or has a `then` like one. A query of knex or drizzle only runs once that is called. */
export function isThenable(value: unknown): value is PromiseLike<unknown> {
  if (typeof value !== 'object' && typeof value !== 'function') return false;
  return value !== null && 'then' in value && typeof value.then === 'function';
}

/**
 * The promises whose rejection is an error that a process has thrown, such as the result of an async handler. The
 * rejection of any other promise that nobody handles is an unhandled rejection, which a program may listen for.
 */
export const handlerResults = new WeakSet<Promise<unknown>>();
