// "What if…?": the board with the visitor's own code, from the start of a run or from the middle of a counterexample.
import { copyLink } from '../../../../../web/copy-link.ts';
import { html } from '../../../../../web/html.ts';
import { encodeLink } from '../../../link.ts';
import { type PageExercise, shortNameOf } from '../../exercise.ts';
import { BEYOND } from './headline.ts';
import type { ManualRun } from '../../judge/play.ts';
import { formatAddress, WHAT_IF } from '../../../address.ts';
import { readShownCode, takeToWorkbench } from '../workbench.ts';
import { WalkGame, type WalkSetup } from '../../break/walk-game.ts';

/** Shows the game, after the moves that `run` encodes. Returns a function that ends the game's worker. */
export function mountWhatIf(
  screen: HTMLElement,
  exercise: PageExercise,
  run: string,
  hasLeftRun: boolean,
): () => void {
  const name = shortNameOf(exercise);
  const { code, viewing } = readShownCode(exercise);
  const whose = viewing
    ? { link: "the link's code", version: 'that version' }[viewing.kind]
    : 'your code';
  const back =
    viewing?.kind === 'link' ? `#${name}=${viewing.encoded}` : formatAddress(name, 'build');

  const share = async ({ route }: ManualRun) => {
    const link = await encodeLink({
      tests: exercise.version,
      code,
      guarantee: game.guarantee,
      route,
    });
    return `${await copyLink(`#${name}=${link}`)} The code is in it, too.`;
  };

  const view: WalkSetup['view'] = (play) => {
    const showLines = () => takeToWorkbench(exercise, code, play);
    const otherCluster = { label: 'Another cluster', run: () => game.follow(play.otherSystem) };
    const panel = html`<h2>${play.sentence ?? ''}</h2>
      <p>
        ${play.isBeyond ? BEYOND : 'The editor can show you which lines ran in each move, and with which values.'}
      </p>
      <button type="button" class="button primary" name="showLines">${SHOW_LINES}</button>`;
    return {
      context: exercise.title,
      heading: play.sentence === undefined ? 'What if…?' : `This run breaks ${whose}`,
      lead: html`${hasLeftRun ? LEFT_RUN : ''} This is ${whose}, and you choose what happens to it.
        <a href="${back}">Back to the editor</a>`,
      position: play.position,
      actions: game.waysBack(play),
      moreActions: [
        { label: SHOW_LINES, run: showLines },
        ...(play.systems > 1 ? [otherCluster] : []),
        { label: 'Copy a link to this run', usesClipboard: true, run: () => share(play) },
      ],
      ending:
        play.sentence === undefined ? undefined : { isWin: false, panel, handlers: { showLines } },
    };
  };

  const address = (moves: string) => formatAddress(name, 'build', `${WHAT_IF}/${moves}`);
  const game: WalkGame = new WalkGame(screen, {
    exercise,
    code,
    run,
    findsShortest: false,
    address,
    view,
  });
  return () => game.close();
}

const LEFT_RUN =
  "The run that you saw can't be continued here, so this is a new one, in a small cluster of its own.";
const SHOW_LINES = 'Show this run in the editor';
