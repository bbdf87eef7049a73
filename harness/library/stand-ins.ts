import nodeCrypto from 'node:crypto';
import { syncBuiltinESMExports } from 'node:module';
import timers from 'node:timers/promises';
import { refuse } from '../engine/guarantee/system.ts';
import '../engine/simulator/forbid-clock-and-random.ts';
import type { Host } from '../engine/simulator/host.ts';
import { running } from '../engine/simulator/running.ts';

/**
 * Gives code that was written for Node the clock, the timers and the random numbers of the process that calls it. Returns
 * the function that ends that.
 */
export function standIn(): () => void {
  if ('clock' in setTimeout)
    refuse('fuzz has virtual time of its own, so call vi.useRealTimers() first.');
  isOn = true;
  return () => (isOn = false);
}

let isOn = false;
const isSimulated = (): boolean => isOn && running.handler !== '';
const host = (): Host => running.host as Host;
/** Not from 0, which much code takes for "never". */
const EPOCH_MS = Date.UTC(2024, 0);
const now = (): number => EPOCH_MS + Math.floor(host().now());
const below = (n: number): number => Math.floor(host().random() * n);

type Callback = (...args: unknown[]) => unknown;

class Timer {
  readonly #host = host();
  readonly #callbacks = (this.#host.callbacks ??= new Map());
  readonly #name: string;
  readonly #ms: number;
  readonly #run: () => unknown;

  constructor(call: Callback, args: readonly unknown[], ms: number, repeats = false) {
    // The same names again and again, so that a story can tell when a run goes round in circles.
    const stem = call.name || (repeats ? 'setInterval' : 'setTimeout');
    this.#name = stem;
    for (let nth = 2; this.#callbacks.has(this.#name); nth++) this.#name = `${stem} ${nth}`;
    this.#ms = ms;
    this.#run = () => {
      if (repeats) this.refresh();
      else this.#callbacks.delete(this.#name);
      return call(...args);
    };
    this.refresh();
  }

  refresh(): this {
    this.#callbacks.set(this.#name, this.#run);
    this.#host.setTimer(this.#name, this.#ms);
    return this;
  }

  close(): void {
    if (this.#host.callbacks?.get(this.#name) !== this.#run) return;
    this.#callbacks.delete(this.#name);
    this.#host.cancelTimer(this.#name);
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }
}

/** Node rounds a delay like this. */
const delay = (ms: unknown): number => Math.max(1, Math.floor(Number(ms)) || 1);

function soon(call: Callback, ...args: unknown[]): void {
  void Promise.resolve().then(() => call(...args));
}

function fill<T extends ArrayBufferView>(array: T): T {
  const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
  bytes.set(bytes.map(() => below(256)));
  return array;
}

const uuid = Buffer.from('xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx');
const RANDOM_DIGITS = [...uuid.keys()].filter((at) => uuid[at] === 'x'.charCodeAt(0));

function randomUUID(): string {
  for (const at of RANDOM_DIGITS) uuid[at] = '0123456789abcdef'.charCodeAt(below(16));
  return uuid.toString('latin1');
}

/** Without a stack, which is most of the cost and would only have our own lines. */
function timeoutError(): DOMException {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 0;
  const error = new DOMException('The operation was aborted due to timeout', 'TimeoutError');
  Error.stackTraceLimit = stackTraceLimit;
  return error;
}

/** For good, because a package may keep what it finds when it loads. Outside handlers, nothing changes. */
function replace(owner: object, standIns: Record<string, (...args: never[]) => unknown>): void {
  for (const [key, simulated] of Object.entries(standIns)) {
    const value = new Proxy(Reflect.get(owner, key) as Callback, {
      apply: (real, self, args) => Reflect.apply(isSimulated() ? simulated : real, self, args),
    });
    Object.defineProperty(owner, key, { value, configurable: true, writable: true });
  }
}

const clear = (timer?: Timer): void => timer?.close?.();
replace(globalThis, {
  setTimeout: (call: Callback, ms: unknown, ...args: unknown[]) => new Timer(call, args, delay(ms)),
  setInterval: (call: Callback, ms: unknown, ...args: unknown[]) =>
    new Timer(call, args, delay(ms), true),
  setImmediate: (call: Callback, ...args: unknown[]) => new Timer(call, args, 0),
  clearTimeout: clear,
  clearInterval: clear,
  clearImmediate: clear,
  queueMicrotask: soon,
});
replace(timers, {
  setTimeout: (ms: unknown, value: unknown, { signal }: { signal?: AbortSignal } = {}) =>
    new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      const sleep = () => resolve(value);
      const timer = new Timer(sleep, [], delay(ms));
      signal?.addEventListener('abort', () => (timer.close(), reject(signal.reason)));
    }),
});
replace(AbortSignal, {
  timeout(ms: unknown) {
    const controller = new AbortController();
    const abort = () => controller.abort(timeoutError());
    void new Timer(abort, [], delay(ms));
    return controller.signal;
  },
});
replace(Date, { now });
replace(performance, { now: () => host().now() });
replace(Math, { random: () => host().random() });
replace(Object.getPrototypeOf(crypto) as object, { getRandomValues: fill, randomUUID });
replace(nodeCrypto, {
  randomUUID,
  randomBytes: (size: number) => fill(Buffer.alloc(size)),
  randomInt: (min: number, max?: number) =>
    max === undefined ? below(min) : min + below(max - min),
});
syncBuiltinESMExports();

const RealDate = Date.prototype.constructor;
globalThis.Date = new Proxy(Date, {
  construct: (real, args, target) =>
    isSimulated()
      ? Reflect.construct(RealDate, args.length > 0 ? args : [now()], target)
      : Reflect.construct(real, args, target),
});
const tick = Object.getOwnPropertyDescriptor(process, 'nextTick') as Required<PropertyDescriptor>;
Object.defineProperty(process, 'nextTick', {
  get: (): unknown => (isSimulated() ? soon : tick.get()),
  set: tick.set,
});
