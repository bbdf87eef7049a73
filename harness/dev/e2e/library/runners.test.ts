// The built library under each test runner. One process per runner plays the whole table in ordinary/table.js.
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { copy, remove } from '../../../base/platform/files.js';
import { ROOT } from '../../../workspace/system/paths.js';
import { sampleOf } from '../../checks/sample.ts';
import { outsideOfVitest } from '../command.ts';
import type { Folder } from '../setup/small-kata.ts';
import { testBarrierUnderJest } from './barrier-jest.ts';
import { blocksOf, NAME, pageOf, projectWithScripts } from './packed-library.ts';

/** Node's arguments for each runner, in a folder below the project. */
const RUNNERS: Record<string, (hasLibrary: boolean) => readonly string[]> = {
  vitest: () => ['../node_modules/vitest/vitest.mjs', 'run', '--testTimeout=120000'],
  Jest: (hasLibrary) => [
    '--experimental-vm-modules',
    '../node_modules/jest/bin/jest.js',
    '--config={ "transform": {}, "testTimeout": 120000 }',
    ...(hasLibrary ? [`--setupFiles=${NAME}`] : []),
  ],
  'node:test': () => ['table.test.js'],
};

/** A runner that takes this long will never end. */
const HANG_MS = 300_000;

let project: Folder;
beforeAll(async () => {
  project = await projectWithScripts();
});
afterAll(() => remove(project.root));

// Without the library, only the table itself is on trial, so CI leaves that out.
describe.for(sampleOf(['with-library', 'without-library'], (_, nth) => nth === 0))('%s', (kind) => {
  test.for(Object.entries(RUNNERS))('ordinary tests pass under %s', ([runner, argumentsFor]) => {
    const cwd = join(project.root, `${kind}-${runner.replace(':', '-')}`);
    const source = join(ROOT, 'harness/dev/e2e/library/ordinary');
    copy(join(project.root, 'package.json'), join(cwd, 'package.json'));
    copy(join(source, 'table.js'), join(cwd, 'table.test.js'));
    for (const name of ['runner.js', 'in-process.js']) copy(join(source, name), join(cwd, name));
    const hasLibrary = kind === 'with-library';
    writeFileSync(join(cwd, 'library.js'), hasLibrary ? `export * from '${NAME}';` : 'export {};');
    const { status, stdout, stderr } = spawnSync(process.execPath, argumentsFor(hasLibrary), {
      cwd,
      encoding: 'utf8',
      timeout: HANG_MS,
      env: { ...outsideOfVitest(), RUNNER: runner, NO_COLOR: '1' },
    });
    expect(status, stdout + stderr).toBe(0);
    expect(stdout + stderr).toMatch(/Tests:? +\d\d+ passed|pass \d\d/);
  });
});

describe('the barrier under Jest', () => {
  testBarrierUnderJest(() => project);
});

test("the manual's command lets Jest find the first example's counterexample", () => {
  const [, , billing = '', shop = '', example = '', failure = ''] =
    blocksOf('docs/library/README.md');
  const [command = ''] = /^node .*jest.*$/m.exec(pageOf('reference.md')) ?? [];
  const underJest = example
    .replace(
      /^import .* 'vitest';$/m,
      "import { setTimeout as sleep } from 'node:timers/promises';",
    )
    .replace(/^test\((.*), \{ timeout: (\w+) \},([^]*)\);$/m, 'test($1, $3, $2);')
    // This timer would be a real one, if Jest had imported it before the library.
    .replace('await pay(order);', '$& await sleep(1);');
  project.write({ 'billing.js': billing, 'shop.js': shop, 'jest.test.js': underJest });
  const printed = project.run(
    process.execPath,
    [...command.split(' ').slice(1), '--testPathPatterns=jest.test'],
    { NO_COLOR: '1' },
  );
  expect(printed).toContain(failure.replaceAll(/\s+/g, ' '));
});
