// Stand-ins for compression in simulated processes. Node's streams work in its thread pool, whose timing no seed
// controls, so these do the same work synchronously.
import { inspect } from 'node:util';
import zlib from 'node:zlib';
import { viewBytes } from './subtle.ts';

/** For each of the two web classes, the function of zlib that does the work of each format. */
export const CODECS = {
  CompressionStream: {
    gzip: zlib.gzipSync,
    deflate: zlib.deflateSync,
    'deflate-raw': zlib.deflateRawSync,
  },
  DecompressionStream: {
    gzip: zlib.gunzipSync,
    deflate: zlib.inflateSync,
    'deflate-raw': zlib.inflateRawSync,
  },
};

/** A stream that needs no thread, because it converts all of its input at the end. */
export function codecStream(convert: (input: Buffer) => Buffer, prototype: object): object {
  const chunks: Uint8Array[] = [];
  const stream = new TransformStream(
    {
      transform: (chunk) =>
        void chunks.push(Buffer.from(typeof chunk === 'string' ? chunk : viewBytes(chunk))),
      flush: (output) => output.enqueue(new Uint8Array(convert(Buffer.concat(chunks)))),
    },
    undefined,
    { highWaterMark: 1 },
  );
  // These hide the members of `prototype` that only work on Node's own instances.
  return Object.create(prototype, {
    readable: { value: stream.readable },
    writable: { value: stream.writable },
    [inspect.custom]: { value: () => stream },
  });
}

/** The native object behind a stream of `node:zlib`. `init` gets the function that continues after each `write`. */
interface ZlibHandle {
  init(...args: unknown[]): unknown;
  writeSync(...args: unknown[]): void;
}

/** For each class of such handles, its prototype, and the methods that make its streams and callbacks synchronous. */
export function zlibStandIns() {
  const continuations = new WeakMap<ZlibHandle, unknown>();
  const makers = [
    zlib.createGzip,
    zlib.createBrotliCompress,
    zlib.createBrotliDecompress,
    zlib.createZstdCompress,
    zlib.createZstdDecompress,
  ];
  return makers.map((create) => {
    const stream = create();
    const handles: ZlibHandle = Object.getPrototypeOf(Reflect.get(stream, '_handle'));
    stream.close();
    const { init } = handles;
    const standIns = {
      init(this: ZlibHandle, ...args: unknown[]) {
        continuations.set(
          this,
          args.find((each) => typeof each === 'function'),
        );
        return init.apply(this, args);
      },
      write(this: ZlibHandle, ...args: unknown[]) {
        this.writeSync(...args);
        process.nextTick(() => (continuations.get(this) as () => void).call(this));
      },
    };
    return { handles, standIns };
  });
}
