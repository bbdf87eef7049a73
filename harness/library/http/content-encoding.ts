import {
  brotliDecompressSync,
  constants,
  gunzipSync,
  inflateRawSync,
  inflateSync,
} from 'node:zlib';

/** Takes the next chunk of a compressed body, and returns the bytes that it adds to the decoded body. */
export type Decoder = (bytes: Buffer) => Buffer;

/** Undoes a `content-encoding`, chunk by chunk. Node leaves a body as it is if any of its codings is unknown. */
export function decoderFor(header: string | undefined): Decoder | undefined {
  const steps = header?.split(',').map((name) => DECODERS.get(name.trim().toLowerCase()));
  if (!steps?.every((step) => step !== undefined)) return undefined;
  const chunks: Buffer[] = [];
  let decoded = 0;
  // The streams of zlib work in Node's thread pool, so each call decodes from the beginning.
  return (chunk) => {
    chunks.push(chunk);
    const all = steps.reduceRight<Buffer>((bytes, decode) => decode(bytes), Buffer.concat(chunks));
    const fresh = all.subarray(decoded);
    decoded = all.length;
    return fresh;
  };
}

/** Like browsers, Node accepts compressed data that ends early. */
const LENIENT = { finishFlush: constants.Z_SYNC_FLUSH };
const hasZlibHeader = ([first = 0]: Buffer) => (first & 0x0f) === 8;
const DECODERS = new Map<string, Decoder>([
  ['gzip', (bytes) => gunzipSync(bytes, LENIENT)],
  ['x-gzip', (bytes) => gunzipSync(bytes, LENIENT)],
  ['deflate', (bytes) => (hasZlibHeader(bytes) ? inflateSync : inflateRawSync)(bytes, LENIENT)],
  ['br', (bytes) => brotliDecompressSync(bytes, { finishFlush: constants.BROTLI_OPERATION_FLUSH })],
]);
