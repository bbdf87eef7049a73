// Runs the game "Break it". The player acts as the network and chooses each event, in order to make the code violate a
// guarantee. The code is usually our solution with one rule of the algorithm removed. In a free game nothing is
// removed, and the player takes over from a scene of the tour.
//
// A game's state is its list of moves. After each change, a worker plays the whole list again from the start (the
// engine calls that a detour from the tour). game-views.ts words the result, and this file adds the buttons.
import type { TourResult } from '../../../teaching/attempt/load-tour.ts';
import { LET_TIME_PASS } from '../../../teaching/tour/moves.ts';
import type { Replays } from '../../../teaching/tour/replays.ts';
import { copyLink } from '../../../web/copy-link.ts';
import { closest, fill, mayAnimate } from '../../../web/dom.ts';
import { Credit, type Winner } from './credit.ts';
import { GameScreen } from '../../../web/game/game-screen.ts';
import type { GameAction } from '../../../web/game/game-view.ts';
import { html, type Value } from '../../../web/html.ts';
import { ICONS } from '../../../web/icons.ts';
import {
  type FreeGame,
  freeGameName,
  gamePath,
  parseFreeGame,
  parseGamePath,
} from './game-path.ts';
import {
  brokenView,
  demonstrationView,
  type GameContent,
  isAbovePar,
  playingView,
  savedView,
  taskOf,
  TRY_IT,
} from './game-views.ts';
import type { TourHost } from './host.ts';
import { type BreakableRule, rulesOf, ruleSwitcher, unbrokenRules } from './rules.ts';
import { playInThread } from './tour-thread.ts';
import { isStoredWin, keepWin } from './wins.ts';

/**
 * Shows the game that a path names (`game-path.ts`), or else that of the first unbroken rule. The page's address follows
 * the moves, so a reload or the back button finds the game as it was. Returns a function that removes the game.
 */
export function mountGame(container: HTMLElement, host: TourHost, path: string): () => void {
  const { game, moves } = parseGamePath(path);
  const freeGame = parseFreeGame(game);
  const named =
    rulesOf(host).find(({ slug }) => slug === game) ??
    (freeGame && freeGame.afterScenes <= host.tour.recording.scenes.length ? freeGame : undefined);
  const chosen = named ?? unbrokenRules(host)[0] ?? rulesOf(host)[0] ?? FROM_THE_START;
  const root = document.createElement('div');
  container.replaceChildren(root);
  void new Game(root, host, chosen).start(
    named ? moves : [],
    named || !game ? undefined : NO_SUCH_GAME,
  );
  return () => root.remove();
}

class Game {
  readonly #root: HTMLElement;
  readonly #host: TourHost;
  readonly #screen: GameScreen;
  readonly #name: string;
  readonly #credit: Credit;
  /** The rule that's missing from the code. A free game has none. */
  readonly #rule: BreakableRule | undefined;
  readonly #afterScenes: number;
  readonly #isOwnCode: boolean;
  /**
   * The player's moves, and in `#played` the run that they lead to. A recorded game, which can only be watched, has
   * neither.
   */
  #moves: readonly string[] = [];
  #played: TourResult | undefined;
  /** Who has found the player's moves, if they win. */
  #winner: Winner | undefined;
  #nextFrame: ReturnType<typeof setTimeout> | undefined;

  constructor(root: HTMLElement, host: TourHost, game: BreakableRule | FreeGame) {
    const isFree = 'afterScenes' in game;
    this.#root = root;
    this.#host = host;
    this.#name = isFree ? freeGameName(game) : game.slug;
    this.#credit = new Credit(`${host.id}:break/${this.#name}`);
    this.#rule = isFree ? undefined : game;
    this.#afterScenes = isFree ? game.afterScenes : 0;
    this.#isOwnCode = (isFree && game.isOwn) || host.tour.solution === undefined;
    this.#screen = new GameScreen(root, (name) => void this.#makeMove(name));
    root.addEventListener('click', (event) => {
      const address = closest(event, '[data-address]')?.dataset['address'];
      if (address !== undefined) location.hash = address;
    });
  }

