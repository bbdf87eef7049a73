// Lets simulated processes read files with Node's asynchronous functions, because packages read their own version, their
// settings or their SQL. Node's thread pool answers at a time that no seed controls, so each stand-in reads at once with
// the synchronous function, and hands the result over within the same step. barrier/file-writers.ts refuses writing.
import fs from 'node:fs';
import { promisify } from 'node:util';
import type { TimerCallback } from './timers.ts';

const READERS = ['readFile', 'readdir', 'readlink', 'realpath', 'stat', 'lstat', 'access'];

const synchronous = (name: string) => Reflect.get(fs, `${name}Sync`) as TimerCallback;

/** Turns a function into one that passes its results, or its error, to a callback in the next tick. */
function withCallback(read: (...args: unknown[]) => unknown[]): TimerCallback {
  return (...args) => {
    const done = (typeof args.at(-1) === 'function' ? args.pop() : () => {}) as TimerCallback;
    try {
      process.nextTick(done, null, ...read(...args));
    } catch (error) {
      // Node throws at once if the arguments are wrong.
      if (!('syscall' in Object(error))) throw error;
      process.nextTick(done, error);
    }
  };
}

/** Stand-ins for the functions of `node:fs` that take a callback. `createReadStream` is built on these. */
export const callbackReaders: Record<string, TimerCallback> = {
  ...Object.fromEntries(
    [...READERS, 'fstat', 'close'].map((name) => [
      name,
      withCallback((...args) => [synchronous(name)(...args)]),
    ]),
  ),
  open: withCallback((path) => [fs.openSync(path as string, 'r')]),
  read: withCallback((fd, ...args) => {
    const isBare = ArrayBuffer.isView(args[0]);
    const buffer = isBare ? args.shift() : (Object(args[0]).buffer ?? Buffer.alloc(READ_BYTES));
    return [synchronous('read')(fd, buffer, ...args), buffer];
  }),
  exists: (path, done) => process.nextTick(done as TimerCallback, fs.existsSync(path as string)),
};

/** Stand-ins for the functions of `node:fs/promises`. */
export const promiseReaders: Record<string, TimerCallback> = {
  ...Object.fromEntries(
    READERS.map((name) => [name, async (...args: unknown[]) => synchronous(name)(...args)]),
  ),
  open: async (path) => fileHandle(fs.openSync(path as string, 'r')),
};

/** The methods of a `FileHandle` that read. */
function fileHandle(fd: number): object {
  const close = async () => fs.closeSync(fd);
  return {
    fd,
    close,
    [Symbol.asyncDispose]: close,
    read: promisify(fs.read).bind(undefined, fd),
    stat: async (options?: fs.StatOptions) => fs.fstatSync(fd, options),
    readFile: async (options?: BufferEncoding) => fs.readFileSync(fd, options as BufferEncoding),
    createReadStream: (options?: object) => fs.createReadStream('', { ...options, fd }),
  };
}

/** The size of the buffer that `read` makes if it's given none. */
const READ_BYTES = 16_384;
