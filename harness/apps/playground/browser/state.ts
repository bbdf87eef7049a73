// The playground's state, and what follows from it. `update.ts` changes it, and `view.ts` shows it.
import type { TypeErrorIn } from '../../../attempt/type-errors.ts';
import { achievementsToShow, type Achievement } from '../../../engine/guarantee/achievement.ts';
import type { Outcome } from '../../../engine/guarantee/marking/judge.ts';
import { storable } from '../../../engine/guarantee/searching/stored-run.ts';
import type { Route } from '../../../engine/guarantee/searching/walk-through.ts';
import type { Link } from '../link.ts';
import { type Exercise, stepsIn } from './exercise.ts';
import type { Play } from './play.ts';
import type { Question, Reply } from './question.ts';
import { questions } from './questions.ts';
import { hasOwnStructure } from './without-steps.ts';

export interface State {
  readonly exercise: Exercise;
  /** The attempt, as it's stored. */
  readonly text: string;
  /** Meanwhile the tests run, but their results would only distract. */
  readonly isTyping: boolean;

  /** The latest outcome of each guarantee, by its id. */
  readonly outcomes: ReadonlyMap<string, Outcome>;
  /** The guarantees whose outcomes are about older code. */
  readonly stale: ReadonlySet<string>;
  /** The guarantee that's being judged. It's empty until the worker names one. */
  readonly judging: string | undefined;
  /** Why nothing can be judged at the moment. */
  readonly trouble: CodeProblem | undefined;
  /** The type error that a red verdict names. No verdict depends on it. */
  readonly typeError: TypeErrorIn | undefined;
  /** The guarantee that the user has clicked. Without one, the first broken one is shown. */
  readonly chosen: string | undefined;
  /** A broken guarantee that holds since the last change. */
  readonly repaired: string | undefined;

  /** The answer to the question that opens the exercise. */
  readonly answer: string | undefined;
  readonly isBriefWanted: boolean;
  /** The user has begun with the next step, so they need the brief and not the question any more. */
  readonly isWriting: boolean;

  /** The run whose steps the user chooses. */
  readonly play: Play | undefined;
  /** The user has just chosen a step of it. */
  readonly isChoosing: boolean;
  /** The number of the step from which on the run is acted out. Otherwise it opens at its end. */
  readonly actsFrom: number | undefined;
  /** Whether the code is beside the picture, if the user has said so or has typed. */
  readonly isCodeWanted: boolean | undefined;
  /** The user has asked "What if…?", or has taken over a counterexample. */
  readonly isWhatIf: boolean;
  /** The model checker's shortest counterexample. */
  readonly shortest: Route | undefined;
  /** The same, with the other steps that were possible. */
  readonly counterexample: Play | undefined;
  /** What came with a link, until it's judged, and the text that was there before. */
  readonly arrived: (Link & { readonly before: string }) | undefined;
}

export interface CodeProblem {
  readonly sentence: string;
  readonly where?: string;
  /** Half a line isn't a mistake yet, nor is half a word. */
  readonly isHalfTyped?: boolean;
  readonly word?: string;
}

export function initialState(exercise: Exercise, text: string): State {
  return {
    exercise,
    text,
    isTyping: false,
    outcomes: new Map(),
    stale: new Set(),
    judging: undefined,
    trouble: undefined,
    typeError: undefined,
    chosen: undefined,
    repaired: undefined,
    answer: undefined,
    isBriefWanted: false,
    isWriting: false,
    play: undefined,
    isChoosing: false,
    isWhatIf: false,
    actsFrom: undefined,
    isCodeWanted: undefined,
    shortest: undefined,
    counterexample: undefined,
    arrived: undefined,
  };
}

/** What fills the left side of the page. There's only one at a time. */
export type Pane = 'brief' | 'trouble' | 'green' | 'question' | 'run' | 'play';

export function paneOf(state: State): Pane {
  const { exercise, trouble, isWriting } = state;
  if (state.isBriefWanted) return 'brief';
  if (trouble !== undefined && !trouble.isHalfTyped) return 'trouble';
  if (state.isWhatIf && state.play !== undefined) return 'play';
  if (isAllGreen(state)) return 'green';
  const outcome = shownOutcome(state);
  const hasRun =
    outcome === undefined || (outcome.verdict === 'violated' && state.shortest !== undefined);
  if (exercise.outage !== undefined && hasRun) return 'play';
  if (outcome !== undefined) {
    // The question of exercise 00 is about its first step, so its picture fits that step's mistakes.
    const isFirst =
      outcome.id === exercise.promises[0]?.id && state.chosen === undefined && !isWriting;
    const isTold =
      !hasAnswerField(state) && state.answer !== undefined && (isBroken(outcome) || isFirst);
    return isTold && (outcome.picture ?? outcome.chart) === undefined ? 'question' : 'run';
  }
  if (hasOwnStructure(exercise, state.text)) return 'brief';
  const written = stepsIn(exercise.stub).length - stepsIn(state.text).length;
  const isOpen = !isWriting && written <= (hasAnswerField(state) ? 0 : 1);
  return questionOf(state) !== undefined && isOpen ? 'question' : 'brief';
}

