// The layer between a process and the world that it runs in: the simulator, the model checker, or real processes. The
// world calls `build`, `receive` and `timeout` on a `Host`, which runs the handler. What the handler does, such as
// `send`, comes back to the host, which checks it against the rules, and passes it on through the `World` interface.
import { type Disk, DiskContents } from './disk.ts';
import { withHiddenMethod } from './hidden-method.ts';
import { copyPlain, copyUnfrozen, toDeliver } from './plain-data.ts';
import { construct, type Process, type ProcessId, type Surroundings } from './process.ts';
import {
  continueHandler,
  culprit,
  enterHandler,
  forgetBroken,
  leaveHandler,
  running,
} from './running.ts';
import { NO_WAITING } from './no-waiting.ts';
import { RuleBroken } from './rule-broken.ts';
import { settings } from './run-settings.ts';
import { beginStep, countLine, isTooMany, repeatingPlace, Runaway } from './runaway.ts';
import { show } from './show.ts';
import { handlerResults, isThenable } from './thenable.ts';
import type { EngineRemark } from './trace.ts';

/** A Process class, or a function that makes one (for roles that need a constructor argument). */
export type Maker<P extends Process<never>> = (new () => P) | (() => P);

/**
 * Carries out the effects of handlers. That's all that differs from world to world. The host only calls
 * these methods while a handler runs. A world can act at once, or wait until the handler is done: then
 * a handler that throws has no effect.
 */
export interface World {
  /** Sends a message, which is a frozen copy. @throws RuleBroken if there's no such process */
  send(host: Host, to: ProcessId, message: unknown): void;
  setTimer(host: Host, timer: string, ms: number): void;
  cancelTimer(host: Host, timer: string): void;
  /** Makes the contents of the disk safe from a crash. @throws FlushFailed if the disk fails */
  flush(host: Host): void;
  /** Records everything else that a trace shows: notes, lines of console.log, writes to the disk. */
  record(host: Host, kind: 'note' | 'log' | 'write' | 'append', data: object): void;
  /** Reads the process's own clock, in ms. */
  now(host: Host): number;
  /** Draws a number from 0 up to, not including, 1. */
  random(host: Host): number;
}

/** What makes a process take a step. A `start` is also a restart. */
export type HostInput =
  | { readonly kind: 'start' }
  | { readonly kind: 'message'; readonly message: unknown; readonly from: ProcessId }
  | { readonly kind: 'timeout'; readonly timer: string }
  | {
      readonly kind: 'call';
      readonly handler: string;
      readonly act: (process: Process) => unknown;
    };

/** Hears all that a process's behaviour depends on besides its disk, so that it can be played again by itself. */
export interface HostObserver {
  begins(input: HostInput): void;
  reads(kind: 'now' | 'random', value: number): void;
}

/**
 * Runs one process in any world, and holds it to the rules. Handlers run to completion, without
 * waiting. They see nothing but their surroundings. And a process can only act inside a handler. The
 * host stays while instances come and go.
 */
export class Host implements Surroundings {
  /** The process itself. Undefined until it's built, and while it's down. */
  instance: Process | undefined;
  /** The class of the latest instance, which stays known while the process is down. */
  builtClass: { readonly name: string } | undefined;
  #isRunning = false;
  /** Counts for the running handler, to catch endless loops: its messages, and all its calls that act on the world. */
  #sends = 0;
  #acts = 0;
  /** Set if the process crashed in the middle of its last handler. The rest of that handler had no effect. */
  hasCrashed = false;
  /** The number of the process's effects so far: messages, writes to the disk and flushes. */
  effects = 0;
  /** The effects after which the process crashes, numbered from 1. */
  crashesAfter: { has(effect: number): boolean } | undefined;
  /** Collects the keys that it reads from its disk, if anybody wants to know. */
  keysRead: Set<string> | undefined;
  /** The name of the last handler, for error messages. */
  handler = '';
  /** The timers that call a function instead of `timeout()`, by their names. */
  callbacks: Map<string, () => unknown> | undefined;
  /** Gets the messages instead of `receive()`. */
  receiver: Pick<Process, 'receive'> | undefined;
  /** Sees each message first, also after a restart. Returns true if it has dealt with the message. */
  intercept: ((message: unknown, from: ProcessId) => boolean) | undefined;
  observer: HostObserver | undefined;
  readonly #world: World;
  readonly everyone: readonly ProcessId[];
  readonly id: ProcessId;
  readonly #maker: Maker<Process<never>>;
  #peers: readonly ProcessId[] | undefined;
  #disk: Disk | undefined;
  #contents: DiskContents | undefined;
  /** What the constructor of a temporary instance has written. None of it reaches the disk. */
  #temporaryWrites: Map<string, unknown> | undefined;

