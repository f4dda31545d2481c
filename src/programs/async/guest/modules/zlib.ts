import { Transform, type TransformCallback, type TransformOptions } from 'node:stream';
import type * as Pako from 'pako';
import { codedError, invalidType } from './errors.ts';
import { bufferOf, callable, popCallback, system } from './support.ts';
import { integer, UINT32_MAX } from './validate.ts';

/** Loaded on first use, because most servers import `node:zlib` and never compress. */
const pako = (): typeof Pako => require('pako');

const [NO_FLUSH, SYNC_FLUSH, FULL_FLUSH, FINISH] = [0, 2, 3, 4];
const CHUNK_BYTES = 16_384;
const CRC_POLYNOMIAL = 0xedb88320;
const ERRORS: Readonly<Record<number, string>> = {
  2: 'Z_NEED_DICT',
  '-2': 'Z_STREAM_ERROR',
  '-3': 'Z_DATA_ERROR',
  '-5': 'Z_BUF_ERROR',
};

/** For each format: whether it compresses, and a function that adjusts the window bits so that zlib uses its header. */
const FORMATS = {
  Deflate: [true, (bits: number) => bits],
  Inflate: [false, (bits: number) => bits],
  DeflateRaw: [true, (bits: number) => -bits],
  InflateRaw: [false, (bits: number) => -bits],
  Gzip: [true, (bits: number) => bits + 16],
  Gunzip: [false, (bits: number) => bits + 16],
  Unzip: [false, (bits: number) => bits + 32],
} as const;
type Format = keyof typeof FORMATS;

interface Options extends Omit<TransformOptions, 'flush'> {
  readonly flush?: number;
  readonly finishFlush?: number;
  readonly level?: number;
  readonly memLevel?: number;
  readonly strategy?: number;
  readonly windowBits?: number;
  readonly dictionary?: Uint8Array;
  readonly maxOutputLength?: number;
}

/** One compression or decompression. */
class Codec {
  readonly #stream: Pako.ZStream;
  readonly #compresses: boolean;
  readonly #dictionary: Uint8Array | undefined;
  #hasEnded = false;

