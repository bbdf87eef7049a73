import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Runaway } from '../../simulator/runaway.ts';
import { collect, example, type GuaranteeOptions, safety } from '../guarantee.ts';
import { judge } from './judge.ts';
import { passes } from './marking.ts';
import { reconciled } from './reconcile.ts';
import { todo } from '../under-test/todo.ts';
import { breaksRule, violated, violates } from '../verdict.ts';

const works = () => {};
const fails = () => violated('It broke.');
const floods = () => {
  throw new Runaway('It floods.', 'nowhere');
};
const unfinished = () => {
  todo('1', 'Write it.');
  fails();
};

/** Judges a level of 15 points with these fixed runs and this generated one, beside a violated guarantee. */
async function level(fixed: (() => void)[], generated: () => void, options: GuaranteeOptions) {
  const all = await collect(async () => {
    safety(
      'level',
      'It works.',
      { points: 15, marking: { partialCredit: true }, ...options },
      {
        kind: 'given',
        lists: [],
        examples: fixed.map((run) => [[run]]),
        values: fc.constant([[generated]]),
        run: (values) => (values.flat()[0] as () => void)(),
      },
    );
    example('other', 'It is safe.', {}, () => violates('safe', 'It is not.'));
  });
  return reconciled(all.map((each) => judge(each, { skipsTodo: true })))[0]!;
}

test.each([
  ['fails after its examples', 7, [works, works], fails, {}],
  ['fails after a todo()', 7, [works], unfinished, {}],
  ['rests on something violated', 7, [works], works, { restsOn: ['other'] }],
  ['has its invariant broken elsewhere', 7, [works], works, { invariants: ['safe'] }],
  ['fails its last example', 0, [works, fails], works, { restsOn: ['other'] }],
  ['has no examples', 0, [], fails, {}],
  ['is hardly tested', 0, [works], works, { covers: { 'it fails over': 1 } }],
  ['runs away', 0, [works], floods, {}],
  ['breaks a rule of the brief', 0, [works], () => breaksRule('limit', 'Too many.'), {}],
  ['gives no partial credit', 0, [works], fails, { marking: {} }],
])(
  'a level that %s earns %i of 15, and does not pass',
  async (_, points, fixed, generated, options) => {
    const outcome = await level(fixed, generated, options);
    expect([outcome.points, passes(outcome)]).toEqual([points, false]);
  },
);

test('a level with partial credit keeps its own counterexample', async () => {
  const outcome = await level([works], fails, { restsOn: ['other'] });
  expect(outcome).toMatchObject({
    verdict: 'violated',
    story: expect.stringContaining('It broke.'),
  });
});
