// The state of a player of "Catch the bugs". Each change of the schedule goes into the page's address, and from there
// to the worker, which plays it on the solution and on all mutants. The worker's answer replaces the player's schedule
// with one that has the solution's answers filled in. What the player has caught themselves is then stored.
import { formatSchedule, MAX_ROWS, moveIn, runIn } from '../../../teaching/catch/game.ts';
import { type Schedule, readSchedule, type Row } from '../../../teaching/scripted/schedule.ts';
import { element } from '../../../web/dom.ts';
import { Credit, findWinner, type Gift } from '../../tour/browser/credit.ts';
import { startThread, type Thread } from '../../../web/thread.ts';
import { guessAnswers } from '../fill-in.ts';
import type { Bug, Case, Deviation } from '../mutants.ts';
import { exercise } from './case.ts';
import { readBestRun, addTrophies, keepBest } from './trophies.ts';
import type { ScheduleRequest, Played } from './worker.ts';

const { game } = exercise;
export const example = readSchedule(game.begin);
const workerUrl = URL.createObjectURL(new Blob([element('thread').textContent ?? '']));

interface View {
  showWaiting(session: PlayerSession): void;
  showResult(session: PlayerSession, now: Played, before: Played | undefined): void;
  showTrouble(sentence: string): void;
}

/** The player's schedule, and what came of it. It's in the page's address: a link shares it, and Back undoes a change. */
export class PlayerSession {
  readonly #credit = new Credit(`catch:${exercise.title}`);
  /**
   * Whether all bugs count from the start, and not only the first three. That's so in a classroom's frame, because the
   * class compares the scores of whole runs.
   */
  readonly isContest = window.parent !== window;
  schedule = example;
  /** What came of the last schedule that was played. */
  played: Played | undefined;
  /** The catches in `played` that the player has made themselves. */
  earned: readonly Deviation[] = [];
  /** The link or our help, if that has made some of the catches in `played`. */
  spoiledBy: Gift | undefined;
  /** The schedules before this one, for Undo. The browser's own way back may lead out of the page. */
  readonly earlier: { readonly schedule: Schedule; readonly gift: Gift | undefined }[] = [];
  /** The bug whose hint stays until it's caught. */
  hinted: Bug | undefined;
  /** Whether the address had something else than a run in it. */
  isLinkBad = false;
  /** The cell in which the player has just chosen an answer, if that was the latest change. */
  #chosen: ScheduleRequest['chosen'];
  readonly #view: View;
  /** Undefined after a failure, until the next schedule starts another. */
  #thread: Thread<Case | ScheduleRequest> | undefined;
  /** The schedule that the worker is playing. It plays one at a time, and skips those that come and go meanwhile. */
  #playing: Schedule | undefined;
  /** What `#playing` was made from. The player may have started over since. */
  #giftOfPlaying: Gift | undefined;
  readonly #storedBestHash = readBestRun()?.hash ?? '';
  /**
   * The stored best run. The bugs may have changed since, so it's played again when the worker has nothing else to do.
   */
  #bestToRecount = runOf(this.#storedBestHash);

  constructor(view: View) {
    this.#view = view;
  }

  /** What the schedule was made from, if the player didn't begin it themselves. */
  get gift(): Gift | undefined {
    return this.#credit.gift;
  }

  /** Follows the page's address after it was loaded, after Back or Forward, or after a link. */
  arrive(): void {
    const run = runOf(location.hash);
    const [hash, best] = [run && hashOf(run), runOf(readBestRun()?.hash ?? '')];
    if (run?.rows.length)
      this.#credit.arrive(hashOf(run), { isStored: hash === (best && hashOf(best)) });
    else this.#credit.startOver();
    history.replaceState(this.#credit.noteRun(hash ?? ''), '');
    this.#open();
  }

  /** Reads the schedule from the page's address, shows it, and has it played. */
  #open(chosen?: ScheduleRequest['chosen']): void {
    const linked = runOf(location.hash);
    this.isLinkBad = linked === undefined && location.hash.length > 1;
    const { columns, rows } = linked ?? { ...example, rows: [] };
    this.schedule = withGuesses(rows.slice(0, MAX_ROWS), columns);
    this.#chosen = chosen;
    this.#view.showWaiting(this);
    this.#playNext();
  }

