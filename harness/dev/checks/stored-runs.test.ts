// Runs that people have stored keep their events, or say which step is impossible.
import { createHash } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import type { Failing } from '../../engine/search/search-result.ts';
import { keepIfStorable } from '../../teaching/guarantee/stored-run.ts';
import { followRoute, type Route } from '../../engine/search/route.ts';
import { findExercise } from '../../workspace/exercises/catalog.ts';
import { knownMistakes } from '../../workspace/exercises/known-mistakes.ts';
import { type StoredFailure, failureFrom, tokenOf } from '../../workspace/progress/last-failure.ts';
import { withMistake } from '../../workspace/runner/run-mistake.ts';
import { read } from '../verify/files.ts';
import { judge } from '../../teaching/guarantee/judge.ts';
import { guaranteesOf } from './guarantees-of.ts';

/** What release 372c5c70 stored for a known mistake, and the number and the digest of that run's events. */
const RELEASED = JSON.parse(read('harness/dev/e2e/fixtures/project-runs.json')) as readonly {
  mistake: string;
  stored: string;
  events: number;
  digest: string;
}[];

test.each(RELEASED)(
  'the run in which a project $mistake keeps its events, in a token, too',
  async (released) => {
    const stored = failureFrom(tokenOf(JSON.parse(released.stored) as StoredFailure)!);
    expect(stored.failing).toBeDefined();
    const exercise = findExercise(stored.exercise);
    const mistake = (await knownMistakes(exercise)).find(
      ({ title }) => title === released.mistake,
    )!;
    const all = await guaranteesOf(exercise, exercise.solution, withMistake(exercise, mistake));
    let events: readonly object[] = [];
    const { verdict, unplayable } = judge(
      all.find(({ id }) => id === stored.guarantee)!,
      {
        replay: stored.failing,
        onFailure: ({ trace }) => (events = trace!.events),
      },
    );
    const digest = createHash('sha256').update(JSON.stringify(events)).digest('hex').slice(0, 16);
    expect([verdict, unplayable, events.length, digest]).toEqual([
      'violated',
      undefined,
      released.events,
      released.digest,
    ]);
  },
);

/** Routes through the solutions, whose steps have the labels of `formerlySaid`. */
const FORMER_ROUTES = JSON.parse(read('harness/dev/e2e/fixtures/former-routes.json')) as readonly {
  number: string;
  guarantee: string;
  route: Route;
}[];

test.each(FORMER_ROUTES)(
  'a route of $number with former labels plays to its end, and gets the current ones',
  async ({ number, guarantee, route }) => {
    const exercise = findExercise(number);
    const all = await guaranteesOf(exercise, exercise.solution);
    const { path, turns } = followRoute(
      all.find(({ id }) => id === guarantee)!,
      route,
    );
    expect(path.length).toBeGreaterThanOrEqual(route.path.length);
    expect(path.filter((step, i) => !turns[i]?.choices.includes(step))).toEqual([]);
  },
);

test('a run is stored although a field is undefined, but not if JSON would change it', () => {
  const run = (forMs?: number) => ({ values: [[{ forMs }]], runSeed: 1, before: [1] });
  expect([run(), run(Infinity)].map(keepIfStorable)).toEqual([run(), undefined]);
});

describe('a run that no longer fits', () => {
  const write = { id: 0, who: 's1', act: 'write', others: ['s2'] };
  const row = (text: string) => ({ text, reaches: [], cell: '' });
  const route = { system: 0, path: ['anna sings'] };

  test.each<[string, string, Partial<Failing>, RegExp]>([
    ['22', 'any-order', { values: [[write, { ...write, who: 's9' }]] }, /turn 2 .* no server 's9'/],
    ['22', 'any-order', { values: [[{ ...write, others: ['s9'] }]] }, /turn 1 .* no server 's9'/],
    ['22', 'any-order', { values: [[{ ...write, act: 'sing' }]] }, /turn 1 .* no act 'sing'/],
    ['22', 'partitions', { values: [[], [write]] }, /a check that this guarantee no longer has/],
    ['22', 'any-order', { route }, /a check that this guarantee no longer has/],
    [
      '01',
      'clock-condition',
      { values: [[{ kind: 'lose', from: 'rome', to: 'athens', nth: 1 }], []] },
      /fault 1 .* no process 'rome'/,
    ],
    [
      '21',
      'replay',
      { values: [['s1 restarts', 's1 sings', 's2 restarts'].map(row)] },
      /row 2 .*sings/,
    ],
    ['00', 'never-two-winners', { route }, /step 1 .*'anna sings'/],
  ])('%s %s says why (%#)', async (number, id, run, sentence) => {
    const exercise = findExercise(number);
    const guarantee = (await guaranteesOf(exercise, exercise.solution)).find((it) => it.id === id)!;
    const replay = { values: [], runSeed: 1, before: [], ...run };
    expect(judge(guarantee, { replay }).unplayable).toMatch(sentence);
  });
});
