// Chooses the headline of the stage Build from its state: what broke, that all is green, or the reply to the warm-up
// question. view.ts shows it.
import { sentenceIn } from '../../../engine/story/report.ts';
import {
  isBroken,
  isStub,
  paneOf,
  playOf,
  replyOf,
  shownAchievement,
  shownOutcome,
  type State,
} from './state.ts';

/** The large sentence at the top of the page, the smaller ones below it, and their colour. */
export type Headline = readonly [say: string, more: string, look: 'good' | 'bad' | 'open' | ''];

export function headlineOf(state: State): Headline {
  const { exercise, trouble } = state;
  const pane = paneOf(state);
  if (pane === 'trouble') return [trouble?.sentence ?? '', '', 'bad'];
  if (pane === 'play') return headlineOfPlay(state);
  const achieved = shownAchievement(state)?.sentence;
  if (pane === 'green') {
    if (exercise.outage === undefined) return ['All green!', achieved ?? NOT_ALL_TRIED, 'good'];
    const [outcome] = state.outcomes.values();
    const more = `Model checking tried every order of events, in ${outcome?.explored?.states ?? 0} states.`;
    return ["It can't happen any more.", more, 'good'];
  }
  const outcome = shownOutcome(state);
  const reply = pane === 'question' ? replyOf(state) : undefined;
  if (reply !== undefined && (!isBroken(outcome) || reply.look === 'bad'))
    return [reply.say, reply.more, reply.look];
  if (pane === 'brief' || outcome === undefined) return ['', '', ''];

  const { id, verdict, promise, story } = outcome;
  const look = verdict === 'holds' ? 'good' : verdict === 'violated' ? 'bad' : 'open';
  if (!isBroken(outcome)) return [promise, achieved ?? `${id}: ${verdict}`, look];
  // The first sentence is the headline. The others say why.
  const [say = '', ...more] = sentenceIn(story).split(/(?<=[.!?]) (?=\S)/);
  if (reply?.look === 'good') more.push(`For 4 votes, ${state.answer} is right.`);
  // The dependencies of a cycle are a list, with a line for each.
  return [say, more.join(' ').replaceAll('. · ', '.\n· '), look];
}

/** What a run has broken, and in an outage what to do about it. */
function headlineOfPlay(state: State): Headline {
  const play = playOf(state);
  if (play?.sentence === undefined) return [NOTHING_YET, '', 'open'];
  const { sentence, difference } = play;
  if (play.isBeyond) return [sentence, BEYOND, 'bad'];
  if (state.exercise.outage && isStub(state)) return [sentence, NOW_FIX_IT, 'bad'];
  if (play === state.play) return [sentence, '', 'bad'];
  return [sentence, difference === undefined ? NOT_YET : `${OTHER_CASE} ${difference}`, 'bad'];
}

const NOT_ALL_TRIED = "Nothing we tried broke your code, though we can't try everything.";
const NOTHING_YET = 'Nothing has broken so far.';
export const BEYOND = "The tests don't try that fault here, so your code needn't survive it.";
const NOT_YET = "Your change doesn't work yet. This is the shortest way to break it.";
const OTHER_CASE = 'Your change works for the story, but not for this other case.';
const NOW_FIX_IT =
  "That's the outage, and the shaded lines led to it. Change one line, or delete one, to prevent it.";
