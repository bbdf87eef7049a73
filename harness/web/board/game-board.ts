import { closest } from '../dom.ts';
import { isSecondClick } from '../double-click.ts';
import type { GamePosition } from '../game/position.ts';
import { drawPosition, seatingOrder } from './draw-position.ts';
import { ProcessFigures } from './figures.ts';
import { BOARD_STYLE } from './style.ts';
import { drawBracket, drawFatalRoute, drawRoute } from './wires.ts';

/**
 * `<game-board>`: the processes of a game, each with its inbox and the buttons for its moves. Importing this file
 * defines the element. It fills the box that it's given, and only a won game has a height of its own.
 *
 * `board.show(position)` draws a position. A tap on a move dispatches `move`, with the move's name as `detail`.
 */
export class GameBoard extends HTMLElement {
  readonly #root = this.attachShadow({ mode: 'open' });
  readonly #board = Object.assign(document.createElement('div'), { id: 'board', tabIndex: -1 });
  #shown:
    | { readonly position: GamePosition; readonly figures: ProcessFigures; readonly markup: string }
    | undefined;
  /** Where the player was last, so that the focus can go on from there after the board is drawn anew. */
  #place: Place | undefined;

  constructor() {
    super();
    const board = this.#board;
    this.#root.innerHTML = `<style>${BOARD_STYLE}</style>`;
    this.#root.append(board);
    board.addEventListener('click', (event) => this.#clicked(event));
    board.addEventListener('keydown', (event) => this.#pressed(event));
    board.addEventListener('focusin', (event) => this.#rememberPlace(event));
    board.addEventListener('scroll', () => this.#countHidden(), { capture: true });
    new ResizeObserver(() => this.#arrange()).observe(this);
    void document.fonts.ready.then(() => this.#arrange());
  }

  show(position: GamePosition): void {
    const old = this.#shown;
    const figures =
      old?.figures.trace === position.trace ? old.figures : new ProcessFigures(position.trace);
    const markup = drawPosition(position, figures).text;
    this.#shown = { position, figures, markup };
    if (markup === old?.markup) return;
    const hadFocus = this.#root.activeElement !== null;
    const scrolled = this.#all('.inbox').map(({ scrollTop }) => scrollTop);
    const known = new Set(this.#all('.message').map(({ dataset }) => dataset['name']));
    this.#board.innerHTML = `${markup}<svg id="wires" aria-hidden="true"></svg>`;
    for (const message of this.#all('.message'))
      message.classList.toggle('new', old !== undefined && !known.has(message.dataset['name']));
    this.#arrange();
    this.#all('.inbox').forEach((inbox, i) => (inbox.scrollTop = scrolled[i] ?? 0));
    if (hadFocus) this.focus();
  }

  /** Puts the focus where the player was. If that button is gone, the next message gets it. */
  override focus(): void {
    const { seat: id, move, row = 0, isPower } = this.#place ?? {};
    const seats = this.#all('.seat');
    const start = Math.max(
      0,
      seats.findIndex(({ dataset }) => dataset['seat'] === id),
    );
    const inTurn = [...seats.slice(start), ...seats.slice(0, start)];
    const first = (selector: string) => inTurn.flatMap((seat) => this.#all(selector, seat))[0];
    const inbox = this.#all('button.face', seats[start]);
    const target =
      this.#all('button').find((button) => button.getAttribute('value') === move) ??
      (isPower ? first('.power button') : (inbox[row] ?? inbox.at(-1))) ??
      first('button.face') ??
      first('.request') ??
      first('.tool') ??
      this.#board;
    target.focus({ preventScroll: true });
    reveal(target);
  }

  #clicked(event: MouseEvent): void {
    // Safari doesn't focus a button that is clicked.
    this.#rememberPlace(event);
    const move = closest(event, '.ring')
      ? closest(event, '.seat')?.dataset['ringMove']
      : closest<HTMLButtonElement>(event, 'button')?.value;
    if (move && isSecondClick(event)) return;
    if (move) this.dispatchEvent(new CustomEvent('move', { detail: move }));
    else if (closest(event, '.more')) {
      const inbox = closest(event, '.tray')?.querySelector('.inbox');
      inbox?.scrollBy(0, inbox.clientHeight * 0.8);
    } else this.#select(closest(event, '.message:not(.selected):has(.select)'));
  }

  #pressed(event: KeyboardEvent): void {
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    const [selected] = this.#all('.selected');
    const message = selected ?? closest(event, '.message');
    const shortcut = `[aria-keyshortcuts="${CSS.escape(event.key.toUpperCase())}"]`;
    const button =
      event.key === 'Escape'
        ? selected?.querySelector('.select')
        : message?.querySelector(shortcut);
    if (!(button instanceof HTMLElement)) return;
    event.preventDefault();
    button.focus();
    button.click();
  }

  #rememberPlace(event: Event): void {
    const seat = closest(event, '.seat');
    if (seat === null) return;
    const message = closest(event, '.message');
    this.#place = {
      seat: seat.dataset['seat'],
      move: message?.dataset['name'] ?? closest<HTMLButtonElement>(event, 'button')?.value,
      row: Math.max(
        0,
        this.#all('button.face', seat).findIndex((face) => message?.contains(face)),
      ),
      isPower: closest(event, '.power') !== null,
    };
  }

  #select(message: HTMLElement | null): void {
    for (const each of this.#all('.message')) {
      each.classList.toggle('selected', each === message);
      each.querySelector('.select')?.setAttribute('aria-expanded', String(each === message));
    }
    if (message) reveal(message);
    this.#drawWires();
    this.#countHidden();
  }

  /** Chooses a layout for the box and the number of processes. Moves don't change it, so nothing jumps about. */
  #arrange(): void {
    if (this.#shown === undefined) return;
    const { position, figures } = this.#shown;
    const [board, order, { owners }] = [this.#board, seatingOrder(position), figures.logs];
    const isOver = position.violation !== undefined;
    const isNarrow = this.clientWidth < MIN_WIDE_PX;
    const columnPx = this.clientWidth / order.length;
    // Logs can only be compared if they're below each other.
    const hasRows = !isOver && (isNarrow || columnPx < MIN_COLUMN_PX || owners.length > 0);
    const isRoomy = hasRows
      ? isNarrow &&
        order.length <= MAX_ROOMY_ROWS[figures.hasViews || position.clients ? 'views' : 'fields']
      : columnPx >= MIN_ROOMY_COLUMN_PX;
    board.className = [
      isOver ? 'over' : hasRows ? 'rows' : 'columns',
      isNarrow ? 'narrow' : 'wide',
      isRoomy ? 'roomy' : 'dense',
      figures.letters > MAX_SHORT_NAME ? 'long-names' : '',
    ].join(' ');
    const rows = order.map((id) => `${rowShare(id, position, figures)}fr`).join(' ');
    const height = isOver && isNarrow ? 0 : this.clientHeight;
    board.style.cssText = `--count: ${order.length}; --letters: ${figures.letters}; --column: ${columnPx}px; --height: ${height}px; --rows: ${rows}`;
    this.#drawWires();
    const boxes = [board, ...(hasRows ? this.#all('#seats') : [])];
    if (boxes.some((box) => box.scrollHeight > box.clientHeight)) {
      board.classList.add('tight');
      this.#drawWires();
    }
    this.#countHidden();
  }

  #drawWires(): void {
    const board = this.#board;
    const wires = [
      ...this.#all('#fatal').map((label) => drawFatalRoute(board, label)),
      ...this.#all('#violation').map((sentence) => drawBracket(board, sentence)),

      ...this.#all('.selected').map((message) => drawRoute(board, message)),
    ];
    for (const svg of this.#all('#wires')) svg.innerHTML = wires.join('');
  }

  /** Says how much more a full inbox has further down, because a phone shows no scroll bar. */
  #countHidden(): void {
    for (const inbox of this.#all('.inbox')) {
      const { bottom } = inbox.getBoundingClientRect();
      const { length } = this.#all('.face, .request, .tool', inbox).filter((item) => {
        const { top, height } = item.getBoundingClientRect();
        return top + height * 0.85 > bottom;
      });
      inbox.nextElementSibling?.replaceChildren(length > 0 ? `${length} more` : '');
      // A replay has no buttons, so the keyboard needs another way to scroll.
      if (inbox.scrollHeight > inbox.clientHeight && !inbox.querySelector('button'))
        inbox.tabIndex = 0;
    }
  }

  #all(selector: string, within: HTMLElement = this.#board): readonly HTMLElement[] {
    return [...within.querySelectorAll<HTMLElement>(selector)];
  }
}

/** Where on the board the player's focus or last click was. */
interface Place {
  readonly seat: string | undefined;
  readonly move: string | undefined;
  /** The number of messages above it in its inbox. */
  readonly row: number;
  /** Crash and Restart take each other's place. */
  readonly isPower: boolean;
}

/** The height of a process's row, compared with a plain one. It goes by what is known from the start of a game. */
function rowShare(
  id: string,
  { trace, clients }: GamePosition,
  { logs, hasViews }: ProcessFigures,
): number {
  if (logs.owners.length > 0) return logs.owners.includes(id) ? 1.8 : 1;
  // A client gets a reply from each server at once, so it gets the room that the servers can spare.
  if (clients?.includes(id)) return trace.processes.length === 4 ? 1.5 : 1.12;
  if (clients || hasViews) return 1;
  return trace.entries.find(({ process }) => process === id)?.fields ? 1.6 : 1;
}

/** Scrolls an element's inbox until the element is in sight. `scrollIntoView` would move the page as well. */
function reveal(element: HTMLElement): void {
  const inbox = element.closest('.inbox');
  if (inbox === null) return;
  const [outer, inner] = [inbox.getBoundingClientRect(), element.getBoundingClientRect()];
  inbox.scrollTop += Math.max(
    inner.bottom + 2 - outer.bottom,
    Math.min(0, inner.top - 2 - outer.top),
  );
}

const MIN_WIDE_PX = 600;
/** In a narrower column, a message would have one word on each line. */
const MIN_COLUMN_PX = 140;
/** From this width on, a timer's button and Crash fit on the two sides of the disc. */
const MIN_ROOMY_COLUMN_PX = 295;
/** With more rows, a phone has no room for the state below the disc, so it goes beside it. Raw fields need the width more. */
const MAX_ROOMY_ROWS = { views: 3, fields: 4 };
/** In letters. A longer name doesn't fit into a small circle. */
const MAX_SHORT_NAME = 6;

customElements.define('game-board', GameBoard);
