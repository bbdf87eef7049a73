// Finds what Node 26 offers to an attempt and this host lacks, as a browser may. That's no fault of the attempt, so
// harness/teaching/attempt/refusals.ts says so before the tests could fail.
import { findBuiltIn, GLOBALS, MEMBERS, offeredMembers } from './offered.ts';

/** `setImmediate` doesn't count, because a handler can't call it in Node either. */
export function lacksGlobal(name: string): boolean {
  return GLOBALS.has(name) && !(name in globalThis) && name !== 'setImmediate';
}

/** Whether this host lacks a member of a global, such as `Iterator.concat`. */
export function lacksStatic(global: string, key: string): boolean {
  if (global === 'Symbol') return key === 'dispose' && !(key in Symbol);
  return (
    Object.hasOwn(MEMBERS, global) &&
    offeredMembers(global).includes(key) &&
    !(key in findBuiltIn(global))
  );
}

/** The names of the methods that none of this host's prototypes has, such as `toHex`. */
export function listLackingMethods(): readonly string[] {
  const names = Object.keys(MEMBERS).filter((name) => name.endsWith('.prototype'));
  const owners = names.map(findBuiltIn);
  return names
    .flatMap((name, i) => offeredMembers(name).filter((key) => !(key in owners[i]!)))
    .filter((key) => !owners.some((owner) => key in owner));
}

export function lacksUsing(): boolean {
  try {
    // oxlint-disable-next-line no-new-func -- only the host's own parser can tell
    return !new Function('{ using resource = null; }');
  } catch (error) {
    // Node's workers for attempts forbid code from strings, which is another kind of error.
    return error instanceof SyntaxError;
  }
}

/** This host, and what to do if it lacks something. Node can be built without Temporal. */
export const HOST =
  'process' in globalThis
    ? { name: 'this build of Node', remedy: 'Install the Node 26 from nodejs.org.' }
    : {
        name: 'this browser',
        remedy: 'Try another browser, or download your code: npm test can run it.',
      };
