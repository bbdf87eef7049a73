// The state of the stage Build, and what follows from it. `update.ts` changes it, and `view.ts` shows it.
import type { TypeErrorIn } from '../../../attempt/type-errors.ts';
import { achievementsToShow, type Achievement } from '../../../engine/guarantee/achievement.ts';
import type { Outcome } from '../../../engine/guarantee/marking/judge.ts';
import { storable } from '../../../engine/guarantee/searching/stored-run.ts';
import type { Link } from '../link.ts';
import { type PageExercise, stepsIn } from './exercise.ts';
import type { ManualRun } from './play.ts';
import type { WarmUpQuestion, WarmUpReply } from './question.ts';
import { questions } from './questions.ts';
import { hasOwnStructure } from './without-steps.ts';

export interface State {
  readonly exercise: PageExercise;
  /** The attempt, as it's stored. */
  readonly text: string;
  /** Whether the user is typing. The tests run meanwhile, but their results would only distract. */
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

  /** What the attempt answers to the warm-up question, in an exercise whose first step answers it. */
  readonly answer: string | undefined;
  /** Whether the user has asked for the whole brief in place of the results. */
  readonly isBriefWanted: boolean;
  /** The user has begun with the next step, so they need the brief and not the question any more. */
  readonly isWriting: boolean;

  /** A run of this code whose steps somebody chose. It came from a game or with a link. */
  readonly play: ManualRun | undefined;
  /** Whether the code is beside the picture. Otherwise the picture has the whole window. */
  readonly isCodeWanted: boolean;
  /** The model checker's shortest counterexample. */
  readonly counterexample: ManualRun | undefined;
  /** What came with a link, until it's judged, and the text that was there before. */
  readonly arrived: (Link & { readonly before: string }) | undefined;
}

export interface CodeProblem {
  readonly sentence: string;
  readonly where?: string;
  /** Whether it looks like a line or a word that's still being typed, which isn't shown as a mistake yet. */
  readonly isHalfTyped?: boolean;
  /** The undefined name at the cursor, if that's the problem. */
  readonly word?: string;
}

export function initialState(exercise: PageExercise, text: string): State {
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
    isCodeWanted: true,
    counterexample: undefined,
    arrived: undefined,
  };
}

/**
 * What fills the left side of the page: the brief, why the code can't be judged (`trouble`), the news that all is
 * green, the warm-up question, one guarantee's outcome (`run`), or a run whose steps were chosen one by one (`play`).
 */
export type Pane = 'brief' | 'trouble' | 'green' | 'question' | 'run' | 'play';

export function paneOf(state: State): Pane {
  const { exercise, trouble, isWriting } = state;
  if (state.isBriefWanted) return 'brief';
  if (trouble !== undefined && !trouble.isHalfTyped) return 'trouble';
  if (state.play !== undefined) return 'play';
  if (isAllGreen(state)) return 'green';
  const outcome = shownOutcome(state);
  if (exercise.outage && outcome?.verdict === 'violated' && state.counterexample) return 'play';
  if (outcome !== undefined) {
    // The question of exercise 00 is about its first step, so its picture fits that step's mistakes.
    const isFirst =
      outcome.id === exercise.promises[0]?.id && state.chosen === undefined && !isWriting;
    const isTold = state.answer !== undefined && (isBroken(outcome) || isFirst);
    return isTold && (outcome.picture ?? outcome.chart) === undefined ? 'question' : 'run';
  }
  if (hasOwnStructure(exercise, state.text)) return 'brief';
  const written = stepsIn(exercise.stub).length - stepsIn(state.text).length;
  const isOpen = !isWriting && written <= 1;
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

/** The run in the picture, if people can choose its steps. */
export function playOf(state: State): ManualRun | undefined {
  if (paneOf(state) === 'play') return state.play ?? state.counterexample;
  return shownOutcome(state)?.explored === undefined ? undefined : state.counterexample;
}

/** The run whose lines and values the editor shows. It's never one of older code. */
export function runToRecord(state: State): Outcome | ManualRun | undefined {
  const { outcomes, stale, isTyping } = state;
  const pane = paneOf(state);
  const shown = pane === 'play' ? exploredOutcome(state) : shownOutcome(state);
  if (isTyping || shown === undefined || stale.has(shown.id)) return undefined;
  if (pane === 'play') return playOf(state);
  const outcome = outcomes.get(shown.shownBy ?? shown.id);
  const isRed = outcome?.verdict === 'violated' || outcome?.verdict === 'error';
  return isRed && (pane === 'run' || pane === 'question') ? outcome : undefined;
}

export function warmUpOf({ id, isOurs }: PageExercise): WarmUpQuestion | undefined {
  return isOurs === false ? undefined : questions[id.slice(0, 2)];
}

/** The warm-up question, if the exercise's first step answers it. Any other stands above the lesson. */
export function questionOf({ exercise }: State): WarmUpQuestion | undefined {
  const question = warmUpOf(exercise);
  return question?.line === undefined ? question : undefined;
}

export function replyOf(state: State): WarmUpReply | undefined {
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
