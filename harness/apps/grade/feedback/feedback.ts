// Writes the folder of `npm run grade -- --feedback`. A grade has only verdicts and text, so this file gathers the rest
// of what the pages show: each person's code, the step to look at first, a trace of the counterexample, and near
// misses, which are attempts that would pass with one of the solution's steps, or a few related ones.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gitKnows } from '../../../base/git.js';
import { DEFAULT_SEED } from '../../../engine/search/search-target.ts';
import { hasSteps } from '../../../teaching/attempt/steps.ts';
import { attemptIn } from '../../../workspace/exercises/attempts-folder.ts';
import { findExercise } from '../../../workspace/exercises/catalog.ts';
import { isProject } from '../../../workspace/exercises/curriculum.ts';
import { readUntrustedAttempt } from '../../../workspace/runner/load-result.ts';
import { record } from '../../../workspace/runner/record.ts';
import { run } from '../../../workspace/runner/run.ts';
import { mapOnAllCores } from '../../../workspace/system/all-cores.ts';
import { ROOT } from '../../../workspace/system/paths.js';
import { save } from '../../../workspace/system/save.ts';
import { mendOf } from '../../diff/mend.ts';
import { reviewJudged } from '../../diff/review.ts';
import { likeliestOf } from '../../diff/suspects.ts';
import { canCompareSteps } from '../copies/digest.ts';
import { type ExerciseGrade, findRunError, hangIn, isThere } from '../judging/grade-checkout.ts';
import { codePointsOf } from '../marks/scores.ts';
import { type ExerciseReport, studentReport } from '../reports/student-report.ts';
import { classPage, type Listed, type NearMiss } from './class-page.ts';
import { personPage, type Reviewed } from './person-page.ts';
import { CLASS_PAGE } from './return-address.ts';
import { type Recipient, writeReturnZip } from './return-zip.ts';

/**
 * Writes a page for each person, one about the class, and the ZIP for a course platform. Returns what to say about the ZIP.
 *
 * @param sources Where each checkout's attempts are, by its `checkout`. Undefined stands for this one. Results that were
 *   only read from files have none, so their pages lack the code and the picture.
 */
export async function writeFeedback(
  folder: string,
  grades: readonly Omit<Listed, 'file'>[],
  sources: ReadonlyMap<string, string | undefined>,
  leftOut: readonly string[],
  showsPrivate = false,
): Promise<readonly string[]> {
  const seed = grades.flatMap(({ exercises }) => exercises).find(isThere)?.seed;
  const version = versionOfKata(seed, showsPrivate);
  const taken = new Set([CLASS_PAGE]);
  const people = grades.map((each) => ({ ...each, file: freeName(each.name, taken) }));
  const misses = new Map<Listed, readonly NearMiss[]>(people.map((each) => [each, []]));
  const kept = people.filter((each) => wouldLoseWork(each, join(folder, each.file)));
  const recipients: Recipient[] = [];
  await mapOnAllCores('Writing feedback page', people, async (person, nth) => {
    const reviewed: Reviewed[] = [];
    const report = studentReport(person, showsPrivate);
    for (const grade of report.exercises) {
      const isAtHand = sources.has(person.checkout) && isThere(grade);
      const exercise = findExercise(grade.id);
      reviewed.push(
        isAtHand ? await review(grade, sources.get(person.checkout), seed) : { exercise, grade },
      );
    }
    if (!kept.includes(person))
      save(join(folder, person.file), personPage(report, reviewed, version));
    const page = personPage({ ...report, name: person.group ?? person.name }, reviewed, version);
    recipients[nth] = { ...person, page };
    misses.set(person, await nearMissesOf(person, reviewed, seed));
  });
  if (kept.length > 0)
    return [
      `This run has no work of ${kept.map(({ name }) => name).join('; ')}. So their earlier pages and ${CLASS_PAGE} stay as they were.`,
      ...(await writeReturnZip(folder, recipients)),
    ];
  const exercises = grades[0]?.exercises.map(({ id }) => findExercise(id)) ?? [];
  save(
    join(folder, CLASS_PAGE),
    classPage(people, exercises, [...misses.values()].flat(), leftOut, versionOfKata(seed, true)),
  );
  return writeReturnZip(folder, recipients);
}

/** Whether a page about somebody's work would become an empty one, as when only a late submission is graded. */
function wouldLoseWork({ exercises }: Listed, file: string): boolean {
  return (
    !exercises.some(isThere) &&
    existsSync(file) &&
    readFileSync(file, 'utf8').includes('guarantees hold')
  );
}

