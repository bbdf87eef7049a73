import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { save } from '../system/save.ts';
import { makeTemporaryFolder } from '../system/temporary-folder.ts';
import { typeErrorIn } from './type-error.ts';

const folder = makeTemporaryFolder();
const attempt = join(folder, 'attempt.ts');
afterEach(() => vi.unstubAllEnvs());

function typeErrorWithoutCompiler() {
  vi.stubEnv('NODE_OPTIONS', '--no-such-option');
  return typeErrorIn(attempt).finally(() => vi.unstubAllEnvs());
}

test("the same text only needs the compiler once, and one that can't run isn't believed later", async () => {
  save(attempt, "import type { ProcessId } from '#harness';\nconst id: ProcessId = 1;");
  expect(await typeErrorWithoutCompiler()).toBeUndefined();
  expect(await typeErrorIn(attempt)).toMatchObject({ line: 2 });
  expect(await typeErrorWithoutCompiler()).toMatchObject({ line: 2 });
});

test('a change to a type in another file counts', async () => {
  save(attempt, "import type { Id } from './id.ts';\nconst id: Id = 1;");
  save(join(folder, 'id.ts'), 'export type Id = string;');
  expect(await typeErrorIn(attempt)).toMatchObject({ line: 2 });
  save(join(folder, 'id.ts'), 'export type Id = number;');
  expect(await typeErrorIn(attempt)).toBeUndefined();
});
