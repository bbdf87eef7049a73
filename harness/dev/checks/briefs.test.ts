import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { assert, describe, expect, test } from 'vitest';
import { betsOf } from '../../workspace/progress/bets.ts';
import { guaranteeTable } from '../../workspace/exercises/guarantee-table.ts';
import { hintsOf } from '../../workspace/exercises/hints.ts';
import { filesOf } from '../verify/files.ts';
import { askedExercises, taughtExercises } from './asked.ts';
import { judge } from '../../engine/guarantee/marking/judge.ts';
import { guaranteesOf } from './guarantees-of.ts';
import { isOurs } from '../../workspace/exercises/curriculum.ts';

/** Words before the first line of code: one screen. */
const MAX_BEFORE = 300;
/** Words in all, without the folds. */
const MAX_WORDS = 1_100;

describe.each(askedExercises.map((each) => [each.id, each] as const))(
  'exercises/%s/README.md',
  (id, exercise) => {
    const brief = readFileSync(exercise.readme, 'utf8')
      .replace(/^---[^]*?\n---\n/, '')
      .replaceAll(/<details>[^]*?<\/details>/g, '');

    test.runIf(isOurs(exercise))(
      'the first line of code comes early: a paragraph begins with the word Write',
      () => {
        const start = brief.search(/^Write /m);
        assert(start > 0, 'Begin a line with "Write", such as: Write step 1 now.');
        expect(wordsIn(brief.slice(0, start))).toBeLessThanOrEqual(MAX_BEFORE);
      },
    );

    test.runIf(isOurs(exercise))('the brief is short enough to read', () => {
      expect(wordsIn(brief)).toBeLessThanOrEqual(MAX_WORDS);
    });

    test.runIf(taughtExercises.includes(exercise))('the brief links its deck', () => {
      expect(brief).toContain(`](../../slides/${basename(filesOf(exercise).deck)})`);
    });

    test.for(guaranteeTable(exercise))('has three hints for $id', ({ id }) => {
      const advice = `Below "## Hints", write "### ${id}". Then come three <details>, with the <summary> Nudge, Idea and Pseudo-code.`;
      assert(hintsOf(exercise).get(id)?.length === 3, advice);
    });

    test('has no hints for a guarantee that is gone', () => {
      const ids = guaranteeTable(exercise).map(({ id }) => id);
      for (const id of hintsOf(exercise).keys())
        assert(ids.includes(id), `There's no guarantee ${id}. Rename or delete "### ${id}".`);
    });

    test('green is not the end: there are bets', async () => {
      const needed = taughtExercises.includes(exercise) ? 2 : 1;
      const advice = `In solutions/${id}/mistakes.ts, ${needed} of the mistakes must have a question, such as bet: 'What if …?'`;
      assert((await betsOf(exercise)).length >= needed, advice);
    });
  },
);

test.for(askedExercises.filter(({ id }) => id === '15-write-the-test'))(
  'the whole test in the brief of $id passes the right banks, and catches a few wrong ones',
  async (exercise) => {
    const [, example] = /### A whole test[^]*?```ts\n([^]*?)```/.exec(
      readFileSync(exercise.readme, 'utf8'),
    )!;
    const [given] = readFileSync(exercise.solution, 'utf8').split('export function calls');
    const all = await guaranteesOf(exercise, exercise.solution, `${given}${example}`);
    const green = all.filter((each) => judge(each).verdict === 'holds').map(({ id }) => id);
    expect(green).toContain('no-false-alarm');
    const caught = green.length - 1;
    expect(caught).toBeGreaterThan(0);
    expect(caught).toBeLessThan((all.length - 1) / 2);
  },
);

/** Those that a reader sees: no addresses of links, descriptions of pictures, or comments. */
function wordsIn(markdown: string): number {
  const visible = markdown.replaceAll(
    /!\[[^\]]*\]\([^)]*\)|\]\([^)]*\)|\]\[\w+\]|^\[.+\]: .*|<!--.*?-->/gm,
    '',
  );
  return visible.match(/[a-z0-9][\w'’-]*/gi)?.length ?? 0;
}
