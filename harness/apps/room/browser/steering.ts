// Next and Back in the instructor's two windows. A window makes each move itself, and then tells the other window and
// the server. Everybody keeps the position with the highest revision, so the slides turn while the room is down, and
// the server catches up when it's back.
import { announceMove, type NextAnnouncement } from '../day/announcement.ts';
import { type DayForecast, forecastDay } from '../day/forecast.ts';
import { type DayMove, moveDay } from '../day/moves.ts';
import { type DayPosition, findStop, plannedVisit, projectedAt, stopAt } from '../day/position.ts';
import { isDayPosition } from '../day/read-position.ts';
import { post } from '../member.ts';
import type { Projected } from '../overview.ts';
import type { DayPlan, DayStop } from '../plan/stop.ts';
import { CLOCK_TICK_MS, type DayScreen, followEvents, roomPath } from './follow.ts';
import type { KeyCommand } from './keys.ts';

export interface SteeringView extends Projected {
  readonly plan: DayPlan;
  readonly stop: DayStop;
  /** The place in the agenda. It differs from `stop` in an unplanned break, and in the other decks and games. */
  readonly planned: DayStop;
  /** What Next will do. Undefined at the end. */
  readonly next: NextAnnouncement | undefined;
  /** The stop whose row was clicked. Next goes there. */
  readonly previewed: DayStop | undefined;
  readonly visited: DayPosition['visited'];
  /** The moment from which the agenda's times count. Undefined until the day begins, or the instructor names it. */
  readonly startedAt: number | undefined;
  readonly canGoBack: boolean;
  /** Next was pressed while the clock has time left, and waits for the second press. */
  readonly isConfirming: boolean;
  /** The server doesn't answer. */
  readonly isLost: boolean;
  readonly forecast: DayForecast;
}

export interface SteeredScreen extends DayScreen<SteeringView> {
  /** Closes what `cover` has announced. */
  uncover?(): void;
}

/** What changes the meaning of the next key. Both windows know it, because either may have the focus. */
interface PendingPress {
  readonly previewed?: string | undefined;
  readonly confirmsUntil?: number;
  readonly isCovered?: boolean;
}

interface WindowNews {
  readonly position?: DayPosition;
  readonly pending?: PendingPress;
  /** The secret path that has replaced this one, because the day has begun again. */
  readonly newPath?: string;
}

interface SteeredDay {
  readonly plan: DayPlan;
  readonly position: DayPosition;
}

/** Connects a page to the day. */
export function steer(screen: SteeredScreen): Steering {
  const steering = new Steering(screen);
  addEventListener('pagehide', () => screen.uncover && steering.cover(false));
  return steering;
}

export class Steering {
  readonly #screen: SteeredScreen;
  readonly #otherWindows = new BroadcastChannel(roomPath());
  #day: SteeredDay | undefined;
  #pending: PendingPress = {};
  #isLost = false;
  /** What the stage was last asked to show, as JSON. */
  #staged = '';
  #lastFragment = 0;
  /** Keys wait here while the day or a slide loads, because only a drawn slide tells whether it has another fragment. */
  readonly #waiting: ((day: SteeredDay) => void)[] = [];
  #isLoading = true;

