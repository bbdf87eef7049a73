// The large runs, in which the costs and the latency of gossiping a number are measured.
import type { Draw, ProcessId } from '#harness';
import { quantile } from '../../shared/quantile.ts';
import { Cluster } from './cluster.ts';
import type { Usage } from './meter.ts';
import type { ServerClass } from './watched.ts';

export const SERVERS = 20;
export const NUMBERS_PER_SECOND = 100;
/** Costs are averages over so many seconds. Over a whole run, a cheap beginning would hide their growth. */
const WINDOW_SECONDS = 10;

/** Twenty servers, whose clients tell them a hundred numbers a second. */
export class Load extends Cluster {
  /** For how long clients have told numbers. */
  seconds = 0;
  readonly #draw: Draw;

  constructor(Attempt: ServerClass, draw: Draw) {
    super(Attempt, { size: SERVERS, seed: draw.integer(1, 2 ** 30), isDrawn: false });
    this.#draw = draw;
  }

  /** Clients tell numbers to random servers. Each has nine random digits, so that ranges don't compress them. */
  tellFor(seconds: number): this {
    const { running, world } = this;
    for (let i = 0; i < seconds * NUMBERS_PER_SECOND && !this.isStopped; i++) {
      let n: number;
      do n = this.#draw.integer(100_000_000, 999_999_999);
      while (this.told.has(n));
      this.tell(this.#draw.pick(running), n);
      this.runUntil(world.nowMs + 1_000 / NUMBERS_PER_SECOND);
    }
    this.seconds += seconds;
    return this;
  }

  /** The clients fall silent, and the servers get their time for repairs. */
  finish(): this {
    const { nowMs } = this.world;
    this.settle(() => nowMs);
    return this;
  }

  /**
   * Crashes the `deaths` servers that the quietest one talks to most. That exposes hubs, and servers with few neighbours.
   */
  kill(deaths: number): readonly ProcessId[] {
    const { ids, meter } = this;
    const sent = this.perNumber('messages');
    const quietest = ids[sent.indexOf(Math.min(...sent))]!;
    const closest = ids
      .filter((id) => id !== quietest)
      .toSorted((a, b) => meter.between(quietest, b) - meter.between(quietest, a))
      .slice(0, deaths);
    for (const id of closest) this.world.crash(id);
    return ids.filter((id) => closest.includes(id));
  }

  /** What each server has used for one number, in the ten seconds up to `until`. */
  perNumber(what: keyof Usage, until = this.seconds): readonly number[] {
    const from = Math.max(0, until - WINDOW_SECONDS);
    const numbers =
      Math.min(until * NUMBERS_PER_SECOND, this.told.size) - from * NUMBERS_PER_SECOND;
    return this.meter.used(what, from, until).map((used) => used / Math.max(1, numbers));
  }

  /** Each message type's share of the bytes that a server has sent in the last ten seconds. */
  sharesByType(id: ProcessId): readonly [string, number][] {
    return this.meter.sharesByType(id, Math.max(0, this.seconds - WINDOW_SECONDS), this.seconds);
  }

  /** What all servers together have used for one number, in the last ten seconds. */
  total(what: keyof Usage): number {
    return this.perNumber(what).reduce((a, b) => a + b);
  }

  /** Whether a server has already used more than ten seconds allow, at so much for each number. */
  exceeds(what: keyof Usage, most: number): boolean {
    const part = Math.min(1, this.seconds / WINDOW_SECONDS);
    return Math.max(...this.perNumber(what)) * part > most;
  }

  /** A quantile of the time from a client to the last server. */
  latencyMs(part: number): number {
    const all = [...this.told.values()].map(({ delaysMs }) => delaysMs[SERVERS - 1] ?? Infinity);
    return Math.ceil(quantile(all, part));
  }
}
