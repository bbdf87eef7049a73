import { count, type ProcessId, type TraceEvent, violated } from '#harness';
import { Insistent } from './client.ts';
import type { AnyMessage } from './messages.ts';
import { ANSWER_MS, COLLECT_MS, Network, TICK_MS } from './network.ts';
import { judgeValues, THREE, TWO_TRIES } from './scripts.ts';
import { Scripted, TIMERS } from './server.ts';

export interface Delays {
  readonly replyMs: number;
  readonly applyMs: number;
}

export const QUICK: Delays = { replyMs: 2, applyMs: 0 };

export interface Load {
  /** So many reads come at once, */
  readonly reads?: number;
  /** and again after each gap, */
  readonly gapMs?: number;
  /** for this long. */
  readonly forMs?: number;
  /** Each time, a write comes with them. */
  readonly writes?: boolean;
  /** These get lost, from soon after the beginning */
  readonly loses?: 'questions' | 'answers' | 'values';
  /** for this long, and until s1 has sent the next one. */
  readonly lossMs?: number;
}

/** For the way to the leader and back. */
const TRAVEL_MS = 2;
const LOSS_BEGINS_MS = 300;

/**
 * A cluster that runs by itself, under one load after the other. S1 always leads, so each read has to get its value
 * in time.
 */
export class Traffic {
  readonly network: Network;
  readonly #followers: readonly ProcessId[];
  #delays = QUICK;
  #reads = 0;
  /** The load before this one, in words. */
  #past = '';
  /** The reads that have no value yet, oldest first, and when each began. */
  readonly #open = new Map<number, number>();
  /** The oldest read that s1 has neither asked about nor answered. */
  #collected: TraceEvent | undefined;
  #seen = 0;
  /** When the last loss was over. */
  #healedMs = -Infinity;

