// @ts-check
// An old Node loads this file before it's told that it's too old, so newer syntax such as ?? can't be used here.

/**
 * What a command is given, and where its results go. Usually that's `process` itself. A test passes an object of its
 * own instead, so that it can run many commands without starting a process for each.
 *
 * @typedef {Pick<NodeJS.Process, 'argv' | 'env' | 'exitCode'> & {
 *   readonly stdin: NodeJS.ReadStream,
 *   readonly stdout: NodeJS.WriteStream,
 *   readonly stderr: NodeJS.WriteStream,
 *   once(event: 'exit', listener: () => void): unknown,
 * }} Invocation
 */

/** @typedef {{ current: Invocation, readonly caches: WeakMap<Invocation, Map<string, unknown>> }} State */

// A command loads this file several times (as it is, compiled, and in a bundle), so the copies share their state.
const holder = /** @type {Record<symbol, State>} */ (/** @type {unknown} */ (process));
const STATE = Symbol.for('kata: invocation');
const state = holder[STATE] || (holder[STATE] = { current: process, caches: new WeakMap() });

/** The invocation of the command that's running. Outside of a command, it's `process`. */
export function invocation() {
  return state.current;
}

/**
 * Makes `given` the current invocation until `run` has finished.
 *
 * Only one command can run at a time. An AsyncLocalStorage would allow more, but it would attribute the messages of a
 * warm worker to the earlier command that started that worker.
 *
 * @throws Error if another command is still running
 */
export async function withInvocation(
  /** @type {Invocation} */ given,
  /** @type {() => Promise<void>} */ run,
) {
  if (state.current !== process)
    throw new Error('Another command is still running. Is an await missing?');
  state.current = given;
  try {
    await run();
  } finally {
    state.current = process;
  }
}

/** The environment variables of the current command. The processes that it starts have to be given these, too. */
export function environment() {
  return state.current.env;
}

/** Writes to the current command's standard output. It adds no line break. */
export function print(/** @type {string} */ text) {
  state.current.stdout.write(text);
}

/** Writes to the current command's standard error. It adds no line break. */
export function printError(/** @type {string} */ text) {
  state.current.stderr.write(text);
}

/** Sets the code with which the current command will end. The default is 0. */
export function setExitCode(/** @type {number} */ code) {
  state.current.exitCode = code;
}

/**
 * Computes a value at most once for each command. Use this instead of a module's variable for anything that's read
 * from files, because those may change before the next command runs in the same process.
 *
 * @template Value
 * @param {string} name identifies the value among all that a command keeps
 * @param {() => Value} compute
 * @returns {Value}
 */
export function oncePerCommand(name, compute) {
  const cache = state.caches.get(state.current) || new Map();
  state.caches.set(state.current, cache);
  if (!cache.has(name)) cache.set(name, compute());
  return cache.get(name);
}
