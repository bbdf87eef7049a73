/** The id of somebody's own test: `it:counts-from-1`. */
export function ownId(title: string): string {
  return PREFIX + (title.match(/[\p{L}\d]+/gu) ?? []).join('-').slice(0, MAX_ID);
}

/** Whether a test has to run if `only` is asked for. The second test with a name has the id `name:2`. */
export function isAskedFor(only: string | undefined, name: string): boolean {
  return only === undefined || only === name || only.replace(/:\d+$/, '') === name;
}

const PREFIX = 'it:';
/** In characters, so that the list fits into 80 columns. */
const MAX_ID = 28;
