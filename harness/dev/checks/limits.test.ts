import { expect, test } from 'vitest';
import { count } from '../../engine/simulator/show.ts';
import { formatBytes, LIMITS } from '../../teaching/attempt/limits.ts';
import { read } from '../verify/files.ts';

test("the manual's table has each limit, in the order of limits.ts", () => {
  const rows = read('docs/limits.md').match(/^\|.*/gm) ?? [];
  expect(rows.slice(2).map((row) => row.split('|')[2]?.trim())).toEqual(
    Object.entries(LIMITS).map(([name, limit]) =>
      name.endsWith('Bytes') ? formatBytes(limit) : count(limit),
    ),
  );
});
