// Chooses the headline of the tab Result from Build's state: what broke, or what the user has built.
import {
  isBroken,
  isStub,
  paneOf,
  playOf,
  shownAchievement,
  shownOutcome,
  type State,
} from '../state.ts';
import { failureFactsOf } from '../../../../../engine/counterexample/failure-facts.ts';
import { splitOffCode } from '../../../../../engine/simulator/no-waiting.ts';

/** The large sentence at the top of the page, the smaller ones below it, and their colour. */
export type Headline = readonly [say: string, more: string, look: 'good' | 'bad' | 'open' | ''];

export function headlineOf(state: State): Headline {
  const { exercise, trouble } = state;
  const pane = paneOf(state);
  if (pane === 'trouble') {
    // Several refusals are a list below their first line.
    const [say = '', ...more] = (trouble?.sentence ?? '').split('\n');
    return [say, more.join('\n'), trouble?.isHostsFault ? 'open' : 'bad'];
  }
  if (pane === 'play') return headlineOfPlay(state);
  const achieved = shownAchievement(state)?.sentence;
  if (pane === 'green') {
    const [built = 'it', survived = NOTHING_BROKE] = BUILT[exercise.id] ?? [];
    if (exercise.outage === undefined && state.viewing)
      return ['This code is green.', 'Every guarantee holds for it.', 'good'];
    if (exercise.outage === undefined) return [`You built ${built}!`, achieved ?? survived, 'good'];
    const [outcome] = state.outcomes.values();
    const more = `Model checking tried every order of events, in ${outcome?.explored?.states ?? 0} states.`;
    return ['Your change prevents the outage.', more, 'good'];
  }
  const outcome = shownOutcome(state);
  if (state.trouble && !isBroken(outcome)) return [state.trouble.sentence, NO_VERDICT, 'open'];
  if (outcome === undefined)
    return [
      state.judging === undefined ? 'Nothing is red.' : 'The tests are still running.',
      WHEN_RED,
      'open',
    ];

  const { verdict, promise } = outcome;
  const look = verdict === 'holds' ? 'good' : verdict === 'violated' ? 'bad' : 'open';
  if (!isBroken(outcome))
    return [
      promise,
      achieved ?? (verdict === 'holds' ? 'This guarantee holds.' : STILL_TO_DO),
      look,
    ];
  // The first sentence is the headline. The others say why.
  const [say = '', ...more] = failureFactsOf(outcome).sentence.split(/(?<=[.!?]) (?=\S)/);
  // The dependencies of a cycle are a list, with a line for each.
  const why = more.join(' ').replaceAll('. · ', '.\n· ');
  return [say, [why, ...splitOffCode(outcome.parts?.sentence ?? '').code].join('\n'), look];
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

/** What somebody has built in an exercise of the core, and what it has withstood. */
const BUILT: Readonly<Record<string, readonly [name: string, survived: string]>> = {
  '00-majority-quorum': [
    'a quorum',
    'We lost answers, delayed them and repeated them. Two rivals never both won.',
  ],
  '01-lamport-clock': [
    'a Lamport clock',
    'In every run, a cause got an earlier time than its effect.',
  ],
  '02-quorum-reads': [
    'quorum reads',
    'We lost messages and crashed your replicas. With R + W > N, no read missed a finished write.',
  ],
  '05-single-value-paxos': [
    'Paxos',
    'We lost messages, repeated them and crashed your servers. They never chose two values.',
  ],
  '06-raft-leader-election': [
    "Raft's election",
    'We lost messages and crashed your servers. No term ever had two leaders.',
  ],
};
const NOTHING_BROKE = 'Nothing that we tried broke your code.';
const WHEN_RED =
  'When your code breaks a guarantee, this tab shows a short run in which that happens.';
const NO_VERDICT = 'The tests will run again as soon as your code is complete.';
const STILL_TO_DO = "This guarantee needs code that you haven't written yet.";
const NOTHING_YET = 'Nothing has broken so far.';
export const BEYOND = "The tests don't try that fault here, so your code needn't survive it.";
const NOT_YET = "Your change doesn't work yet. This is the shortest way to break it.";
const OTHER_CASE = 'Your change works for the story, but not for this other case.';
const NOW_FIX_IT =
  "That's the outage. Step back to see the lines that led to it, and then change or delete one line to prevent it.";
