// Stand-ins for the functions of `node:crypto` that derive a key from a password. Node computes them in its thread
// pool, whose timing no seed controls, so these use the synchronous versions, and hand the result over in virtual time.
import crypto from 'node:crypto';
import { serialize } from 'node:v8';
import { allowSyncResources } from '../outside.ts';
import { callbackTimers, type TimerCallback } from './timers.ts';

const NAMES = ['scrypt', 'pbkdf2', 'hkdf', 'argon2'];

/** For each of those functions, its version with a callback and its synchronous one. */
export const passwordHashes: Record<string, TimerCallback> = Object.fromEntries(
  NAMES.flatMap((name) => {
    const real = Reflect.get(crypto, name) as TimerCallback;
    const derive = withCache(Reflect.get(crypto, `${name}Sync`));
    const deriveLater: TimerCallback = (...args) => {
      const done = args.at(-1);
      // Node throws its own error.
      if (typeof done !== 'function') return real(...args);
      const key = derive(...args.slice(0, -1));
      return afterHashing(() => done(null, key));
    };
    return [
      [name, deriveLater],
      [`${name}Sync`, derive],
    ];
  }),
);

/** Calls back when a hash would be ready. Other requests can come in between, as they can on a real server. */
export function afterHashing(done: () => void): void {
  // Diagrams name a timer after its function.
  const hashing = () => done();
  callbackTimers.setTimeout(hashing, HASH_MS);
}

/** These functions are slow on purpose, and many runs hash the same password with the same seeded salt. */
function withCache(derive: (...args: unknown[]) => Buffer | ArrayBuffer): TimerCallback {
  const keys = new Map<string, Buffer | ArrayBuffer>();
  return (...args) => {
    const id = identify(args);
    const key = (id && keys.get(id)) || allowSyncResources(() => derive(...args));
    if (keys.size >= MAX_CACHED) keys.clear();
    if (id) keys.set(id, key);
    // The caller may overwrite its key.
    return Buffer.isBuffer(key) ? Buffer.from(key) : key.slice(0);
  };
}

/** Undefined if an argument isn't plain data, such as a `KeyObject`. */
function identify(args: readonly unknown[]): string | undefined {
  try {
    return serialize(args).toString('latin1');
  } catch {
    return undefined;
  }
}

const HASH_MS = 10;
const MAX_CACHED = 10_000;
