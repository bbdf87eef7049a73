import { expect, test } from 'vitest';
import { findExercise } from '../../../workspace/exercises/catalog.ts';
import { checkoutsIn } from '../hand-ins/checkouts.ts';
import { folderWith } from '../sample-files.ts';
import { choicesOf } from './choices.ts';

test('an attempt in a legacy code page keeps the key that 0.15.0 wrote into marks.csv', async () => {
  const code = Buffer.from('// Zo\xeb\r\nexport const majority = 1;\r\n', 'latin1');
  const { checkouts } = await checkoutsIn(folderWith({ 'ada/majority-quorum.ts': code }));
  expect(choicesOf(checkouts[0]!, [findExercise('00')], {})[0]?.key).toBe('q2c62bb967688');
});
