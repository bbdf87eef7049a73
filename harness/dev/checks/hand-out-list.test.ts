import { expect, test } from 'vitest';
import { git } from '../../base/git.js';
import { exercisesAndOutages } from '../../workspace/exercises/catalog.ts';
import { chooseFiles } from '../../workspace/exercises/hand-out-choice.ts';
import { ROOT } from '../../workspace/system/paths.js';
import { read } from '../verify/files.ts';
import { hasAllReleases } from '../verify/installed.ts';
import { isAll } from './asked.ts';

test.runIf(isAll && hasAllReleases())(
  'each file of the kata is either for students or for instructors',
  () => {
    const paths = git(ROOT, ['ls-files', '-z']).split('\0').filter(Boolean);
    const plan = { taught: exercisesAndOutages(), untaught: [], included: [], answers: [] };
    const { unknown } = chooseFiles({ paths, read }, plan);
    expect(unknown, 'Add these to a list in harness/base/hand-out-files.js').toEqual([]);
  },
);
