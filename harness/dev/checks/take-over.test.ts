import { expect, test } from 'vitest';
import { findExercise } from '../../workspace/exercises/catalog.ts';
import { solutionOf } from '../../workspace/exercises/solution.ts';
import { isAsked } from './asked.ts';
import { tourWith } from './guarantees-of.ts';

const BREAKS = [
  {
    number: '00',
    edit: ['Math.floor(n / 2) + 1', 'Math.ceil(n / 2)'],
    afterScenes: 1,
    moves: [
      'lose anna → r3: ask',
      'lose anna → r4: ask',
      'ben asks r1, r2, r3 and r4',
      'lose ben → r1: ask',
      'lose ben → r2: ask',
      'Run 100 ms',
    ],
    sentence: 'Anna and Ben have both won, so the seat is sold twice.',
  },
  {
    number: '01',
    edit: ['Math.max(this.time, remote.time)', 'remote.time'],
    afterScenes: 1,
    moves: ['corinth writes', 'corinth → athens: letter 1.corinth'],
    sentence: "2.athens happened after 2.athens, but its time isn't higher.",
  },
  {
    number: '02',
    edit: ['this.disk.flush();', ''],
    afterScenes: 3,
    moves: [
      'r1 crashes',
      'r1 restarts',
      'r2 crashes',
      'r2 restarts',
      'bob starts a read',
      'Run 100 ms',
    ],
    sentence: "Bob got null, although x was 'old' before his read began.",
  },
  {
    number: '05',
    edit: ["this.disk.write('accepted', this.accepted);", ''],
    afterScenes: 5,
    moves: ['a2 crashes', 'a2 restarts', "p2 wants 'sushi'", 'Run 100 ms'],
    sentence: "Both 'pizza' and 'sushi' were learned.",
  },
  {
    number: '06',
    edit: ["this.disk.write('votedFor', this.votedFor);", ''],
    afterScenes: 2,
    moves: [
      's3: election timeout',
      's1 → s2: vote for me in term 1?',
      's2 crashes',
      's2 restarts',
      'Run 100 ms',
    ],
    sentence: 's1 and s3 have both led term 1.',
  },
] as const;

test.for(BREAKS.filter(({ number }) => isAsked(number)))(
  'in the tour of $number, some moves break a mistake, and the solution survives them',
  async ({ number, edit: [right, wrong], sentence, ...detour }) => {
    const exercise = findExercise(number);
    const solution = solutionOf(exercise);
    expect((await tourWith(exercise, solution, detour)).trouble).toBeUndefined();
    const broken = await tourWith(exercise, solution.replace(right, wrong), detour);
    expect(broken).toMatchObject({ trouble: sentence, next: { moves: [] } });
  },
);
