import { isObjection } from '../guarantee/verdict.ts';
import { beginInput } from '../simulator/runaway.ts';

/**
 * Runs a check. If it fails, and a `clearer` one fails too, that one's counterexample is told: for example the same
 * schedule with plain values. So only the first check decides the verdict.
 *
 * @throws Broken
 */
export function checkClearest(check: () => void, clearer: () => void): void {
  try {
    check();
  } catch (error) {
    if (!isObjection(error)) throw error;
    beginInput();
    try {
      clearer();
    } catch (other) {
      if (isObjection(other)) throw other;
    }
    throw error;
  }
}
