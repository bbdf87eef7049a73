// Stand-ins for `CompressionStream` and `DecompressionStream` in simulated processes. Node's own work in its thread
// pool, whose timing no seed controls, so these use the synchronous functions of zlib.
import zlib from 'node:zlib';
import { allowSyncResources } from '../outside.ts';
import { bytesOf } from './subtle.ts';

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
export function codecStream(convert: (input: Buffer) => Buffer): TransformStream {
  const chunks: Uint8Array[] = [];
  return new TransformStream(
    {
      transform: (chunk) =>
        void chunks.push(Buffer.from(typeof chunk === 'string' ? chunk : bytesOf(chunk))),
      flush: (output) =>
        output.enqueue(new Uint8Array(allowSyncResources(() => convert(Buffer.concat(chunks))))),
    },
    undefined,
    { highWaterMark: 1 },
  );
}
