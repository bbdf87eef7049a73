// How the room's pages hear from their server. They poll for what the class does, and the day's moves are pushed to them.
import { wholeSeconds } from '../day/position.ts';
import type { Projected, SlideFragment } from '../overview.ts';
import type { Projection } from '../plan/stop.ts';
import { KEY } from '../report.ts';

/** A page that shows where the day is. */
export interface DayScreen<View> {
  /** Puts a projection on the stage, and resolves with its last fragment. */
  show(shown: Projection, fragment: SlideFragment): Promise<number>;
  /** Draws everything else. It's called after each change, and every second for the clock. */
  draw(view: View): void;
}

/**
 * Polls a URL every second, and passes each answer to `show`. While the server doesn't answer, `miss` is called
 * instead, with whether the server is there but no longer has that address. Returns a function that polls at once, out of turn.
 */
export function follow<Value>(
  url: string,
  show: (value: Value) => void,
  miss: (isGone: boolean) => void,
): () => Promise<void> {
  const poll = async () => {
    const response = await fetch(url).catch(() => undefined);
    const value = response?.ok ? await response.json().catch(() => undefined) : undefined;
    if (value === undefined) miss(response?.status === 404);
    else show(value as Value);
  };
  void poll();
  setInterval(() => void poll(), POLL_MS);
  return poll;
}

/** Passes each of the server's events to `take`. When the connection is lost, it calls `miss` and keeps trying. */
export function followEvents<Value>(
  url: string,
  take: (value: Value) => void,
  miss = () => {},
): void {
  const events = new EventSource(url);
  events.addEventListener('message', ({ data }) => take(JSON.parse(data as string) as Value));
  events.addEventListener('error', () => {
    // After some errors, a browser wouldn't try again by itself.
    events.close();
    miss();
    setTimeout(() => followEvents(url, take, miss), POLL_MS);
  });
}

/** Lets a public projector follow the instructor. Its machine's clock may differ, so it counts the seconds itself. */
export function followProjection(screen: DayScreen<Projected>): void {
  let draw: (() => void) | undefined;
  followEvents<Projected>(`${roomPath()}/events`, ({ shown, fragment, clock }) => {
    const endsAt = Date.now() + (clock?.seconds ?? 0) * 1000;
    draw = () => {
      const seconds = wholeSeconds(endsAt - Date.now());
      const isShown = clock && (clock.isHere || seconds > 0);
      screen.draw({ shown, fragment, clock: isShown ? { ...clock, seconds, endsAt } : undefined });
    };
    void screen.show(shown, fragment);
    draw();
  });
  setInterval(() => draw?.(), CLOCK_TICK_MS);
}

/** The secret first part of this page's path, such as `/k5m2xp`. */
export function roomPath(): string {
  return `/${location.pathname.split('/')[1]}`;
}

/** Whether this page comes from the instructor's server. The public one has no route that steers. */
export function mayLead(): boolean {
  return KEY.test(roomPath().slice(1));
}

export const CLOCK_TICK_MS = 1_000;
const POLL_MS = 1_000;
