// The stage "Break it" of an outage, in which the player orders the events of a small model until the real incident
// happens again. It always plays the faulty code, whatever is in the editor. walk-game.ts runs the game, and this file
// gives it its words and buttons.
import { plural } from '../../../../engine/text/plural.ts';
import { copyLink } from '../../../../web/copy-link.ts';
import { Credit, explainTick, type Winner } from '../../../tour/browser/credit.ts';
import type { GameEnding } from '../../../../web/game/game-view.ts';
import { Html, html } from '../../../../web/html.ts';
import { ICONS } from '../../../../web/icons.ts';
import { type PageExercise, shortNameOf, type PageOutage } from '../exercise.ts';
import type { ManualRun } from '../judge/play.ts';
import { formatAddress } from '../../address.ts';
import { hasReached, markMilestone } from '../site/progress.ts';
import { takeToWorkbench } from '../build/workbench.ts';
import { WalkGame, type WalkSetup } from './walk-game.ts';

/** Shows the game, after the moves that `run` encodes. Returns a function that ends the game's worker. */
export function mountOutageGame(
  screen: HTMLElement,
  exercise: PageExercise,
  outage: PageOutage,
  run: string,
): () => void {
  const credit = new Credit(`${exercise.id}:break`);
  const game: WalkGame = new WalkGame(screen, {
    exercise,
    code: exercise.stub,
    run,
    findsShortest: true,
    address: (moves) => formatAddress(shortNameOf(exercise), 'break', moves),
    view(play) {
      const [moves, isStart] = [JSON.stringify(play.route), !play.hasChoice];
      if (game.origin === 'address') credit.arrive(moves, { isStart });
      if (game.origin === 'demonstration') credit.show();
      const winner = credit.reach(moves, { isStart, isWon: play.sentence !== undefined });
      if (winner === 'player') markMilestone(exercise.id, 'caused');
      return winner === undefined ? whilePlaying(play) : afterOutage(play, winner);
    },
  });
  const share = {
    label: 'Copy a link to this run',
    usesClipboard: true,
    run: () => copyLink(location.hash),
  };

  const whilePlaying: WalkSetup['view'] = (play) => ({
    context: outage.where,
    heading: exercise.question.replace(/\.$/, ''),
    lead: html`<span class="outage-incident">${incidentOf(outage)}</span> ${new Html(outage.model)}
      <strong>${new Html(outage.task)}</strong>`,
    // No outage needs a fault beyond those of its story, so they would only distract.
    position: { ...play.position, faults: [] },
    actions: [...game.waysBack(play), { label: 'Show me', run: () => game.demonstrate() }],
    moreActions: [share],
  });

  const afterOutage = (play: ManualRun, winner: Winner): ReturnType<WalkSetup['view']> => {
    const [moves, fewest = moves] = [play.route.path.length, game.shortest?.path.length];
    const par = fewest < moves ? `. It can be done in ${fewest}` : ', and there is no shorter way';
    const tick =
      winner === 'player' ? '' : ` ${explainTick(winner, hasReached(exercise.id, 'caused'))}`;
    return {
      context: outage.where,
      heading: winner === 'player' ? 'You caused the outage' : "That's the outage",
      lead: `It took ${plural(moves, 'move')}${par}.${tick}`,
      position: play.position,
      actions: [share, ...game.waysBack(play)],
      ending: endingOf(play, winner),
    };
  };

  const endingOf = (play: ManualRun, winner: Winner): GameEnding => ({
    isWin: winner !== 'show me',
    explanation: play.run.explanation,
    panel: html`<h2>${exercise.question}</h2>
      <p>${incidentOf(outage)}</p>
      <p>
        In our model, one line of code is to blame. Change it or delete it, and a model checker
        tries every order of events to see whether the outage can still happen.
      </p>
      <button type="button" class="button primary" name="build">
        Now prevent it ${ICONS.next}
      </button>`,
    handlers: { build: () => takeToWorkbench(exercise, exercise.stub, play) },
  });
  return () => game.close();
}

function incidentOf({ kind, incident }: PageOutage): Html {
  return html`${kind ? html`<span class="outage-kind">${kind}</span> ` : ''}${new Html(incident)}`;
}
