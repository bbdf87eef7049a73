// Replaces Node's sources of nondeterminism (clocks, timers, random numbers, names and the thread pool) with stand-ins that
// use the simulation's virtual time and seed. The replacements are installed for good when this file is imported, but
// each only takes effect while a simulated process runs in `fuzz`. All other callers get the real function.
import { AsyncLocalStorage, AsyncResource } from 'node:async_hooks';
import nodeBuffer from 'node:buffer';
import nodeCrypto from 'node:crypto';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import webStreams from 'node:stream/web';
import timers from 'node:timers';
import promises from 'node:timers/promises';
import { runInThisContext } from 'node:vm';
import { refuse } from '../../engine/system/system.ts';
import { interceptDateReaders } from '../../engine/simulator/date-readers.ts';
import { disguiseAs, replaceClass, setMethod } from '../../engine/simulator/disguise.ts';
import { RealDate } from '../../engine/simulator/forbid-clock-and-random.ts';
import type { Machine } from '../../engine/simulator/machine.ts';
import { running } from '../../engine/simulator/running.ts';
import { handlerResults } from '../../engine/simulator/thenable.ts';
import { CODECS, codecStream, zlibStandIns } from './compression.ts';
import { adoptDateStandIn, restoreDateStandIn } from './mocked-date.ts';
import { startMs } from './start-date.ts';
import { callbackReaders, promiseReaders } from './files.ts';
import { outputStreams, outputWriters, writeToStream } from './output.ts';
import { subtle } from './subtle.ts';
import { type TimerCallback, callbackTimers, promiseTimers, timeoutSignal } from './timers.ts';
import { passwordHashes } from './password-hashes.ts';

/**
 * Switches the stand-ins on, so that code that was written for Node gets the clock, the timers and the random numbers
 * of the process that calls it. Returns a function that switches them off.
 */
export function standIn(): () => void {
  // The fake timers of vitest, Jest and sinon have a clock, and those of node:test this name.
  if ('clock' in setTimeout || setTimeout.name === 'bound #createTimer')
    refuse(
      "fuzz has virtual time of its own, so leave the timers real. To keep a mocked date, fake only that, as vi.useFakeTimers({ toFake: ['Date'] }) does.",
    );
  isOn = true;
  ticks.length = 0;
  return () => {
    isOn = false;
  };
}

/** Switches the stand-ins on for one callback. The returned function undoes that, and discards the callback's ticks. */
export function standInBriefly(): () => void {
  const [wasOn, { length }] = [isOn, ticks];
  isOn = true;
  return () => {
    isOn = wasOn;
    ticks.length = length;
  };
}

let isOn = false;
/** Whether the code that's running belongs to a process in `fuzz`. */
export const isSimulated = (): boolean => isOn && running.handler !== '';
const host = (): Machine => running.host as Machine;
/** What `Date.now()` says on a machine. */
export const dateOf = (machine: Machine): number => startMs + Math.floor(machine.now());
const now = (): number => (isSimulated() ? dateOf(host()) : standingMs()!);
const monotonicMs = (): number => host().now() - host().clock.offsetMs;
const randomBelow = (n: number): number => Math.floor(host().random() * n);

/** Prepares a test outside any process. For `prepare` and all that it begins, `Date` stands still at `ms`. */
export async function withStandingDate(ms: number, prepare: () => Promise<void>): Promise<void> {
  restoreDateStandIn();
  const scope = new AsyncLocalStorage<number>();
  dateScopes.add(scope);
  try {
    await scope.run(ms, prepare);
  } finally {
    scope.disable();
    dateScopes.delete(scope);
  }
}

const dateScopes = new Set<AsyncLocalStorage<number>>();
const standingMs = (): number | undefined =>
  [...dateScopes].map((scope) => scope.getStore()).find((ms) => ms !== undefined);
const hasVirtualDate = (): boolean =>
  isSimulated() || (dateScopes.size > 0 && standingMs() !== undefined);

function queueOwnedMicrotask(call: TimerCallback, ...args: unknown[]): void {
  handlerResults.add(Promise.resolve().then(() => void call(...args)));
}

