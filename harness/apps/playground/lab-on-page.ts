// Compiles an exercise's lab for the page. Its controls and questions become plain data, so that the page can show them
// whatever the visitor's code does.
import { exportsOf } from '../../teaching/attempt/load.ts';
import { listLabSeeds } from '../../teaching/lab/judge-question.ts';
import { loadCompiledLab } from '../../teaching/lab/load-compiled-lab.ts';
import { type Exercise, numberOf } from '../../workspace/exercises/catalog.ts';
import { hasLab, labFileOf } from '../../workspace/exercises/lab-file.ts';
import { evaluate } from '../../workspace/exercises/load-attempt.ts';
import { testsOnPage } from '../../workspace/exercises/tests-on-page.ts';
import type { PageLab } from './browser/lab/page-lab.ts';
import { warnAndSkipCache } from '../../workspace/build/cached.ts';

/** `code` is the solution or the stub. A lab that doesn't load is left out with a warning, and its exercise stays. */
export async function labOnPage(exercise: Exercise, code: string): Promise<PageLab | undefined> {
  if (!hasLab(exercise)) return undefined;
  try {
    const script = await testsOnPage(exercise, labFileOf(exercise));
    const attempt = exportsOf({ code, path: exercise.file }, evaluate);
    const lab = loadCompiledLab(script, attempt, evaluate)();
    const questions = lab.questions.map(
      ({ id, question, start, free, hint, answer, explanations }) => {
        const whyImpossible = answer === 'impossible' ? explanations[0]?.text : undefined;
        return { id, question, start, free, hint, answer, whyImpossible };
      },
    );
    const { model, controls, start, isOptional = false } = lab;
    return { script, model, controls, start, isOptional, seeds: listLabSeeds(lab), questions };
  } catch {
    warnAndSkipCache(
      `Left out the lab of ${exercise.folder}, which doesn't load. To see why: npm run lab ${numberOf(exercise)}\n`,
    );
    return undefined;
  }
}
