// Draws the state. The board, the navigation, the task and the run have files of their own.
import { collisionsIn } from './scans.ts';
import type { Cluster } from '../../../web/cluster/cluster.ts';
import { element, fill, render } from '../../../web/dom.ts';
import { Html, html } from '../../../web/html.ts';
import { isDone } from './progress.ts';
import { showBoard, showSteps } from './board.ts';
import { type Exercise, numberOf, stepsIn } from './exercise.ts';
import { hasGoodRun } from './good-run.ts';
import { headlineOf } from './headline.ts';
import { type LessonPlace, showLesson } from './lesson.ts';
import { isNarrow, showRun } from './run-view.ts';
import { asRun, type Snapshot } from './snapshot.ts';
import {
  hasAnswerField,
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
import { stepAt, stepPlaces } from './step-places.ts';
import { showTask, showTodo } from './task.ts';
import { briefWithoutSteps, hasOwnStructure, namesStep } from './without-steps.ts';

/** Draws what stays the same as long as an exercise is open. */
export function showExercise(state: State): void {
  const { title, question, outage, brief, file, testFile, hasGame } = state.exercise;
  document.title = outage ? question : `${title}: the kata`;
  element('main').toggleAttribute('data-outage', outage !== undefined);
  element('linked').textContent = '';
  element('recapped').innerHTML = outage ? brief : '';
  element('brief').scrollTop = 0;
  element('name').textContent = file;
  element('tests').hidden = testFile === undefined;
  const game = html`<a href="catch.html?${numberOf(state.exercise)}">catch the bugs</a>`;
  render('game', hasGame ? html`Or change sides: ${game} in other programs.` : '');
  const { line = '', answers = [] } = questionOf(state) ?? {};
  element('line').textContent = line;
  element<HTMLInputElement>('answer').value = '';
  const buttons = answers.map(
    (each) => html`<button type="button" value="${each}">${each}</button>`,
  );
  render('choices', buttons);
}

/** Draws everything else. `line` is that of the editor's cursor, or 0 while the editor loads. */
export function show(state: State, exercises: readonly Exercise[], line: number): void {
  const { exercise, trouble } = state;
  const [pane, outcome] = [paneOf(state), shownOutcome(state)];
  const isOwn = hasOwnStructure(exercise, state.text);
  fill('brief', new Html(isOwn ? briefWithoutSteps(exercise) : exercise.brief));
  showBets(state, isOwn);
  fill('again', pane === 'green' ? offerOfBlank(exercise, exercises, isOwn) : '');
  showHeadline(state);
  showTypeError(state);
  showNext(state, exercises, line);
  fill(
    'collisions',
    collisionsIn(state.text).map((advice) => html`<p>${advice}</p>`),
  );
  showSteps(isOwn ? { stub: '', steps: [] } : exercise, state.text, !isBroken(outcome));
  showBoard(exercise, state.text, state.outcomes, state.judging, outcome?.id);
  showStale(state);
  showTaskAt(state, line);
  element('how').textContent = trouble?.isHalfTyped ? trouble.sentence : AS_YOU_TYPE;
  element('how').className = trouble?.isHalfTyped ? 'trouble' : '';
  showHints(state, pane, isOwn);

  element('watch').hidden = !hasGoodRun(state);
  element('next').hidden = pane === 'brief' || state.isWhatIf;
  element('bets').hidden = pane !== 'green' || exercise.outage !== undefined;
  element('ask').hidden = pane !== 'question' || (!hasAnswerField(state) && hasKeyboard());
  element('answer').hidden = !hasAnswerField(state);
  showOpener(pane === 'question' ? replyOf(state)?.picture : undefined);
  showRun(state, pane);
}

function showOpener(picture: Snapshot | string | undefined): void {
  element('scene').toggleAttribute('hidden', typeof picture !== 'string');
  element('opener').hidden = typeof picture !== 'object';
  if (typeof picture === 'string') fill('scene', new Html(picture));
  else if (picture) element<Cluster>('opener').show(...asRun(picture));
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
  else showTask(!state.isWriting && isStub(state) ? undefined : here);

  const step = isOwn ? undefined : (here ?? todo?.number);
  const place = placeOfLesson(state, step);
  showLesson(step, place);
  const isWholeBrief = paneOf(state) === 'brief' && place === 'hidden';
  element('read').ariaPressed = String(isWholeBrief);
  element('brief').hidden = !isWholeBrief;
}

function placeOfLesson(state: State, step = ''): LessonPlace {
  if (state.exercise.outage !== undefined || state.isBriefWanted) return 'hidden';
  switch (paneOf(state)) {
    case 'question':
    case 'green':
      return 'hidden';
    case 'brief':
      // The first step needs the story and the pattern. Above the editor, a swap would move the code that was tapped.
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
  // A screen reader says them again whenever they're set.
  if (element('say').textContent !== say) element('say').textContent = say;
  if (element('more').textContent !== more) element('more').textContent = more;
  element('echo').textContent = say;
  element('echo').className = look;
  element('told').className = `${look} ${say.length > MAX_LARGE_HEADLINE ? 'long' : ''}`;
}

/** Offers one thing to do next, if it's clear which. */
function showNext(state: State, exercises: readonly Exercise[], cursorLine: number): void {
  const { exercise, trouble, outcomes } = state;
  const outcome = shownOutcome(state);
  const after = exercises
    .slice(exercises.indexOf(exercise) + 1)
    .find(({ id, outage }) => !outage || !isDone(id));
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
    next.push(
      html`<a href="#${numberOf(after)}">Next: ${after.outage ? after.question : after.title}</a>`,
    );
  } else if (!isBroken(outcome) && hasBegun && step !== undefined) {
    const name = /^\d/.test(step.number) ? `step ${step.number}` : step.number;
    next.push(html`<button type="button" data-step="${step.number}">Write ${name}</button>`);
  }
  if (isAllGreen(state) && exercise.outage !== undefined) next.push(SEND_IT);
  fill('next', next);
}

function showHints(state: State, pane: Pane, isOwn: boolean): void {
  const isStuck = pane === 'run' || pane === 'question' || state.play?.sentence !== undefined;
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

function showBets({ exercise, text }: State, isOwn: boolean): void {
  const bets = exercise.bets.filter((bet) => !isOwn || !namesStep(bet, exercise, text));
  const items = bets.map(
    (bet) =>
      html`<li>
        ${bet.split('`').map((part, i) => (i % 2 ? html`<code>${part}</code>` : part))}
      </li>`,
  );
  fill('bet', items);
  element('guess').textContent = bets.length > 0 ? GUESS : OWN_GUESS;
}

/** Offers a green exercise again from its blank class. Once the core is done, it offers all of the core's. */
function offerOfBlank(open: Exercise, all: readonly Exercise[], isOwn: boolean): Html | '' {
  const core = all.filter(({ isCore }) => isCore);
  const isFinished = core.includes(open) && core.every(({ id }) => isDone(id));
  const buttons = (isFinished ? core : [open])
    .filter((each) => each.blank !== undefined && !(each === open && isOwn))
    .map(
      ({ id, title }) => html`<button type="button" value="${id}">Blank class: ${title}</button>`,
    );
  if (buttons.length === 0) return '';
  return html`${isFinished ? html`<h3>You've finished the core.</h3>` : ''}
    <p>
      Try again with fields and methods that you choose. The tests are the same, and your code is
      kept.
    </p>
    ${buttons}`;
}

const GUESS = 'Make a guess, then change your code and see. Undo brings it back.';
const OWN_GUESS =
  'Delete one of your lines, and guess which guarantee breaks. Undo brings it back.';
const OTHER_NAMES = html`<p>Hints use the names of the guided version. Yours may differ.</p>`;
/** In characters: what fits into one line of large letters. */
const MAX_LARGE_HEADLINE = 44;
const AS_YOU_TYPE = 'Tests run as you type.';
const SEND_IT = html` <button type="button" data-link>Send this to a colleague</button>`;
