import { readFileSync } from 'node:fs';
import { assert, test } from 'vitest';
import { guaranteeTable } from '../../workspace/exercises/guarantee-table.ts';
import { askedExercises } from './asked.ts';
import { judge } from '../../engine/guarantee/judge.ts';
import { guaranteesOf } from './guarantees-of.ts';

// People write the steps in order, and wait for the ticks that the brief has announced.

const STEP = /\/\/ Step (\d+):.*/g;

/** In these solutions, an early step calls a later one. An attendee's wouldn't yet. */
const CALLS_AHEAD = /^(02|03|11)-/;

for (const exercise of askedExercises.filter(({ id }) => !CALLS_AHEAD.test(id))) {
  const solution = readFileSync(exercise.solution, 'utf8');
  const lastOf = (steps: string) => Number(/\d+$/.exec(steps)?.[0] ?? Infinity);
  const all = [...solution.matchAll(STEP)].map(([, step]) => Number(step));
  const early = guaranteeTable(exercise).filter(({ steps }) => lastOf(steps) < Math.max(...all));

  test.for([...new Set(early.map(({ steps }) => lastOf(steps)))])(
    `${exercise.id}: its column "steps" is true after step %i`,
    async (last) => {
      const unwritten = (comment: string, step: string) =>
        Number(step) > last ? `todo('${step}', 'later');` : comment;
      const code = `import { todo } from '#harness';${solution.replaceAll(STEP, unwritten)}`;
      for (const guarantee of await guaranteesOf(exercise, exercise.solution, code)) {
        if (!early.some(({ id, steps }) => id === guarantee.id && lastOf(steps) === last)) continue;
        const { id, verdict, story } = judge(guarantee, { quick: true });
        assert(verdict === 'holds', `${id} needs more than the steps up to ${last}.\n${story}`);
      }
    },
  );
}

// The brief of Paxos first asks for the obvious code, and says which guarantee objects to it.
for (const exercise of askedExercises.filter(({ id }) => id === '05-single-value-paxos')) {
  test.for([
    { right: 'this.highest.value', obvious: 'this.wanted', red: 'latecomer' },
    { right: 'retryMs * (1 + this.random())', obvious: 'retryMs', red: 'duel' },
  ])('with $obvious, the first red guarantee of Paxos is $red', async ({ right, obvious, red }) => {
    const code = readFileSync(exercise.solution, 'utf8').replace(right, obvious);
    const all = await guaranteesOf(exercise, exercise.solution, code);
    assert.equal(all.find((each) => judge(each, { quick: true }).verdict !== 'holds')?.id, red);
  });
}
