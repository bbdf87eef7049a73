import { describe, expect, test } from 'vitest';
import { findExercise, tourFile } from '../../workspace/exercises/catalog.ts';
import { playSwitch, recordTour, withoutSolution } from '../../workspace/exercises/good-run.ts';
import { knownMistakes } from '../../workspace/exercises/known-mistakes.ts';
import { askedExercises, isAsked } from './asked.ts';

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

const RESCUES = [
  ['00', 'Half of the servers', 'anna says “reached”'],
  ['02', 'trusts the first reply', 'bob says “gets null”'],
  ['02', 'one replica confirms', 'alice says “done”'],
  ['05', 'ignores the votes', "p2 sends “accept 'sushi'"],
  ['11', 'applies a write at once', 's1 says “applies x”'],
] as const;

test.for(RESCUES.filter(([number]) => isAsked(number)))(
  'in %s, the moves for "%s" stop where %s',
  async ([number, words, deed]) => {
    const tour = await recordTour(findExercise(number));
    const { replays } = await playSwitch(
      tour,
      tour.switches!.find(({ flaw }) => flaw.includes(words))!,
    );
    expect(replays?.saved.scenes.at(-1)?.caption).toContain(`Without the rule, ${deed}`);
  },
);