/**
 * A person's near misses, for the class page. Our steps aren't tried in a project, where they're whole designs. A
 * corrected mark is skipped, because the instructor has looked at it already.
 */
async function nearMissesOf(
  person: Listed,
  all: readonly Reviewed[],
  seed: number | undefined,
): Promise<readonly NearMiss[]> {
  const misses: NearMiss[] = [];
  for (const { exercise, grade: withQuiz, code } of all) {
    const grade = { ...withQuiz, points: codePointsOf(withQuiz) };
    if (grade.of - grade.points < grade.of * MIN_GAIN || grade.changed?.how === 'corrected')
      continue;
    if (
      code === undefined ||
      isProject(exercise) ||
      !canCompareSteps(exercise, code) ||
      !hasSteps(code, exercise.steps)
    ) {
      // Unwritten code is no slip, and code that couldn't run is listed anyway.
      const isViolated = grade.guarantees.some(({ verdict }) => verdict === 'violated');
      if (isViolated && !findRunError(grade)) misses.push({ person, grade });
      continue;
    }
    const mend = await mendOf(exercise, code, publicOf(grade), { orTied: true, seed });
    if (mend) misses.push({ person, grade, mend });
  }
  return misses;
}

/**
 * Gathers what a person's page shows about one exercise. Recording every run for a picture would slow grading down, so
 * the one guarantee to draw is judged again here.
 */
async function review(
  grade: ExerciseReport,
  from: string | undefined,
  seed: number | undefined,
): Promise<Reviewed> {
  const exercise = findExercise(grade.id);
  const read = readUntrustedAttempt(attemptIn(from, exercise));
  const code = 'value' in read ? read.value : undefined;
  const first = grade.guarantees.find(({ id }) => id === grade.focus);
  if (isProject(exercise) && first === undefined && code !== undefined) {
    const [green] = await run([exercise], { from, seed, isOneOfMany: true });
    return {
      exercise,
      grade,
      code,
      achieved: green?.guarantees.findLast((it) => it.achieved)?.achieved,
    };
  }
  if (first === undefined || code === undefined) return { exercise, grade, code };
  const step = canCompareSteps(exercise, code)
    ? likeliestOf((await reviewJudged(exercise, code, publicOf(grade))).steps)
    : undefined;
  // A guarantee may need all others to fail again, and with them the one that hangs.
  if (first.verdict !== 'violated' || hangIn(grade)) return { exercise, grade, code, step };
  const [again] = await run([exercise], {
    from,
    seed,
    only: first.id,
    trace: true,
    isOneOfMany: true,
  });
  const outcome = again?.guarantees[0];
  const recording = await record(exercise, outcome, { from });
  return { exercise, grade, code, step, trace: outcome?.picture?.trace, recording };
}

/** The public guarantees. Only for those does the lesson say which steps they need. */
function publicOf({ guarantees }: ExerciseGrade): ExerciseGrade['guarantees'] {
  return guarantees.filter(({ isPrivate }) => !isPrivate);
}

/** A file name that any system takes, and that differs from the taken ones in more than its case. */
function freeName(name: string, taken: Set<string>): string {
  const words = name.match(/[\p{L}\p{M}\p{N}]+/gu) ?? ['somebody'];
  const stem = [...words.join('-')].slice(-MAX_NAME).join('');
  for (let nth = /^(con|prn|aux|nul|(com|lpt)\d)$/i.test(stem) ? 2 : 1; ; nth++) {
    const file = `${stem}${nth === 1 ? '' : `-${nth}`}.html`;
    if (taken.has(file.toLowerCase())) continue;
    taken.add(file.toLowerCase());
    return file;
  }
}

/** A sentence with the commit and the seed, which somebody needs to reproduce the verdicts. */
function versionOfKata(chosenSeed = DEFAULT_SEED, showsSeed = false): string {
  const how = chosenSeed === DEFAULT_SEED ? 'uses, too' : `takes as --seed ${chosenSeed}`;
  const seed =
    showsSeed || chosenSeed === DEFAULT_SEED
      ? `with the seed ${chosenSeed}, which npm test ${how}.`
      : "with your instructor's own seed.";
  try {
    const commit = gitKnows(ROOT, 'rev-parse', '--short', 'HEAD');
    return `Judged by ${commit === undefined ? 'the kata' : `commit ${commit} of the kata`}, ${seed}`;
  } catch {
    // There's no git.
    return `Judged ${seed}`;
  }
}

/** The share of an exercise's points that one step has to cost for a near miss. Less is seldom worth a correction. */
const MIN_GAIN = 0.25;
/** In characters. Each may take four bytes, and file systems allow 255. */
const MAX_NAME = 50;
