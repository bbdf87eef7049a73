// Generates schedules in which a lot happens around one long transaction of Alice's, but at most one commit is in her way.
// Random steps tend to give a transaction several conflicts, and then faulty code only has to notice one of them.
import { type Draw, Lists } from '#harness';
import { shuffled } from '../../shared/walk-moves.ts';
import type { Level } from '../isolation-levels.ts';
import type { Step } from './client.ts';
import { inWords, KEYS, LEVELS, type Row } from './schedules.ts';

/** Alice is at snapshot isolation, and Bob commits an append to one of her keys while she's open. */
export const oneRival = new Lists('step', inWords, (draw) =>
  surround(draw, 'snapshot isolation', 'commit'),
);

/** Bob aborts that append, so Alice has to commit. */
export const noRival = new Lists('step', inWords, (draw) =>
  surround(draw, draw.pick(['snapshot isolation', 'serializable'] as const), 'abort'),
);

function surround(draw: Draw, level: Level, rivalsEnd: 'commit' | 'abort'): readonly Row[] {
  const keys = shuffled(KEYS, draw);
  const hers = keys.slice(0, draw.integer(1, keys.length - 1));
  const theirs = keys.slice(hers.length);
  // At snapshot isolation, reads are in nobody's way.
  const drawSteps = (own: readonly string[], least: number) =>
    Array.from({ length: draw.integer(least, 2) }, (): Step =>
      draw.chance(2)
        ? `append to ${draw.pick(own)}`
        : `read ${draw.pick(level === 'serializable' ? own : keys)}`,
    );
  const planTransaction = (who: string, steps: readonly Step[], end: Step = 'commit') => {
    const choice = `use ${who === 'alice' ? level : draw.pick(LEVELS)}` as const;
    return [choice, ...shuffled(steps, draw), end].map((step): Row => ({ who, step }));
  };
  const planBystander = (who: string) =>
    Array.from({ length: draw.integer(0, 2) }, () =>
      planTransaction(who, drawSteps(theirs, 1)),
    ).flat();

  // Some runs have enough commits for their numbers to reach two digits.
  const past = Array.from({ length: draw.pick([0, 0, 1, 3, 8]) }, (): Row => ({
    who: 'erin',
    step: `append to ${draw.pick(keys)}`,
    times: 1,
  }));
  const alice = planTransaction('alice', [
    ...hers.map((key): Step => `append to ${key}`),
    ...drawSteps(hers, 0),
  ]);
  const bob = planTransaction(
    'bob',
    [`append to ${draw.pick(hers)}`, ...drawSteps(theirs, 0)],
    rivalsEnd,
  );
  // Either of the two may begin first, but Bob ends between Alice's first step and her commit.
  const split = draw.integer(2, alice.length - 1);
  const both = [
    ...interleave(draw, alice.slice(0, split), bob.slice(0, -1)),
    bob.at(-1)!,
    ...alice.slice(split, -1),
  ];
  const bystanders = interleave(draw, planBystander('carol'), planBystander('dave'));
  const rows = interleave(draw, both, bystanders);
  return [
    ...past,
    ...rows.toSpliced(draw.integer(rows.indexOf(both.at(-1)!) + 1, rows.length), 0, alice.at(-1)!),
  ];
}

/** Mixes two lists of rows, and keeps the order within each. Half of the time, the second list lags behind. */
function interleave(draw: Draw, first: readonly Row[], second: readonly Row[]): readonly Row[] {
  const early = draw.chance(2) ? second.length : draw.integer(0, second.length);
  const queues = [[...first], second.slice(0, early)];
  const turns = shuffled(
    queues.flatMap((queue) => queue.map(() => queue)),
    draw,
  );
  return [...turns.map((queue) => queue.shift()!), ...second.slice(early)];
}
