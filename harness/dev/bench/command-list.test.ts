import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { findExercise } from '../../workspace/exercises/catalog.ts';
import { ROOT } from '../../workspace/system/paths.js';
import { FRESH_CHECKOUT, OWN_TESTS, sessionsOf } from './command-list.ts';

test('npm run bench times every other command', async () => {
  const sessions = [FRESH_CHECKOUT, OWN_TESTS, ...(await sessionsOf(findExercise('01')))];
  const timed = sessions.flatMap(({ commands }) => commands.map(({ args }) => args[0]));
  const all = readdirSync(join(ROOT, 'harness/cli/commands')).map((file) => basename(file, '.ts'));
  expect(all.filter((name) => !timed.includes(name))).toEqual(['bench']);
});
