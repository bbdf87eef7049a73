import { describe, expect, test } from 'vitest';
import { tourFile } from '../../workspace/exercises/catalog.ts';
import { playSwitch, recordTour, withoutSolution } from '../../workspace/exercises/good-run.ts';
import { knownMistakes } from '../../workspace/exercises/known-mistakes.ts';
import { askedExercises } from './asked.ts';

/** People give up on a longer puzzle. */
const MAX_MOVES = 12;
/** Their decks and the agendas count on switches. */
const TAUGHT = /^(00|01|02|05|06|11|16)-/;

describe.for(askedExercises)('the switches of $id', async (exercise) => {
  const flaws = (await knownMistakes(exercise)).flatMap((mistake) => mistake.switch?.flaw ?? []);
  const tour = flaws.length > 0 && tourFile(exercise) ? await recordTour(exercise) : undefined;
  const switches = tour?.switches ?? [];

  test('are all offered', () => {
    expect(
      switches.map(({ flaw }) => flaw),
      'A switch needs a tour with a takeOver.',
    ).toEqual(flaws);
    expect(flaws.length).toBeGreaterThanOrEqual(TAUGHT.test(exercise.id) ? 2 : 0);
  });

  test.for(switches)('$flaw Its moves win, and the rule stops them', async (each) => {
    expect(each.win.length).toBeLessThanOrEqual(MAX_MOVES);
    expect((await playSwitch(tour!, each, each.win.slice(0, -1))).trouble).toBeUndefined();
    const { detour, trouble, replays } = await playSwitch(tour!, each);
    expect(detour?.violation, trouble).toBeDefined();
    expect(replays?.broken.scenes).toHaveLength(each.win.length + 1);

    const withRule = await playSwitch(tour!, { ...each, edit: undefined });
    expect(withRule.detour, withRule.trouble).toMatchObject({ violation: undefined });
    const [, ...moves] = replays?.saved.scenes ?? [];
    expect(moves.at(-1)?.caption).toMatch(/^Without the rule, .+ With it, /);
  });

  test.for(tour ? [tour] : [])('a hand-out has their winning runs, and no code', async (whole) => {
    const handedOut = JSON.stringify({ ...(await withoutSolution(whole)), script: undefined });
    expect(handedOut.match(/"recorded":/g)).toHaveLength(flaws.length);
    expect(handedOut).not.toMatch(/"edit"|"solution"|this\.\w/);
  });
});