/** The simulated queue of `process.nextTick`, which `Awaits` drains. The promise's owner is the callback's process. */
export const ticks: { readonly promise: Promise<unknown>; readonly run: () => void }[] = [];

const realNextTick = process.nextTick;

function nextTick(call: TimerCallback, ...args: unknown[]): void {
  // Code may keep this function beyond its run. vitest even puts it on `process`, and would then wait for ever.
  if (!isSimulated()) return realNextTick(call, ...args);
  const run = () => void handlerResults.add(new Promise((resolve) => resolve(void call(...args))));
  // This carries the stores of AsyncLocalStorage. Sockets make many ticks, and `AsyncResource.bind` is slow.
  const context = new AsyncResource('kata.tick', { requireManualDestroy: true });
  ticks.push({ promise: Promise.resolve(), run: () => context.runInAsyncScope(run) });
}

function hrtime([seconds, ns] = [0, 0]): [number, number] {
  const passedNs = (monotonicMs() - seconds * 1e3) * 1e6 - ns;
  return [Math.floor(passedNs / 1e9), passedNs % 1e9];
}

const { mark: realMark, measure: realMeasure } = performance;

function mark(name: string, options?: { startTime?: number }): unknown {
  const startTime = options?.startTime ?? monotonicMs();
  return realMark.call(performance, name, { ...options, startTime });
}

/** A measurement ends now, unless it's told its end or its duration. */
function measure(name: string, start?: string | object, endMark?: string): unknown {
  const options = Object(typeof start === 'string' ? { start } : start);
  const hasEnd = (endMark ?? options.end ?? options.duration) !== undefined;
  const rest = hasEnd ? [start, endMark] : [{ ...options, end: monotonicMs() }];
  return Reflect.apply(realMeasure, performance, [name, ...rest]);
}

/** Fills a buffer with the process's seeded random bytes. `offset` and `size` count elements. */
function fillRandomly<T extends ArrayBufferView | ArrayBuffer>(
  target: T,
  offset = 0,
  size?: number,
): T {
  const view = ArrayBuffer.isView(target) ? target : new DataView(target);
  const width = (view as Uint8Array).BYTES_PER_ELEMENT ?? 1;
  const bytes = new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
  const drawn = new Uint8Array(size === undefined ? bytes.length - offset * width : size * width);
  for (let at = 0; at < drawn.length; at++) drawn[at] = randomBelow(256);
  bytes.set(drawn, offset * width);
  return target;
}

const realRandomInt = nodeCrypto.randomInt;

function randomInt(min: number, max?: number): number {
  if (max === undefined) return randomInt(0, min ?? NaN);
  const isRange = Number.isSafeInteger(min) && Number.isSafeInteger(max) && min < max;
  // Otherwise, Node throws its own error.
  return isRange ? min + randomBelow(max - min) : realRandomInt(min, max);
}

/** Adds Node's optional callback to a function. If the last argument is one, it gets the result in a later step. */
function withCallback(draw: (...args: never[]) => unknown): TimerCallback {
  return (...args) => {
    const callback = typeof args.at(-1) === 'function' && (args.pop() as TimerCallback);
    const result = draw(...(args as never[]));
    return callback ? void callbackTimers.setImmediate(callback, null, result) : result;
  };
}

const uuid = Buffer.from('xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx');
const RANDOM_DIGITS = [...uuid.keys()].filter((at) => uuid[at] === 'x'.charCodeAt(0));

function randomUUID(): string {
  for (const at of RANDOM_DIGITS) uuid[at] = '0123456789abcdef'.charCodeAt(randomBelow(16));
  return uuid.toString('latin1');
}

/**
 * Replaces methods of `owner` with functions that call the stand-in in a simulated process, and the real method
 * elsewhere. They're never removed, because a package may keep what it finds when it loads.
 */
export function replace(
  owner: object,
  standIns: Record<string, (...args: never[]) => unknown>,
  applies = isSimulated,
): void {
  for (const [key, simulated] of Object.entries(standIns)) {
    const real = Reflect.get(owner, key) as TimerCallback;
    const call = (self: unknown, args: unknown[]) =>
      Reflect.apply(applies() ? simulated : real, self, args);
    setMethod(owner, key, disguiseAs(real, call));
  }
}

