import { writeFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { sentenceIn } from '../story/report.ts';
import { type Exercise, exercises } from '../cli/exercises/catalog.ts';
import { checkedIn } from '../cli/exercises/checked.ts';
import { knownFailures, knownFailuresFile } from '../cli/exercises/known-failures.ts';
import { findMistake, knownMistakes } from '../cli/exercises/known-mistakes.ts';
import type { Guarantee } from '../guarantee/guarantee.ts';
import { judge } from './guarantees-of.ts';
import { withBrowser } from './in-browser.ts';
import { catcherOf, mistakesOf, wrongCode } from './mistakes-of.ts';

const sameInBrowser = await withBrowser();

describe.each(exercises().map((exercise) => [exercise.id, exercise] as const))(
  '%s, the mistakes',
  async (_, exercise) => {
    const all = await mistakesOf(exercise);
    const known = knownFailures(exercise);
    const told: Record<string, string> = {};

    test.for(Object.entries(all))('%s', async ([name, mistake]) => {
      const catcher = await catcherOf(exercise, mistake);
      const outcome = judge(catcher);
      const { verdict, story, shrunk } = outcome;
      const lines = story.split('\n').length;
      told[name] = sentenceIn(story);
      expect(verdict, story).toBe('violated');
      expect(shrunk?.to ?? 0, story).toBeLessThanOrEqual(MOST_SHRUNK);
      expect(lines, story).toBeLessThanOrEqual(MOST_LINES);
      expect(told[name], REFRESH(exercise)).toBe(updates ? told[name] : known[name]);
      expectDeepEnough(catcher);
      await sameInBrowser(exercise, wrongCode(exercise, mistake), [outcome]);
    });

    test('each guarantee has one that breaks it', () => {
      const broken = new Set(Object.values(all).map(({ breaks }) => breaks));
      const unproven = checkedIn(exercise).filter(({ id }) => !broken.has(id));
      expect(
        unproven.map(({ id }) => id),
        `add mistakes to solutions/${exercise.id}/`,
      ).toEqual([]);
    });

    test('each is the one that `npm run mistake` finds by its title', async () => {
      const known = await knownMistakes(exercise);
      for (const title of Object.keys(all))
        expect((await findMistake(exercise, title, known)).title).toBe(title);
    });

    test('each of them has a recorded sentence, and nothing else has', () => {
      if (updates) {
        const text = `${JSON.stringify(told, undefined, 2)}\n`;
        writeFileSync(knownFailuresFile(exercise), text);
      }
      expect(Object.keys(knownFailures(exercise)), REFRESH(exercise)).toEqual(Object.keys(all));
    });
  },
);

/** A search has to find its mistakes by its depth alone. Otherwise one more field in the code would hide them. */
function expectDeepEnough(guarantee: Guarantee): void {
  const { check } = guarantee;
  if (check.kind !== 'explored') return;
  const explorations = () => check.explorations().map((each) => ({ ...each, firstStates: 0 }));
  const { verdict } = judge({ ...guarantee, check: { ...check, explorations } });
  expect(verdict, 'raise deepEnough in the system that shows this mistake').toBe('violated');
}

const updates = process.env['KATA_UPDATE'] !== undefined;
const REFRESH = ({ id }: Exercise) =>
  `The screen says something else now. Read it as prose, then record it:
KATA_UPDATE=1 npx vitest run harness/gates/mistakes.test.ts -t ${id.slice(0, 3)}`;
const MOST_SHRUNK = 6;
const MOST_LINES = 40;
