import type { CHash } from '@noble/hashes/utils.js';
import { codedError } from './errors.ts';
import { bufferOf, type Data, popCallback, system } from './support.ts';

type Encoding = BufferEncoding | 'buffer';

const HASHES = ['md5', 'sha1', 'sha224', 'sha256', 'sha384', 'sha512'];

/** Loads a hash function when it is first used, because every restart evaluates the modules again. */
function hashNamed(algorithm: string): CHash {
  const name = algorithm.toLowerCase().replace(/^rsa-|-/g, '');
  if (!HASHES.includes(name)) system.unsupported(`The hash function ${algorithm}`, 'node:crypto');
  return (name === 'md5' || name === 'sha1' ? require('@noble/hashes/legacy.js') : require('@noble/hashes/sha2.js'))[
    name
  ];
}

/** Only secret keys are simulated. */
class KeyObject {
  readonly type = 'secret';
  readonly #bytes: Buffer;

  constructor(bytes: Buffer) {
    this.#bytes = Buffer.from(bytes);
  }

  get symmetricKeySize(): number {
    return this.#bytes.length;
  }

  get [Symbol.toStringTag](): string {
    return 'KeyObject';
  }

  export(options?: { readonly format?: string }): Buffer {
    if (options?.format === 'jwk') system.unsupported('Exporting a key as JWK', 'node:crypto');
    return Buffer.from(this.#bytes);
  }
}

const keyOf = (key: Data | KeyObject, encoding?: BufferEncoding) =>
  key instanceof KeyObject ? key.export() : bufferOf(key, encoding);

/**
 * Throws Node's decoding error for a symmetric secret, because packages rely on that error to distinguish secrets from
 * asymmetric keys.
 */
function parseAsymmetricKey(key: unknown): never {
  const isSecret = (typeof key === 'string' || Buffer.isBuffer(key)) && !key.includes('-----BEGIN');
  if (isSecret) throw codedError('ERR_OSSL_UNSUPPORTED', 'error:1E08010C:DECODER routines::unsupported');
  return system.unsupported('An asymmetric key', 'node:crypto');
}

class Hash {
  #state: ReturnType<CHash['create']> | null;

  constructor(given: string | ReturnType<CHash['create']>) {
    this.#state = typeof given === 'string' ? hashNamed(given).create() : given;
  }

  get #open(): ReturnType<CHash['create']> {
    if (this.#state === null) throw codedError('ERR_CRYPTO_HASH_FINALIZED', 'Digest already called');
    return this.#state;
  }

  update(data: Data, encoding?: BufferEncoding): this {
    this.#open.update(bufferOf(data, encoding));
    return this;
  }

  copy(): Hash {
    return new Hash(this.#open.clone());
  }

  digest(encoding: Encoding = 'buffer'): Buffer | string {
    const digest = Buffer.from(this.#open.digest());
    this.#state = null;
    return encoding === 'buffer' ? digest : digest.toString(encoding);
  }
}

/** Returns the result, or passes it to the callback if the caller gave one. */
function delivering(compute: (...args: never[]) => unknown) {
  return (...args: unknown[]) => {
    const callback = popCallback(args);
    const value = compute(...(args as never[]));
    if (callback === undefined) return value;
    setImmediate(() => callback(null, value));
    return undefined;
  };
}

/** The offset and size count the elements of a typed array. */
function randomFillSync(view: Uint8Array, offset = 0, size = Number.POSITIVE_INFINITY): Uint8Array {
  const width = view.BYTES_PER_ELEMENT ?? 1;
  crypto.getRandomValues(bufferOf(view).subarray(offset * width, (offset + size) * width) as Buffer<ArrayBuffer>);
  return view;
}

function pbkdf2Sync(password: Data, salt: Data, c: number, dkLen: number, digest: string): Buffer {
  const { pbkdf2 } = require('@noble/hashes/pbkdf2.js');
  return Buffer.from(pbkdf2(hashNamed(digest), bufferOf(password), bufferOf(salt), { c, dkLen }));
}

/** RFC 9562: 48 bits of time, and then the version and the random bits. */
function randomUUIDv7(): string {
  const time = Date.now().toString(16).padStart(12, '0');
  return `${time.slice(0, 8)}-${time.slice(8)}-7${crypto.randomUUID().slice(15)}`;
}

const createHash = (algorithm: string) => new Hash(algorithm);

export default {
  webcrypto: crypto,
  subtle: crypto.subtle,
  getRandomValues: crypto.getRandomValues,
  randomUUID: crypto.randomUUID,
  randomUUIDv7,
  randomFillSync,
  randomFill: delivering(randomFillSync),
  randomBytes: delivering((size: number) => randomFillSync(Buffer.alloc(size))),
  randomInt: delivering((first: number, second?: number) => {
    const [min, max] = second === undefined ? [0, first] : [first, second];
    if (!(min < max)) throw codedError('ERR_OUT_OF_RANGE', 'The value of "max" is out of range.', RangeError);
    return min + Math.floor(Math.random() * (max - min));
  }),
  getHashes: () => [...HASHES],
  getFips: () => 0,
  Hash,
  createHash,
  hash: (algorithm: string, data: Data, options: Encoding | { readonly outputEncoding?: Encoding } = {}) =>
    createHash(algorithm)
      .update(data)
      .digest(typeof options === 'string' ? options : (options.outputEncoding ?? 'hex')),
  createHmac: (algorithm: string, key: Data | KeyObject, options?: { readonly encoding?: BufferEncoding }) =>
    new Hash(require('@noble/hashes/hmac.js').hmac.create(hashNamed(algorithm), keyOf(key, options?.encoding))),
  pbkdf2Sync,
  pbkdf2: delivering(pbkdf2Sync),
  KeyObject,
  createSecretKey: (key: Data, encoding?: BufferEncoding) => new KeyObject(bufferOf(key, encoding)),
  createPrivateKey: parseAsymmetricKey,
  createPublicKey: parseAsymmetricKey,
  timingSafeEqual(a: Data, b: Data): boolean {
    if (bufferOf(a).length === bufferOf(b).length) return bufferOf(a).equals(bufferOf(b));
    throw codedError('ERR_CRYPTO_TIMING_SAFE_EQUAL_LENGTH', 'Input buffers must have the same byte length', RangeError);
  },
};
