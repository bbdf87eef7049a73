// Plays the questions of each lab on its solution. CI tries the start and the answer, and `--full` every position.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseLabPath } from '../../apps/playground/browser/lab/lab-path.ts';
import { type LabSettings, listValues } from '../../teaching/lab/controls.ts';
import type { InteractiveLab, LabQuestion } from '../../teaching/lab/interactive-lab.ts';
import {
  changeSettings,
  judgeQuestion,
  listLabSeeds,
  prepareLabRun,
  rememberFacts,
} from '../../teaching/lab/judge-question.ts';
import { isOurs } from '../../workspace/exercises/curriculum.ts';
import { hasLab, labFileOf } from '../../workspace/exercises/lab-file.ts';
import { askedExercises } from './asked.ts';
import { isSample, sampleOf } from './sample.ts';

const labs = await Promise.all(
  askedExercises.filter(hasLab).map(async (exercise): Promise<[string, InteractiveLab]> => {
    const { interactiveLab } = await import(labFileOf(exercise));
    return [exercise.id, interactiveLab(await import(exercise.solution))];
  }),
);

/** All settings that people can reach in a question. */
function listPositions(lab: InteractiveLab, { start, free }: LabQuestion): readonly LabSettings[] {
  return free.reduce(
    (positions, name) =>
      positions.flatMap((each) =>
        listValues(lab.controls[name]!).map((value) => ({ ...each, [name]: value })),
      ),
    [changeSettings(lab.start, start)],
  );
}

const questions = labs.flatMap(([id, lab]) => {
  const measure = rememberFacts(lab);
  return lab.questions.map((question) => ({
    ...question,
    name: `${id.slice(0, 2)} ${question.id}`,
    isOurLab: isOurs({ id }),
    start: changeSettings(lab.start, question.start),
    positions: listPositions(lab, question),
    seeds: sampleOf(listLabSeeds(lab), (_, nth) => nth === 0),
    measure,
    judge: (settings: LabSettings, seed: number) =>
      judgeQuestion(lab, question, settings, seed, measure),
  }));
});
const impossible = questions.filter(({ answer }) => answer === 'impossible');
const possible = questions.filter(({ answer }) => answer !== 'impossible');

test('no two questions of a lab have the same id', () => {
  const ids = labs.flatMap(([id, lab]) => lab.questions.map((each) => `${id} ${each.id}`));
  expect(ids).toEqual([...new Set(ids)]);
});

test.for(labs)("the links in the lesson of %s lead to its lab's own settings", ([id, lab]) => {
  const lesson = readFileSync(askedExercises.find((each) => each.id === id)!.readme, 'utf8');
  const paths = lesson.match(/(?<=\(#the-lab ['"])[^'"]+/g) ?? [];
  const onPage = { ...lab, seeds: listLabSeeds(lab) };
  expect(paths.filter((path) => parseLabPath(onPage as never, path).notice)).toEqual([]);
});

test.for(questions)("$name isn't won at its start", ({ start, positions, seeds, judge }) => {
  expect(positions).toContainEqual(start);
  expect(seeds.filter((seed) => judge(start, seed).kind !== 'open')).toEqual([]);
});

// People's own labs may compare runs in a goal, because releases have allowed it.
test.for(questions.filter(({ isOurLab }) => isOurLab))(
  '$name only ticks goals by the run that it shows',
  ({ start, answer, positions, goals, measure }) => {
    const factsWith = (changes: object) =>
      expect.unreachable(`A goal judges a run with ${JSON.stringify(changes)}, which nobody sees.`);
    const answered = changeSettings(start, answer === 'impossible' ? {} : answer);
    for (const settings of isSample ? [start, answered] : positions)
      goals({ settings, facts: measure(settings, 1), factsWith });
  },
);

test.for(impossible)(
  "$name can't be won, for the reason that it gives",
  ({ start, positions, explanations, measure, judge }) => {
    const exceptions = (isSample ? [start] : positions).filter(
      (each) =>
        judge(each, 1).kind !== 'open' || !explanations[0]!.fits(prepareLabRun(measure, each, 1)),
    );
    expect(exceptions.slice(0, 5)).toEqual([]);
  },
);

test.for(possible)('$name is won by its answer', ({ start, answer, positions, judge }) => {
  const settings = changeSettings(start, answer as LabSettings);
  expect(positions).toContainEqual(settings);
  expect(judge(settings, 1)).toMatchObject({ kind: 'won', explanation: expect.any(String) });
});

test.for(isSample ? [] : possible)(
  '$name has an explanation for every win, and a win for every explanation',
  ({ positions, isOnceEnough, explanations, seeds, judge }) => {
    // A position that needs all seeds is lost if the first one fails.
    const wins = positions
      .filter((each) => isOnceEnough || judge(each, 1).kind === 'won')
      .flatMap((settings) => seeds.map((seed) => ({ settings, seed, ...judge(settings, seed) })))
      .filter((each) => each.kind === 'won');
    expect(wins.filter(({ explanation }) => explanation === undefined).slice(0, 5)).toEqual([]);
    expect(new Set(wins.map(({ explanation }) => explanation))).toEqual(
      new Set(explanations.map(({ text }) => text)),
    );
  },
);