  constructor(
    world: World,
    id: ProcessId,
    everyone: readonly ProcessId[],
    maker: Maker<Process<never>>,
  ) {
    this.#world = world;
    this.id = id;
    this.everyone = everyone;
    this.#maker = maker;
  }

  /** A host for the same process in another world, with an empty disk. */
  copyFor(world: World): Host {
    return new Host(world, this.id, this.everyone, this.#maker);
  }

  // ── What a world does to a process ─────────────────────────────────────────────────────────────

  /** Builds a fresh instance and starts it. @throws as `run` does */
  build(): void {
    this.observer?.begins({ kind: 'start' });
    this.callbacks = this.receiver = undefined;
    this.#run('the constructor', () => {
      this.instance = construct(() => makeProcess(this.#maker), this) as Process;
      this.builtClass = this.instance.constructor;
      this.handler = 'start()';
      continueHandler(this, this.handler);
      return this.instance.start();
    });
  }

  /**
   * Returns the process, for an invariant to inspect. While it's down, this builds a temporary instance from its disk,
   * whose constructor has no effects, although it can read what it has written.
   */
  toLookAt(): Process {
    let made = this.instance;
    if (made !== undefined) return made;
    let why = '';
    this.#run('the constructor', () => {
      this.hasCrashed = true;
      this.#temporaryWrites = new Map();
      try {
        made = construct(() => makeProcess(this.#maker), this) as Process;
      } catch (error) {
        why = ` Its constructor threw ${String(error)}`;
        throw error;
      } finally {
        this.#temporaryWrites = undefined;
      }
    });
    if (made === undefined)
      throw new RuleBroken(`${this.id} can't be built from its disk.${why}`, 'nowhere');
    return made;
  }

  /** Lets the last handler go on after an `await`, or makes it wait again. */
  setRunning(isRunning: boolean): void {
    this.#isRunning = isRunning;
    continueHandler(this, isRunning ? this.handler : '');
  }

  /**
   * Lets the process do one thing, to completion. `handler` is its name in error messages.
   *
   * @throws what the handler throws, unless the process had crashed by then. A broken rule is always
   * thrown, even if the handler caught it.
   */
  run(handler: string, act: (process: Process) => unknown): void {
    this.observer?.begins({ kind: 'call', handler, act });
    this.#run(handler, act);
  }

  #run(handler: string, act: (process: Process) => unknown): void {
    this.#enter(handler);
    try {
      this.#leave(act(this.instance as Process));
    } catch (error) {
      this.#fail(error);
    }
  }

  // `receive` and `timeout` could use `run`. But they run millions of times, and a closure costs a tenth of that time.

  /** Delivers a message. @throws as `run` does */
  receive(message: unknown, from: ProcessId): void {
    this.observer?.begins({ kind: 'message', message, from });
    this.#enter('receive()');
    try {
      if (this.intercept?.(message, from)) return this.#leave(undefined);
      this.#leave((this.receiver ?? (this.instance as Process)).receive(toDeliver(message), from));
    } catch (error) {
      this.#fail(error);
    }
  }

  /** Lets a timer run out. @throws as `run` does */
  timeout(timer: string): void {
    this.observer?.begins({ kind: 'timeout', timer });
    this.#enter('timeout()');
    try {
      const callback = this.callbacks?.get(timer);
      this.#leave(callback ? callback() : (this.instance as Process).timeout(timer));
    } catch (error) {
      this.#fail(error);
    }
  }

