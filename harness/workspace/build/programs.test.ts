import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../system/paths.js';
import { PROGRAMS } from './programs.js';

test.for(Object.values(PROGRAMS))('%s is a source file', (path) => {
  expect(existsSync(join(ROOT, 'harness', `${path}.ts`))).toBe(true);
});
