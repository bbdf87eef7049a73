// Decides who gets the credit for a win, in a lab, in "Break it", in an outage and in "Catch the bugs". A win that we
// have shown, or that came with a link, earns nothing until the player starts over.
//
// Each game has its run in the page's address, so the address alone can't tell a reload from a friend's link. That's
// why a note goes into the browser's history, which a reload keeps and a link lacks.
import * as v from 'valibot';
import { digestText } from '../../../engine/text/digest.ts';
import { kataStore } from '../../../web/storage.ts';

/** What a player was given since they last started over. */
export type Gift = v.InferOutput<typeof Gift>;
const Gift = v.object({
  by: v.picklist(['show me', 'link']),
  /** If the gift may be less than the answer, this is its run. The player can still earn whatever that run doesn't win. */
  run: v.optional(v.string()),
});

/** Who has found a win. Only the player earns something with it. */
export type Winner = 'player' | Gift['by'];

/** `doesGiftWin` says whether the gift's run wins the same, which only the game can find out. */
export function findWinner(gift: Gift | undefined, doesGiftWin = true): Winner {
  return gift && (gift.run === undefined || doesGiftWin) ? gift.by : 'player';
}

/** The sentence that says whether a win has earned a tick. `again` is the label of the button that starts over. */
export function explainTick(winner: Winner, hasTick: boolean, again = 'Start over'): string {
  if (winner === 'player') return "You've earned the tick.";
  if (hasTick) return 'You had already earned this tick.';
  const reason = winner === 'link' ? 'a link had the answer' : 'we showed you';
  return `No tick, because ${reason}. ${again} to earn it.`;
}

type Note = v.InferOutput<typeof Note>;
const Note = v.object({ game: v.string(), run: v.string(), gift: v.optional(Gift) });

/** How each game was left since the page was loaded, because a link within the page makes an entry without a note. */
const lastNotes = new Map<string, Note>();

/** Follows how the run of one game comes about. A run is any text that tells it from the game's other runs. */
export class Credit {
  gift: Gift | undefined;
  readonly #game: string;

  /** The player's wins are stored under the name `game`, so it must never change. */
  constructor(game: string) {
    this.#game = game;
  }

  /**
   * Takes a run from the page's address. It came with a link, unless it's the game's start, or this browser has been
   * there before. `isStored` says that the game itself has kept this run as the player's.
   */
  arrive(run: string, { isStart = false, isStored = false } = {}): void {
    const noted = v.parse(v.fallback(v.optional(Note), undefined), history.state?.credit);
    const last = lastNotes.get(this.#game);
    const isNoted = noted?.game === this.#game && noted.run === run;
    if (isNoted && noted.gift) this.gift = noted.gift;
    else if (isStored || this.#readOwnWins().includes(digestText(run))) this.gift = undefined;
    // Going back to before a gift doesn't undo it, because the player has seen it.
    else if (isNoted || isStart || last?.run === run) this.gift = last?.gift;
    else this.gift = { by: 'link', run };
  }

  /** Notes that we've shown the answer, or a run that may be only a part of it. */
  show(run?: string): void {
    this.gift = { by: 'show me', run };
  }

  startOver(): void {
    this.gift = undefined;
  }

  /** Notes where the game is now. The caller has to put the result into the browser's history, as the entry's state. */
  noteRun(run: string): object {
    const credit: Note = { game: this.#game, run, gift: this.gift };
    lastNotes.set(this.#game, credit);
    return { ...history.state, credit };
  }

  /**
   * For a game that's played move by move, once a run has been played: notes the run in the history, and returns its
   * winner, if it has one. Whoever is back at the start has started over, and a link that doesn't win gives nothing away.
   */
  reach(run: string, { isStart, isWon }: { isStart: boolean; isWon: boolean }): Winner | undefined {
    if (isStart || (this.gift?.run === run && !isWon)) this.startOver();
    else if (this.gift) this.gift = { by: this.gift.by };
    history.replaceState(this.noteRun(run), '');
    if (!isWon) return undefined;
    const winner = findWinner(this.gift);
    if (winner === 'player') this.keepOwnWin(run);
    return winner;
  }

  /** Remembers a run as the player's, so that it stays theirs in another tab, and after any later win. */
  keepOwnWin(run: string): void {
    const wins = new Set([...this.#readOwnWins(), digestText(run)]);
    kataStore.setJson(`${this.#game}:wins`, [...wins].slice(-MAX_OWN_WINS));
  }

  #readOwnWins(): readonly string[] {
    return kataStore.getJson(`${this.#game}:wins`, v.array(v.string())) ?? [];
  }
}

/** For one game. In "Catch the bugs", nearly every click makes another win, and the browser needs its space for code. */
const MAX_OWN_WINS = 500;
