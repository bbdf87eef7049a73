// A model of the simplest right stores, whose timestamps and answers the players of the game predict.
import { LEAP_MS, type ProcessId } from '#harness';

export const GAME_UNCERTAINTY_MS: Readonly<Record<ProcessId, number>> = { paris: 4, tokyo: 5 };
/** The true time of a game's first row. */
export const GAME_START_MS = 104;
/** The time that a player's read of `tomorrow` asks about. */
export const TOMORROW_MS = LEAP_MS.days;

export interface ModelRequest {
  readonly client: ProcessId;
  readonly store: ProcessId;
  /** The timestamp of a write, or the time of a read. The reply comes when that has definitely passed. */
  readonly until: number;
  /** The value of a write, in the words of its cell. */
  readonly value?: string;
  isReplied?: boolean;
  /** A row has waited for the reply, so slower code has replied as well. */
  isAwaited?: boolean;
}

export class ReferenceModel {
  readonly requests: ModelRequest[] = [];
  /** How far each clock is ahead of the true time. The run keeps this up to date. */
  readonly #aheadMs: ReadonlyMap<ProcessId, number>;
  /** The true time, if all replies come as early as they can. */
  #nowMs = GAME_START_MS;

  constructor(aheadMs: ReadonlyMap<ProcessId, number>) {
    this.#aheadMs = aheadMs;
  }

  write(client: ProcessId, store: ProcessId, value: string): void {
    const last = this.writesIn(store).at(-1)?.until ?? 0;
    const until = Math.max(this.#trueTime(store).latest, last + 1);
    this.requests.push({ client, store, until, value });
    this.#replyIfDue(store);
  }

  read(client: ProcessId, store: ProcessId, until: number): void {
    this.requests.push({ client, store, until });
    this.#replyIfDue(store);
  }

  wait(ms: number): void {
    this.#nowMs += ms;
    for (const store of Object.keys(GAME_UNCERTAINTY_MS)) this.#replyIfDue(store);
  }

  /** Lets time pass until a client has all replies but those that are due tomorrow. */
  awaitReplies(client: ProcessId): void {
    for (const request of this.requests) {
      if (request.client !== client || this.isDueTomorrow(request)) continue;
      while (!request.isReplied) this.wait(1);
      request.isAwaited = true;
    }
  }

  isDueTomorrow({ until }: ModelRequest): boolean {
    return until === TOMORROW_MS && this.#nowMs < TOMORROW_MS;
  }

  writesIn(store: ProcessId): readonly ModelRequest[] {
    return this.requests.filter((each) => each.store === store && each.value !== undefined);
  }

  #trueTime(store: ProcessId): { readonly earliest: number; readonly latest: number } {
    const now = this.#nowMs + (this.#aheadMs.get(store) ?? 0);
    const ms = GAME_UNCERTAINTY_MS[store] ?? 0;
    return { earliest: now - ms, latest: now + ms };
  }

  /** A store looks at its clock in each ms, and at each request. */
  #replyIfDue(store: ProcessId): void {
    const { earliest } = this.#trueTime(store);
    for (const each of this.requests)
      each.isReplied ||= each.store === store && each.until < earliest;
  }
}
