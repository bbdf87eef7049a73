// A game on one of the model checker's small systems, in which the player chooses the order of events. Outages and
// "What if…?" are both played this way. For each move, a worker plays the whole route (the list of chosen steps) again
// from the start, and the game draws the position that it reports.
import type { Route } from '../../../../engine/search/route.ts';
import { mayAnimate } from '../../../../web/dom.ts';
import { GameScreen } from '../../../../web/game/game-screen.ts';
import type { GameAction, GameView } from '../../../../web/game/game-view.ts';
import { narrate } from '../../../../web/game/narration.ts';
import { type Html, html } from '../../../../web/html.ts';
import { ICONS } from '../../../../web/icons.ts';
import { decodeLink, encodeLink } from '../../link.ts';
import { type PageExercise, shortNameOf } from '../exercise.ts';
import { firstRoute, ManualRun } from '../judge/play.ts';
import { formatAddress } from '../../address.ts';
import { focusHeading } from '../site/screen.ts';
import { Tests } from '../judge/tests.ts';
import type { ThreadMessage } from '../worker.ts';

export interface WalkSetup {
  readonly exercise: PageExercise;
  readonly code: string;
  /** The moves so far as they stand in the address, or ''. */
  readonly run: string;
  /** Whether to let the model checker find the shortest counterexample before the game begins. */
  readonly findsShortest: boolean;
  address(run: string): string;
  /** The words and buttons around the board. */
  view(play: ManualRun): Omit<GameView, 'moves' | 'status'>;
}

export class WalkGame {
  /** The model checker's shortest counterexample, if the setup has asked for it. */
  shortest: Route | undefined;
  /** The id of the model-checked guarantee. */
  guarantee: string | undefined;
  /** How the position on the board came about. */
  origin: 'address' | 'player' | 'demonstration' = 'address';
  readonly #setup: WalkSetup;
  readonly #container: HTMLElement;
  readonly #screen: GameScreen;
  readonly #thread = new Tests((report) => this.#receive(report));
  /**
   * The run on the board. It's undefined while the worker plays, because a move would then refer to an outdated board.
   */
  #shown: ManualRun | undefined;
  /** The run that the worker has reported for the current job. It's shown when that job ends. */
  #reported: ManualRun | undefined;
  #warning: string | undefined;
  #nextMove: ReturnType<typeof setTimeout> | undefined;

  constructor(container: HTMLElement, setup: WalkSetup) {
    this.#setup = setup;
    this.#container = container;
    this.#screen = new GameScreen(container, (move) => this.follow(this.#shown?.after(move)));
    void this.#begin();
  }

  close(): void {
    clearTimeout(this.#nextMove);
    this.#thread.close();
  }

  /** Has a route played, and shows the position at its end. */
  follow(route: Route | undefined, origin: WalkGame['origin'] = 'player'): void {
    if (route === undefined) return;
    clearTimeout(this.#nextMove);
    this.origin = origin;
    this.#warning = undefined;
    this.#ask(route, false);
  }

  /** Plays the shortest counterexample move by move, until the player steps in. With reduced motion, it shows the end. */
  demonstrate(moveCount = 0): void {
    if (this.shortest === undefined) return;
    const { system, path } = this.shortest;
    const isAtEnd = moveCount >= path.length || !mayAnimate();
    this.follow(
      isAtEnd ? this.shortest : { system, path: path.slice(0, moveCount) },
      'demonstration',
    );
  }

  /** "Undo" and "Start over". */
  waysBack({ hasChoice, undone, route }: ManualRun): readonly GameAction[] {
    return [
      { label: 'Undo', icon: ICONS.undo, isDisabled: !hasChoice, run: () => this.follow(undone) },
      {
        label: 'Start over',
        isDisabled: !hasChoice,
        run: () => this.follow({ ...route, path: [] }),
      },
    ];
  }

  async #begin(): Promise<void> {
    const { run, exercise, findsShortest } = this.#setup;
    const link = run === '' ? {} : await decodeLink(run);
    if (typeof link === 'string') this.#warning = UNREADABLE_RUN;
    const route = typeof link === 'string' ? undefined : link.route;
    if (this.#container.isConnected) this.#ask(route ?? firstRoute(exercise), findsShortest);
  }

  /**
   * Sends a route to the worker. With `judges`, the worker also runs the tests, which finds the shortest
   * counterexample.
   */
  #ask(chosen: Route, judges: boolean): void {
    const {
      exercise: { tests, file },
      code,
    } = this.#setup;
    this.#shown = undefined;
    this.#reported = undefined;
    this.#container.ariaBusy = 'true';
    const job = { tests, attempt: { code, path: file }, first: undefined, ask: undefined, chosen };
    this.#thread.run(judges ? job : { ...job, again: {} }, TIMEOUT_MS);
  }

  #receive(report: ThreadMessage): void {
    if (report.kind === 'walked') {
      this.#reported = new ManualRun(report.run);
      this.guarantee = report.guarantee;
    } else if (report.kind === 'judged') {
      this.shortest ??= report.shortest;
      this.#warning ??= report.note;
    } else if (report.kind === 'worker failed') this.#showNotice(html`${report.sentence}`);
    else if (report.kind !== 'judging') void this.#show(this.#reported);
  }

