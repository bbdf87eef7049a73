import { expect, test } from 'vitest';
import { interactiveLab } from '../../../exercises/19-retry-storm/checks/lab.ts';
import { changeSettings, judgeQuestion } from '../../teaching/lab/judge-question.ts';
import type { InteractiveLab } from '../../teaching/lab/interactive-lab.ts';
import { findExercise } from '../../workspace/exercises/catalog.ts';
import { isAsked } from './asked.ts';

const exercise = findExercise('19');

test.runIf(isAsked(exercise.id))(
  "retries that wait beyond the end of the lab's run haven't ended the storm",
  async () => {
    const solution = await import(exercise.solution);
    class PatientClient extends solution.Client {
      delay(): number {
        return 1_500;
      }
    }
    const lab = interactiveLab({ ...solution, Client: PatientClient }) as unknown as InteractiveLab;
    const question = lab.questions.find(({ id }) => id === 'longer-backoff')!;
    const settings = changeSettings(lab.start, question.start, { stretch: 10 });
    expect(judgeQuestion(lab, question, settings, 1).kind).toBe('open');
    expect(lab.run(settings, 1).summary).toContain('retries only come after the end of this run');
  },
);
