import { count, effortFromNow, type ProcessId } from '#harness';
import { Insistent } from './client.ts';
import { clients } from './figures.ts';
import type { AnyMessage } from './messages.ts';
import { ANSWER_MS, type Network, TICK_MS, type World } from './network.ts';
import {
  FOLLOWERS,
  LOST,
  OUT,
  readsThroughTheLog,
  THREE,
  TWO_TRIES,
  withASilentKiosk,
  withOneWrite,
} from './scripts.ts';

// A leader gets ten thousand reads, a few at a time. Whatever it counts on the way would reach its limit.
// Reads through the log are spared, because a log of that length would take minutes.

/** Past 10,000. */
const READS = 10_200;
/** An attempt may keep every read and look at all of them each time, or send much more. Then its life is shorter. */
const MOST = { effort: 6_000_000, entries: 280_000 } as const;
const TO_S3 = [['s1', 's3']] as const;
const SLOW_MS = 150;
const AWAY = 's3 is out of reach';

/** Each read is asked twice, because its questions get lost. In the end, only the other follower is left. */
export function withManyRepeats(): void {
  if (readsThroughTheLog()) return;
  const term = new LongTerm();
  const { world } = term.network;
  const past = (reads: number) => `${count(reads)} reads were asked twice, and only s2 answered`;
  const reads = inWaves(term.network, 20, (ids, before) => {
    whileCut(term.network, () => term.ask(ids));
    term.serve(ids, { past: () => past(before), withinMs: TWO_TRIES.withinMs });
  });
  world.heal(TO_S3, AWAY).crash('s2').runFor(ANSWER_MS);
  term.end(reads, { past: () => past(reads), follower: 's3' });
}

/** Their questions get lost, and their client gives them up. In between, one of its reads is served. */
export function withManyAbandoned(): void {
  if (readsThroughTheLog()) return;
  const term = new LongTerm();
  const past = (reads: number) => `the questions for ${count(reads)} reads got lost`;
  const reads = inWaves(term.network, 60, (ids, before) => {
    whileCut(term.network, () => term.ask(ids, { givesUp: true }));
    term.serve([2 * READS + before], {
      past: () => past(before + ids.length),
      withinMs: TWO_TRIES.withinMs,
    });
  });
  term.end(reads, { past: () => past(reads) });
}

/** The same if they all wait at once. More would be too many messages for an attempt that repeats them all in one step. */
export function withAFullQueue(): void {
  if (readsThroughTheLog()) return;
  const term = new LongTerm();
  let reads = 0;
  whileCut(term.network, () => {
    const give = (ids: readonly number[]) => term.ask(ids, { givesUp: true }).runFor(1);
    reads = inWaves(term.network, 110, give, 5_500);
  });
  const past = () => `the questions for ${count(reads)} reads got lost`;
  term.serve([reads], { past, withinMs: TWO_TRIES.withinMs });
}

/** The reads wait in vain until their term is over. */
export function withManyLostTerms(): void {
  if (readsThroughTheLog()) return;
  const network = withASilentKiosk(THREE);
  inWaves(network, 850, (ids, before) => {
    whileCut(network, () =>
      network.open(
        ids.map((id) => ['kiosk', id]),
        's1',
      ),
    );
    network.catchUp('s1', FOLLOWERS);
    network.elect('s2', ['s1', 's3'], 0);
    network.elect('s1', FOLLOWERS, 0);
    network.catchUp('s1', FOLLOWERS);
    const more = `Before, ${count(before + ids.length)} reads were lost with their terms.`;
    network.serve('kiosk', 's1', FOLLOWERS, { ...TWO_TRIES, more, id: before + ids.length });
  });
}

/** Each read has had a question of its own, and s2 has answered all but the last. The script is in charge again. */
export function afterALongTerm(): Network {
  const term = new LongTerm();
  const { world } = term.network;
  const past = (reads: number) => `s3 was out of reach for ${count(reads)} reads`;
  const reads = inWaves(term.network, 1, (ids, before) =>
    term.serve(ids, { past: () => past(before) }),
  );
  world.heal(TO_S3, AWAY).hold('s1', 's2').hold('s2', 's1');
  term.serve([reads], { past: () => past(reads), follower: 's3' });
  world.hold('s1', 's3').hold('s3', 's1');
  return term.network;
}

/** Returns the number of reads. */
function inWaves(
  { world }: Network,
  size: number,
  play: (ids: readonly number[], before: number) => void,
  most = READS,
): number {
  const effort = effortFromNow();
  const goesOn = () => effort() < MOST.effort && world.trace.length < MOST.entries;
  let reads = 0;
  for (; reads < most && goesOn(); reads += size) play(numbers(reads, size), reads);
  return reads;
}

function numbers(first: number, size: number): readonly number[] {
  const all = [];
  for (let n = 0; n < size; n++) all.push(first + n);
  return all;
}

function whileCut({ world }: Network, act: () => void): void {
  world.cut(OUT, LOST);
  act();
  world.runFor(1).heal(OUT, LOST);
}

interface Serving {
  /** What has happened so far, in words. */
  readonly past: () => string;
  readonly withinMs?: number;
  readonly follower?: ProcessId;
}

/** Messages arrive by themselves, except at s3. It keeps track of its reads, because looking into such a trace takes long. */
class LongTerm {
  readonly network: Network;
  readonly #open = new Set<number>();

  constructor() {
    const open = this.#open;
    class Counting extends Insistent {
      override receive(message: AnyMessage): void {
        if (message.type === 'Value') open.delete(message.id);
        else if ('id' in message && !open.has(message.id)) return;
        super.receive(message);
      }
    }
    const cast = { kiosk: Counting };
    this.network = withOneWrite(THREE, [...clients, 'kiosk'], cast);
    this.network.world.cut(TO_S3, AWAY).release();
  }

  ask(ids: readonly number[], { givesUp = false } = {}): World {
    return this.network.world.call('kiosk', 'turns to s1', (it) => {
      if (!(it instanceof Insistent)) return;
      for (const id of ids) it.asks(id, 's1');
      if (givesUp) for (const id of ids) it.givesUp(id);
    });
  }

  /** A leader that believes itself nearly full still serves a few reads, but not many that wait for slow replies. */
  end(first: number, serving: Serving): void {
    for (const id of FOLLOWERS) this.network.world.slow(id, 's1', SLOW_MS);
    const past = () =>
      `${serving.past()}. Now, many came at once, and replies took ${SLOW_MS} ms longer`;
    this.serve(numbers(first, 200), { ...serving, past });
  }

  /** @throws Broken */
  serve(ids: readonly number[], { past, withinMs = ANSWER_MS, follower = 's2' }: Serving): void {
    for (const id of ids) this.#open.add(id);
    this.ask(ids);
    for (let ms = 0; ms <= withinMs && this.#open.size > 0; ms += TICK_MS)
      this.network.world.runFor(TICK_MS);
    for (const id of this.#open)
      this.network.neverAnswered('kiosk', 's1', [follower], `Before, ${past()}.`, { id, withinMs });
  }
}
