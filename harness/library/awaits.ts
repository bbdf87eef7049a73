// Lets the synchronous simulator run code that uses `await`. V8's promise hooks tag each promise with the simulated
// process that made it, and make that process the running one while the promise's callbacks run. After an event that
// involved a promise, `Player` calls `drain` to run all pending callbacks, and then `endSteps` to report their
// failures.
import { type AsyncResource, createHook, type HookCallbacks } from 'node:async_hooks';
import { promiseHooks } from 'node:v8';
import { isBug } from '../engine/system/bugs.ts';
import type { Machine } from '../engine/simulator/machine.ts';
import { RuleBroken } from '../engine/simulator/rule-broken.ts';
import { forgetBroken, running } from '../engine/simulator/running.ts';
import type { Simulation } from '../engine/simulator/simulation.ts';
import { handlerResults } from '../engine/simulator/thenable.ts';
import type { PromiseOrigins } from './promise-origins.ts';
import { emitUnhandledRejection } from './stand-ins/process.ts';
import { ticks } from './stand-ins/stand-ins.ts';
import { ForeignPromises } from './foreign-promises.ts';
import { unhandledRejection, unheardErrorEvent } from './unhandled-rejection.ts';
import {
  abandonPromise,
  isAbandonedWorkRunning,
  containResource,
  watchRejection,
} from './barrier/abandoned-work.ts';

/** The process that has made a promise. It's stored on the promise itself. */
interface PromiseOwner {
  readonly machine: Machine;
  /** How often the machine had crashed when it made the promise. It's undefined if the machine was down. */
  readonly incarnation: number | undefined;
  /** The owner of the promise that this one is chained to, by `await` or `then`. */
  readonly parent: PromiseOwner | undefined;
  /** Whether a callback has received the promise's result. If none has, a rejection counts as unhandled. */
  isHandled: boolean;
  /** The trace index of the call, message or timer with which the chain of awaits that made the promise began. */
  readonly chain: number;
}

type TaggedPromise = Promise<unknown> & { [owner: symbol]: PromiseOwner | undefined };

/**
 * Lets handlers use `await`. Each promise belongs to the process that made it, and the code behind it runs as that
 * process. Between two events, all of that code runs until it waits again. Node's event loop never turns in the
 * meantime, so only the simulation can end a wait, and the order is always the same.
 */
export class Awaits {
  /** Whether a process has made or settled a promise since the last drain. */
  isPending = false;
  /** Whether the test has ended, by itself or because the watchdog has stopped an infinite loop. */
  isOver = false;
  /** The key of a promise's `PromiseOwner`. A WeakMap would take a tenth of a run's time. */
  readonly #ownerKey = Symbol('owner');
  readonly #unsettled = new Set<Promise<unknown>>();
  readonly #settled: Promise<unknown>[] = [];
  readonly #foreignPromises = new ForeignPromises();
  /** The machines whose code has resumed after an `await` in this event, each with its first failure. */
  readonly #resumed = new Map<Machine, { readonly error: unknown } | undefined>();
  /** The `chain` of the callback that's running, if any. */
  #chain: number | undefined;
  /** If this is set, it's told of each promise that a process makes. */
  origins: PromiseOrigins | undefined;
  #isInStep: (machine: Machine) => boolean = () => false;
  #leaveProcess: (() => void) | undefined;

