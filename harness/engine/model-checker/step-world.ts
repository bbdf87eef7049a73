// The sandbox in which the model checker runs the real handlers of one process. It stands in for the simulator: it
// loads a saved local state into the process, runs one step, and only records what that sends, writes and sets.
// steps.ts has one sandbox for each process, and interns the results.
import type { DiskLoss, SavedDisk } from '../simulator/disk.ts';
import { Host, type Maker, makeProcess, type World } from '../simulator/host.ts';
import type { Process, ProcessId } from '../simulator/process.ts';
import { RuleBroken } from '../simulator/rule-broken.ts';
import { show } from '../simulator/show.ts';
import { sentToNobody } from '../simulator/process-names.ts';
import type { Call, UntimedEvent } from './exploration.ts';
import { restoreFields } from './fields.ts';

/** A local state: all that decides what a process does next. */
export interface Local {
  readonly process: number;
  readonly fields: Readonly<Record<string, unknown>>;
  /** The instance that these fields were saved from. A field may refer to it. */
  readonly owner: object;
  readonly disk: SavedDisk;
  readonly timers: readonly SetTimer[];
  /** How many of its one-time calls the process has made. */
  readonly calls: number;
  readonly clockMs: number;
}

export interface SetTimer {
  readonly name: string;
  readonly ms: number;
  /** Timers that were set in the same step have the same batch. */
  readonly batch: number;
  readonly dueMs: number;
}

/** Observes a step while it runs. */
export interface Observer {
  /** Gets each event at the moment it happens. So a stack shows the line that caused it. */
  happens(event: UntimedEvent): void;
  /** Runs a handler. */
  during?(instance: object, run: () => void): void;
}

/** The model checker's `World`: restores one process to a local state, runs one step, and collects its effects. */
export class StepWorld {
  readonly index: number;
  happened: UntimedEvent[] = [];
  /** The step's messages to other processes. */
  sent: { readonly to: number; readonly message: unknown }[] = [];
  /** Whether the step has read its clock. */
  readsClock = false;
  #observer: Observer | undefined;
  readonly #host: Host;
  readonly #ids: readonly ProcessId[];
  /** The functions in the fields of a new instance. They never change. */
  #methods: ReadonlyMap<string, unknown> = new Map();
  #timers: readonly SetTimer[] = [];
  #batch = 0;
  #clockMs = 0;
  /** The messages that the process has sent to itself, and hasn't received yet. */
  #own: unknown[] = [];
  /** The saved fields and disk that the process is known to have right now, which `begin` then needn't restore. */
  #fields: Local['fields'] | undefined;
  #disk: SavedDisk | undefined;

