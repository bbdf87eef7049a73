import { expect, test } from 'vitest';
import { joinFiles } from '../attempt/own-files.ts';
import { inOneFile, obstacleToOneFile } from './one-file.ts';

const joined = (main: string, others: Record<string, string>) =>
  joinFiles([
    { name: '', code: main },
    ...Object.entries(others).map(([name, code]) => ({ name, code })),
  ]);

test('files come in the order in which they run, and each name keeps its meaning', () => {
  const text = joined(
    `import { type Process } from '#harness';
import type { Late } from './late.ts';
import {
  Base,
} from './base.ts';
export * from './base.ts';
const limit = 1;
export class Top extends Base {}`,
    {
      'late.ts': "import * as fc from 'fast-check';\nexport type Late = 1;",
      'base.ts': `import { Process, show } from "#harness";
const limit = 2;
class Base extends Process {
  size = { limit };
}
export { Base };`,
    },
  );
  expect(obstacleToOneFile(text)).toBeUndefined();
  expect(inOneFile(text).replaceAll(/ ─+\n/g, '')).toBe(`import { Process, show } from '#harness';
import * as fc from 'fast-check';

// ── From base.ts
const limitInFile3 = 2;
export class Base extends Process {
  size = { limit: limitInFile3 };
}

// ── From the exercise's own file
const limit = 1;
export class Top extends Base {}

// ── From late.ts
export type Late = 1;
`);
});

test.for([
  ["import { a as b } from './a.ts';", 'export const a = 1;', "line 1 of the exercise's file"],
  ["import * as all from './a.ts';", 'export const a = 1;', "line 1 of the exercise's file"],
  ["import a from './a.ts';", '\nexport default 1;', 'line 2 of a.ts'],
  ["import './a.ts';\nexport const a = 2;", 'export const a = 1;', 'export something called a'],
] as const)('`%s` is an obstacle', ([main, other, clause]) => {
  expect(obstacleToOneFile(joined(main, { 'a.ts': other }))).toContain(clause);
});
