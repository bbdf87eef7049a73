// The attendee's end of the connection to a room. It posts the attendee's whole state every ten seconds, and soon after
// each change, and the server's answer says what the room is doing. room-link.ts uses it in the terminal, and
// browser/attendee.ts in the browser.
import {
  type CodeFiles,
  digestFiles,
  findHandInState,
  type HandInState,
  packFiles,
} from './hand-in.ts';
import {
  type RoomAnswer,
  type LatestRun,
  fingerprint,
  type HandedIn,
  MAX_TEXT,
  type RoomReport,
  type ShownCode,
  type Stage,
} from './report.ts';
import { failureFactsOf } from '../../engine/counterexample/failure-facts.ts';

/** Who somebody is in a room. Their laptop remembers it, so they're the same person after a break. */
export interface Joined {
  /** The room's address, with its word. */
  readonly address: string;
  readonly name: string;
  readonly key: string;
}

/** What an attendee can switch on and off. */
export interface Wishes {
  readonly needsHelp: boolean;
  readonly showsCode: boolean;
}

export const NO_WISHES: Wishes = { needsHelp: false, showsCode: false };

/** What an attendee's laptop keeps. Clients with the same key have to share it, or they'd contradict each other. */
export interface Laptop {
  wishes: Wishes;
  /** The attendee's current code for all exercises. */
  readCode(): CodeFiles;
}

/** An attendee's client, in the browser or in `npm start`. It sends the room their reports. */
export class Member {
  readonly #joined: Joined;
  readonly #heard: (answer: RoomAnswer | undefined) => void;
  readonly #ended = new AbortController();
  #attempt: LatestRun | undefined;
  #stage: Stage | undefined;
  #repair: ShownCode | undefined;
  readonly #laptop: Laptop;
  /** What the room said last about its collection. */
  #collection: Pick<RoomAnswer, 'collects' | 'held'> = { collects: false };
  #heardWishes = NO_WISHES;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isSending = false;
  #isAddressGone = false;
  /** Whether something has changed since the last report. */
  #hasNews = false;

