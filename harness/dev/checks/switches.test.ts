import { describe, expect, test } from 'vitest';
import { ourCodeFor } from '../../apps/diff/our-code.ts';
import { rowsOf } from '../../apps/diff/rows.ts';
import { stepCodeOf } from '../../apps/diff/step-code.ts';
import { loadTour } from '../../attempt/load-tour.ts';
import { exportsOf } from '../../attempt/load.ts';
import { applyMistake } from '../../engine/guarantee/under-test/mistakes.ts';
import { findExercise, numberOf, tourFile } from '../../workspace/exercises/catalog.ts';
import { playSwitch, recordTour, withoutSolution } from '../../workspace/exercises/good-run.ts';
import { knownMistakes } from '../../workspace/exercises/known-mistakes.ts';
import { evaluate } from '../../workspace/exercises/load-attempt.ts';
import { ruleLines } from '../../workspace/exercises/rule-lines.ts';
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
      switches.map(({ flaw }) => flaw).toSorted(),
      'A switch needs a tour with a takeOver.',
    ).toEqual(flaws.toSorted());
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
    expect(handedOut).not.toMatch(/"edit"|"lines"|"solution"|this\.\w/);
  });
});

/** The page has this much room for a rule's title, for the challenge in its heading, and for a win's code. */
const MAX_TITLE_LENGTH = 20;
const MAX_HEADING_LENGTH = 45;
const MAX_LINES = 9;

/** The code of each solution that answers what its brief lets people work out. */
const ANSWERS: Readonly<Record<string, RegExp>> = {
  '00': /missing/,
  '01': /Math\.max/,
  '02': /this\.counter|'pending'/,
  '05': /highest|this\.promised = ballot/,
  '06': /isFree/,
  '11': /isMine/,
  '16': /outcome === undefined/,
};

describe.for(askedExercises.filter(({ id }) => TAUGHT.test(id)))(
  'the game of $id',
  async (exercise) => {
    const { script, solution = '', switches = [] } = await recordTour(exercise);
    const answer = ANSWERS[numberOf(exercise)]!;

    test('has a challenge that fits in a heading', () => {
      const exported = exportsOf({ code: solution, path: exercise.file }, evaluate);
      const { challenge } = loadTour(script, exported, evaluate).takeOver!;
      expect(/^Try to (.+)\.$/.exec(challenge)?.[1]?.length).toBeLessThanOrEqual(
        MAX_HEADING_LENGTH,
      );
    });

    test('offers its rules by rank, under different titles', () => {
      expect(switches.map(({ rank }) => rank)).toEqual(switches.map((_, i) => i + 1));
      expect(new Set(switches.map(({ title }) => title)).size).toBe(switches.length);
    });

    test.for(switches)('$flaw It has a short title and a hint', ({ title = '', hint }) => {
      expect(title).toMatch(/^\S+( \S+){1,3}$/);
      expect(title.length).toBeLessThanOrEqual(MAX_TITLE_LENGTH);
      expect(hint).toMatch(/[.?]$/);
    });

    test.for(switches)('$title is written in step $step', ({ edit, step }) => {
      const flawed = applyMistake(solution, { edit: edit! });
      const { stub } = ourCodeFor(exercise, solution);
      const changedSteps = rowsOf(...stepCodeOf([flawed, solution], stub, exercise.steps)).flatMap(
        (rows, i) => (rows.some(({ theirs, ours }) => theirs?.text !== ours?.text) ? i + 1 : []),
      );
      expect(changedSteps).toContain(step);
    });

    test.for(switches)('$title shows a few lines, unless they solve the puzzle', (rule) => {
      const lines = ruleLines(solution, rule.edit!);
      expect(solution).toMatch(answer);
      expect(lines.some(({ text }) => answer.test(text))).toBe(rule.isPuzzle === true);
      expect(rule.lines).toEqual(rule.isPuzzle ? undefined : lines);
      expect(lines.some(({ change }) => change !== 'none')).toBe(true);
      expect(lines.length).toBeLessThanOrEqual(MAX_LINES);
    });
  },
);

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
