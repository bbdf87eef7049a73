// The results.json of an autograder in Gradescope.
// Source: https://github.com/gradescope/autograder_samples, docs/specs.md
import { markText } from '../../engine/guarantee/mark.ts';
import { scoresOf } from './grade-checkout.ts';
import type { StudentReport } from './student-report.ts';

export function gradescopeResults({ points, exercises, notice }: StudentReport): object {
  const marks = exercises.map((each) =>
    [`${each.id}: ${markText(each)}.`, ...(each.why ?? [])].join(' '),
  );
  return {
    score: points,
    output: notice ?? marks.join('\n'),
    // By default, Gradescope reads this output as HTML.
    output_format: 'text',
    // What the command prints is for the instructor.
    stdout_visibility: 'hidden',
    tests: exercises.flatMap((exercise) =>
      scoresOf(exercise).map((each) => ({
        name: `${exercise.id}: ${each.id}`,
        status: each.passed ? 'passed' : 'failed',
        score: each.points,
        max_score: each.of,
        output: each.story,
      })),
    ),
  };
}