replace(globalThis, { ...callbackTimers, queueMicrotask: queueOwnedMicrotask });
replace(timers, callbackTimers);
replace(promises, promiseTimers);
replace(promises.scheduler, {
  wait: (ms: number, options?: object) => promiseTimers.setTimeout(ms, undefined, options),
  yield: () => promiseTimers.setImmediate(undefined),
});
replace(AbortSignal, { timeout: timeoutSignal });
replace(Date, { now }, hasVirtualDate);
interceptDateReaders(() => (hasVirtualDate() ? now() : undefined));
replace(performance, { now: monotonicMs });
replace(Object.getPrototypeOf(performance) as object, { mark, measure });
replace(process.hrtime, { bigint: () => BigInt(Math.round(monotonicMs() * 1e6)) });
replace(process, { hrtime, nextTick, uptime: () => monotonicMs() / 1e3 });
replace(os, { hostname: () => host().id, uptime: () => monotonicMs() / 1e3 });
replace(Math, { random: () => host().random() });
replace(Object.getPrototypeOf(crypto) as object, {
  getRandomValues: (array) => fillRandomly(array),
  randomUUID,
});
replace(nodeCrypto, {
  randomUUID,
  randomBytes: withCallback((size: number) => fillRandomly(Buffer.alloc(size))),
  randomInt: withCallback(randomInt),
  randomFill: withCallback(fillRandomly),
  randomFillSync: fillRandomly,
});
replace(Object.getPrototypeOf(crypto.subtle) as object, subtle);
for (const stream of outputStreams()) replace(stream, { write: writeToStream });
replace(fs.realpath, { native: callbackReaders.realpath! });
replace(fs, { ...outputWriters(fs), ...callbackReaders });
replace(fs.promises, promiseReaders);
for (const { handles, standIns } of zlibStandIns()) replace(handles, standIns);
replace(nodeCrypto, passwordHashes);

for (const [name, codecs] of Object.entries(CODECS)) {
  replaceClass<typeof CompressionStream>(globalThis, name, {
    construct: (real, args, target) =>
      isSimulated() && Object.hasOwn(codecs, args[0])
        ? codecStream(Reflect.get(codecs, args[0]), target.prototype)
        : Reflect.construct(real, args, target),
  });
  Reflect.set(webStreams, name, Reflect.get(globalThis, name));
}
replaceClass<typeof File>(globalThis, 'File', {
  construct(real, args, target) {
    const [parts, name, options] = args;
    const isUndated = hasVirtualDate() && args.length >= 2 && options?.lastModified === undefined;
    const dated = isUndated ? [parts, name, { ...options, lastModified: now() }] : args;
    return Reflect.construct(real, dated, target);
  },
});
Reflect.set(nodeBuffer, 'File', File);
syncBuiltinESMExports();

replaceClass<DateConstructor>(globalThis, 'Date', {
  construct: (guarded, args, target) =>
    hasVirtualDate()
      ? Reflect.construct(RealDate, args.length > 0 ? args : [now()], target)
      : Reflect.construct(guarded, args, target),
  apply: (guarded) => (hasVirtualDate() ? new Date().toString() : guarded()),
});
adoptDateStandIn();
const { timeOrigin } = performance;
Object.defineProperty(performance, 'timeOrigin', {
  configurable: true,
  get: () => (isSimulated() ? startMs : timeOrigin),
});
const { pid } = process;
Object.defineProperty(process, 'pid', {
  configurable: true,
  enumerable: true,
  // Names of workers and owners of locks are made of it, so each process and restart has its own.
  get: () => (isSimulated() ? 1_000 * (host().crashes + 1) + host().index : pid),
});
// Jest gives a test a copy of `process`, while Node's own streams and sockets go on using the original.
for (const each of new Set([process, runInThisContext('process') as object])) {
  const tick = Object.getOwnPropertyDescriptor(each, 'nextTick') as PropertyDescriptor;
  Object.defineProperty(each, 'nextTick', {
    configurable: true,
    get: (): unknown => (isSimulated() ? nextTick : (tick.get?.() ?? tick.value)),
    set: tick.set ?? ((replacement) => void (tick.value = replacement)),
  });
}
