// @ts-check
// Tells from a path alone which exercise a file belongs to, since the updater can't load the catalog.

/** Whether this is a file that attendees edit: `exercises/01-lamport-clock/lamport-clock.ts`. */
export function isAttempt(/** @type {string} */ path) {
  return /^exercises\/(?:\d\d-|outages\/)?([^/]+)\/\1\.ts$/.test(path);
}

/** How a command names the exercise of a file: `01`, or `chatgpt`. */
export function exerciseOf(/** @type {string} */ path) {
  return exerciseIdOf(path).replace(/(?<=^\d\d)-.*/, '');
}

/** The path of an exercise's file from its own folder on: `chatgpt/chatgpt.ts`. Other paths stay as they are. */
export function inExercises(/** @type {string} */ path) {
  return path.replace(/^exercises\/(outages\/)?/, '');
}

/** The folder of a file's exercise: `01-lamport-clock`, or `chatgpt`. */
export function exerciseIdOf(/** @type {string} */ path) {
  return inExercises(path).split('/')[0] ?? '';
}
