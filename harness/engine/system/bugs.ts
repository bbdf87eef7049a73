// Tells bugs from errors that are normal under faults. A call may well fail with a timeout or a lost connection, and a
// test can allow that with `mayReject`. A programming error or a failed assertion must never pass as such a failure.

/**
 * Whether an error always fails a test, even if `mayReject` matches it, or a server would turn it into an error
 * response.
 */
export function isBug(error: unknown): boolean {
  return isProgrammingError(error) || errorNames(error).some((name) => ASSERTION_NAME.test(name));
}

/**
 * Whether an error shows faulty or unfinished code, such as a TypeError or a misuse of the simulator. An invariant that
 * throws one is itself defective, and hasn't found a counterexample.
 */
export function isProgrammingError(error: unknown): boolean {
  const [name, className] = errorNames(error);
  if (name === undefined || !PROGRAMMING_ERRORS.includes(name)) return false;
  // Somebody's own subclass is thrown on purpose.
  if (name in globalThis && className !== name) return false;
  return name !== 'TypeError' || !NETWORK_FAILURES.includes((error as Error).message);
}

/** An error's name and that of its class. They differ for Jest's failed assertions. */
function errorNames(error: unknown): readonly string[] {
  const { name, constructor } = Object(error) as Error;
  return [name, constructor?.name].map(String);
}

const PROGRAMMING_ERRORS = ['TypeError', 'ReferenceError', 'BadHistory', 'RuleBroken', 'ToDo'];
const ASSERTION_NAME = /^(\w*Assertion|JestExtend)Error$/;
/** The messages of the TypeErrors from Node's `fetch`, if a connection fails before or within a response. */
export const NETWORK_FAILURES = ['fetch failed', 'terminated'];
