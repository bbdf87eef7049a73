// @ts-check
import { printError, setExitCode } from './invocation.js';

/** Something that the person at the keyboard can fix: one sentence, and the command to run next. */
export class UserError extends Error {
  /** @override */
  name = 'UserError';

  constructor(/** @type {string} */ sentence, /** @type {string} */ next) {
    super(sentence);
    this.next = next;
  }
}

/** Prints a UserError, or advice for a full disk or a locked file, and sets the exit code. @throws any other error */
export function reportError(/** @type {unknown} */ error) {
  const { name, code = '', message, next } = /** @type {UserError & { code?: string }} */ (error);
  // Not instanceof: an update that's finished later runs a copy of this file.
  const said =
    name === 'UserError'
      ? `${message}\nNext: ${next}\n`
      : ['ENOSPC', 'EDQUOT', 'EFBIG'].includes(code)
        ? `The disk is full (${message}).\nNext: make room, then npm start\n`
        : ['EACCES', 'EPERM', 'EBUSY', 'EROFS'].includes(code)
          ? `A file can't be changed (${message}).\nNext: close what uses it, or check its permissions, then npm start\n`
          : undefined;
  if (said === undefined) throw error;
  printError(said);
  setExitCode(1);
}
