import { expect, test } from 'vitest';
import { splitSolution } from '../../dev/checks/split-solutions.ts';
import { joinFiles } from '../../teaching/attempt/own-files.ts';
import { attemptIn } from '../../workspace/exercises/attempts-folder.ts';
import { findExercise } from '../../workspace/exercises/catalog.ts';
import { knownFailures } from '../../workspace/exercises/known-failures.ts';
import { knownMistakes } from '../../workspace/exercises/known-mistakes.ts';
import { solutionOf } from '../../workspace/exercises/solution.ts';
import { type ExerciseResult, run } from '../../workspace/runner/run.ts';
import { save } from '../../workspace/system/save.ts';
import { makeTemporaryFolder } from '../../workspace/system/temporary-folder.ts';
import { mendOf } from './mend.ts';
import { reviewText } from './review-text.ts';
import { reviewJudged } from './review.ts';

test('a step is only blamed for what no other one could explain', async () => {
  const raft = findExercise('06');
  // Steps 1 and 5 have a bug each. Step 7 is right, in other words than the solution's.
  const code = solutionOf(raft)
    .replace("this.setTimer('election'", "this.setTimer('elect'")
    .replace(' || term !== this.currentTerm', '')
    .replace('if (term === this.currentTerm) {', 'if (term >= this.currentTerm) {');
  const sentence = knownFailures(raft)['counts the votes of old terms'];
  const judged = await reviewJudged(raft, code, [
    { id: 'campaign', verdict: 'violated', story: '' },
    { id: 'stale-grant', verdict: 'violated', story: `stale-grant\n\n${sentence}` },
  ]);
  const result = { exercise: raft, troubles: [] } as unknown as ExerciseResult;
  const grade = { id: raft.id, points: 0, of: 100, guarantees: [] };
  const text = reviewText(
    { result, grade, ...judged },
    { name: 'theirs', columns: 100, all: false },
  );
  expect(text).toMatch(/✗ Step 1, .*: look here first/);
  expect(text).toMatch(/\? Step 5, .*: may have the bug/);
  expect(text).toContain('✓ Steps 2, 3, 4, 6, 8 and 9 can stay');
  expect(text).toMatch(/\? Step 7, .*: may have the bug/);
});

test('a known mistake is only named if the step has its code', async () => {
  const quorum = findExercise('02');
  const mistakes = await knownMistakes(quorum);
  const breaks = mistakes.find(({ title }) => title === 'does not flush')?.breaks ?? '';
  const story = `${breaks}\n\n${knownFailures(quorum)['does not flush']}`;
  const namesFor = async (flush: string) => {
    const code = solutionOf(quorum).replace('this.disk.flush();', flush);
    const { steps } = await reviewJudged(quorum, code, [
      { id: breaks, verdict: 'violated', story },
    ]);
    expect(steps.filter(({ state }) => state === 'suspect')).toHaveLength(1);
    return steps.flatMap(({ mistake }) => mistake?.title ?? []);
  };
  expect(await namesFor('')).toEqual(['does not flush']);
  // This fails in the same words, and in the same line.
  expect(await namesFor("if (key === 'z') this.disk.flush();")).toEqual([]);
});

test("a missing import isn't blamed on a step, although one file wouldn't need it", async () => {
  const code = joinFiles([...splitSolution('05')].map(([name, text]) => ({ name, code: text })))
    .replace('{ type Ballot, compare, lowest }', '{ type Ballot, lowest }')
    .replace(/compare\(ballot, this\.promised\)/, '0 + $&');
  const paxos = findExercise('05');
  const from = makeTemporaryFolder();
  save(attemptIn(from, paxos), code);
  const [{ guarantees }] = (await run([paxos], { from, onlySeeded: true })) as [ExerciseResult];
  const { checks, steps } = await reviewJudged(paxos, code, guarantees);
  expect(checks[0]?.where).toMatch(/^line \d+ of acceptor\.ts$/);
  expect(steps[0]?.rows.find(({ theirs }) => theirs?.number === checks[0]?.line)?.differs).toBe(
    true,
  );
  expect(await mendOf(paxos, code, guarantees, { orSeveral: true })).toBeUndefined();
});

test('a change outside the steps is suspect when a guarantee fails', async () => {
  const quorum = findExercise('02');
  const code = `${solutionOf(quorum)}\nconst everybody = [];\n`;
  const { steps } = await reviewJudged(quorum, code, [
    { id: 'write-reaches-w', verdict: 'violated', story: '' },
  ]);
  expect(steps.at(-1)).toMatchObject({ number: quorum.steps.length + 1, state: 'suspect' });
});
