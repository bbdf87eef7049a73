// The commands with which a tour's script (see tour.ts) drives its simulation. A script injects a fault, waits for the
// events that it wants to show, and ends the scene with a caption. Since it waits for events and not for fixed times,
// the same script plays with any right solution.
import type { Process, ProcessId } from '../../engine/simulator/process.ts';
import type { Simulation } from '../../engine/simulator/simulation.ts';
import {
  type Links,
  linksBetween,
  type TraceEvent,
  type TraceKind,
} from '../../engine/simulator/trace.ts';
import type { Chart } from '../../engine/counterexample/charts/chart.ts';

/** A stretch of a run, and the sentence that says why it goes that way. */
export interface Scene {
  readonly part: 'calm' | 'fault' | 'recovery';
  readonly caption: string;
  /** The indexes of its first and its last entry in the trace. */
  readonly first: number;
  readonly last: number;
  /** The virtual time of its picture, which may be later than its last entry. */
  readonly endMs: number;
  /** Shown instead of the scene's messages, if there are too many to follow. */
  readonly chart?: Chart | undefined;
  readonly quorums?: readonly OutlinedQuorum[] | undefined;
}

/** Some servers that sit side by side, and what they have in common: `voted for pizza`. */
export interface OutlinedQuorum {
  readonly label: string;
  readonly members: readonly ProcessId[];
}

/** An event with the exercise's type of message, and a note with its data as an object. */
export type TourEvent<Kind extends TraceKind, Message> = Extract<TraceEvent, { kind: Kind }> & {
  readonly message: Message;
  readonly about: Readonly<Record<string, unknown>> | undefined;
};

type Fits<Kind extends TraceKind, Message> = (event: TourEvent<Kind, Message>) => unknown;

/** The code didn't do what the next caption would say. The message is what the script waited for. */
export class SceneMissed extends Error {}

/**
 * Plays a tour's script. A caption is only reached after each `waitFor` and `check` before it, so the script has to
 * state there whatever the caption claims. `what` completes the sentence "The scene was waiting for …".
 */
export class Director<P extends Process<never> = Process<never>, Message = unknown> {
  readonly world: Simulation<P>;
  readonly #onScene: (scene: Scene) => void;
  #sceneStart = 0;
  /** The events that `waitFor` has returned in this scene. */
  readonly #awaited = new Set<TraceEvent>();
  readonly #quorums: OutlinedQuorum[] = [];
  #picture: Pick<Scene, 'last' | 'endMs'> | undefined;
  readonly #cuts: (readonly [links: Links, text: string])[] = [];

  constructor(world: Simulation<P>, onScene: (scene: Scene) => void) {
    this.world = world;
    this.#onScene = onScene;
  }

  /** The events of one kind that this scene has had so far. */
  seen = <Kind extends TraceKind>(kind: Kind, fits: Fits<Kind, Message> = () => true) =>
    this.#eventsFrom(this.#sceneStart, kind).filter(fits);

  /** Runs the world until this scene has such an event, and returns it. A second call waits for a second event. */
  waitFor = <Kind extends TraceKind>(
    what: string,
    kind: Kind,
    fits: Fits<Kind, Message> = () => true,
    patienceMs = PATIENCE_MS,
  ): TourEvent<Kind, Message> => {
    const untilMs = this.world.nowMs + patienceMs;
    let unread = this.#sceneStart;
    do {
      const found = this.#eventsFrom(unread, kind).find((it) => !this.#awaited.has(it) && fits(it));
      if (found !== undefined) {
        this.#awaited.add(found);
        return found;
      }
      unread = this.world.trace.length;
    } while (this.world.step(untilMs));
    throw new SceneMissed(what);
  };

  /** Ends the tour unless something is true now, such as that no other server has campaigned. */
  check = (what: string, isTrue: boolean): void => {
    if (!isTrue) throw new SceneMissed(what);
  };

  /** Ends a scene. @throws Error if it has neither a fault nor an event that the script waited for */
  scene = (part: Scene['part'], caption: string, chart?: Chart): void => {
    if (this.#awaited.size === 0 && FAULTS.every((kind) => this.seen(kind).length === 0))
      throw new Error(`The scene "${caption}" is tied to no event. Call waitFor before it.`);
    const [first, picture] = [this.#sceneStart, this.#picture ?? this.#pictureIn(0)];
    this.skip();
    const quorums = this.#quorums.length > 0 ? this.#quorums.splice(0) : undefined;
    this.#onScene({ part, caption, first, ...picture, chart, quorums });
  };

  /**
   * Takes this scene's picture now, and not at its end, with the timers as they'll be `laterMs` from now. Whoever takes
   * over still begins at the scene's end, so links to such games stay valid.
   */
  takePicture = (laterMs = 0): void => {
    this.#picture = this.#pictureIn(laterMs);
  };

  /** Draws a frame around a quorum in this scene. Call it twice, from left to right, to show how two quorums overlap. */
  outline = (label: string, members: readonly ProcessId[]): void => {
    this.#quorums.push({ label, members });
  };

  /** Leaves what has happened since the last scene out of the next one, such as an election before the first write. */
  skip = (): void => {
    this.#sceneStart = this.world.trace.length;
    this.#awaited.clear();
    this.#picture = undefined;
  };

  /** Loses each such message that's on its way. There has to be one. */
  lose = (what: string, fits: Fits<'send', Message>): void => {
    const { world } = this;
    const lost = world.onTheWay().filter((sent) => fits(world.trace.at(sent) as never));
    this.check(what, lost.length > 0);
    for (const sent of lost) world.loseNow(sent);
  };

  /** Crashes a process as a power failure does: it also loses what it hasn't flushed. */
  crash = (id: ProcessId): void => {
    this.world.loseAtCrash(id, this.world.machine(id).crashes + 1, 'unflushed').crash(id);
  };

  /** Makes a network partition between two groups of processes. */
  partition = (some: readonly ProcessId[], others: readonly ProcessId[]): void => {
    const links = linksBetween(some, others);
    const text = `network partition: ${some.join(', ')} | ${others.join(', ')}`;
    this.#cuts.push([links, text]);
    this.world.cut(links, text);
  };

  get isPartitioned(): boolean {
    return this.#cuts.length > 0;
  }

  /** Ends all network partitions. */
  heal = (): void => {
    for (const [links, text] of this.#cuts.splice(0)) this.world.heal(links, text);
  };

  #pictureIn(laterMs: number): Pick<Scene, 'last' | 'endMs'> {
    return { last: this.world.trace.length - 1, endMs: this.world.nowMs + laterMs };
  }

  #eventsFrom<Kind extends TraceKind>(first: number, kind: Kind) {
    const events = this.world.trace.events.slice(first).filter((event) => event.kind === kind);
    return events as TourEvent<Kind, Message>[];
  }
}

/** Virtual time: ten of Raft's longest election timeouts. */
const PATIENCE_MS = 3_000;
const FAULTS = ['crash', 'pause', 'cut', 'lose', 'duplicate', 'clock-step'] as const;
