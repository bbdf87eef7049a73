import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { reconciled } from '../../engine/guarantee/marking/reconcile.ts';
import { sentenceIn } from '../../engine/story/report.ts';
import { findExercise } from '../../workspace/exercises/catalog.ts';
import { rightAnswers } from '../../workspace/exercises/right-answers.ts';
import { findMistake } from '../../workspace/exercises/known-mistakes.ts';
import { withMistake } from '../../workspace/runner/run-mistake.ts';
import { isAsked } from './asked.ts';
import { guaranteesOf } from './guarantees-of.ts';
import { marked } from './marked.ts';
import { judgeOnce } from './judge-once.ts';

const ID = '22-key-value-store';
const GOSSIP = '23-gossip';

async function pointsWith(mistake: string, id: string): Promise<number> {
  const exercise = findExercise(id);
  return (await marked(withMistake(exercise, await findMistake(exercise, mistake)), exercise))
    .points;
}

describe.runIf(isAsked(ID))('designs of a key-value store', async () => {
  const exercise = findExercise(ID);
  const levelsOf = (code: string) => guaranteesOf(exercise, exercise.solution, code);
  const judged = async (code: string) =>
    reconciled((await levelsOf(code)).map((it) => judgeOnce(it)));
  const [, ...others] = await rightAnswers(exercise);

  // The quick look that other right answers get asks for no coverage.
  test.for(others)('a right one passes all runs: $title', async ({ code }) => {
    const failed = (await judged(code)).filter(({ verdict }) => verdict !== 'holds');
    expect(failed.map(({ story }) => story)).toEqual([]);
  });

  test.for([
    { file: 'one-server.ts', points: 20, isUnsafe: false },
    { file: 'fixed-leader.ts', points: 30, isUnsafe: false },
    { file: 'primary-backup.ts', points: 50, isUnsafe: true },
  ])('$file gets $points points', async ({ file, ...mark }) => {
    const { points, unsafe } = await marked(
      readFileSync(join(dirname(exercise.solution), 'designs', file), 'utf8'),
      exercise,
    );
    expect({ points, isUnsafe: unsafe !== undefined }).toEqual(mark);
  });

  test.for([
    ['never flushes', 45],
    ['applies each retry', 55],
    ['counts a vote twice', 75],
  ] as const)('a Raft that %s gets %i points', async ([mistake, points]) => {
    expect(await pointsWith(mistake, ID)).toBe(points);
  });

  test.for([
    ['got no answer', 'receive() {}'],
    [
      'never comes to rest',
      "receive() { this.timeout(); } timeout() { this.disk.write('log', Array(5_000).fill({})); this.setTimer('t', 20); }",
    ],
    [
      'grows without end',
      "log = [{}]; receive() { this.log = [...this.log, ...this.log]; this.disk.write('log', this.log); }",
    ],
    ['floods the network', "receive() { this.broadcast({ type: 'echo' }); }"],
    ['runs out too often', "receive() { this.timeout(); } timeout() { this.setTimer('t', 0); }"],
  ])('a hopeless one gets no points, and reads "%s"', async ([sentence, body]) => {
    const all = await judged(
      `import { Process } from '#harness'; export class Server extends Process { ${body} }`,
    );
    expect(sentenceIn(all[0]?.story ?? '')).toContain(sentence);
    expect(all.filter(({ points, isViolation }) => points > 0 || isViolation)).toEqual([]);
  });
});

describe.runIf(isAsked(GOSSIP))('designs of gossip', () => {
  test.for([
    ['never answers', 0],
    ['answers each pull with pulls', 0],
    ['sends each number to all, once', 0],
    ['appends a repeated answer again', 28],
    ["doesn't flush its generation", 92],
  ] as const)('one that %s gets %i points', async ([mistake, points]) => {
    expect(await pointsWith(mistake, GOSSIP)).toBe(points);
  });
});
