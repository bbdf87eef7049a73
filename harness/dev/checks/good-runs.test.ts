import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { exercises, findExercise } from '../../workspace/exercises/catalog.ts';
import { isProject } from '../../workspace/exercises/curriculum.ts';
import { NO_GOOD_RUN } from '../../workspace/exercises/facts.ts';
import { goodRunOf } from '../../workspace/exercises/good-run.ts';

test.each(exercises().filter(({ watch }) => watch !== ''))(
  '$id has the run to watch that its brief promises',
  async (exercise) => {
    const { trace } = (await goodRunOf(exercise)) ?? {};
    const hasNone = exercise.watch === NO_GOOD_RUN;
    expect(trace === undefined).toBe(hasNone || isProject(exercise));
    expect(hasNone && readFileSync(exercise.readme, 'utf8').includes('--good')).toBe(false);
  },
);

test("Paxos gets a value chosen, and proposers that do nothing aren't drawn", async () => {
  const { processes, entries = [] } = (await goodRunOf(findExercise('05')))?.trace ?? {};
  expect(processes).toEqual(['a1', 'a2', 'a3', 'p1']);
  const learned = entries.find(({ words }) => words === "learned 'x'");
  expect(entries[learned?.cause ?? -1]?.words).toMatch(/^accepted .* from a\d$/);
});

test("by default, it's the first guarantee with a message", async () => {
  expect((await goodRunOf({ ...findExercise('01'), watch: '' }))?.id).toBe('sending-is-an-event');
});

test('a misspelt guarantee is refused', async () => {
  await expect(goodRunOf({ ...findExercise('01'), watch: 'leters' })).rejects.toThrow(
    'says "watch: leters", but there\'s no such guarantee',
  );
});
