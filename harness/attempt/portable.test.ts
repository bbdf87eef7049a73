import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { ROOT } from '../workspace/system/paths.js';
import { CASES, probeOf } from './portable-cases.ts';

test('an attempt has the same built-ins on a Danish laptop with a future Node', () => {
  const cases = [
    ...CASES,
    ['big.shuffle()', 'TypeError: big.shuffle is not a function'],
    ['Future', 'ReferenceError: Future is not defined'],
  ] as const;
  const program = `
    import { exportsOf } from './harness/attempt/load.ts';
    import { protectBuiltIns } from './harness/engine/guarantee/built-ins.ts';
    Set.prototype.shuffle = globalThis.Future = () => {};
    protectBuiltIns();
    const { probe } = exportsOf({ code: ${JSON.stringify(probeOf(cases))}, path: 'a.ts' }, eval);
    console.log(JSON.stringify(probe()));`;
  const said = execFileSync(process.execPath, ['--import=tsx', '--input-type=module'], {
    input: program,
    cwd: ROOT,
    env: { ...process.env, LC_ALL: 'da_DK.UTF-8' },
  });
  const results = JSON.parse(String(said)) as readonly string[];
  expect(cases.map(([expression], i) => [expression, results[i]])).toEqual(cases);
});