  /** Installs Node's hooks for promises and async resources. Returns the function that removes them. */
  watch(): () => void {
    const stop = promiseHooks.createHook({
      init: (promise, parent) => this.#recordOwner(promise, parent),
      settled: (promise) => {
        const owner = this.#ownerOf(promise);
        if (owner === undefined) {
          this.#foreignPromises.settled(promise);
          this.isPending ||= this.#foreignPromises.needsJudging;
          return;
        }
        this.isPending = true;
        this.#unsettled.delete(promise);
        this.#settled.push(promise);
        this.origins?.settle(promise);
      },
      before: (promise) => this.#enterProcess(promise),
      after: () => this.#leaveProcess?.(),
    });
    const resources = createHook({
      // Node then skips its bookkeeping for each promise.
      trackPromises: false,
      init: (id, type, _trigger, resource) => {
        if (type === 'PROMISE' || !isProcessRunning()) return;
        if (type === 'Microtask') this.#adoptMicrotask(resource as AsyncResource);
        else containResource(id, type, resource);
      },
    } as HookCallbacks).enable();
    return () => {
      this.isOver = true;
      stop();
      resources.disable();
      for (const promise of this.#unsettled) abandonPromise(promise);
      this.#foreignPromises.end();
    };
  }

  /**
   * Runs ticks and microtasks until every process is waiting again, and records unhandled rejections as failures.
   * `from` is the index of the current event's first entry in the trace.
   */
  async drain(world: Simulation | undefined, from: number): Promise<void> {
    this.#isInStep = (machine) => machine.step >= from && world?.machine(machine.id) === machine;
    // A listener for unhandled rejections may begin new work.
    for (let hasWork = true; hasWork;) {
      // As in Node: all ticks, then all microtasks, until neither is left.
      do {
        for (let tick = ticks.shift(); tick !== undefined; tick = ticks.shift()) {
          this.#enterProcess(tick.promise);
          tick.run();
          this.#leaveProcess?.();
        }
        await waitForMicrotasks(this);
      } while (ticks.length > 0);
      if (this.#foreignPromises.needsJudging)
        await this.#foreignPromises.judge((machine, error) => this.#fail(machine, error));
      // Node would only report an unhandled rejection when the test is over.
      const unhandled = this.#settled.splice(0).filter((each) => !this.#ownerOf(each)?.isHandled);
      const rejections: [Promise<unknown>, unknown][] = [];
      for (const promise of unhandled)
        watchRejection(promise, (error) => rejections.push([promise, error]));
      // They're settled, so one turn of the microtasks is enough.
      if (unhandled.length > 0) await Promise.resolve();
      for (const [promise, error] of rejections) this.#reportRejection(promise, error);
      hasWork = rejections.length > 0;
    }
    this.isPending = false;
  }

  /**
   * Ends the step of each process that has resumed after an `await`.
   * @throws RunStopped if the code behind an `await` has failed
   */
  endSteps(world: Simulation): void {
    for (const [machine, failure] of this.#resumed) {
      if (this.#isInStep(machine)) world.afterAwait(machine, failure);
      else if (failure !== undefined) throw failure.error;
    }
    this.#resumed.clear();
  }

  /** Discards the promises that a finished run has left, so that they can't affect the next run or report errors. */
  async abandon(): Promise<void> {
    if (this.isPending) await this.drain(undefined, 0);
    for (const promise of this.#unsettled) abandonPromise(promise, this);
    this.#unsettled.clear();
    this.#resumed.clear();
  }

  /**
   * Deals with a rejection that nothing has handled. As in Node, it goes to the process's listeners for
   * 'unhandledRejection', and without one it's fatal. But no listener may hide a bug, such as a failed assertion.
   */
  #reportRejection(promise: Promise<unknown>, error: unknown): void {
    const { machine, incarnation } = this.#ownerOf(promise) as PromiseOwner;
    if (incarnation === undefined) return;
    // A failed assertion or a broken rule has a better sentence of its own.
    const isOwnVerdict =
      isBug(error) && !(error instanceof TypeError || error instanceof ReferenceError);
    if (handlerResults.has(promise) || isOwnVerdict)
      return this.#fail(machine, unheardErrorEvent(machine.id, error) ?? error);
    this.#enterProcess(promise);
    try {
      if (!machine.hasCrashed && !emitUnhandledRejection(error, promise))
        throw unhandledRejection(machine.id, error, this.origins?.stackOf(promise));
      if (isBug(error)) throw error;
    } catch (thrown) {
      this.#fail(machine, thrown);
    }
    this.#leaveProcess?.();
  }

  #ownerOf(promise: Promise<unknown>): PromiseOwner | undefined {
    return (promise as TaggedPromise)[this.#ownerKey];
  }

  #recordOwner(promise: Promise<unknown>, parent: Promise<unknown> | undefined): void {
    if (!isProcessRunning()) return;
    const machine = running.host as Machine;
    const waitsFor = parent && this.#ownerOf(parent);
    const incarnation = machine.up && !machine.hasCrashed ? machine.crashes : undefined;
    const chain = this.#chain ?? machine.step;
    (promise as TaggedPromise)[this.#ownerKey] = {
      machine,
      incarnation,
      parent: waitsFor,
      isHandled: false,
      chain,
    };
    this.origins?.add(promise, { step: machine.step, chain, isAwait: parent !== undefined });
    this.#unsettled.add(promise);
    this.isPending = true;
    if (parent !== undefined && waitsFor === undefined) this.#foreignPromises.recordWait(parent);
  }

  /**
   * Makes a real microtask run as the process that queued it. Node's web streams have kept the real `queueMicrotask`,
   * so their callbacks would otherwise run outside any process, with the real clock.
   */
  #adoptMicrotask(microtask: AsyncResource): void {
    const owned = Promise.resolve();
    const run = microtask.runInAsyncScope.bind(microtask);
    microtask.runInAsyncScope = (...args) => {
      this.#enterProcess(owned);
      try {
        return run(...args);
      } finally {
        this.#leaveProcess?.();
      }
    };
  }

  /**
   * Makes a promise's owner the running process, just before Node runs the promise's callback. The callback is only
   * legitimate during a step of that process, and in the incarnation that made the promise.
   */
  #enterProcess(promise: Promise<unknown>): void {
    const owner = this.#ownerOf(promise);
    if (owner === undefined) return;
    const { machine, incarnation, parent } = owner;
    if (parent !== undefined) parent.isHandled = true;
    // A crash in this very step leaves the rest of the step to run, without any effect.
    const mayResume =
      this.#isInStep(machine) && incarnation === machine.crashes - (machine.up ? 0 : 1);
    if (incarnation !== undefined && !mayResume)
      this.#fail(machine, new RuleBroken(`${machine.id} ${SHARED_PROMISE}`, 'nowhere'));
    if (mayResume && !this.#resumed.has(machine)) this.#resumed.set(machine, undefined);
    // A hook can't cancel a callback. But a machine that counts as crashed has no effects, such as sends or writes.
    const { hasCrashed } = machine;
    machine.hasCrashed ||= !mayResume;
    machine.setRunning(true);
    this.#chain = owner.chain;
    this.#leaveProcess = () => {
      this.#leaveProcess = this.#chain = undefined;
      machine.setRunning(false);
      if (!mayResume) machine.hasCrashed = hasCrashed;
      if (running.broken !== undefined) this.#fail(machine, running.broken);
      forgetBroken();
    };
  }

  #fail(machine: Machine, error: unknown): void {
    this.#resumed.set(machine, this.#resumed.get(machine) ?? { error });
  }
}

function isProcessRunning(): boolean {
  return running.handler !== '' && !isAbandonedWorkRunning();
}

/**
 * Resolves when the microtask queue is empty. It has to be called from a microtask, because Node then runs its next
 * tick only after all other microtasks.
 */
function waitForMicrotasks(test: { readonly isOver: boolean }): Promise<void> {
  return new Promise((resolve) => nextTick(() => test.isOver || resolve()));
}

/** Saved when this module loads, because a test may install fake timers. */
const { nextTick } = process;
const SHARED_PROMISE =
  'waited for a promise that another process settled, or that it made before a crash. Processes share no memory, so send a message.';
