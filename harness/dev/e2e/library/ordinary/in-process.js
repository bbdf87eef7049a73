// Lets table.js run code in a simulated process. Without the library, that code is simply called, which shows that the
// table's verdicts are those of plain Node. ../runners.test.ts writes library.js, which exports the library or nothing.
import * as library from './library.js';
import assert from 'node:assert/strict';

const { fuzz, Service } = library;

/** Runs `work` in a process, and resolves with its result. It's called once, unless it fails or `options` say more. */
export async function inProcess(work, options = { runs: 1, storms: 0 }) {
  if (!fuzz) return work();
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
  if (!fuzz) return log('ordered tea');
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
  if (!fuzz) return result;
  const message = await result.then(
    () => 'passed',
    (error) => error.message,
  );
  assert.match(message.replaceAll(/\s+/g, ' '), sentence);
}
