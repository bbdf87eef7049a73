// Draws the state of the stage Build (state.ts) into the page, whenever workbench.ts performs a `show` effect. The
// verdicts, the task and the run have files of their own.
import { collisionsIn } from './scans.ts';
import type { ClusterView } from '../../../web/cluster/cluster.ts';
import { element, fill, render } from '../../../web/dom.ts';
import { Html, html } from '../../../web/html.ts';
import { choice } from '../../../web/choice.ts';
import { finishesCore, nextAfter, onwardChoices } from './onward.ts';
import { exercises } from './page-data.ts';
import { addressOf } from '../address.ts';
import { showVerdicts, showSteps } from './verdicts.ts';
import { type PageExercise, numberOf, stepsIn } from './exercise.ts';
import { headlineOf } from './headline.ts';
import { type ExcerptPlace, showExcerpt } from './excerpt.ts';
import { isNarrow, showRun } from './run-view.ts';
import { asRun, type WarmUpScene } from './snapshot.ts';
import {
  isAllGreen,
  isBroken,
  isStub,
  type Pane,
  paneOf,
  PLACE,
  questionOf,
  replyOf,
  shownAchievement,
  shownOutcome,
  type State,
} from './state.ts';
import { showStepNotes } from './step-notes.ts';
import { stepAt, stepPlaces } from './step-places.ts';
import { showTask, showTodo } from './task.ts';
import { hasOwnStructure, taskWithoutSteps } from './without-steps.ts';

/** Draws what stays the same as long as an exercise is open. */
export function showExercise(state: State): void {
  const { title, outage, task, file, testFile } = state.exercise;
  element('build-title').textContent = `${title}: Build`;
  element('step-row').hidden = outage !== undefined;
  element('build').toggleAttribute('data-outage', outage !== undefined);
  element('linked').textContent = '';
  element('recapped').innerHTML = outage ? task : '';
  element('brief').scrollTop = 0;
  element('name').textContent = file;
  element('tests').hidden = testFile === undefined;
  const { answers = [] } = questionOf(state) ?? {};
  const buttons = answers.map(
    (each) => html`<button type="button" value="${each}">${each}</button>`,
  );
  render('choices', buttons);
}

/**
 * Draws all that can change while an exercise is open. `line` is that of the editor's cursor, or 0 while the editor
 * loads.
 */
export function show(state: State, line: number): void {
  const { exercise, trouble } = state;
  const [pane, outcome] = [paneOf(state), shownOutcome(state)];
  const isOwn = hasOwnStructure(exercise, state.text);
  fill('brief', new Html(isOwn ? taskWithoutSteps(exercise) : exercise.task));
  fill('onward', pane === 'green' && !exercise.outage ? waysOnward(exercise) : '');
  fill('again', pane === 'green' ? offerOfBlank(exercise, isOwn) : '');
  showHeadline(state);
  showTypeError(state);
  showNext(state, line);
  fill(
    'collisions',
    collisionsIn(state.text).map((advice) => html`<p>${advice}</p>`),
  );
  showVerdicts(exercise, state.text, state.outcomes, state.judging, outcome?.id);
  showStale(state);
  showTaskAt(state, line);
  const isFirstRun = state.judging !== undefined && state.outcomes.size < exercise.promises.length;
  const activity = isFirstRun ? 'The tests are running…' : AS_YOU_TYPE;
  element('how').textContent = trouble?.isHalfTyped ? trouble.sentence : activity;
  element('how').className = trouble?.isHalfTyped ? 'trouble' : '';
  showHints(state, pane, isOwn);

  element('next').hidden = pane === 'brief' || pane === 'play';
  element('choices').hidden = pane !== 'question' || hasKeyboard();
  showOpener(pane === 'question' ? replyOf(state)?.picture : undefined);
  showRun(state, pane);
}

/** Shows the cluster of the warm-up question, or hides it. */
function showOpener(picture: WarmUpScene | string | undefined): void {
  element('opener').hidden = typeof picture !== 'object';
  if (typeof picture === 'object') element<ClusterView>('opener').show(...asRun(picture));
}

/** Marks the outcomes that are about older code. */
export function showStale(state: State): void {
  const { stale } = state;
  const isOld = isAllGreen(state) ? stale.size > 0 : stale.has(shownOutcome(state)?.id ?? '');
  element('outcome').toggleAttribute('data-old', isOld);
  element('echo').toggleAttribute('data-old', isOld);
  for (const button of element('promises').querySelectorAll('button'))
    button.toggleAttribute('data-old', stale.has(button.dataset['id'] ?? ''));
}

/** Shows the task and the lesson of the step at a line. While the question is open, they would give the answer away. */
export function showTaskAt(state: State, line: number): void {
  const { exercise, text } = state;
  const isOwn = hasOwnStructure(exercise, text);
  const [todo] = stepsIn(text);
  const here = isOwn ? undefined : stepAt(stepPlaces(text, exercise.steps), line);
  if (isOwn) showTodo(todo, text === exercise.blank);
  else showTask(paneOf(state) === 'question' && isStub(state) ? undefined : here);
  showStepNotes(state, here);

  const step = isOwn ? undefined : (here ?? todo?.number);
  showSteps(isOwn ? { stub: '', steps: [] } : exercise, text, step);
  const place = placeOfExcerpt(state, step);
  showExcerpt(step, place);
  const isWholeBrief = paneOf(state) === 'brief' && place === 'hidden';
  element('read').ariaPressed = String(isWholeBrief);
  element('brief').hidden = !isWholeBrief;
}

