// Generates the events of a run. Nothing here knows a design. Bugs hide where events meet, so the events of one run
// gather around the same moments and the same server.
import { type Draw, type Fault, Lists, type ProcessId } from '#harness';
import { shuffled } from '../../shared/walk-moves.ts';
import { REPAIR_MS, serverIds } from './cluster.ts';
import { describe, type Event, type Restart, SIZES } from './events.ts';

/** Single numbers are short, and no two sets of them have the same sum or XOR, so a simple checksum will do. */
const NUMBERS = [41, 7, 300, 18, 650, 90, 1_234];
const AUDITED_NUMBERS = [2_500, 5_000, 10_000, 20_000];
/** A number gets this old during a lull. That outlasts a design's window of one or two minutes. */
const LULL_MS = 128_000;
/** Lulls are rare, because gossip goes on during one, which costs as much as many other runs. */
const RUNS_PER_LULL = 30;

/** What the events of one run share. */
class Scene {
  readonly draw: Draw;
  readonly ids: readonly ProcessId[];
  readonly unusedNumbers = [...NUMBERS];
  readonly restarts: Restart[] = [];
  readonly #favourite: ProcessId;
  /** When the events so far begin and end. */
  readonly #momentsMs: number[] = [];

  constructor(draw: Draw) {
    this.draw = draw;
    this.ids = serverIds(draw.pick(SIZES));
    this.#favourite = draw.pick(this.ids);
  }

  some<T>(most: number, make: () => T): T[] {
    return Array.from({ length: this.draw.integer(1, most) }, make);
  }

  /** Picks one of the limits, and a time from 0 up to it. Times are tenths of the limit, which shrink in fewer steps. */
  msUpTo(...limitsMs: number[]): number {
    return (this.draw.integer(0, 10) * this.draw.pick(limitsMs)) / 10;
  }