  #enter(handler: string): void {
    this.handler = handler;
    enterHandler(this, handler);
    beginStep();
    this.#sends = this.#acts = 0;
    this.hasCrashed = false;
    this.#isRunning = true;
  }

  #leave(returned: unknown): void {
    if (returned !== undefined && isThenable(returned)) {
      if (settings.awaits !== true) refusePromise(returned, this.handler);
      // This starts a lazy query, whose failure is then an error of the process.
      handlerResults.add(Promise.resolve(returned));
    }
    if (running.broken !== undefined) throw running.broken;
    leaveHandler();
    this.#isRunning = false;
  }

  #fail(error: unknown): void {
    const cause = running.broken ?? error;
    forgetBroken();
    leaveHandler();
    this.#isRunning = false;
    if (!this.hasCrashed || cause instanceof RuleBroken) {
      throw withHiddenMethod(cause, this.id, this.instance);
    }
  }

  /** The contents of its disk. A world can load them, save them, and take some away in a crash. */
  get contents(): DiskContents {
    this.#contents ??= new DiskContents();
    return this.#contents;
  }

  // ── What a process does to the world ───────────────────────────────────────────────────────────

  // Built on demand, because ten thousand processes would keep a hundred million names.
  get peers(): readonly ProcessId[] {
    this.#peers ??= Object.freeze(this.everyone.filter((other) => other !== this.id));
    return this.#peers;
  }

  get disk(): Disk {
    this.#disk ??= this.#guardedDisk();
    return this.#disk;
  }

  send(to: ProcessId, message: unknown): void {
    if (!this.#mayAct('send()')) return;
    if (isTooMany(++this.#sends, MAX_SENDS))
      throw this.#tooMany(`sent more than # messages`, MAX_SENDS);
    this.#world.send(this, to, copyPlain(message, 'message'));
    this.#countEffect();
  }

  setTimer(timer: string, ms: number): void {
    if (!this.#mayAct('setTimer()')) return;
    if (!Number.isFinite(ms) || ms < 0) {
      throw new RuleBroken(
        `${this.id} called setTimer('${timer}', ${show(ms)}). It needs a number of ms, 0 or more.`,
      );
    }
    this.#world.setTimer(this, timer, ms);
  }

  cancelTimer(timer: string): void {
    if (this.#mayAct('cancelTimer()')) this.#world.cancelTimer(this, timer);
  }

  now(): number {
    const ms = this.#world.now(this);
    this.observer?.reads('now', ms);
    return ms;
  }

  random(): number {
    const fraction = this.#world.random(this);
    this.observer?.reads('random', fraction);
    return fraction;
  }

  note(text: string, about?: unknown): void {
    if (!this.#mayAct('note()')) return;
    this.#world.record(this, 'note', { text: String(text), about: copyPlain(about, 'note') });
  }

  /** Adds a note of the engine to the diagram. `notesIn` doesn't list it. */
  remark(text: string, remark: EngineRemark = { kind: 'platform' }): void {
    if (this.#mayAct('note()'))
      this.#world.record(this, 'note', { text, about: undefined, remark });
  }

  /** Takes a line of console.log, which redirect-console.ts sends here. */
  log(text: string): void {
    countLine();
    this.#world.record(this, 'log', { text });
  }

  #guardedDisk(): Disk {
    return Object.assign(new OwnDisk(), {
      read: <T>(key: string) => {
        this.keysRead?.add(key);
        const value = this.#temporaryWrites?.get(key) ?? this.contents.read(key);
        return copyUnfrozen(value) as T | undefined;
      },
      write: (key: string, value: unknown) => {
        this.#temporaryWrites?.set(key, value);
        if (!this.#mayAct('disk.write()')) return;
        this.contents.write(key, value);
        this.#world.record(this, 'write', { key, value: this.contents.read(key) });
        this.#countEffect();
      },
      append: (key: string, text: string) => {
        if (!this.#mayAct('disk.append()')) return;
        this.contents.append(key, text);
        this.#world.record(this, 'append', { key, text });
        this.#countEffect();
      },
      flush: () => {
        if (!this.#mayAct('disk.flush()')) return;
        this.#world.flush(this);
        this.contents.flush();
        this.#countEffect();
      },
    });
  }

  /** Tells whether an effect counts. @throws RuleBroken if no handler of this process is running */
  #mayAct(called: string): boolean {
    if (!this.#isRunning) {
      throw new RuleBroken(`${this.id}'s this.${called} was called ${OUTSIDE_A_HANDLER}`);
    }
    if (isTooMany(++this.#acts, MAX_ACTS)) {
      throw this.#tooMany(
        `called ${called} and other methods of Process more than # times`,
        MAX_ACTS,
      );
    }
    return !this.hasCrashed;
  }

  #tooMany(did: string, most: number): Runaway {
    const what = did.replace('#', most.toLocaleString('en'));
    return new Runaway(
      `${this.id} ${what} in one handler. Look for an infinite loop.`,
      repeatingPlace(),
    );
  }

  #countEffect(): void {
    this.effects++;
    if (this.crashesAfter?.has(this.effects)) this.hasCrashed = true;
  }
}

/**
 * The disk has a class of its own, so that the model checker doesn't copy it, and a process may hand it to an object in
 * one of its fields.
 */
class OwnDisk {}

/** Makes a fresh instance. Call it inside `construct`. */
export function makeProcess<P extends Process<never>>(maker: Maker<P>): P {
  return isClass(maker) ? new maker() : maker();
}

function isClass<P extends Process<never>>(maker: Maker<P>): maker is new () => P {
  return /^class\b/.test(Function.prototype.toString.call(maker));
}

function refusePromise(returned: PromiseLike<unknown>, handler: string): never {
  // Nobody waits for it, so an error in it must not count as unhandled.
  returned.then(undefined, () => {});
  throw new RuleBroken(`${culprit()} returned a promise from ${handler}. ${NO_WAITING}`, 'nowhere');
}

/** Limits for one handler, above what any needs. Each call is an entry of the trace, which a report has to read. */
const MAX_SENDS = 20_000;
const MAX_ACTS = 30_000;
const OUTSIDE_A_HANDLER =
  'outside its handlers: after an await, in a callback, or by another process. A process can only act inside receive, timeout and start.';
