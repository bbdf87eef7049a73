/** A test adds this to a timer that only its script may fire. It's longer than any run. */
export const POSTPONED_MS = 1e9;

/** Whether a timer of so many ms has been postponed by a test. No screen may show that time as the process's choice. */
export function isPostponed(ms: number): boolean {
  return ms >= POSTPONED_MS && ms <= POSTPONED_MS + LONGEST_WAIT_MS;
}

/** The longest wait that a test postpones. With this limit, a real timer of two weeks is still told as it is. */
const LONGEST_WAIT_MS = 3_600_000;