  constructor(
    index: number,
    ids: readonly ProcessId[],
    everyone: readonly ProcessId[],
    maker: Maker<Process<never>>,
  ) {
    this.index = index;
    this.#ids = ids;
    this.#host = new Host(this.#world, ids[index] as ProcessId, everyone, () => {
      const made = makeProcess(maker);
      const fields = Object.entries(made);
      this.#methods = new Map(fields.filter(([, value]) => typeof value === 'function'));
      return made;
    });
  }

  /** The number of effects in this step. The process might have crashed after each of them. */
  get effects(): number {
    return this.#host.effects;
  }

  /** Prepares for a step from a local state, or from the very beginning. */
  begin(local: Local | undefined, observer?: Observer, crashAfter?: number): void {
    this.#observer = observer;
    this.happened = [];
    this.sent = [];
    this.readsClock = false;
    this.#own = [];
    this.#timers = local?.timers ?? [];
    this.#batch = (local?.timers.at(-1)?.batch ?? 0) + 1;
    this.#clockMs = local?.clockMs ?? 0;
    this.#host.effects = 0;
    this.#host.crashesAfter = crashAfter === undefined ? undefined : new Set([crashAfter]);
    const disk = local?.disk ?? EMPTY;
    if (this.#disk !== disk) this.#host.contents.load(disk);
    this.#disk = disk;
    if (local !== undefined && this.#fields !== local.fields) {
      restoreFields(this.#instance, local.fields, local.owner);
    }
    this.#fields = undefined;
  }

  /** Loads a local state, and returns the process. It's only valid until the next step. */
  at(local: Local): Process {
    this.begin(local);
    return this.#instance;
  }

  start(): void {
    this.#build('start');
  }

  deliver(message: unknown, from: ProcessId): void {
    this.#receive(message, from);
    this.#settle();
  }

  timeOut(timer: string): void {
    const found = this.#timers.find(({ name }) => name === timer) as SetTimer;
    this.#timers = this.#timers.filter((each) => each !== found);
    this.#clockMs = Math.max(this.#clockMs, found.dueMs);
    this.#happen({ kind: 'timeout', process: this.#id, timer });
    this.#look(() => this.#host.timeout(timer));
    this.#settle();
  }

  call({ label, act }: Call<never>): void {
    this.#happen({ kind: 'step', process: this.#id, label });
    this.#look(() => this.#host.run(`the step '${label}'`, (process) => act(process as never)));
    this.#settle();
  }

  /**
   * Crashes the process and restarts it at once. Staying down for a while would only look like being
   * slow.
   */
  crash(loss: DiskLoss): void {
    this.#own = [];
    this.#timers = [];
    this.#disk = undefined;
    this.#host.crashesAfter = undefined;
    this.#happen({ kind: 'crash', process: this.#id });
    const keys = this.#host.contents.crash(loss);
    if (keys.length > 0) {
      const left = this.#host.contents.under(keys);
      this.#happen({ kind: 'forgot', process: this.#id, keys, left });
    }
    this.#build('restart');
  }

  /** The instance's own fields. Copy them to keep them. */
  get fields(): Local['fields'] {
    const instance = this.#instance as unknown as Local['fields'];
    const fields = { ...instance };
    if (this.#methods.size === 0) return fields;
    return Object.fromEntries(
      Object.entries(fields).filter(
        ([key, value]) => typeof value !== 'function' || this.#methods.get(key) !== value,
      ),
    );
  }

  /** The local state after the step. `calls` is the number of one-time calls that the process has made by then. */
  local(calls: number): Local {
    this.#disk ??= this.#host.contents.save();
    return {
      process: this.index,
      fields: this.fields,
      owner: this.#instance,
      disk: this.#disk,
      timers: this.#timers,
      calls,
      clockMs: this.#clockMs,
    };
  }

  /**
   * Notes that the instance's fields equal these saved ones, so a next step from the same state needn't restore them.
   */
  isAt({ fields }: Local): void {
    this.#fields = fields;
  }

  get #id(): ProcessId {
    return this.#host.id;
  }

  get #instance(): Process {
    return this.#host.instance as Process;
  }

  #build(kind: 'start' | 'restart'): void {
    this.#happen({ kind, process: this.#id });
    this.#host.build();
    this.#settle();
  }

  #receive(message: unknown, from: ProcessId): void {
    this.#happen({ kind: 'deliver', process: this.#id, from, to: this.#id, message });
    this.#look(() => this.#host.receive(message, from));
  }

  /** Delivers the messages that the process has sent to itself, unless it has crashed. They belong to the same step. */
  #settle(): void {
    for (let i = 0; this.#own.length > 0 && !this.#host.hasCrashed; i++) {
      if (i > MAX_OWN_MESSAGES) {
        const message = show(this.#own[0]);
        throw new RuleBroken(
          `${this.#id} keeps sending itself ${message}. Look for an infinite loop.`,
        );
      }
      this.#receive(this.#own.shift(), this.#id);
    }
  }

  /** Runs a handler, through the observer if that wants to watch it. */
  #look(run: () => void): void {
    if (this.#observer?.during === undefined) run();
    else this.#observer.during(this.#instance, run);
  }

  #happen(event: UntimedEvent): void {
    this.happened.push(event);
    this.#observer?.happens(event);
  }

  readonly #world: World = {
    send: ({ id }, to, message) => {
      const target = this.#ids.indexOf(to);
      if (target < 0) {
        throw new RuleBroken(sentToNobody(id, to, this.#ids));
      }
      if (target === this.index) this.#own.push(message);
      else this.sent.push({ to: target, message });
      this.#happen({ kind: 'send', process: id, from: id, to, message });
    },
    setTimer: ({ id }, name, ms) => {
      const others = this.#timers.filter((timer) => timer.name !== name);
      const dueMs = this.#clockMs + ms;
      this.#timers = [...others, { name, ms, batch: this.#batch, dueMs }];
      this.#happen({ kind: 'timer-set', process: id, timer: name, ms });
    },
    cancelTimer: ({ id }, name) => {
      const others = this.#timers.filter((timer) => timer.name !== name);
      if (others.length === this.#timers.length) return;
      this.#timers = others;
      this.#happen({ kind: 'timer-cancel', process: id, timer: name });
    },
    flush: ({ id }) => {
      this.#disk = undefined;
      this.#happen({ kind: 'flush', process: id });
    },
    record: ({ id }, kind, data) => {
      if (kind === 'write' || kind === 'append') this.#disk = undefined;
      this.#happen({ kind, process: id, ...data } as UntimedEvent);
    },
    now: () => {
      this.readsClock = true;
      return this.#clockMs;
    },
    random: () => 0.5,
  };
}

const EMPTY: SavedDisk = { durable: new Map(), current: new Map(), unflushed: [] };
const MAX_OWN_MESSAGES = 1_000;
