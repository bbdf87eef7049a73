// Draws a run: the counterexample of a guarantee, or the run whose steps the user chooses.
import type { Outcome } from '../../../engine/guarantee/marking/judge.ts';
import { chartSvg } from '../../../engine/story/charts/svg.ts';
import type { RecordedCall } from '../../../engine/story/recording/recording.ts';
import { scorecardHtml } from '../../../engine/story/scorecard.ts';
import type { Cluster } from '../../../web/cluster/cluster.ts';
import '../../../web/cluster/cluster.ts';
import { element, fill } from '../../../web/dom.ts';
import { Html } from '../../../web/html.ts';
import { Play } from './play.ts';
import type { Run } from './run.ts';
import './run.ts';
import {
  exploredOutcome,
  hasCode,
  isDare,
  type Pane,
  playOf,
  shownAchievement,
  shownOutcome,
  type State,
} from './state.ts';
import { showTurns } from './turns-view.ts';

export const run = element<Run>('run');
export const cluster = element<Cluster>('cluster');

/** What's in the picture. Drawing takes time and moves the cursor, so it isn't done again. */
let drawn: Outcome['picture'] | Play;

export function showRun(state: State, pane: Pane): void {
  const { play, actsFrom } = state;
  const { picture, chart, story = '' } = (pane === 'run' ? shownOutcome(state) : undefined) ?? {};
  const shown = pane === 'play' ? play : picture;
  showAround(state, pane, shown !== undefined);
  element('words').hidden = picture === undefined && chart === undefined;
  const { scorecard } = shownAchievement(state) ?? {};
  fill('scorecard', scorecard ? new Html(scorecardHtml(scorecard)) : '');
  showTurns(picture?.trace.turns);
  showChart(chart ?? shownAchievement(state)?.chart);
  if (element('story').textContent !== story) element('story').textContent = story;
  if (shown === undefined || shown === drawn) return;
  drawn = shown;
  element('latest').textContent = '';
  const { stops } = playOf(state) ?? {};
  if (!(shown instanceof Play)) return run.tell(shown.trace, shown.sentence, { stops });
  run.tell(shown.trace, shown.sentence ?? state.exercise.title, { stops, isWhole: true, actsFrom });
  if (!state.isChoosing) return;
  element('latest').textContent = shown.latest.join('. Then, by itself: ');
  cluster.focus();
}

/** As an image, because the SVG has styles of its own. It's drawn for each width, or its labels would shrink. */
function showChart(chart: Outcome['chart']): void {
  const image = element<HTMLImageElement>('chart');
  image.hidden = chart === undefined;
  window.onresize = chart ? () => showChart(chart) : null;
  if (chart === undefined) return;
  const source = `data:image/svg+xml,${encodeURIComponent(chartSvg(chart, image.clientWidth))}`;
  if (image.src !== source) image.src = source;
  image.alt = chart.title;
}

/** Shows the buttons around the picture. An outage has its story above the run, and its lesson once it's prevented. */
function showAround(state: State, pane: Pane, hasRun: boolean): void {
  const {
    play,
    exercise: { brief, outage },
    isWhatIf,
  } = state;
  const isPlaying = pane === 'play';
  const { verdict } = exploredOutcome(state) ?? {};
  const isAtHand = pane === 'green' || (pane === 'run' && hasRun);
  const canAsk = isAtHand && (verdict === 'holds' || state.shortest !== undefined);
  element('whatif').hidden = !canAsk && !(isWhatIf && isPlaying);
  element('whatif').textContent = isWhatIf ? 'Back to the verdict' : WHAT_IF;
  element('promises').hidden = outage !== undefined;
  element('board').hidden = isWhatIf && isPlaying;
  const about = (pane === 'green' ? outage?.lesson : isPlaying && isDare(state) ? brief : '') ?? '';
  fill('about', new Html(about));
  element('about').hidden = about === '';
  element('recap').hidden = outage === undefined || about !== '';
  for (const id of ['run', 'cluster', 'dare', 'history', 'to-code']) element(id).hidden = !hasRun;
  element('main').toggleAttribute('data-run', hasRun);
  element('main').toggleAttribute('data-wide', (hasRun || isPlaying) && !hasCode(state));
  element('to-code').textContent =
    hasCode(state) && !isNarrow() ? 'Hide the code' : 'Go to the code';
  element('shortest').hidden = !isPlaying || !isDare(state);
  element<HTMLButtonElement>('shortest').disabled = state.shortest === undefined;
  element('undo').hidden = !isPlaying || !play?.hasChoice;
  element('system').hidden = !isPlaying || !isWhatIf || play?.systems === 1;
}

/** Names the function that decided the failure, on a button that leads there. It may be out of the editor's view. */
export function showSuspect(call: RecordedCall | undefined): void {
  const [name, line] = [call?.name.split('.').at(-1), call?.lines[0]?.line];
  element('suspect').hidden = line === undefined;
  element<HTMLButtonElement>('suspect').value = String(line ?? '');
  element('suspect').textContent = line === undefined ? '' : `Go to line ${line}: ${name}`;
}

/** Whether the code is below the picture, and not beside it. */
export function isNarrow(): boolean {
  return matchMedia('(max-width: 900px)').matches;
}

/** Shows the cluster at the history's cursor, and what may happen next. */
export function showCluster(state: State): void {
  if (run.picture === undefined || drawn === undefined) return;
  const [{ data, cursor }, { sentence }, play] = [run.picture, drawn, playOf(state)];
  // While somebody types, the state is ahead of the picture.
  if (
    play === undefined ||
    drawn !== (drawn instanceof Play ? play : shownOutcome(state)?.picture)
  ) {
    element('dare').textContent = '';
    return cluster.show(data, cursor, { sentence });
  }
  const { last, choices, faults, timeouts } = play.turnAt(cursor);
  const beyond = timeouts.length > 0 ? ONLY_TIMERS : NOT_JUDGED;
  const over = sentence !== undefined ? STEP_BACK : play.isBeyond ? beyond : ALL_WELL;
  element('dare').textContent = choices.length > 0 ? CHOOSE : over;
  element('dare').classList.toggle('over', choices.length === 0 && sentence !== undefined);
  // No outage needs a fault beyond its story's, so at first they would only distract.
  cluster.show(data, last, { sentence, choices, timeouts, faults: isDare(state) ? [] : faults });
}

const CHOOSE = 'Your move: tap what comes next.';
const ALL_WELL = 'This time, all went well. Undo, and choose something else.';
const NOT_JUDGED = "It ends here. The tests don't try that fault, so nobody judges this end.";
const ONLY_TIMERS = 'All messages have arrived. Only a timer can change anything now.';
const STEP_BACK = 'Step back with ◀, and take over.';
const WHAT_IF = 'What if…?';