  /** Replaces the game with a sentence. */
  #showNotice(sentence: Html): void {
    this.#container.ariaBusy = 'false';
    this.#container.innerHTML = html`<p class="page-notice" role="alert">${sentence}</p>`.text;
  }

  async #show(play: ManualRun | undefined): Promise<void> {
    const { exercise } = this.#setup;
    const run = await encodeLink({ tests: exercise.version, route: play?.route });
    if (!this.#container.isConnected || play !== this.#reported) return;
    this.#container.ariaBusy = 'false';
    if (play === undefined) {
      const build = formatAddress(shortNameOf(exercise), 'build');
      return this.#showNotice(
        html`This code has no run whose events you could choose.
          <a href="${build}">See what the tests say about it</a>.`,
      );
    }
    // With the moves in the address, the game survives a reload and the back button.
    if (this.origin !== 'address')
      history.replaceState(history.state, '', this.#setup.address(run));
    this.#shown = play;
    const view = this.#setup.view(play);
    this.#screen.show({
      ...view,
      moves: play.moves,
      status: this.#warning ?? deadEndOf(play) ?? forcedMovesOf(play),
    });
    if (this.origin === 'address') focusHeading(this.#container);
    if (this.origin === 'demonstration' && play.sentence === undefined)
      this.#nextMove = setTimeout(() => this.demonstrate(play.moves.length + 1), MOVE_MS);
  }
}

/** The sentence for a run in which nothing has broken, and nothing is left to deliver. */
function deadEndOf({
  position: { choices, timeouts },
  sentence,
  isBeyond,
}: ManualRun): string | undefined {
  if (choices?.length || sentence !== undefined) return undefined;
  if (!isBeyond) return 'This time, all went well. Undo, and choose something else.';
  return timeouts?.length
    ? 'All messages have arrived. Only a timer can change anything now.'
    : "The run ends here. The tests don't try that fault, so they don't judge this end.";
}

/** Tells the player's own move, if the board has gone on from there by itself. */
function forcedMovesOf({ trace, moves, forcedSteps }: ManualRun): Html | undefined {
  const own = moves.at(-1 - forcedSteps);
  if (own === undefined || forcedSteps === 0) return undefined;
  const others = forcedSteps === 1 ? 'One more move' : `${forcedSteps} more moves`;
  return html`<b>Move ${moves.length - forcedSteps}.</b> ${narrate(trace, own)} ${others} followed,
    because there was no choice.`;
}

const UNREADABLE_RUN =
  'That link is cut off or from another version of this page, so the game starts afresh.';
/** Long enough to read the sentence about a move. */
const MOVE_MS = 1_800;
/** One run takes milliseconds, so this only stops code that never ends. */
const TIMEOUT_MS = 10_000;
