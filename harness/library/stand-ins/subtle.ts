// Stand-ins for the Web Crypto API in simulated processes. Node computes `crypto.subtle` in its thread pool, whose
// timing no seed controls, so these get the same results from the synchronous functions of `node:crypto`.
import nodeCrypto, {
  constants,
  createHash,
  createHmac,
  KeyObject,
  sign,
  verify,
  type webcrypto,
} from 'node:crypto';
import { allowSyncResources } from '../outside.ts';
import { afterHashing } from './password-hashes.ts';

type Algorithm = string | { name: string; hash?: Algorithm; saltLength?: number };
type Derivation = { name: string; hash: Algorithm; salt: Bytes; iterations: number; info: Bytes };
type Bytes = ArrayBuffer | ArrayBufferView;
type CryptoKey = webcrypto.CryptoKey;

/**
 * The methods of `crypto.subtle` that tokens, passwords and ETags need, without Node's thread pool. Importing and exporting raw or
 * JWK keys needs no stand-in. Signing with ECDSA or RSA-PSS has none, because OpenSSL's random numbers take no seed.
 */
export const subtle = {
  digest: atOnce('digest', (algorithm: Algorithm, data: Bytes) =>
    bufferOf(createHash(hashOf(algorithm)).update(viewBytes(data)).digest()),
  ),
  deriveBits: atOnce('deriveBits', (algorithm: Derivation, key: CryptoKey, bits: number) =>
    derive(algorithm, key, bits, 'deriveBits'),
  ),
  deriveKey: atOnce(
    'deriveKey',
    (
      algorithm: Derivation,
      key: CryptoKey,
      wanted: webcrypto.HmacImportParams,
      isExtractable: boolean,
      usages: webcrypto.KeyUsage[],
    ) => {
      // By default, a key for HMAC is as long as a block of its hash.
      const bits = wanted.length ?? (/384|512/.test(hashOf(wanted.hash)) ? 1_024 : 512);
      return derive(algorithm, key, bits, 'deriveKey').then((bytes) =>
        crypto.subtle.importKey('raw', bytes, wanted, isExtractable, usages as never),
      );
    },
  ),
  sign: atOnce('sign', (algorithm: Algorithm, key: CryptoKey, data: Bytes) => {
    const { name, hash, options } = schemeOf(algorithm, key, 'sign');
    if (name === 'HMAC') return bufferOf(hmac(hash, options.key, data));
    if (name !== 'RSASSA-PKCS1-V1_5' && name !== 'ED25519') return undefined;
    return bufferOf(sign(hash, viewBytes(data), options));
  }),
  verify: atOnce('verify', (algorithm: Algorithm, key: CryptoKey, signed: Bytes, data: Bytes) => {
    const { name, hash, options } = schemeOf(algorithm, key, 'verify');
    if (name === 'HMAC') return hmac(hash, options.key, data).equals(viewBytes(signed));
    try {
      return verify(hash, viewBytes(data), options, viewBytes(signed));
    } catch (error) {
      if ((error as Error).message === 'Malformed signature') return false;
      throw error;
    }
  }),
};

/**
 * Makes a method that resolves at once with the result of `compute`. If that throws or has no result, Node's own method
 * is called, which rejects with the right error, or is refused because it needs a thread.
 */
function atOnce<A extends unknown[]>(
  method: keyof typeof crypto.subtle,
  compute: (...args: A) => unknown,
) {
  const real = crypto.subtle[method];
  return (...args: A): unknown => {
    let result: unknown;
    try {
      result = allowSyncResources(() => compute(...args));
    } catch {
      result = undefined;
    }
    return result === undefined
      ? Reflect.apply(real, crypto.subtle, args)
      : Promise.resolve(result);
  };
}

/** Derives bits with PBKDF2 or HKDF. @throws Error for any other algorithm, which has no hash */
function derive(
  algorithm: Derivation,
  key: CryptoKey,
  bits: number,
  usage: webcrypto.KeyUsage,
): Promise<ArrayBuffer> {
  const { name, hash = '', options } = schemeOf(algorithm, key, usage);
  const [secret, salt] = [options.key.export(), viewBytes(algorithm.salt)];
  const bytes =
    name === 'PBKDF2'
      ? bufferOf(nodeCrypto.pbkdf2Sync(secret, salt, algorithm.iterations, bits / 8, hash))
      : nodeCrypto.hkdfSync(hash, secret, salt, viewBytes(algorithm.info), bits / 8);
  return new Promise((resolve) => afterHashing(() => resolve(bytes)));
}

function schemeOf(algorithm: Algorithm, key: CryptoKey, usage: webcrypto.KeyUsage) {
  const name = nameOf(algorithm);
  if (name !== nameOf(key.algorithm) || !key.usages.includes(usage)) throw new Error('a wrong key');
  const { hash, saltLength } = { ...Object(algorithm), ...key.algorithm };
  const options = {
    key: KeyObject.from(key),
    dsaEncoding: 'ieee-p1363' as const,
    ...(name === 'RSA-PSS' && { padding: constants.RSA_PKCS1_PSS_PADDING, saltLength }),
  };
  return { name, hash: name === 'ED25519' ? undefined : hashOf(hash), options };
}

function nameOf(algorithm: Algorithm): string {
  return (typeof algorithm === 'string' ? algorithm : algorithm.name).toUpperCase();
}

function hashOf(algorithm: Algorithm): string {
  const name = nameOf(algorithm);
  if (!/^SHA-(1|256|384|512)$/.test(name)) throw new Error('an unknown hash');
  return name.replace('-', '');
}

function hmac(hash: string | undefined, key: KeyObject, data: Bytes): Buffer {
  return createHmac(hash as string, key)
    .update(viewBytes(data))
    .digest();
}

export function viewBytes(data: Bytes): Uint8Array {
  const view = ArrayBuffer.isView(data) ? data : new DataView(data);
  return new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
}

/** A copy, because a small Buffer shares its memory with others. */
function bufferOf(bytes: Buffer): ArrayBuffer {
  return new Uint8Array(bytes).buffer;
}
