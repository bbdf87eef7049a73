import type { KeptRun } from './index.ts';

/** For tests: the error of `fuzz` or `modelCheck`. A pass has the message 'passed', and no run. */
export function failureOf(result: Promise<unknown>): Promise<{ message: string; run: KeptRun }> {
  return result.then(() => ({ message: 'passed' })).catch((error) => error);
}

/** For tests: the message of a failure in one line, or 'passed'. */
export async function failureText(result: Promise<unknown>): Promise<string> {
  return (await failureOf(result)).message.replaceAll(/\s+/g, ' ');
}
