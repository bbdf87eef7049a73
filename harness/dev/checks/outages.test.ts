import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { assert, describe, expect, test } from 'vitest';
import type { Exercise } from '../../workspace/exercises/catalog.ts';
import { OUR_OUTAGES } from '../../workspace/exercises/curriculum.ts';
import { UNRANKED } from '../../workspace/exercises/facts.ts';
import { diffsIn, outageIn } from '../../workspace/exercises/outage.ts';
import type { Guarantee } from '../../teaching/guarantee/guarantee.ts';
import { applyMistake, type Edit } from '../../teaching/mutation-testing/mistakes.ts';
import { routeOf, type Route } from '../../engine/search/route.ts';
import { walkThrough } from '../../teaching/tour/walk-through.ts';
import { allOutages, askedOutages } from './asked.ts';
import { judge } from '../../teaching/guarantee/judge.ts';
import { guaranteesOf } from './guarantees-of.ts';
import { expectNoSlips } from './no-slips.ts';
import { vacuityOf } from './vacuity.ts';

/** In an outage's code and test, so that it's read and fixed in ten minutes. The README may take the room that it needs. */
const MAX_LINES = 180;
/** So that the page answers while somebody types. */
const MAX_STATES = 2_000;
/** Of each kind. With only one, people learn a line of code instead of a rule. */
const MIN_ANSWERS = 2;
const KINDS = ['production incident', 'bug report', 'test finding'];

describe.each(askedOutages.map((each) => [each.id, each] as const))(
  'the outage %s',
  (id, exercise) => {
    const { story, kind, difficulty, right, wrong } = outageIn(exercise);

    test('is a real one of its own', () => {
      const others = allOutages.filter((each) => each.id !== id);
      const twin = others.find(({ question }) => question === exercise.question);
      assert(!twin, `Its README begins like that of ${twin?.id}. Say what people saw in yours.`);
      const rival = others.find(({ rank }) => rank === exercise.rank && rank !== UNRANKED);
      assert(!rival, `${rival?.id} has the same rank. Take another one, or none.`);
      expect(['easy', 'medium', 'hard']).toContain(difficulty);
      assert(
        story.includes('](https://'),
        "Link to the accident's source in the README's first paragraph.",
      );
    });

    test('says what kind of event its source describes, if it is one of ours', () => {
      assert(
        KINDS.includes(kind) || !OUR_OUTAGES.includes(id),
        `Its README's front matter needs a line "kind: …" with one of these: ${KINDS.join(', ')}.`,
      );
    });

    test('happens', async () => {
      const { verdict, story } = await judged(exercise);
      assert(
        verdict === 'violated',
        `For the code as it is, the verdict is "${verdict}". It has to be violated.\n${story}`,
      );
    });

    test('happens to somebody who chooses each step, too', async () => {
      const [guarantee] = (await guaranteesOf(exercise, exercise.stub)) as [Guarantee];
      let route: Route | undefined;
      const { picture } = judge(guarantee, {
        trace: true,
        onFailure: ({ trace }) => (route = routeOf(guarantee, trace)),
      });
      assert(route, 'Do two different steps read the same?');
      const { sentence, turns, trace } = walkThrough(guarantee, route);
      expect(sentence).toBe(picture?.sentence);
      const hasViews = trace.entries.some(({ stands }) => stands);
      const fields = hasViews ? [] : trace.entries.flatMap((entry) => entry.fields ?? []);
      assert(
        !OUR_OUTAGES.includes(id) || !fields.flat().some((text) => `${text}`.includes('{')),
        'A field holds an object, which is hard to read on a phone. Describe its process with `stands` in `drawnAs`.',
      );
      const forks = turns.filter(({ choices }) => choices.length > 1).length;
      assert(
        forks > 3,
        `The shortest run has only ${forks} moments with a choice. With fewer than 4, there's nothing to find out.`,
      );
    });

    test('has right answers, and tempting wrong ones', () => {
      const [rights, wrongs] = [right, wrong].map(
        (part) => new Set(diffsIn(part).map(String)).size,
      );
      assert(
        Math.min(rights ?? 0, wrongs ?? 0) >= MIN_ANSWERS,
        `Its README has ${rights} right and ${wrongs} wrong answers. Give it ${MIN_ANSWERS} of each, as blocks of diff.`,
      );
    });

    test("isn't prevented by code that does nothing", async () => {
      const { verdict, story } = await judged(exercise, idle);
      assert(
        verdict === 'violated',
        `If no handler does anything, the verdict is "${verdict}". Say in the test's \`end\` who must have got what.\n${story}`,
      );
    });

    test.each(diffsIn(right))('is prevented by %s → %s', async (...edit) => {
      const { verdict, story, explored } = await judged(exercise, edited(edit));
      assert(
        verdict === 'holds',
        `The README calls this right, but its verdict is "${verdict}":\n${story}`,
      );
      const isSmall = explored?.all === true && explored.states <= MAX_STATES;
      assert(
        isSmall,
        `It has ${explored?.states} states. Take a process or a message out, until ${MAX_STATES} are enough.`,
      );
    });

    test.each(diffsIn(wrong))("isn't prevented by %s → %s", async (...edit) => {
      const { verdict, story } = await judged(exercise, edited(edit));
      assert(
        verdict === 'violated',
        `The README calls this wrong, but its verdict is "${verdict}". Either the answer is right, or the test has to notice it.\n${story}`,
      );
    });

    test('has no slip in its checks', async ({ annotate }) => {
      const code = readFileSync(exercise.stub, 'utf8');
      const [fixed = code, ...others] = [...diffsIn(right), ...diffsIn(wrong)].map((edit) =>
        edited(edit)(code),
      );
      const answers = {
        right: fixed,
        wrong: [code, idle(code), ...others].map((each) => ({ code: each })),
      };
      await expectNoSlips(exercise, await vacuityOf(exercise, answers, 'names'), annotate);
    });

    test('is small', () => {
      const folder = dirname(exercise.readme);
      const files = readdirSync(folder);
      const code = files
        .filter((file) => file !== 'README.md')
        .map((file) => readFileSync(join(folder, file), 'utf8'));
      const lines = code.join('').split('\n').length;
      assert(
        files.length === 3 && lines <= MAX_LINES,
        `It has ${files.length} files with ${lines} lines of code. Make that 3 files with at most ${MAX_LINES}.`,
      );
    });
  },
);

/** Its only guarantee, for the code as it is or with a change. */
async function judged(exercise: Exercise, change = (code: string) => code) {
  const code = change(readFileSync(exercise.stub, 'utf8'));
  const [guarantee, ...others] = await guaranteesOf(exercise, exercise.stub, code);
  if (guarantee === undefined || others.length > 0) throw new Error('an outage has one guarantee');
  return judge(guarantee, { trace: true });
}

function edited(edit: Edit): (code: string) => string {
  return (code) => applyMistake(code, { edit });
}

/** Makes each method without a result return at once. Tests call such methods, too, not only `receive`. */
function idle(code: string): string {
  const idled = code.replaceAll('): void {', '$& return;');
  assert(
    idled !== code,
    'No method of its code is declared as `void`. Declare its handlers that way.',
  );
  return idled;
}
