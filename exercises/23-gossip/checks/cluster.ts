// Clients tell numbers to servers, which gossip until each of them has each number in its set `known`.
import { costsOf, type FaultPlan, type ProcessId, simulate, type Simulation } from '#harness';
import type { Server } from '../gossip.ts';
import { Meter } from './meter.ts';
import { type ServerClass, watched } from './watched.ts';

/** After the last fault and the last number, the servers have this long to agree. */
export const REPAIR_MS = 6_000;
/** The least and the most time that a message takes. */
export const LATENCY_MS = [40, 60] as const;

export const serverIds = (size: number) => Array.from({ length: size }, (_, i) => `s${i + 1}`);

/** A number that a client told a server. */
export interface News {
  readonly n: number;
  readonly to: ProcessId;
  readonly atMs: number;
  /** Its place in the trace. */
  readonly index: number;
  /** How long it took to reach its first server, its second one, and so on. */
  readonly delaysMs: number[];
  /** The process that was told. A restart makes another one. */
  readonly hearer: Server;
}

interface Options {
  readonly size: number;
  readonly faults?: FaultPlan;
  readonly seed?: number;
  /** Whether a failure is shown as a diagram. Runs under load are too large for that. */
  readonly isDrawn: boolean;
  /** Whether the run has load that a design doesn't have to afford. */
  readonly mayOverload?: boolean;
}

/** Servers of any design, seen from outside: what they were told, what they know, and what that costs. */
export class Cluster {
  readonly ids: readonly ProcessId[];
  readonly world: Simulation<Server>;
  readonly meter: Meter;
  readonly told = new Map<number, News>();
  /** The first value that a server knew although no client had told it. */
  invented: { readonly id: ProcessId; readonly n: unknown } | undefined;
  readonly #isDrawn: boolean;
  readonly #mayOverload: boolean;
  /** When a server last learned a number. */
  #learnedMs = 0;
  /** Passes the trace's new events to the meter. */
  readonly #countCosts: () => void;

  constructor(Attempt: ServerClass, { size, isDrawn, mayOverload = false, ...options }: Options) {
    const onLearn = (id: ProcessId, n: number) => {
      const news = this.told.get(n);
      if (news === undefined) this.invented ??= { id, n };
      else {
        this.#learnedMs = this.world.nowMs;
        news.delaysMs.push(this.#learnedMs - news.atMs);
      }
    };
    this.#isDrawn = isDrawn;
    this.#mayOverload = mayOverload;
    this.ids = serverIds(size);
    const maker = watched(Attempt, { isDrawn, onLearn });
    const processes = Object.fromEntries(this.ids.map((id) => [id, maker]));
    // The meter stops a flood, however long the run is.
    this.world = simulate({ ...options, processes, latencyMs: LATENCY_MS, maxEvents: Infinity });
    // Freezing each write would slow down a design that rewrites its whole disk for each number.
    for (const id of this.ids) this.world.machine(id).contents.freezes = false;
    this.meter = new Meter(this.ids, this.world);
    this.#countCosts = costsOf(this.world.trace, this.meter, isDrawn ? Infinity : KEPT_BYTES);
    this.world.boot();
  }

  get trace() {
    return this.world.trace;
  }

  /** The servers that are up. */
  get running(): readonly ProcessId[] {
    return this.ids.filter((id) => this.#server(id) !== undefined);
  }

  /** Whether the load makes the design flood, or send and write more than a trace should hold. */
  get isOverloaded(): boolean {
    const { flood, totalBytes } = this.meter;
    return this.#mayOverload && (flood !== undefined || totalBytes > OVERLOAD_BYTES);
  }

  /** A flood, an overload or an invented number ends the run. */
  get isStopped(): boolean {
    return this.invented !== undefined || this.meter.flood !== undefined || this.isOverloaded;
  }

  /** Does nothing if that server is down. */
  tell(to: ProcessId, n: number): void {
    const hearer = this.#server(to);
    if (hearer === undefined || this.isStopped) return;
    const { nowMs: atMs, trace } = this.world;
    this.told.set(n, { n, to, atMs, index: trace.length, delaysMs: [], hearer });
    this.#act(() => this.world.call(to, `is told ${n}`, (server) => server.tell(n)));
    this.#countCosts();
  }

  runUntil(ms: number): void {
    this.#act(() => {
      while (!this.isStopped && this.world.step(ms)) this.#countCosts();
    });
    if (!this.isStopped) this.world.runFor(ms - this.world.nowMs);
  }

  knows(id: ProcessId, n: number): boolean {
    return this.#server(id)?.known.has(n) === true;
  }

  /** The oldest number that a running server lacks. A number that crashes took from all who had it is excused. */
  missing(among: Iterable<News> = this.told.values()): News | undefined {
    const servers = this.running.map((id) => this.#server(id)!);
    const sets = servers.map(({ known }) => known);
    for (const news of among) {
      const has = (known: ReadonlySet<number>) => known.has(news.n);
      if (!sets.every(has) && (sets.some(has) || servers.includes(news.hearer))) return news;
    }
    return undefined;
  }

  /**
   * Runs until no number is missing, or the time for repairs is over. `calmMs` tells when that time begins.
   *
   * @param isPatient whether it begins again whenever a server learns a number, so that a backlog may take long
   */
  settle(calmMs: () => number, isPatient = false): void {
    const endMs = () => Math.max(calmMs(), isPatient ? this.#learnedMs : 0) + REPAIR_MS;
    let news: News | undefined;
    while (!this.isStopped && this.world.nowMs < endMs()) {
      // Messages of a crashed server may still be on their way.
      if (this.world.nowMs > calmMs() + LATENCY_MS[1]) {
        news = (news && this.missing([news])) ?? this.missing();
        if (news === undefined) return;
      }
      this.runUntil(this.world.nowMs + LOOK_EVERY_MS);
    }
  }

  /** If a handler throws in a run that's too large for a diagram, only its error is reported, with its line. */
  #act(run: () => void): void {
    try {
      run();
    } catch (error) {
      throw !this.#isDrawn && error instanceof Error ? (error.cause ?? error) : error;
    }
  }

  #server(id: ProcessId): Server | undefined {
    return this.world.machine(id).instance as Server | undefined;
  }
}

/** A large run's trace keeps this much of what's sent and written. All of it could fill the design's memory. */
const KEPT_BYTES = 20_000_000;
/** In a small cluster's run. Each of 600 numbers can be sent or written 500 times. */
const OVERLOAD_BYTES = 3_000_000;
/** How often `settle` checks whether a number is still missing. */
const LOOK_EVERY_MS = 50;
