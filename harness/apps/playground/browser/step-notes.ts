// Two notes below a step's task, for somebody who has jumped there from a game.
import { fill } from '../../../web/dom.ts';
import { html } from '../../../web/html.ts';
import { rulesOf } from '../../tour/browser/rules.ts';
import { brokenRules } from '../../tour/browser/wins.ts';
import { stepsIn, tourOf } from './exercise.ts';
import type { State } from './state.ts';

/** Recalls the step's rule that was broken last, and says so if the tests are still waiting for an earlier step. */
export function showStepNotes({ exercise, text }: State, step: string | undefined): void {
  const [number, tour] = [Number.parseInt(step ?? ''), tourOf(exercise)];
  const rules = tour ? rulesOf({ tour }).filter((rule) => rule.step === number) : [];
  const broken = brokenRules(exercise.id)
    .flatMap((slug) => rules.filter((it) => it.slug === slug))
    .at(-1);
  const skipped = stepsIn(text).find((todo) => Number.parseInt(todo.number) < number)?.number;
  fill('step-notes', [
    broken
      ? html`<p>
          <b>In the end, this step has to keep the rule that you broke.</b> ${broken.rule}
        </p>`
      : '',
    skipped
      ? html`<p>
          Write the earlier steps first, or the tests may not get this far.
          <button type="button" data-step="${skipped}">Go to step ${skipped}</button>
        </p>`
      : '',
  ]);
}