/** The outcomes so far, in the order of the brief. */
export function outcomesInOrder({ exercise, outcomes }: State): readonly Outcome[] {
  return exercise.promises.flatMap(({ id }) => outcomes.get(id) ?? []);
}

/** The outcome whose story is on the page. */
export function shownOutcome(state: State): Outcome | undefined {
  const { outcomes, chosen = '', repaired = '' } = state;
  const broken = outcomesInOrder(state).find(
    (each) => isBroken(each) && each.shownBy === undefined,
  );
  return outcomes.get(chosen) ?? broken ?? outcomes.get(repaired);
}

/** The outcome of the model-checked guarantee, whose steps people can choose. */
export function exploredOutcome({ outcomes }: State): Outcome | undefined {
  return [...outcomes.values()].find((each) => each.explored !== undefined);
}

/** What the code has achieved: in the shown guarantee, or in any if all are green. */
export function shownAchievement(state: State): Achievement | undefined {
  const [pane, shown] = [paneOf(state), shownOutcome(state)];
  if (pane !== 'green' && pane !== 'run') return undefined;
  const others = pane === 'green' ? outcomesInOrder(state) : [];
  return achievementsToShow(shown === undefined ? others : [shown, ...others])[0];
}

export function isBroken(outcome: Outcome | undefined): boolean {
  return outcome !== undefined && outcome.verdict !== 'holds' && outcome.verdict !== 'to do';
}

/** Whether the tests have ended, or have found a failure. */
export function hasVerdict({ judging, outcomes }: State): boolean {
  return judging === undefined || [...outcomes.values()].some(isBroken);
}

export function isAllGreen({ exercise, outcomes }: State): boolean {
  return exercise.promises.every(({ id }) => outcomes.get(id)?.verdict === 'holds');
}

export function isStub({ exercise, text }: State): boolean {
  return text === exercise.stub;
}

/** Whether the user has yet to cause the outage. */
export function isDare(state: State): boolean {
  const { exercise, isWhatIf, play } = state;
  return (
    exercise.outage !== undefined && !isWhatIf && isStub(state) && play?.sentence === undefined
  );
}

/** The run in the picture, if people can choose its steps. */
export function playOf(state: State): Play | undefined {
  if (paneOf(state) === 'play') return state.play;
  return shownOutcome(state)?.explored === undefined ? undefined : state.counterexample;
}

/** The run whose lines and values the editor shows. It's never one of older code. */
export function runToRecord(state: State): Outcome | Play | undefined {
  const { outcomes, stale, play, isTyping } = state;
  const pane = paneOf(state);
  const shown = pane === 'play' ? exploredOutcome(state) : shownOutcome(state);
  if (isTyping || shown === undefined || stale.has(shown.id)) return undefined;
  // At first, people read the code from its top.
  if (pane === 'play') return play?.hasChoice || play?.sentence ? play : undefined;
  const outcome = outcomes.get(shown.shownBy ?? shown.id);
  const isRed = outcome?.verdict === 'violated' || outcome?.verdict === 'error';
  return isRed && (pane === 'run' || pane === 'question') ? outcome : undefined;
}

/** While people choose steps, the picture has the whole window. The code comes when there's something to fix. */
export function hasCode(state: State): boolean {
  return state.isCodeWanted ?? !(paneOf(state) === 'play' && (state.isWhatIf || isDare(state)));
}

export function questionOf({ exercise }: State): Question | undefined {
  return exercise.isOurs === false ? undefined : questions[exercise.id.slice(0, 2)];
}

/** Whether the opening question is answered in a field of its own, and not in the editor. */
export function hasAnswerField(state: State): boolean {
  return questionOf(state)?.line !== undefined;
}

/** Whether the first keys belong to that field. A blank class opens with its brief instead of the question. */
export function asksInField(state: State): boolean {
  return hasAnswerField(state) && !hasOwnStructure(state.exercise, state.text);
}

export function replyOf(state: State): Reply | undefined {
  return questionOf(state)?.reply(state.answer);
}

/** What "Share" puts into a link: the code, and the run that's shown. Undefined if the user has changed neither. */
export function linkOf(state: State): Link | undefined {
  const play = paneOf(state) === 'play' ? state.play : undefined;
  if (isStub(state) && !play?.hasChoice) return undefined;
  const shown = play === undefined ? shownOutcome(state) : undefined;
  return {
    tests: state.exercise.version,
    code: isStub(state) ? undefined : state.text,
    guarantee: (play === undefined ? shown : exploredOutcome(state))?.id,
    route: play?.route,
    replay: shown?.failing && { seed: shown.seed, failing: storable(shown.failing) },
  };
}

/** Matches a place in the attendee's file, on a line of its own, and captures its line and column. */
export const PLACE = /^(?: +at )?\S+\.ts:(\d+):(\d+)$/m;