  /** @param heard Gets every answer, and undefined if there was none */
  constructor(joined: Joined, heard: (answer: RoomAnswer | undefined) => void, laptop: Laptop) {
    [this.#joined, this.#heard, this.#laptop] = [joined, heard, laptop];
  }

  get name(): string {
    return this.#joined.name;
  }

  get wishes(): Wishes {
    return this.#laptop.wishes;
  }

  /** The wishes in the last report that the room has accepted. */
  get heardWishes(): Wishes {
    return this.#heardWishes;
  }

  /** Whether the last report found a room that doesn't have this address, as after "Begin the day again". */
  get isAddressGone(): boolean {
    return this.#isAddressGone;
  }

  /** Whether the instructor has the code that the laptop has at this moment. */
  findHandInState(): HandInState {
    return findHandInState(this.#collection, () => this.#laptop.readCode());
  }

  /** Reports the page that the browser shows. */
  moveTo(stage: Stage): void {
    this.#stage = stage;
    this.reportSoon();
  }

  /** Reports the result of the latest run. */
  tell(attempt: LatestRun): void {
    this.#attempt = attempt;
    this.reportSoon();
  }

  /** While the attendee is in an outage, "Show my code" shows that repair in place of their exercise. Undefined ends that. */
  tellRepair(repair: ShownCode | undefined): void {
    this.#repair = repair;
    this.reportSoon();
  }

  toggle(wish: keyof Wishes): void {
    this.#laptop.wishes = { ...this.wishes, [wish]: !this.wishes[wish] };
    this.reportSoon();
  }

  /** Sends the attendee's code, except for files that are too long. Returns whether the room has taken it. */
  async handIn(): Promise<boolean> {
    const sent: HandedIn = { key: this.#joined.key, ...packFiles(this.#laptop.readCode()) };
    const answer = await post(`${this.#joined.address}/files`, sent, this.#ended.signal);
    if (answer !== undefined)
      this.#collection = { collects: true, held: (answer as Pick<RoomAnswer, 'held'>).held };
    // The code may have changed on the way, or have arrived although the answer was lost.
    this.reportSoon();
    return answer !== undefined;
  }

  /** Stops reporting. The room remembers what it knows until it ends. */
  end(): void {
    clearTimeout(this.#timer);
    this.#ended.abort();
  }

  /** Schedules a report after a short delay, so that several changes in a row make only one. Heartbeats follow it. */
  reportSoon(): void {
    if (this.#ended.signal.aborted) return;
    if (!this.#isSending && !this.#hasNews) this.#sendIn(SOON_MS);
    this.#hasNews = true;
  }

  #sendIn(ms: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#send(), ms);
  }

  /** Sends a report, and schedules the next. Only one is in flight at a time, so none can overtake another. */
  async #send(): Promise<void> {
    [this.#isSending, this.#hasNews] = [true, false];
    const { signal } = this.#ended;
    const sentWishes = this.wishes;
    const collection = this.#collection;
    const reply = await post(this.#joined.address, this.#report(), signal, REFUSALS);
    this.#isAddressGone = reply === GONE;
    const answer = this.#isAddressGone ? undefined : (reply as RoomAnswer | undefined);
    this.#isSending = false;
    if (signal.aborted) return;
    // A hand-in that has overtaken this report knows better what the room holds.
    if (answer && this.#collection === collection) this.#collection = answer;
    if (answer?.isFull) this.#heardWishes = NO_WISHES;
    else if (answer) this.#heardWishes = sentWishes;
    if (answer?.isHelped && this.wishes.needsHelp) this.toggle('needsHelp');
    this.#heard(answer);
    this.#sendIn(this.#hasNews ? SOON_MS : BEAT_MS);
  }

  /** Builds the report. The code and the story only leave the laptop if the attendee has agreed to show them. */
  #report(): RoomReport {
    const { exercise, verdicts = {}, points, story = '', failure, code = '' } = this.#attempt ?? {};
    const { name, key } = this.#joined;
    const { needsHelp, showsCode } = this.wishes;
    // Both texts are cut, because the room would refuse a report that's too long.
    const open = this.#repair ?? { code, story };
    const shown =
      showsCode && open.code !== ''
        ? { ...open, code: open.code.slice(0, MAX_TEXT), story: open.story.slice(0, MAX_TEXT) }
        : undefined;
    return {
      key,
      name,
      needsHelp,
      stage: this.#stage,
      exercise,
      verdicts,
      points,
      told: fingerprint(failureFactsOf({ story, failure }).sentence),
      digests: digestFiles(this.#laptop.readCode()),
      shown,
    };
  }
}

/** Asks the room to forget an attendee, whose clients have ended. */
export async function leaveRoom({ address, key }: Joined): Promise<void> {
  await post(`${address}/leave`, { key });
}

/**
 * Posts JSON, and returns the parsed answer. Returns undefined on any failure instead of throwing, because a workshop's
 * network is often gone for a while. `refusals` has what to return for certain statuses instead.
 */
export async function post(
  url: string,
  body: object,
  ended?: AbortSignal,
  refusals: Readonly<Record<number, unknown>> = {},
): Promise<unknown> {
  const timeout = AbortSignal.timeout(TIMEOUT_MS);
  // Older browsers don't have `any`. There, a request may go on for a moment after the end.
  const signal = (ended && AbortSignal.any?.([timeout, ended])) ?? timeout;
  try {
    const response = await fetch(url, { method: 'POST', body: JSON.stringify(body), signal });
    return response.ok ? await response.json() : refusals[response.status];
  } catch {
    return undefined;
  }
}

const NO_PLACE: RoomAnswer = { collects: false, isFull: true };
const GONE = Symbol('The room has another address');
const REFUSALS = { 503: NO_PLACE, 404: GONE };
/** The heartbeat: how often a laptop reports, and hears what the room does. */
export const BEAT_MS = 10_000;
const SOON_MS = 500;
const TIMEOUT_MS = 5_000;
