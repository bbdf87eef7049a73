// Lets table.js run code in a simulated process. without-library.js has the same exports.
import { fuzz, Service } from 'patterns-of-distributed-systems-kata';
import assert from 'node:assert/strict';

/** Runs `work` in a process, and resolves with its result. It's called once, unless it fails or `options` say more. */
export async function inProcess(work, options = { runs: 1, storms: 0 }) {
  let result;
  class App extends Service {
    async work() {
      result = await work();
    }
  }
  const calls = { app: { work: [undefined] } };
  await fuzz({ processes: { app: App }, calls, invariant: () => true }, options);
  return result;
}

/** For the few things that plain Node allows, but a run doesn't: the error has to match `sentence`. */
export async function assertRefused(result, sentence) {
  const message = await result.then(
    () => 'passed',
    (error) => error.message,
  );
  assert.match(message.replaceAll(/\s+/g, ' '), sentence);
}