  constructor(ids: readonly ProcessId[] = THREE) {
    const cast = { s1: applyingAfter(() => this.#delays.applyMs), kiosk: Insistent };
    this.network = new Network(ids, ['alice', 'kiosk'], 1, cast);
    this.#followers = ids.slice(1);
    this.network.elect('s1', this.#followers);
    this.network.replicate('s1', this.#followers);
    this.network.world.release();
  }

  /** All that's on its way arrives first, so no read meets both the old and the new delays. */
  change(delays: Delays): this {
    const { world } = this.network;
    world.runFor(2 * (this.#delays.replyMs + this.#delays.applyMs));
    for (const id of this.#followers) world.slow(id, 's1', delays.replyMs - this.#delays.replyMs);
    if (this.#reads > 0 && delays.replyMs > this.#delays.replyMs)
      this.#past = `replies took ${this.#delays.replyMs} ms`;
    this.#delays = delays;
    return this;
  }

  /** Plays a load until all of its reads have their values. @throws Broken */
  bear(load: Load): this {
    const { reads = 1, gapMs = Infinity, forMs = 1, writes = false } = load;
    const { world } = this.network;
    const startMs = world.nowMs;
    for (let atMs = startMs; atMs < startMs + forMs; atMs += gapMs) {
      if (writes)
        world.callAt(
          atMs,
          'alice',
          'goes on',
          (it) => 'writes' in it && it.writes(`v${atMs}`, 's1'),
        );
      world.callAt(atMs, 'kiosk', 'turns to s1', (it) => {
        for (let n = 0; n < reads && it instanceof Insistent; n++) {
          this.#open.set(++this.#reads, atMs);
          it.asks(this.#reads, 's1');
        }
      });
    }
    if (load.loses !== undefined) this.#lose(load.loses, load.lossMs ?? 0);
    const now = inWords(load);
    this.#collected = undefined;
    do {
      world.runFor(TICK_MS);
      for (const { events } = world.trace; this.#seen < events.length; this.#seen++)
        this.#see(events[this.#seen] as TraceEvent, now);
      const [id, beganMs = Infinity] = this.#open.entries().next().value ?? [];
      if (id !== undefined && world.nowMs > this.#dueMs(beganMs)) this.#tooLate(id, beganMs, now);
    } while (this.#open.size > 0 || world.nowMs < startMs + forMs);
    judgeValues(this.network);
    this.#past = now;
    return this;
  }

  #lose(loses: NonNullable<Load['loses']>, forMs: number): void {
    const { world } = this.network;
    const links = {
      questions: this.#followers.map((id) => ['s1', id] as const),
      answers: this.#followers.map((id) => [id, 's1'] as const),
      values: [['s1', 'kiosk'] as const],
    }[loses];
    const [fromMs, text] = [world.nowMs + LOSS_BEGINS_MS, `${loses} get lost`];
    const healAfterTheNext = (since: number, untilMs: number) => {
      const isLost = world.trace.events.slice(since).some(({ kind }) => kind === 'lose');
      if (!isLost && world.nowMs < untilMs) {
        const { length } = world.trace;
        return void world.faultAt(world.nowMs + TICK_MS, () => healAfterTheNext(length, untilMs));
      }
      world.heal(links, text);
      this.#healedMs = world.nowMs;
    };
    world.faultAt(fromMs, () => {
      world.cut(links, text);
      this.#healedMs = Infinity;
    });
    world.faultAt(fromMs + forMs, () =>
      healAfterTheNext(world.trace.length, world.nowMs + TWO_TRIES.withinMs),
    );
  }

  /** After a loss, there's a second. */
  #dueMs(beganMs: number): number {
    if (!this.#isAfterALoss(beganMs)) return beganMs + ANSWER_MS + TRAVEL_MS;
    return Math.max(beganMs, this.#healedMs) + TWO_TRIES.withinMs + TRAVEL_MS;
  }

  #isAfterALoss(atMs: number): boolean {
    return atMs < this.#healedMs + TWO_TRIES.withinMs;
  }

  #see(event: TraceEvent, now: string): void {
    if (event.kind !== 'send' && event.kind !== 'deliver') return;
    const message = event.message as AnyMessage;
    if (event.process === 'kiosk' && message.type === 'Value') {
      if (event.at <= this.#dueMs(this.#open.get(message.id) ?? 0)) this.#open.delete(message.id);
    }
    if (event.process !== 's1') return;
    if (event.kind === 'deliver') {
      if (message.type === 'Read' && this.#open.has(message.id)) this.#collected ??= event;
      return;
    }
    const since = this.#collected ?? event;
    this.#collected = undefined;
    // If anything is slow or lost, a leader may be waiting for that.
    const isCalm = this.#delays === QUICK && !this.#isAfterALoss(since.at);
    if (isCalm && event.at - since.at > COLLECT_MS + TICK_MS) {
      const waited = `s1 sent nothing for ${Math.round(event.at - since.at)} ms after a read arrived`;
      const sentence = `${waited}, but may only collect reads for ${COLLECT_MS} ms.`;
      violated(`${sentence} ${this.#story(now)}`, this.network.world.trace, since, event);
    }
  }

  #tooLate(id: number, beganMs: number, now: string): never {
    const { replyMs, applyMs } = this.#delays;
    const more = `Replies took ${replyMs} ms, and applying ${applyMs}. kiosk asked again. ${this.#story(now)}`;
    const withinMs = this.#isAfterALoss(beganMs) ? TWO_TRIES.withinMs : ANSWER_MS;
    return this.network.neverAnswered('kiosk', 's1', this.#followers, more, { id, withinMs });
  }

  #story(now: string): string {
    return [now && `Now, ${now}.`, this.#past && `Before, ${this.#past}.`].join(' ').trim();
  }
}

function inWords({ reads = 1, gapMs, loses }: Load): string {
  if ((gapMs ?? 1) < 1) return 'reads came without a pause';
  const many = reads === 1 ? 'a read came' : `${count(reads)} reads came at once`;
  if (gapMs === undefined) return reads === 1 ? '' : many;
  return `${many} every ${gapMs} ms${loses ? `, and some ${loses} got lost at first` : ''}`;
}

/** A leader that applies each entry this long after it's committed. Under load, it never catches up. */
function applyingAfter(applyMs: () => number): typeof Scripted {
  return class extends Scripted {
    override receive(message: AnyMessage, from: ProcessId): void {
      const before = this.commitIndex;
      super.receive(message, from);
      if (this.commitIndex > before) this.setTimer(`${APPLY}${this.commitIndex}`, applyMs());
    }

    override timeout(timer: string): void {
      // An attempt may call its own `timeout` without a name.
      if (!String(timer).startsWith(APPLY)) super.timeout(timer);
      else this.raftApply(Math.max(this.lastApplied, Number(timer.slice(APPLY.length))));
    }
  };
}

const APPLY = `${TIMERS.apply} up to `;