function placeOfExcerpt(state: State, step = ''): ExcerptPlace {
  if (state.exercise.outage !== undefined || state.isBriefWanted) return 'hidden';
  switch (paneOf(state)) {
    case 'question':
    case 'green':
      return 'hidden';
    case 'brief':
      // The first step needs the task's opening lines. Above the editor, a swap would move the code that was tapped.
      return Number.parseInt(step) > 1 && !isNarrow() ? 'filling' : 'hidden';
    case 'trouble':
      return 'filling';
    case 'play':
      return 'folded';
    case 'run': {
      const [outcome, achieved] = [shownOutcome(state), shownAchievement(state)];
      const drawing = outcome?.picture ?? outcome?.chart ?? achieved?.chart ?? achieved?.scorecard;
      return drawing === undefined ? 'filling' : 'folded';
    }
  }
}

/** Names the type error that may have caused a red verdict. */
export function showTypeError(state: State): void {
  const pane = paneOf(state);
  const isRed = pane === 'trouble' || (pane !== 'brief' && isBroken(shownOutcome(state)));
  if (!isRed || state.typeError === undefined) return fill('type-error', '');
  const { line, sentence, more } = state.typeError;
  const title = `Type error in line ${line}${more > 0 ? `, 1 of ${more + 1}` : ''}`;
  fill('type-error', html`<button type="button" value="${line}">${title}</button>: ${sentence}`);
}

export function hasKeyboard(): boolean {
  return matchMedia('(pointer: fine) and (min-width: 900px)').matches;
}

function showHeadline(state: State): void {
  const [say, more, look] = headlineOf(state);
  // A screen reader announces these two whenever they're set, so they're only set if they've changed.
  if (element('say').textContent !== say) element('say').textContent = say;
  if (element('more').textContent !== more) element('more').textContent = more;
  element('echo').textContent = say;
  element('echo').className = look;
  element('told').className = `${look} ${say.length > MAX_LARGE_HEADLINE ? 'long' : ''}`;
}

/** Offers one thing to do next, if it's clear which. */
function showNext(state: State, cursorLine: number): void {
  const { exercise, trouble, outcomes } = state;
  const outcome = shownOutcome(state);
  const after = exercise.outage && nextAfter(exercise);
  const place = trouble === undefined ? (outcome?.story ?? '') : (trouble.where ?? '');
  const [, line, column = ''] = PLACE.exec(place) ?? [];
  const [step] = stepsIn(state.text);
  const hasBegun =
    replyOf(state)?.look === 'good' ||
    [...outcomes.values()].some(({ verdict }) => verdict === 'holds');
  // Somebody who's just typing there doesn't have to go there.
  const isThere = trouble?.isHalfTyped === true && Number(line) === cursorLine;
  const next: Html[] = [];
  if (line !== undefined && !isThere) {
    next.push(
      html`<button type="button" data-line="${line}" data-column="${column}">
        Go to line ${line}
      </button>`,
    );
  } else if (isAllGreen(state) && after !== undefined) {
    next.push(html`<a href="#${numberOf(after)}">Next outage</a>`);
  } else if (!isBroken(outcome) && hasBegun && step !== undefined) {
    const name = /^\d/.test(step.number) ? `step ${step.number}` : step.number;
    next.push(html`<button type="button" data-step="${step.number}">Write ${name}</button>`);
  }
  if (isAllGreen(state) && exercise.outage !== undefined) next.push(SEND_IT);
  fill('next', next);
}

function showHints(state: State, pane: Pane, isOwn: boolean): void {
  const isStuck = pane === 'run' || pane === 'question' || pane === 'play';
  const outcome = isStuck ? shownOutcome(state) : undefined;
  const id = outcome?.ruleOf ?? outcome?.id ?? '';
  const hints = outcome?.verdict === 'holds' ? undefined : state.exercise.hints[id];
  const help = element<HTMLDetailsElement>('help');
  help.hidden = hints === undefined;
  if (hints === undefined) return;
  fill('hints', [isOwn ? OTHER_NAMES : '', new Html(hints)]);
  if (help.dataset['for'] !== id) help.open = false;
  help.dataset['for'] = id;
}

function waysOnward(exercise: PageExercise): Html {
  const why = choice(
    addressOf(numberOf(exercise), 'why'),
    'See why it works',
    'Answer a few questions, and check your reasoning.',
  );
  return html`${finishesCore(exercise) ? html`<h3>You've finished the core.</h3>` : ''}
    <ul class="choices">
      ${why}${onwardChoices(exercise)}
    </ul>`;
}

/** Offers a green exercise again from its blank class. Once the core is done, it offers all of the core's. */
function offerOfBlank(open: PageExercise, isOwn: boolean): Html | '' {
  const buttons = (finishesCore(open) ? exercises.filter(({ isCore }) => isCore) : [open])
    .filter((each) => each.blank !== undefined && !(each === open && isOwn))
    .map(
      ({ id, title }) => html`<button type="button" value="${id}">Blank class: ${title}</button>`,
    );
  if (buttons.length === 0) return '';
  return html`<p>
      Try again with fields and methods that you choose. The tests are the same, and your code is
      kept.
    </p>
    ${buttons}`;
}

const OTHER_NAMES = html`<p>Hints use the names of the guided version. Yours may differ.</p>`;
/** In characters: what fits into one line of large letters. */
const MAX_LARGE_HEADLINE = 44;
const AS_YOU_TYPE = 'Tests run as you type.';
const SEND_IT = html` <button type="button" data-link>Send this to a colleague</button>`;
