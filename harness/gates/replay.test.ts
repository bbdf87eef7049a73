import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import type { Guarantee } from '../guarantee/guarantee.ts';
import { type Exercise, exercises } from '../cli/exercises/catalog.ts';
import { guaranteesOf, judge } from './guarantees-of.ts';
import { catcherOf, mistakesOf } from './mistakes-of.ts';

/** The first mistake of an exercise that a generated run catches. */
async function generated(exercise: Exercise): Promise<Guarantee | undefined> {
  const guarantees = await guaranteesOf(exercise, exercise.solution);
  const given = guarantees.filter(({ check }) => check.kind === 'given').map(({ id }) => id);
  const all = Object.values(await mistakesOf(exercise));
  const first = all.find(({ breaks }) => given.includes(breaks));
  return first === undefined ? undefined : catcherOf(exercise, first);
}

/**
 * Checks that a replayed run is the same as the original, entry by entry. The hashes also show that it's the same
 * in every version of Node. If you change an exercise's tests or its solution, run this with `-u`.
 */
test('a replayed run is the one that was found, on every machine', async () => {
  const hashes: Record<string, string> = {};
  for (const exercise of exercises().filter(({ id }) => SOME.test(id))) {
    const guarantee = await generated(exercise);
    if (guarantee === undefined) continue;
    const found = judge(guarantee, { trace: true });
    // The same as in .kata/last-failure.json, and in a token.
    const failing = JSON.parse(JSON.stringify(found.failing)) as NonNullable<typeof found.failing>;
    const again = judge(guarantee, { trace: true, replay: failing });
    expect(again.story, exercise.id).toBe(found.story);
    const told = JSON.stringify(again.picture);
    expect(told, exercise.id).toBe(JSON.stringify(found.picture));
    hashes[exercise.id] = createHash('sha256').update(told).digest('hex').slice(0, 16);
  }
  expect(hashes).toMatchInlineSnapshot(`
    {
      "01-lamport-clock": "e451ed6b76eb6767",
      "04-generation-clock": "137936b10fcd8c44",
      "06-raft-leader-election": "a6f6e6f9396248dc",
    }
  `);
});

/** A clock, disks and crashes, random timers: the others take long and add nothing. */
const SOME = /^0[146]-/;