  /** A time at, shortly before or shortly after an earlier event's beginning or end. */
  nearbyMs(): number {
    const offsetMs = this.draw.pick([-1, 1]) * this.msUpTo(0, 100, 500, 1_000);
    return Math.abs((this.#momentsMs.length > 0 ? this.draw.pick(this.#momentsMs) : 0) + offsetMs);
  }

  /** Returns `atMs`, and lets further events gather around both ends of the span. */
  place(atMs: number, forMs = 0): number {
    this.#momentsMs.push(atMs, atMs + forMs);
    return atMs;
  }

  /** All servers in a random order, which mostly begins with the same one. */
  servers(): [ProcessId, ProcessId, ...ProcessId[]] {
    const first = this.draw.chance(2) ? this.#favourite : this.draw.pick(this.ids);
    return [...new Set([first, ...shuffled(this.ids, this.draw)])] as [ProcessId, ProcessId];
  }

  /** One or all of the links that lead to a server, or away from it. */
  links(id = this.servers()[0]): readonly { from: ProcessId; to: ProcessId }[] {
    const others = this.servers().filter((other) => other !== id);
    const isInward = this.draw.chance(2);
    return others
      .slice(0, this.draw.pick([1, others.length]))
      .map((other) => (isInward ? { from: other, to: id } : { from: id, to: other }));
  }
}

type Source = (scene: Scene) => readonly Event[];

const size: Source = ({ ids }) => [{ kind: 'size', servers: ids.length }];

const tells: Source = (scene) =>
  scene.unusedNumbers.splice(0, scene.draw.integer(1, 5)).map((n) => ({
    kind: 'tell',
    process: scene.servers()[0],
    atMs: scene.place(scene.draw.chance(4) ? scene.msUpTo(100, 1_000) : scene.nearbyMs()),
    n,
  }));

/** Load that keeps news in most messages around an event. */
const trickle: Source = (scene) =>
  scene.some(2, () => stream(scene, 10, scene.msUpTo(1_000, 2_000)));

/** Load that fills batches, windows and buffers. */
const heavyLoad: Source = (scene) => [stream(scene, 100, scene.draw.pick([1_500, 3_000, 6_000]))];

function stream(scene: Scene, perSecond: number, forMs: number): Event {
  const { draw } = scene;
  const atMs = scene.place(Math.max(0, scene.nearbyMs() - draw.pick([0, forMs / 2, forMs])), forMs);
  return {
    kind: 'stream',
    process: scene.servers()[0],
    atMs,
    forMs,
    perSecond,
    seed: draw.integer(1, 1e6),
  };
}

/** Messages from around one event arrive around another: after newer ones, or in a server's next life. */
const lateMessages: Source = (scene) =>
  scene
    .some(4, () => {
      const across = scene.draw.pick([undefined, ...scene.restarts]);
      const ends = across
        ? [
            Math.max(0, across.atMs - scene.msUpTo(200, 1_000)),
            across.atMs + across.downMs + scene.msUpTo(200, 1_000),
          ]
        : [scene.nearbyMs(), scene.nearbyMs()];
      const late = {
        kind: 'late',
        atMs: Math.min(...ends),
        nth: scene.draw.pick([1, 2, 4, 8]),
        untilMs: Math.max(...ends),
        isCopy: scene.draw.chance(2),
      } as const;
      return scene.links(across?.process).map((link) => ({ ...late, ...link }));
    })
    .flat();

/** For a moment, a server isn't heard, or hears nothing. */
const outage: Source = (scene) => {
  const span = { atMs: scene.nearbyMs(), forMs: scene.msUpTo(500) };
  return scene.links().map((link) => ({ kind: 'cut', ...link, ...span }));
};

const audits: Source = ({ draw, ids }) =>
  shuffled(ids, draw)
    .slice(0, draw.pick([1, ids.length]))
    .map((process, i) => ({ kind: 'audit', process, n: AUDITED_NUMBERS[i]! }));

/** The first messages of links are lost, late or repeated, and links lose everything for a moment. */
export const losses: Source = (scene) =>
  scene.some(scene.draw.pick([4, 24]), () => {
    const { draw } = scene;
    const [from, to] = shuffled(scene.ids, draw) as [ProcessId, ProcessId];
    const message = { from, to, nth: draw.integer(1, draw.pick([2, 8])) };
    return draw.pick<Fault>([
      { kind: 'lose', ...message },
      { kind: 'delay', ...message, byMs: scene.msUpTo(1_000) },
      { kind: 'duplicate', ...message, afterMs: scene.msUpTo(1_000) },
      { kind: 'cut', from, to, atMs: scene.nearbyMs(), forMs: scene.msUpTo(500) },
    ]);
  });

export const partition =
  (...lengthsMs: number[]): Source =>
  (scene) => {
    const side = scene.servers().slice(0, scene.draw.integer(1, 2));
    const groups = [side.toSorted(), scene.ids.filter((id) => !side.includes(id))];
    const forMs = scene.draw.pick(lengthsMs);
    const atMs = Math.max(0, scene.nearbyMs() - scene.draw.pick([0, 0, forMs]));
    return [{ kind: 'partition', groups, atMs: scene.place(atMs, forMs), forMs }];
  };

/** Each of two partitions is long enough for a server to be taken for dead. Together, they cost no more than a long one. */
const REPEATED_PARTITION_MS = 11_000;

/** The network splits twice in the same place, with time for repairs in between. Both sides get news each time. */
const twoPartitions: Source = (scene) => {
  const [process, ...others] = scene.servers();
  const firstMs = scene.nearbyMs();
  const forMs = REPEATED_PARTITION_MS;
  return [firstMs, firstMs + forMs + REPAIR_MS].flatMap((atMs): Event[] => [
    {
      kind: 'partition',
      groups: [[process], others.toSorted()],
      atMs: scene.place(atMs, forMs),
      forMs,
    },
    ...[process, others[0]].map(
      (id) =>
        ({
          kind: 'tell',
          process: id,
          atMs: atMs + scene.msUpTo(forMs),
          n: scene.unusedNumbers.shift()!,
        }) as const,
    ),
  ]);
};

/** The usual events in half of the runs, and two partitions in the others. */
export const orTwoPartitions =
  (usual: Source): Source =>
  (scene) =>
    scene.draw.chance(2) ? twoPartitions(scene) : usual(scene);

/** One server dies. For its last moments it can't reach some of the others, so it leaves its work half done. */
export const death: Source = (scene) => {
  const [process, ...others] = shuffled(scene.ids, scene.draw) as [ProcessId, ...ProcessId[]];
  const forMs = scene.msUpTo(500, 2_000);
  const atMs = scene.place(scene.nearbyMs(), forMs);
  const unreached = others.slice(0, scene.draw.integer(1, others.length - 1));
  return [
    { kind: 'tell', process, atMs, n: scene.unusedNumbers.shift()! },
    ...unreached.map((to) => ({ kind: 'cut', from: process, to, atMs, forMs }) as const),
    { kind: 'crash', process, atMs: atMs + forMs },
  ];
};

/** Servers restart, while the news spreads or long after that. */
export const restarts: Source = (scene) =>
  scene.some(3, () => {
    const downMs = scene.draw.chance(16) ? scene.msUpTo(20_000) : scene.msUpTo(0, 500);
    const atMs = scene.place(scene.nearbyMs() + scene.msUpTo(0, 500, 500, 2_000, 6_000), downMs);
    const told = scene.draw.chance(3) && { n: scene.unusedNumbers.shift()! };
    const restart: Restart = {
      kind: 'restart',
      process: scene.servers()[0],
      atMs,
      downMs,
      ...told,
    };
    scene.restarts.push(restart);
    return restart;
  });

/** A server needs a number that has grown old: it has been cut off ever since, or it restarts after a quiet time. */
const lull: Source = (scene) => {
  const [process, ...others] = scene.servers();
  const atMs = scene.place(scene.nearbyMs());
  return [
    { kind: 'tell', process: others[0], atMs, n: scene.unusedNumbers.shift()! },
    scene.draw.pick<Event>([
      { kind: 'partition', groups: [[process], others.toSorted()], atMs, forMs: LULL_MS },
      { kind: 'restart', process, atMs: atMs + LULL_MS, downMs: 0 },
    ]),
  ];
};

/** The usual events in most runs, and a lull in a few. Only a level with hundreds of runs can count on one. */
export const orLull =
  (usual: Source): Source =>
  (scene) =>
    scene.draw.chance(RUNS_PER_LULL) ? lull(scene) : usual(scene);

/**
 * Generates runs in which clients tell numbers. Each has the faults of `always`. It may have those of `sometimes`, load,
 * late messages and audits, in any mix: with all of them at once, one would often repair what another breaks.
 */
export function eventsWith(always: Source, ...sometimes: readonly Source[]): Lists<Event> {
  return new Lists('event', describe, (draw) => {
    const scene = new Scene(draw);
    const maybe = (oneIn: number, ...sources: Source[]) => sources.filter(() => draw.chance(oneIn));
    // In a random order, so that faults gather around load as often as load around faults.
    const first = shuffled(
      [always, ...maybe(3, ...sometimes, trickle), ...maybe(7, heavyLoad)],
      draw,
    );
    return [size, ...first, tells, ...maybe(2, lateMessages, outage, audits)].flatMap((source) =>
      source(scene),
    );
  });
}
