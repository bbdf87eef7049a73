// Keeps runs deterministic. Importing this file wraps `Date.now`, `Math.random`, `setTimeout`, `fetch` and the like, so
// that they throw while code under test is running, with advice on what to use instead. For all other callers, they
// work as usual.
import { disguiseAs, replaceClass } from './disguise.ts';
import { interceptDateReaders } from './date-readers.ts';
import { allowsRich } from './plain-data.ts';
import { RuleBroken } from './rule-broken.ts';
import { culprit, inHandler, isInHandlerOrCheck, publishGuard, running } from './running.ts';

/** Stops code under test from reading the real clock, and from all else that isn't deterministic. */
function guardGlobals(): void {
  refuse(Date, 'now', 'Date.now()', USE_NOW);
  replaceClass<DateConstructor>(globalThis, 'Date', {
    construct(target, args, newTarget) {
      if (isInHandlerOrCheck() && args.length === 0) throw refusal('new Date()', USE_NOW);
      return Reflect.construct(target, args, newTarget) as object;
    },
    apply(target, self, args) {
      if (isInHandlerOrCheck()) throw refusal('Date()', USE_NOW);
      return Reflect.apply(target, self, args);
    },
  });
  interceptDateReaders((called) => {
    if (isInHandlerOrCheck()) throw refusal(called, USE_NOW);
    return undefined;
  });
  const { Now } = Object(Reflect.get(globalThis, 'Temporal'));
  // The library runs people's own programs, which may ask for their zone.
  if (Now) refuse(Now, 'timeZoneId', 'Temporal.Now.timeZoneId()', NAME_ZONE, () => allowsRich);
  refuse(Math, 'random', 'Math.random()', USE_RANDOM);
  refuse(performance, 'now', 'performance.now()', USE_NOW);
  for (const name of ['setTimeout', 'setInterval', 'setImmediate', 'queueMicrotask'] as const) {
    refuse(globalThis, name, `${name}()`, USE_TIMER);
  }
  refuse(globalThis, 'fetch', 'fetch()', USE_SEND);
  const crypto = Object.getPrototypeOf(globalThis.crypto) as object;
  refuse(crypto, 'getRandomValues', 'crypto.getRandomValues()', USE_RANDOM);
  refuse(crypto, 'randomUUID', 'crypto.randomUUID()', USE_RANDOM);
  const node = Reflect.get(globalThis, 'process') as object | undefined;
  if (node !== undefined) {
    refusePermanently(node, 'nextTick', 'process.nextTick()', USE_TIMER);
    refuse(Reflect.get(node, 'hrtime') as object, 'bigint', 'process.hrtime.bigint()', USE_NOW);
    refuse(node, 'hrtime', 'process.hrtime()', USE_NOW);
  }
}

/** Wraps `owner[key]`, so that code under test can't call it. The error names it as `called`, and advises `instead`. */
function refuse(
  owner: object,
  key: string,
  called: string,
  instead: string,
  isAllowed = () => false,
): void {
  const original: unknown = Reflect.get(owner, key);
  if (typeof original !== 'function') return;
  const guarded = disguiseAs(original as () => unknown, (self, args) => {
    if (isInHandlerOrCheck() && !isAllowed()) throw refusal(called, instead);
    return Reflect.apply(original, self, args);
  });
  Object.defineProperty(owner, key, { value: guarded, configurable: true, writable: true });
}

/**
 * Like `refuse`, but the guard survives an assignment. vitest restores some functions now and then, when it reports to
 * its main thread.
 */
function refusePermanently(owner: object, key: string, called: string, instead: string): void {
  let original: unknown = Reflect.get(owner, key);
  const refused = (): never => {
    throw refusal(called, instead);
  };
  Object.defineProperty(owner, key, {
    configurable: true,
    enumerable: true,
    get: () => (isInHandlerOrCheck() ? refused : original),
    set: (replacement) => {
      original = replacement;
    },
  });
}

function refusal(called: string, instead: string): RuleBroken {
  const advice = running.handler === '' ? NO_PROCESS_HERE : instead;
  return new RuleBroken(`${culprit()} called ${called}${inHandler()}. ${advice}`);
}

const REPLAY = 'so that the same seed always gives the same run.';
const NO_PROCESS_HERE = `Nothing here may depend on time or chance, ${REPLAY}`;
const USE_RANDOM = `Use this.random() instead, ${REPLAY}`;
const USE_NOW = `Use this.now() instead, the clock of this process, ${REPLAY}`;
const NAME_ZONE = `Name a time zone instead, such as 'UTC', ${REPLAY}`;
const USE_TIMER =
  'Use this.setTimer(name, ms) and the timeout handler instead, because time is virtual here.';
const USE_SEND = 'Use this.send(to, message) instead, because there is no other network here.';

publishGuard('realDate', Date.prototype.constructor);
/** `Date` without any guard, even if another copy of the harness was loaded first. */
export const RealDate = Reflect.get(globalThis, Symbol.for('kata.realDate')) as DateConstructor;

// Once, before any code under test loads.
if (publishGuard('guarded', true)) guardGlobals();