  constructor(format: Format, options: Options) {
    system.refuseOptions('node:zlib', options);
    const [compresses, headerBits] = FORMATS[format];
    const { level = -1, memLevel = 8, strategy = 0, windowBits, dictionary } = options;
    const [zlib, bits] = [pako(), headerBits(Math.max(9, windowBits || 15))];
    this.#stream = new zlib.ZStream();
    this.#compresses = compresses;
    this.#dictionary = dictionary;
    if (compresses) zlib.zlibDeflateInit2(this.#stream, level, 8, bits, memLevel, strategy as Pako.Z_Strategy);
    else zlib.zlibInflateInit2(this.#stream, bits);
    if (dictionary && compresses) zlib.zlibDeflateSetDictionary(this.#stream, dictionary);
    else if (dictionary && bits < 0) zlib.zlibInflateSetDictionary(this.#stream, dictionary);
  }

  reset(): void {
    this.#hasEnded = false;
    pako()[this.#compresses ? 'zlibDeflateReset' : 'zlibInflateReset'](this.#stream);
  }

  push(input: Uint8Array, flush: number): Buffer {
    const stream = Object.assign(this.#stream, { input, next_in: 0, avail_in: input.length });
    const chunks: Buffer[] = [];
    for (let isFull = true; ; isFull = stream.avail_out === 0) {
      // A gzip file may consist of several members.
      if (this.#hasEnded && !this.#compresses && stream.input[stream.next_in] === 0x1f) this.reset();
      else if (this.#hasEnded || !isFull) break;
      const output = Buffer.alloc(CHUNK_BYTES);
      this.#step(Object.assign(stream, { output, next_out: 0, avail_out: CHUNK_BYTES }), flush as Pako.Z_FlushMode);
      chunks.push(output.subarray(0, stream.next_out));
    }
    if (flush === FINISH && !this.#hasEnded) throw zlibError(-5, 'unexpected end of file');
    return Buffer.concat(chunks);
  }

  #step(stream: Pako.ZStream, flush: Pako.Z_FlushMode): void {
    const zlib = pako();
    let status: number = this.#compresses ? zlib.zlibDeflate(stream, flush) : zlib.zlibInflate(stream, 0);
    if (status === zlib.Z_NEED_DICT && this.#dictionary)
      status = zlib.zlibInflateSetDictionary(stream, this.#dictionary) || zlib.zlibInflate(stream, 0);
    this.#hasEnded = status === zlib.Z_STREAM_END;
    if (status in ERRORS && status !== zlib.Z_BUF_ERROR) throw zlibError(status, stream.msg || 'Missing dictionary');
  }
}

function zlibError(errno: number, message: string): Error {
  return Object.assign(codedError(ERRORS[errno]!, message), { errno });
}

class Zlib extends Transform {
  bytesWritten = 0;
  readonly #codec: Codec;
  readonly #options: Options;
  /** The kind of flush that each empty marker chunk stands for. */
  readonly #flushes = new WeakMap<Buffer, number>();

  constructor(format: Format, options: Options) {
    super({ ...options, flush: undefined });
    this.#codec = new Codec(format, options);
    this.#options = options;
  }

  override _transform(chunk: Buffer, _encoding: string, done: TransformCallback): void {
    this.bytesWritten += chunk.length;
    this.#process(chunk, this.#flushes.get(chunk) ?? this.#options.flush ?? NO_FLUSH, done);
  }

  override _flush(done: TransformCallback): void {
    this.#process(Buffer.alloc(0), this.#options.finishFlush ?? FINISH, done);
  }

  /** Node compresses in another thread, so the result arrives in a later event. */
  #process(chunk: Buffer, flush: number, done: TransformCallback): void {
    setImmediate(() => {
      const [error, output] = attempt(() => this.#codec.push(chunk, flush));
      done(error, output?.length ? output : undefined);
    });
  }

  flush(...args: unknown[]): void {
    const done = popCallback(args);
    const marker = Buffer.alloc(0);
    this.#flushes.set(
      marker,
      (args[0] as number | undefined) ?? (this.#options.flush === SYNC_FLUSH ? SYNC_FLUSH : FULL_FLUSH),
    );
    if (!this.writableEnded) this.write(marker, done);
    else if (done) process.nextTick(done);
  }

  reset(): void {
    this.#codec.reset();
  }

  close(done?: () => void): void {
    if (done) this.once('close', done);
    this.destroy();
  }
}
system.complete(Zlib.prototype, 'zlib', { names: 'params _processChunk' }, 'node:zlib');

function attempt(action: () => Buffer): readonly [Error | null, Buffer?] {
  try {
    return [null, action()];
  } catch (error) {
    return [error as Error];
  }
}

/** The remainder of each byte. Like pako, it is created on first use. */
let crcTable: Int32Array | undefined;

function remainderOf(byte: number): number {
  let rest = byte;
  for (let bit = 0; bit < 8; bit += 1) rest = (rest >>> 1) ^ (rest & 1 ? CRC_POLYNOMIAL : 0);
  return rest;
}

function crc32(data: unknown, start: unknown = 0): number {
  if (data instanceof ArrayBuffer) throw invalidType('data', 'of type string or an instance of TypedArray or DataView');
  crcTable ??= Int32Array.from({ length: 256 }, (_, byte) => remainderOf(byte));
  const table = crcTable;
  const add = (crc: number, byte: number) => table[(crc ^ byte) & 0xff]! ^ (crc >>> 8);
  return ~bufferOf(data).reduce(add, ~integer(start, 'value', 0, UINT32_MAX)) >>> 0;
}

const zlib: Record<string, unknown> = { crc32 };
for (const format of Object.keys(FORMATS) as Format[]) {
  const name = format[0]!.toLowerCase() + format.slice(1);
  const Stream = class extends Zlib {
    constructor(options?: Options) {
      super(format, options ?? {});
    }
  };
  const convert = (data: unknown, options?: Options) => {
    const output = new Codec(format, options ?? {}).push(bufferOf(data), options?.finishFlush ?? FINISH);
    if (output.length <= (options?.maxOutputLength ?? output.length)) return output;
    throw codedError(
      'ERR_BUFFER_TOO_LARGE',
      `Cannot create a Buffer larger than ${options!.maxOutputLength} bytes`,
      RangeError,
    );
  };
  zlib[format] = callable(Stream, `zlib.${format}`);
  zlib[`create${format}`] = (options?: Options) => new Stream(options);
  zlib[`${name}Sync`] = convert;
  zlib[name] = (data: unknown, ...rest: unknown[]) => {
    const done = popCallback(rest)!;
    setImmediate(done, ...attempt(() => convert(data, rest[0] as Options)));
  };
}

export default zlib;
