// Knows on whose behalf ordinary code runs. A client in a module may have taken a command from a process, and send it
// long after the test, from a timer or when its socket is ready. The bytes don't show that, but their cause does: the
// timer or the socket was already there during the test. So all work that descends from such a thing counts as
// "background work", and only what descends from the test's own code is trusted.
import { AsyncResource, createHook, executionAsyncResource } from 'node:async_hooks';
import type { Socket } from 'node:net';
import { promiseHooks } from 'node:v8';
import { running } from '../../engine/simulator/running.ts';
import { relativePath, whereIn } from '../../engine/simulator/stack.ts';
import { type CallSite, captureCallSite } from '../outside.ts';
import { privateField } from '../tcp/private-field.ts';

/** Where a promise, a timer, a socket or another of Node's async resources comes from. */
interface WorkOrigin {
  /** How many tests had ended when it was made. */
  readonly round: number;
  readonly isBackground: boolean;
  /** The latest calls that led to it, the newest first. Packages connect a few ticks after the user's line. */
  readonly sites: readonly CallSite[];
}

const origins = new WeakMap<object, WorkOrigin>();
let current: WorkOrigin = { round: 0, isBackground: false, sites: [] };
/** What `current` was before each of the callbacks that are running. Native code may call one within another. */
const outerOrigins: WorkOrigin[] = [];

// A test runner waits for a promise throughout a test, and so does a client's loop. The only difference between them is
// who wakes them up, so the code behind such an old promise takes after the code that has settled it.
const awaitedBy = new WeakMap<Promise<unknown>, Promise<unknown>>();
const settledByBackground = new WeakSet<Promise<unknown>>();
/** Who has settled the latest old promise. That has to do for waits that began before the library was loaded. */
let isWokenByBackground = false;

/** Whether the running code descends from something that was waiting while a test ran. */
export function isBackgroundWork(): boolean {
  return current.isBackground;
}

/** Makes all that's waiting now count as background work, and the caller as the test's own code. */
export function endRound(): void {
  current = { round: current.round + 1, isBackground: false, sites: [] };
  isWokenByBackground = false;
  for (const event of ['beforeExit', 'exit']) moveListenersToBackground(event);
}

/** Many clients send their last batch when Node ends. */
function moveListenersToBackground(event: string): void {
  const emitter = process as NodeJS.EventEmitter;
  for (const listener of emitter.rawListeners(event) as (() => void)[]) {
    // The listener that mentions postRun is that of node:test, which runs a file's last `after` hooks.
    const stays = backgroundListeners.has(listener) || `${listener}`.includes('.postRun(');
    const inBackground = (...args: unknown[]) => {
      const outer = current;
      current = { ...outer, isBackground: true };
      Reflect.apply(listener, process, args);
      current = outer;
    };
    backgroundListeners.add(inBackground);
    // All are added again, to keep their order. By the field `listener`, `off` still finds the original.
    emitter
      .off(event, listener)
      .on(event, stays ? listener : Object.assign(inBackground, { listener }));
  }
}

const backgroundListeners = new WeakSet<object>();

/** Makes the callbacks of a socket's handle count as the running code, because they bring the answers to its request. */
export function adoptResource(handle: object): void {
  origins.set(handle, current);
}

/** Returns a function that finds the user's line behind the running code. Reading stacks is slow, and rarely needed. */
export function captureUsersLine(): () => string | undefined {
  const sites = [captureCallSite(), ...current.sites];
  return () => relativePath(sites.map(({ stack }) => whereIn(stack)).find(Boolean));
}

/** Starts or stops following the origins. That would slow down a simulation, in which no ordinary code runs anyway. */
export function followOrigins(isWanted: boolean): void {
  stopPromiseHooks?.();
  stopPromiseHooks = undefined;
  outerOrigins.length = 0;
  if (!isWanted) return void resourceHooks.disable();
  resourceHooks.enable();
  stopPromiseHooks = promiseHooks.createHook({
    init(promise, awaited) {
      origins.set(promise, current);
      if (awaited) awaitedBy.set(promise, awaited);
    },
    before(promise) {
      const awaited = awaitedBy.get(promise);
      awaitedBy.delete(promise);
      enter(promise, awaited ? settledByBackground.has(awaited) : isWokenByBackground);
    },
    settled(promise) {
      if (origins.get(promise)?.round === current.round) return;
      isWokenByBackground = current.isBackground;
      if (current.isBackground) settledByBackground.add(promise);
    },
  }) as () => void;
}

let stopPromiseHooks: (() => void) | undefined;

const resourceHooks = createHook({
  init(_id, type, _trigger, resource) {
    if (type !== 'Microtask' && !hasOwnOrigin(resource)) return;
    origins.set(resource, {
      round: current.round,
      isBackground: current.isBackground || running.handler !== '',
      sites: [captureCallSite(), ...current.sites.slice(0, MAX_SITES - 1)],
    });
  },
  before() {
    const resource = executionAsyncResource();
    if (!hasOwnOrigin(resource)) return;
    outerOrigins.push(current);
    enter(resource, current.round > 0 && !bringsNewWork(resource));
  },
  after() {
    const outer = hasOwnOrigin(executionAsyncResource()) && outerOrigins.pop();
    if (outer && outer.round === current.round) current = outer;
  },
});

/** Promises have their own hooks. A package's own resource only carries a context, and runs within another's callback. */
function hasOwnOrigin(resource: object): boolean {
  return !('then' in resource) && (origins.has(resource) || !(resource instanceof AsyncResource));
}

/** Called before a callback of a resource. `isBackgroundIfOld` applies if that resource was there during a test. */
function enter(resource: object, isBackgroundIfOld: boolean): void {
  const origin = origins.get(resource);
  const { round } = current;
  current =
    origin?.round === round
      ? origin
      : { round, isBackground: isBackgroundIfOld, sites: origin?.sites ?? [] };
}

/** Whether a resource brings orders from outside, as a test runner's channel and a server of the test's own do. */
function bringsNewWork(resource: object): boolean {
  const kind = resource.constructor?.name;
  if (/^(MessagePort|Worker|Process|HTTPServerAsyncResource)$/.test(kind)) return true;
  if (!/^(TCP|TLSWrap|Pipe)$/.test(kind)) return false;
  const owner: object | undefined = privateField(resource, 'owner_symbol');
  return owner === undefined || 'listen' in owner || !isClient(owner as Socket);
}

/** The sockets that have been seen to connect. */
export const dialedSockets = new WeakSet<Socket>();

/** Whether a socket leads to a server. The others were accepted by a server, or are pipes to a terminal or a program. */
export function isClient(socket: Socket): boolean {
  if (dialedSockets.has(socket)) return true;
  return !Reflect.get(socket, 'server') && (socket.connecting || socket.remotePort !== undefined);
}

const MAX_SITES = 4;