  constructor(screen: SteeredScreen) {
    this.#screen = screen;
    this.#otherWindows.addEventListener('message', ({ data }) => this.#take(data as WindowNews));
    this.#followServer();
    setInterval(() => this.#draw(), CLOCK_TICK_MS);
  }

  next(): void {
    if (this.#pending.isCovered) return this.#share({ pending: {} });
    this.#whenLoaded(({ plan, position }) => {
      const move = this.#nextMove();
      const endsEarly = announceMove(plan, position, move, Date.now())?.endsEarly;
      if (!endsEarly || this.#isConfirming()) return this.#move({ plan, position }, move);
      this.#share({ pending: { confirmsUntil: Date.now() + CONFIRM_MS } });
    });
  }

  back(): void {
    if (this.#isPending()) return this.#share({ pending: {} });
    this.#whenLoaded((day) => this.#move(day, { kind: 'back', lastFragment: this.#lastFragment }));
  }

  breakNow(): void {
    this.#whenLoaded((day) => this.#move(day, { kind: 'break' }));
  }

  addMinutes(minutes: number): void {
    this.#whenLoaded((day) => this.#move(day, { kind: 'minutes', minutes }));
  }

  correctStart(startedAt: number): void {
    this.#whenLoaded((day) => this.#move(day, { kind: 'start', startedAt }));
  }

  /** Tells the server of the moves that were made while it was down, before this window forgets them. */
  async saveMoves(): Promise<void> {
    if (this.#day) await tellServer(this.#day.position);
  }

  /** Takes both windows to the room's new secret path. */
  moveWindowsTo(newPath: string): void {
    this.#share({ newPath });
  }

  /** Lets Next go to the stop with this id. Back and Escape cancel that. */
  preview(id: string | undefined): void {
    this.#share({ pending: { previewed: id === this.#day?.position.at.stop ? undefined : id } });
  }

  /** Says whether somebody's code or a question covers the instructor's page. Then the next key only closes it. */
  cover(isCovered: boolean): void {
    if (isCovered === (this.#pending.isCovered ?? false)) return;
    this.#pending = { isCovered };
    this.#share({ pending: this.#pending });
  }

  /** Carries out a key's command, if it's one that steers the day. */
  obey(command: KeyCommand): void {
    if (command === 'next' || command === 'back') this[command]();
    if (command === 'cancel' && this.#isPending()) this.#share({ pending: {} });
  }

  /** A room that starts again may have another plan, so the plan is fetched anew after each lost connection. */
  #followServer(): void {
    let fetched: Promise<DayPlan> | undefined;
    const miss = () => {
      fetched = undefined;
      this.#isLost = true;
      this.#draw();
    };
    const hear = (position: DayPosition) => {
      fetched ??= fetch(`${roomPath()}/plan`).then((reply) => reply.json() as Promise<DayPlan>);
      void fetched.then((plan) => this.#reconcile({ plan, position }), miss);
    };
    followEvents(`${roomPath()}/events`, hear, miss);
  }

  #reconcile({ plan, position }: SteeredDay): void {
    const own = this.#day?.position;
    const isAhead = isDayPosition(plan, own) && own.revision > position.revision;
    if (isAhead) void tellServer(own);
    this.#day = { plan, position: isAhead ? own : position };
    this.#isLost = false;
    this.#draw();
  }

  #nextMove(): DayMove {
    const { previewed } = this.#pending;
    return previewed === undefined
      ? { kind: 'next', lastFragment: this.#lastFragment }
      : { kind: 'jump', stop: previewed };
  }

  #isConfirming(): boolean {
    return Date.now() < (this.#pending.confirmsUntil ?? 0);
  }

  #isPending(): boolean {
    const { isCovered = false, previewed } = this.#pending;
    return isCovered || previewed !== undefined || this.#isConfirming();
  }

  #move(day: SteeredDay, move: DayMove): void {
    const position = moveDay(day.plan, day.position, move, Date.now());
    void tellServer(position);
    this.#share({ position, pending: {} });
  }

  #share(news: WindowNews): void {
    this.#otherWindows.postMessage(news);
    this.#take(news);
  }

  #take({ position, pending = this.#pending, newPath }: WindowNews): void {
    if (newPath) return location.replace(location.pathname.replace(roomPath(), newPath));
    const day = this.#day;
    if (day && isDayPosition(day.plan, position) && position.revision > day.position.revision)
      this.#day = { plan: day.plan, position };
    const closes = this.#pending.isCovered && !pending.isCovered;
    this.#pending = pending;
    if (closes) this.#screen.uncover?.();
    if (pending.confirmsUntil) setTimeout(() => this.#draw(), CONFIRM_MS);
    this.#draw();
  }

  #whenLoaded(act: (day: SteeredDay) => void): void {
    this.#waiting.push(act);
    this.#runWaiting();
  }

  #runWaiting(): void {
    while (this.#day && !this.#isLoading && this.#waiting.length > 0)
      this.#waiting.shift()?.(this.#day);
  }

  #draw(): void {
    if (this.#day === undefined) return;
    const view = this.#view(this.#day, Date.now());
    void this.#stage(view);
    this.#screen.draw(view);
  }

  async #stage({ shown, fragment }: Projected): Promise<void> {
    const staged = JSON.stringify([shown, fragment]);
    if (staged === this.#staged) return;
    this.#staged = staged;
    this.#isLoading = true;
    const lastFragment = await this.#screen.show(shown, fragment);
    if (staged !== this.#staged) return;
    this.#lastFragment = lastFragment;
    this.#isLoading = false;
    this.#draw();
    this.#runWaiting();
  }

  #view({ plan, position }: SteeredDay, now: number): SteeringView {
    const next = announceMove(plan, position, this.#nextMove(), now);
    const isConfirming = this.#isConfirming() && next?.endsEarly === true;
    return {
      ...projectedAt(plan, position, now),
      plan,
      stop: stopAt(plan, position.at),
      planned: stopAt(plan, plannedVisit(position.at)),
      next: isConfirming ? { ...next, action: 'Press again to end it' } : next,
      previewed: findStop(plan, this.#pending.previewed),
      visited: position.visited,
      startedAt: position.at.startedAt,
      canGoBack: this.#isPending() || moveDay(plan, position, { kind: 'back' }, now) !== position,
      isConfirming,
      isLost: this.#isLost,
      forecast: forecastDay(plan, position, now),
    };
  }
}

/** A request that fails needs no retry, because the position is sent again when the server is heard to be behind. */
function tellServer(position: DayPosition): Promise<unknown> {
  return post(`${roomPath()}/position`, position);
}

/** The time for the second press that ends a clock early. */
const CONFIRM_MS = 3_000;
