// Recognises what `await` would wait for.

/** Whether a value is a promise or has a `then` like one. A query of knex or drizzle only runs once that is called. */
export function isThenable(value: unknown): value is PromiseLike<unknown> {
  if (typeof value !== 'object' && typeof value !== 'function') return false;
  return value !== null && 'then' in value && typeof value.then === 'function';
}
