/** Other code can't tell that the library is there. */
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { ensureCompiled } from '../../workspace/build/compiled.js';

/** The differences that remain, each with its reason. */
const UNAVOIDABLE = [
  // Each simulated process has a value of its own, which takes a getter.
  /^process\.(pid|nextTick): hasGetter /,
  // Tools that mock Date swap the native class and the stand-in, and a date's constructor has to follow.
  /^Date\.prototype\.constructor: hasGetter /,
  // Only a proxy can stand in for a class, and newer versions of Node say so when they print the class itself.
  /^\S*(Date|File|[cC]ompressionStream|WebSocket|Database|DatabaseSync)(\.prototype\.constructor)?: printed is Proxy\(/,
  // A stand-in that was `async` itself would add microtasks, and so change the order of a process's callbacks.
  /: printed is \[Function: \w+\] Async(Generator)?Function,/,
  // The global timers also have the engine's guard. Under Jest, they belong to one test file, whereas node:timers is shared.
  /^timers\.(\w+): isn't globalThis\.\1$/,
  // These deprecated names of randomBytes have no stand-in.
  /^crypto\.(prng|rng|pseudoRandomBytes): isn't /,
];

test('all globals and built-in modules look as in plain Node, before, during and after fuzz', async () => {
  const program = new URL('library/stand-ins/observe-globals.js', await ensureCompiled());
  const printed = execFileSync(process.execPath, [fileURLToPath(program)], { encoding: 'utf8' });
  const report: { replaced: string[]; differences: Record<string, string[]> } = JSON.parse(
    printed.trim().split('\n').at(-1)!,
  );
  expect(report.replaced).toEqual(
    expect.arrayContaining(['globalThis.Date', 'Math.random', 'fs.writeFileSync', 'process.exit']),
  );
  const unexplained = Object.entries(report.differences).map(([when, lines]) => [
    when,
    lines.filter((line) => !UNAVOIDABLE.some((pattern) => pattern.test(line))),
  ]);
  expect(Object.fromEntries(unexplained)).toEqual({
    before: [],
    process: [],
    invariant: [],
    after: [],
  });
}, 60_000);