  async start(moves: readonly string[], notice: string | undefined): Promise<void> {
    if (this.#rule?.recorded) this.#replay(this.#rule.recorded, 'broken', 0);
    else if (await this.#setMoves(moves))
      this.#showGame(this.#moves.length < moves.length ? MOVES_LEFT_OUT : notice);
    this.#root.querySelector('h1')?.focus({ preventScroll: true });
  }

  get #path(): string {
    return gamePath(this.#name, this.#moves);
  }

  // ── Playing ────────────────────────────────────────────────────────────────────────────────────

  async #makeMove(name: string): Promise<void> {
    const move = this.#played?.detour?.moves.find((each) => each.name === name);
    if (move === undefined || !(await this.#setMoves([...this.#moves, move.id]))) return;
    this.#showGame();
  }

  /** Keeps only the first `moveCount` moves. As in `slice`, -1 drops the last move. */
  async #goBackTo(moveCount: number): Promise<void> {
    if (await this.#setMoves(this.#moves.slice(0, moveCount))) this.#showGame();
  }

  #keepWin(): void {
    keepWin(this.#host.id, this.#name, this.#path);
    this.#host.onWin?.();
  }

  /** Makes these the player's moves, as far as they're possible. False if the game stays as it was. */
  async #setMoves(moves: readonly string[]): Promise<boolean> {
    const played = await this.#runInWorker(moves);
    if (played === undefined) return false;
    // The first move decides between a table and the network, which an impossible one mustn't do.
    if (moves.length > 0 && played.detour?.made.length === 0) return this.#setMoves([]);
    const isFromAddress = this.#played === undefined;
    this.#played = played;
    this.#moves = moves.slice(0, played.detour?.made.length);
    history.replaceState(history.state, '', this.#host.gameAddress(this.#path));
    if (isFromAddress)
      this.#credit.arrive(this.#path, { isStored: isStoredWin(this.#host.id, this.#path) });
    this.#findWinner();
    return true;
  }

  #findWinner(): void {
    const [isStart, isWon] = [this.#moves.length === 0, this.#played?.replays !== undefined];
    this.#winner = this.#credit.reach(this.#path, { isStart, isWon });
    if (this.#winner === 'player') this.#keepWin();
  }

  /** Runs moves from the game's start. Undefined if another run is under way, people have left, or the code fails. */
  async #runInWorker(moves: readonly string[]): Promise<TourResult | undefined> {
    if (this.#root.ariaBusy === 'true') return undefined;
    const { attempt, tour } = this.#host;
    const code = this.#isOwnCode ? attempt.code : (tour.solution ?? '');
    const detour = {
      afterScenes: this.#afterScenes,
      opening: this.#rule?.opening?.moves,
      table: this.#rule?.table,
      moves,
    };
    this.#root.ariaBusy = 'true';
    const { edit, title } = this.#rule ?? {};
    const played = await playInThread(this.#host, code, { detour, edit, title });
    this.#root.ariaBusy = 'false';
    if (!this.#root.isConnected) return undefined;
    if (typeof played !== 'string' && played.detour !== undefined) return played;
    this.#showTrouble(typeof played === 'string' ? played : (played.trouble ?? ''));
    return undefined;
  }

  /** Says why the code failed. If it couldn't even reach the game's first position, the message replaces the board. */
  #showTrouble(trouble: string): void {
    if (this.#played) return this.#showGame(html`<b>That move is undone.</b> ${trouble}`);
    const { tour, number } = this.#host;
    const build = this.#host.buildAddress?.();
    fill(
      this.#root,
      html`<div class="game-refused">
        <h1 tabindex="-1">${taskOf(this.#host)}</h1>
        <p>
          ${tour.solution === undefined ? ONLY_OWN_CODE : ''} The code doesn't get this far yet.
          ${trouble}
        </p>
        <p>${build ? html`<a href="${build}">Go to your code</a>` : `Next: npm start ${number}`}</p>
      </div>`,
    );
  }

  /** Shows the player's own run, with `status` in place of the sentence about the latest move. */
  #showGame(status?: Value): void {
    const [played, rule] = [this.#played, this.#rule];
    if (played?.detour === undefined) return;
    if (played.replays) return this.#showBroken(played.replays);
    const view = playingView(this.#host, played, played.detour, rule, this.#isOwnCode);
    const isDisabled = this.#moves.length === 0;
    const worldMoves = played.detour.moves
      .filter(({ kind }) => kind === 'world')
      .map(({ name }) => ({ label: name, run: () => this.#makeMove(name) }));
    const hint = rule?.hint && html`<b>Hint.</b> ${rule.hint}`;
    this.#show(
      { ...view, status: status ?? view.status },
      [
        { label: 'Undo', icon: ICONS.undo, isDisabled, run: () => this.#goBackTo(-1) },
        { label: 'Start over', isDisabled, run: () => this.#goBackTo(0) },
        ...worldMoves.filter(({ label }) => label === LET_TIME_PASS),
        ...(hint ? [{ label: 'Hint', run: () => this.#showGame(status ? undefined : hint) }] : []),
      ],
      [
        ...(rule ? [{ label: 'Show me', run: () => this.#demonstrate(rule) }] : []),
        ...worldMoves.filter(({ label }) => label !== LET_TIME_PASS),
      ],
    );
  }

  // ── Wins and replays ───────────────────────────────────────────────────────────────────────────

  /** "Show me": plays the rule's stored winning moves, and shows them one by one. */
  async #demonstrate({ win }: BreakableRule): Promise<void> {
    const played = await this.#runInWorker(win);
    if (played === undefined) return;
    if (played.replays === undefined) return this.#showGame(NO_WIN);
    this.#credit.show();
    this.#findWinner();
    this.#replay(played.replays, 'broken', 0, true);
  }

  /** Shows the end of a winning run, which may be the player's own, one from a link, or a demonstration. */
  #showBroken(replays: Replays): void {
    const [host, rule] = [this.#host, this.#rule as BreakableRule];
    // A hand-out has no solution to play against, only a recording, so there watching counts as a win.
    if (rule.recorded) this.#keepWin();
    const winner = (replays === this.#played?.replays && this.#winner) || 'show me';
    const isOwn = winner === 'player';
    const canBeShorter = isAbovePar(rule, this.#moves.length);
    const again = !isOwn ? TRY_IT : canBeShorter ? 'Try for fewer moves' : 'Play again';
    const share = () => copyLink(host.gameAddress(this.#path));
    const restore = () =>
      this.#replay(replays, 'saved', mayAnimate() ? 0 : replays.saved.scenes.length - 1, true);
    this.#show(brokenView(host, rule, replays, winner, restore), [
      ...(isOwn ? [{ label: 'Copy a link to this run', usesClipboard: true, run: share }] : []),
      ...(rule.recorded ? [] : [{ label: again, run: () => this.#goBackTo(0) }]),
      ...(isOwn
        ? []
        : [{ label: 'Watch its moves', run: () => this.#replay(replays, 'broken', 0) }]),
    ]);
  }

  /**
   * Shows a win after `count` of its moves, without the rule (`broken`) or with it (`saved`). With `goesOn`, the replay
   * advances by itself until somebody presses a button.
   */
  #replay(replays: Replays, run: 'broken' | 'saved', count: number, goesOn = false): void {
    const last = replays[run].scenes.length - 1;
    if (run === 'broken' && count === last) return this.#showBroken(replays);
    const viewOf = run === 'broken' ? demonstrationView : savedView;
    const goTo = (other: number) => () => this.#replay(replays, run, other);
    const exit =
      run === 'saved'
        ? { label: 'Take the rule out again', run: () => this.#showBroken(replays) }
        : this.#played && { label: 'Stop watching', run: () => this.#showGame() };
    this.#show(viewOf(this.#host, this.#rule as BreakableRule, replays, count), [
      { label: 'Next move', isDisabled: count === last, run: goTo(count + 1) },
      { label: 'Back', isDisabled: count === 0, run: goTo(count - 1) },
      ...(exit ? [exit] : []),
    ]);
    if (goesOn && count < last && mayAnimate() && this.#root.isConnected)
      this.#nextFrame = setTimeout(() => this.#replay(replays, run, count + 1, true), MOVE_MS[run]);
  }

  #show(
    content: GameContent,
    actions: readonly GameAction[],
    moreActions?: readonly GameAction[],
  ): void {
    clearTimeout(this.#nextFrame);
    const context = `${this.#host.number} ${this.#host.title}`;
    const switcher = ruleSwitcher(this.#host, this.#rule);
    this.#screen.show({ ...content, context, switcher, actions, moreActions });
  }
}

const FROM_THE_START: FreeGame = { afterScenes: 0, isOwn: false };
/**
 * How long a replay shows each move. People have to read a winning run's moves, but know them by the time the rule is
 * back.
 */
const MOVE_MS = { broken: 2_200, saved: 700 };
const NO_WIN = "The stored moves don't win any more. npm run verify says why.";
const NO_SUCH_GAME = "That link names a game that this page doesn't have, so here is another one.";
const MOVES_LEFT_OUT =
  'That link is cut off or from another version, so its last moves are missing.';
const ONLY_OWN_CODE = 'This kata came without solutions, so you play with your own code.';