  /** Replaces the schedule with another run, which is either one of ours or the player's own. */
  replace({ rows, columns }: Schedule, whose: 'ours' | 'own'): void {
    const before = { schedule: this.schedule, gift: this.gift };
    const next = withGuesses(rows, columns);
    if (whose === 'ours') this.#credit.show(hashOf(next));
    else this.#credit.startOver();
    if (this.#goTo(next)) this.earlier.push(before);
    this.#open();
  }

  /** Changes the player's schedule. Rows that aren't moves of the game with these columns are dropped. */
  change(
    rows: readonly Row[],
    columns = this.schedule.columns,
    chosen?: ScheduleRequest['chosen'],
  ): void {
    const possible = rows.filter(({ deed }) => moveIn(deed, columns, game));
    const next = withGuesses(possible, columns);
    const before = { schedule: this.schedule, gift: this.gift };
    if (this.#goTo(next)) this.earlier.push(before);
    this.#open(chosen);
  }

  undo(): void {
    const { schedule, gift } = this.earlier.pop() ?? this;
    this.#credit.gift = gift;
    this.#goTo(withGuesses(schedule.rows, schedule.columns));
    this.#open();
  }

  /** Puts a schedule into the address. Returns false if it's there already. */
  #goTo(next: Schedule): boolean {
    const isNew = formatSchedule(next) !== formatSchedule(this.schedule);
    if (next.rows.length === 0) this.#credit.startOver();
    const hash = hashOf(next);
    history[isNew ? 'pushState' : 'replaceState'](this.#credit.noteRun(hash), '', hash);
    return isNew;
  }

  #playNext(): void {
    if (this.#playing !== undefined) return;
    const isPlayed = this.played?.figure === this.schedule;
    this.#playing = isPlayed ? this.#bestToRecount : this.schedule;
    if (this.#playing === undefined) return tellRoom();
    const request = isPlayed ? {} : { chosen: this.#chosen, gift: runOf(this.gift?.run ?? '') };
    this.#giftOfPlaying = isPlayed ? undefined : this.gift;
    this.#thread ??= this.#startThread();
    this.#thread.postMessage({ figure: this.#playing, ...request });
  }

  #startThread(): Thread<Case | ScheduleRequest> {
    const thread = startThread<Case | ScheduleRequest, Played>(workerUrl, {
      onMessage: (played) => this.#receive(played),
      onFailure: (sentence) => {
        this.#thread = undefined;
        this.#playing = undefined;
        this.#view.showTrouble(sentence);
      },
    });
    thread.postMessage(exercise);
    return thread;
  }

  #receive(played: Played): void {
    const { figure, mismatch, overruled, caught, caughtByGift } = played;
    const { earned = [], unearned = [] } = Object.groupBy(caught, ({ title }) =>
      findWinner(this.#giftOfPlaying, caughtByGift.includes(title)) === 'player'
        ? 'earned'
        : 'unearned',
    );
    const counted = { ...figure, rows: figure.rows.slice(0, mismatch?.row) };
    const hash = this.#playing === this.#bestToRecount ? this.#storedBestHash : hashOf(counted);
    if (unearned.length === 0) {
      keepBest({ bugs: caught.length, rows: counted.rows.length, hash });
      if (caught.length > 0) this.#credit.keepOwnWin(hashOf(figure));
    }
    if (this.#playing === this.#bestToRecount) this.#bestToRecount = undefined;
    if (this.#playing === this.schedule) {
      if (formatSchedule(figure) !== formatSchedule(this.schedule))
        history.replaceState(this.#credit.noteRun(hashOf(figure)), '', hashOf(figure));
      if (
        overruled &&
        formatSchedule(this.earlier.at(-1)?.schedule ?? example) === formatSchedule(figure)
      )
        this.earlier.pop();
      if (caught.some(({ title }) => title === this.hinted?.title)) this.hinted = undefined;
      addTrophies(earned.map(({ title }) => title));
      this.earned = earned;
      this.spoiledBy = unearned.length > 0 ? this.#giftOfPlaying : undefined;
      const before = this.played;
      this.schedule = figure;
      this.played = played;
      this.#view.showResult(this, played, before);
    }
    this.#playing = undefined;
    this.#playNext();
  }
}

function withGuesses(rows: readonly Row[], columns: Schedule['columns']): Schedule {
  return { columns, rows: rows.map((row) => guessAnswers(row, columns, game)) };
}

/** The schedule in the hash of an address, or undefined if it isn't a run of this game. */
export function runOf(hash: string): Schedule | undefined {
  try {
    return runIn(decodeURIComponent(hash.slice(1)), game);
  } catch {
    // The link was cut off, so it can't be decoded.
    return undefined;
  }
}

const hashOf = (run: Schedule) => `#${encodeURIComponent(formatSchedule(run))}`;

/**
 * Reports the best run to the classroom's page (harness/apps/room/browser/attendee.ts), if this page is in its frame.
 * That page decides what leaves the laptop.
 */
function tellRoom(): void {
  const { bugs: count = 0, hash = '' } = readBestRun() ?? {};
  const run = runOf(hash);
  if (window.parent === window || run === undefined) return;
  window.parent.postMessage(
    { number: exercise.number, bugs: count, run: formatSchedule(run) },
    '/',
  );
}
