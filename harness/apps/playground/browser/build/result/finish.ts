// Draws what follows Result's headline once every guarantee holds: what was tested, and where to go next.
import { carryFrom } from '../../../../../teaching/carry/carry.ts';
import { choice } from '../../../../../web/choice.ts';
import { fill } from '../../../../../web/dom.ts';
import { Html, html } from '../../../../../web/html.ts';
import { ICONS } from '../../../../../web/icons.ts';
import { formatAddress, MY_CODE } from '../../../address.ts';
import { shortNameOf } from '../../exercise.ts';
import { finishesCore, onwardChoices } from '../../onward.ts';
import { exercises } from '../../page-data.ts';
import { isDone } from '../../site/points.ts';
import { carryOnPage } from '../carry-on-page.ts';
import { exploredOutcome, outcomesInOrder, paneOf, type State } from '../state.ts';
import { currentPage } from '../task/task.ts';

export function showFinish(state: State): void {
  const [isGreen, { outage }] = [paneOf(state) === 'green', state.exercise];
  fill('figures', isGreen && !outage ? figuresOf(state) : '');
  fill('about', isGreen && outage ? new Html(outage.lesson) : '');
  fill('onward', isGreen && !state.viewing ? waysOnward(state) : '');
}

function figuresOf(state: State): readonly Html[] {
  const all = outcomesInOrder(state);
  const runs = all.reduce((sum, it) => sum + (it.explored ? 0 : it.runs), 0);
  const states = all.reduce((sum, it) => sum + (it.explored?.states ?? 0), 0);
  return Object.entries({
    'guarantees hold': `${all.length} of ${all.length}`,
    'test runs': runs,
    'states checked': states,
  })
    .filter(([, figure]) => figure !== 0)
    .map(([what, figure]) => html`<li><b>${figure.toLocaleString('en')}</b> ${what}</li>`);
}

function waysOnward(state: State): Html {
  const { exercise, isWithoutSteps } = state;
  // The finish opens by itself, perhaps before the last step has been read to its end.
  const page = currentPage(state);
  const why = html`<p class="quiet">
      ${finishesCore(exercise) ? html`<b>You've finished the core.</b>` : ''} Tests can't try
      everything, so the last stage gives the reasoning, and a few questions to check yours.
    </p>
    <a class="button primary" href="${formatAddress(shortNameOf(exercise), 'why')}"
      >See why it works ${ICONS.next}</a
    >`;
  // The core saves its blank classes for its end. A later exercise offers its own at once.
  const blanks = exercises
    .filter((it) => (it.isCore ? finishesCore(exercise) : it === exercise))
    .filter((it) => it.blank && !(it === exercise && isWithoutSteps))
    .map(({ id, title }) =>
      action(
        html`data-blank="${id}"`,
        `Blank class: ${title}`,
        'Write it again without steps. Your code is kept.',
      ),
    );
  const { offer, into = '' } = carryOnPage(carryFrom(exercise))?.carry ?? {};
  const isFirstDone =
    !exercise.outage && exercises.every((it) => it === exercise || it.outage || !isDone(it.id));
  return html`${exercise.outage ? '' : why}
    <ul class="choices">
      ${page ? action(html`data-step="${page.key}"`, 'Back to the task', `Read the rest of “${page.title}”.`) : ''}
      ${exercise.lab ? choice(formatAddress(shortNameOf(exercise), 'lab', MY_CODE), 'Watch your code in the lab', 'Change the settings, and compare the runs.') : ''}
      ${exercise.solution ? action(html`data-compare="1"`, 'Compare with the solution', 'It appears between your own lines.') : ''}
      ${exploredOutcome(state) ? action(html`data-what-if`, 'Try to break your own code', 'You play the network, and choose each event.') : ''}
      ${exercise.outage ? action(html`data-link`, 'Send this to a colleague', 'The link has the outage, without your fix.') : ''}
      ${offer ? action(html`data-carry="${into}"`, offer, 'Begin the project with this code in it.') : ''}
      ${onwardChoices(exercise)}${blanks}
      ${isFirstDone ? action(html`data-backup`, 'Make a backup', 'A browser may clear your code, so download it when you stop.') : ''}
    </ul>`;
}

/** An item of a `.choices` list that's a button. workbench.ts tells from its `attribute` what to do. */
function action(attribute: Html, title: string, detail: string): Html {
  return html`<li>
    <button type="button" class="bare" ${attribute}>
      <span><b>${title}</b> <span class="label">${detail}</span></span
      >${ICONS.next}
    </button>
  </li>`;
}
