import { ReadableStream } from 'web-streams-polyfill';
import { Buffer, bytesOf } from '../buffer.ts';
import { current } from '../state.ts';

/** A complete HTTP body. String bodies are not converted to bytes, so that traces can show them. */
export type Content = string | Uint8Array | null;
export type ByteStream = ReadableStream<Uint8Array>;

export function toBytes(content: Content): Uint8Array {
  return new Uint8Array(typeof content === 'string' ? Buffer.from(content) : (content ?? []));
}

function streamOf(chunks: AsyncIterable<unknown> | Iterable<unknown>): ByteStream {
  const iterator = Symbol.asyncIterator in chunks ? chunks[Symbol.asyncIterator]() : chunks[Symbol.iterator]();
  return new ReadableStream<Uint8Array>(
    {
      async pull(controller) {
        const { done, value } = await iterator.next();
        if (done) controller.close();
        else controller.enqueue(toBytes(value as Content));
      },
      cancel: async () => void (await iterator.return?.()),
    },
    { highWaterMark: 0 },
  );
}

/** The body of a request or response. Content that is known in advance becomes a stream only if the program asks for one. */
export class BodySource {
  #content: Content;
  #stream: ByteStream | null;
  #isTaken = false;

  constructor(source: string | Uint8Array | ByteStream) {
    const isStream = source instanceof ReadableStream;
    this.#content = isStream ? null : source;
    this.#stream = isStream ? source : null;
  }

  /** Returns the source for a value that `fetch` accepts as a body, and the content type that the value implies. */
  static of(body: unknown): readonly [BodySource | null, type?: string] {
    if (body === undefined || body === null || body instanceof BodySource) return [body ?? null];
    if (body instanceof ReadableStream) {
      const source = new BodySource(body);
      source.#requireUnused('Response body object should not be disturbed or locked');
      return [source];
    }
    if (body instanceof ArrayBuffer) return [new BodySource(new Uint8Array(body.slice(0)))];
    if (ArrayBuffer.isView(body)) return [new BodySource(bytesOf(body).slice())];
    if (body instanceof Blob) return [new BodySource(contentOfBlob(body)), body.type || undefined];
    if (Symbol.asyncIterator in Object(body)) return [new BodySource(streamOf(body as AsyncIterable<unknown>))];
    const type = body instanceof URLSearchParams ? 'application/x-www-form-urlencoded' : 'text/plain';
    return [new BodySource(String(body)), `${type};charset=UTF-8`];
  }

  /** The whole content, or null if it arrives as a stream. */
  get content(): Content {
    return this.#content;
  }

  get isUsed(): boolean {
    // The standard calls a stream that has been read from "disturbed", but offers no way to test for it.
    return this.#isTaken || (this.#stream !== null && Reflect.get(this.#stream, '_disturbed') === true);
  }

  get stream(): ByteStream {
    this.#stream ??= streamOf(this.#isTaken || this.#content!.length === 0 ? [] : [this.#content]);
    return this.#stream;
  }

  /** Consumes the body. */
  take(): string | Uint8Array | ByteStream {
    this.#requireUnused('Body is unusable: Body has already been read');
    this.#isTaken = true;
    return this.#content ?? this.#stream!;
  }

  clone(): BodySource {
    this.#requireUnused('Body has already been consumed.');
    if (this.#content !== null) return new BodySource(this.#content);
    const [kept, given] = this.#stream!.tee();
    this.#stream = kept;
    return new BodySource(given);
  }

  #requireUnused(message: string): void {
    if (this.isUsed || this.#stream?.locked) throw new TypeError(message);
  }
}

export async function readAll(stream: ByteStream): Promise<Uint8Array> {
  const chunks: Buffer[] = [];
  const reader = stream.getReader();
  const { bodiesInReading } = current;
  bodiesInReading.add(stream);
  try {
    for (let step = await reader.read(); !step.done; step = await reader.read()) {
      if (!(step.value instanceof Uint8Array)) throw new TypeError('Received non-Uint8Array chunk');
      chunks.push(Buffer.from(step.value));
    }
  } finally {
    bodiesInReading.delete(stream);
  }
  return new Uint8Array(Buffer.concat(chunks));
}

let contentOfBlob: (blob: Blob) => Uint8Array;

export class Blob {
  readonly type: string;
  readonly #bytes: Uint8Array;

  static {
    contentOfBlob = (blob) => blob.#bytes.slice();
  }

  constructor(parts: Iterable<unknown> = [], options?: { readonly type?: string }) {
    const bytesOfPart = (part: unknown) => {
      const isBinary = part instanceof Blob || part instanceof ArrayBuffer || ArrayBuffer.isView(part);
      return Buffer.from(toBytes(isBinary ? BodySource.of(part)[0]!.content : String(part)));
    };
    this.#bytes = new Uint8Array(Buffer.concat([...parts].map(bytesOfPart)));
    this.type = options?.type?.toLowerCase() ?? '';
  }

  get size(): number {
    return this.#bytes.length;
  }

  get [Symbol.toStringTag](): string {
    return 'Blob';
  }

  slice(start?: number, end?: number, type?: string): Blob {
    return new Blob([this.#bytes.slice(start, end)], { type });
  }

  stream(): ByteStream {
    return streamOf([this.#bytes]);
  }

  async bytes(): Promise<Uint8Array> {
    return this.#bytes.slice();
  }

  async arrayBuffer(): Promise<ArrayBufferLike> {
    return this.#bytes.slice().buffer;
  }

  async text(): Promise<string> {
    return new TextDecoder().decode(this.#bytes);
  }
}
