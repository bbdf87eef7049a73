import type { GameBoard } from '../board/game-board.ts';
import '../board/game-board.ts';
import { closest, fill, findPart } from '../dom.ts';
import { type Html, html } from '../html.ts';
import { ICONS } from '../icons.ts';
import { closeLikeMenu } from '../menu.ts';
import { isSecondClick } from '../double-click.ts';
import {
  GAME_INPUT_EVENT,
  GAME_REPEAT_EVENT,
  GAME_SHOWN_EVENT,
  type GameInput,
} from './game-events.ts';
import type { GameAction, GameView } from './game-view.ts';
import { drawLanes, drawPlans, LANES_STYLE } from './lanes.ts';
import { moveDiagram } from './move-diagram.ts';
import { narrate, tellWin } from './narration.ts';

/**
 * The screen of every game in which people choose the events: the task, the board, the moves so far, and some buttons.
 * It only draws. Whoever owns it plays each move, and shows the next view. Its style is in `game.css`.
 */
export class GameScreen {
  readonly #root = document.createElement('div');
  readonly #board: GameBoard;
  readonly #onMove: (name: string) => void;
  #view: GameView | undefined;

  constructor(container: HTMLElement, onMove: (name: string) => void) {
    this.#onMove = onMove;
    this.#root.className = 'game-screen';
    container.replaceChildren(this.#root);
    fill(this.#root, FRAME);
    this.#board = findPart(this.#root, 'game-board');
    this.#board.addEventListener('move', (event) =>
      this.#take({ kind: 'move', name: (event as CustomEvent<string>).detail }),
    );
    this.#root.addEventListener('click', (event) => {
      const button = closest<HTMLButtonElement>(event, 'button[name]');
      // People do press "Undo" or "Next move" twice in a row, and mean it.
      if (isSecondClick(event) && !button?.closest('.game-dock')) return;
      if (button?.value) this.#take({ kind: 'move', name: button.value });
      else if (button) this.#take({ kind: 'button', name: button.name });
    });
    this.#root.addEventListener(GAME_REPEAT_EVENT, (event) => {
      const input = (event as CustomEvent<GameInput>).detail;
      if (!this.#findAction(input.name)?.usesClipboard) this.#act(input);
    });
    closeLikeMenu(findPart(this.#root, '.game-more'));
  }

  show(view: GameView): void {
    const { position, moves, ending, moreActions = [] } = view;
    const { table } = position;
    const focused = this.#root.querySelector(':focus');
    const isNewEnding =
      ending !== undefined && ending.panel.text !== this.#view?.ending?.panel.text;
    this.#view = view;
    this.#root.classList.toggle('ended', ending !== undefined);
    this.#root.classList.toggle('won', ending?.isWin === true);
    this.#root.classList.toggle('violated', position.violation !== undefined);
    this.#root.classList.toggle('on-table', table !== undefined);
    const contents = {
      context: view.context,
      heading: view.heading,
      lead: view.lead,
      switcher: view.switcher ?? '',
      story: ending && position.violation ? storyOf(view) : '',
      diagram: table ? '' : moveDiagram(position, moves),
      lanes: table ? drawLanes(table, view) : '',
      plans: table ? drawPlans(table) : '',
      status: view.status ?? latestMoveOf(view),
      ending: ending?.panel ?? '',
      actions: view.actions.map(buttonOf),
      menu: moreActions.map(buttonOf),
      tip: tipFor(view),
      notice: '',
    };
    for (const [name, content] of Object.entries(contents)) fill(this.#part(name), content);
    this.#part('more').hidden = moreActions.length === 0;
    for (const list of this.#root.querySelectorAll('.game-diagram, .game-lanes tbody'))
      list.scrollTop = list.scrollHeight;
    if (!table) this.#board.show(position);
    if (focused !== null) this.#keepFocus(focused, isNewEnding);
    this.#root.dispatchEvent(new Event(GAME_SHOWN_EVENT, { bubbles: true }));
  }

  #part(name: string): HTMLElement {
    return findPart(this.#root, `.game-${name}`);
  }

  #take(detail: GameInput): void {
    const event = new CustomEvent(GAME_INPUT_EVENT, { detail, bubbles: true, cancelable: true });
    if (this.#root.dispatchEvent(event)) this.#act(detail);
  }

  #act({ kind, name }: GameInput): void {
    if (kind === 'move') this.#onMove(name);
    else void this.#press(name);
  }

  #findAction(name: string): GameAction | undefined {
    const { actions = [], moreActions = [] } = this.#view ?? {};
    return [...actions, ...moreActions].find(({ label }) => label === name);
  }

  async #press(name: string): Promise<void> {
    const action = this.#findAction(name);
    if (action === undefined) return void this.#view?.ending?.handlers?.[name]?.();
    const notice = action.isDisabled ? undefined : await action.run();
    if (notice) fill(this.#part('notice'), notice);
  }

  /** Drawing may have replaced the control that had the focus, which would send the keyboard back to the page's top. */
  #keepFocus(focused: Element, isNewEnding: boolean): void {
    const primary = this.#part('ending').querySelector<HTMLElement>('.primary');
    if (isNewEnding && primary) return primary.focus({ preventScroll: true });
    if (focused.getClientRects().length > 0) return;
    const buttons = [
      ...this.#root.querySelectorAll<HTMLButtonElement>(':is(.game-lanes, .game-actions) button'),
    ];
    const same = buttons.find(({ name }) => name === focused.getAttribute('name'));
    const { choices, table } = this.#view?.position ?? {};
    (same ?? (choices && !table ? this.#board : buttons[0]))?.focus();
  }
}

function latestMoveOf({ position: { trace, table, choices }, moves }: GameView): Html {
  if (table && choices?.length === 0)
    return html`<b>Nothing went wrong in this order.</b> Undo some moves, or start over.`;
  const move = moves.at(-1);
  return move
    ? html`<b>Move ${moves.length}.</b>
        ${table?.rows[moves.length - 1]?.sentence ?? narrate(trace, move)}`
    : html`<b>Your move.</b> Nothing happens until you make it happen.`;
}

function storyOf({ position: { trace }, moves, ending }: GameView): readonly Html[] {
  return tellWin(trace, moves, ending?.explanation).map(
    ({ label, sentence, isCause }) =>
      html`<li class="${isCause ? 'cause' : ''}">
        <span class="label">${label}</span> ${sentence}
      </li>`,
  );
}

/** Says how to make the kinds of move that are possible now. */
function tipFor({ position: { choices, faults = [], timeouts = [] }, ending }: GameView): Html {
  if (ending !== undefined || choices === undefined) return html``;
  const isDelivery = (move: string) => move.includes(' → ');
  const isRequest = (move: string) => !isDelivery(move) && !timeouts.includes(move);
  const ways = [
    choices.some(isDelivery)
      ? 'a message to deliver it'
      : choices.some(isRequest) && 'a button on the board',
    timeouts.length > 0
      ? 'a ring to fire its timer'
      : faults.some(isDelivery) && 'its ⋮ to lose or duplicate it',
  ].filter(Boolean);
  if (ways.length === 0) return html``;
  const verb = matchMedia('(pointer: coarse)').matches ? 'Tap' : 'Click';
  return html`${verb} ${ways.join(', or ')}.
    <span>Or use <kbd>Tab</kbd> and <kbd>Enter</kbd></span>`;
}

/** A button that's really disabled would drop the keyboard's focus, so it only says that it is. */
function buttonOf({ label, icon, isDisabled = false }: GameAction, nth: number): Html {
  return html`<button
    type="button"
    class="button ${nth > 0 ? 'plain' : ''}"
    name="${label}"
    aria-disabled="${String(isDisabled)}"
  >
    ${icon ?? ''}${label}
  </button>`;
}

const FRAME = html`<div class="game-layout">
  <div class="game-task">
    <span class="game-seal">${ICONS.tick}</span>
    <div class="game-words">
      <p class="game-context label"></p>
      <h1 class="game-heading" tabindex="-1" aria-live="polite"></h1>
      <div class="game-lead">The game is loading…</div>
    </div>
    <div class="game-switcher"></div>
  </div>
  <div class="game-table">
    <game-board role="group" aria-label="The board"></game-board>
    ${LANES_STYLE}
    <div class="game-lanes"></div>
    <ol class="game-story" aria-label="The moves that decided the game"></ol>
  </div>
  <div class="game-side">
    <h2 class="label">The moves so far</h2>
    <div class="game-diagram" role="group" aria-label="The moves so far" tabindex="0"></div>
    <div class="game-plans"></div>
    <p class="game-status" role="status"></p>
  </div>
  <div class="game-ending"></div>
  <div class="game-dock">
    <div class="game-actions"></div>
    <details class="game-more">
      <summary class="button plain">More</summary>
      <div class="game-menu"></div>
    </details>
    <p class="game-notice" role="status"></p>
    <p class="game-tip"></p>
  </div>
</div>`;
