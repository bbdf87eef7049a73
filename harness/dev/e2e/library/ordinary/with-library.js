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

/** A process may call `log` with a line, also if it crashes, and a counterexample then shows that line. */
export async function assertLogs(log) {
  class App extends Service {
    hasLogged = false;
    async work() {
      log('ordered tea');
      await new Promise((resolve) => setTimeout(resolve, 1));
      this.hasLogged = true;
    }
  }
  const system = { processes: { app: App }, calls: { app: { work: [undefined] } } };
  await fuzz({ ...system, faults: ['crash'], invariant: () => true }, { budget: 10 });
  const failing = fuzz({ ...system, invariant: ({ app }) => !app.hasLogged });
  await assert.rejects(failing, ({ message }) => {
    assert.match(message, /^invariant failed.*ordered tea/s);
    assert.doesNotMatch(message, /Warning/);
    return true;
  });
}

/** For the few things that plain Node allows, but a run doesn't: the error has to match `sentence`. */
export async function assertRefused(result, sentence) {
  const message = await result.then(
    () => 'passed',
    (error) => error.message,
  );
  assert.match(message.replaceAll(/\s+/g, ' '), sentence);
}
