// Draws the two rows of buttons in the stage Build: one for the guarantees, with their verdicts and the points, and one
// for the exercise's steps.
import type { Outcome } from '../../../engine/guarantee/marking/judge.ts';
import { progressText } from '../../../engine/story/progress.ts';
import { element, fill, render } from '../../../web/dom.ts';
import { html } from '../../../web/html.ts';
import { type PageExercise, markFor, stepsIn } from './exercise.ts';
import { lineOfStep, stepPlaces } from './step-places.ts';
import { markText } from '../../../engine/guarantee/marking/mark.ts';
import { MARKS } from '../../../engine/guarantee/verdict.ts';

/** Shows the verdict of each guarantee. Buttons are changed in place, so that the focus stays where it is. */
export function showVerdicts(
  shown: PageExercise,
  text: string,
  outcomes: ReadonlyMap<string, Outcome>,
  judging: string | undefined,
  shownId: string | undefined,
): void {
  const { id: exercise, promises, outage } = shown;
  const mark = markFor(shown, text, [...outcomes.values()]);
  element('why').textContent = mark.why.join(' ');
  element('tally').textContent =
    outage === undefined
      ? markText({ ...mark, of: 100 })
      : `The fix must guarantee: ${promises[0]?.promise}`;
  const verdicts = promises.map(({ id }) => outcomes.get(id)?.verdict ?? 'to do');
  fill('verdicts', countsOf(verdicts));
  element('verdicts').hidden = outage !== undefined;
  element('board').setAttribute('aria-busy', String(judging !== undefined));
  const ids = promises.map(({ id }) => id);
  element('progress').textContent =
    judging && shown.isProject ? progressText(ids, ids.indexOf(judging)) : '';
  if (element('promises').dataset['of'] !== exercise) {
    element('promises').setAttribute('data-of', exercise);
    const items = promises.map(
      ({ id, promise }) =>
        html`<li>
          <button type="button" data-id="${id}" title="${promise}"><i></i>${id}</button>
        </li>`,
    );
    render('promises', items);
  }
  [...element('promises').querySelectorAll('button')].forEach((button, i) => {
    const { id = '', promise = '' } = promises[i] ?? {};
    const verdict = verdicts[i] ?? 'to do';
    button.setAttribute('class', `${verdict.replace(' ', '-')} ${judging === id ? 'judging' : ''}`);
    button.setAttribute('aria-label', `${id}: ${verdict}. ${promise}`);
    button.setAttribute('aria-pressed', String(shownId === id));
    for (const mark of button.querySelectorAll('i')) mark.textContent = MARKS[verdict];
  });
}

/** Such as "3 green · 2 red · 9 to do". */
function countsOf(verdicts: readonly Outcome['verdict'][]): string {
  const green = verdicts.filter((verdict) => verdict === 'holds').length;
  const toDo = verdicts.filter((verdict) => verdict === 'to do').length;
  return Object.entries({ green, red: verdicts.length - green - toDo, 'to do': toDo })
    .flatMap(([word, count]) => (count > 0 ? `${count} ${word}` : []))
    .join(' · ');
}

/** Shows the steps of an exercise by their numbers, and the current one with its words. */
export function showSteps(
  exercise: Pick<PageExercise, 'stub' | 'steps'>,
  text: string,
  current: string | undefined,
): void {
  const left = new Set(stepsIn(text).map(({ number }) => number));
  const places = stepPlaces(text, exercise.steps);
  const steps = stepsIn(exercise.stub).map(({ number, what }) => {
    const now = number === current ? html`aria-current="step"` : '';
    const written = left.has(number) ? '' : html`<span class="said">, written</span>`;
    const gone = left.has(number) || lineOfStep(places, number) ? '' : html`disabled`;
    return html`<li>
      <button type="button" data-step="${number}" title="${what}" ${now} ${gone}>
        <b>${number}</b> <span>${what}</span>${written}
      </button>
    </li>`;
  });
  fill('steps', steps);
}
