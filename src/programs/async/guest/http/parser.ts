import { parseRequestLine, parseStatusLine } from '../../../../core/base/text/http-lines.ts';
import { Buffer } from '../buffer.ts';

export interface Head {
  /** The method, target and version of a request, or the version, status and reason of a response. */
  readonly line: readonly [string, string, string];
  /** The names and values of the fields, in alternation. */
  readonly raw: string[];
}

export interface ParserListener {
  /** Returns 'upgrade' if the remaining bytes are not HTTP, and 'empty' if the message cannot have a body. */
  onHead(head: Head): 'upgrade' | 'empty' | undefined;
  onBody(chunk: Buffer): void;
  /** @param trailers the names and values of the trailer fields, in alternation */
  onEnd(trailers: string[]): void;
  onUpgrade?(rest: Buffer): void;
  /** @param code the code of Node's parser for this error */
  onError(code: string): void;
}

const FIELD = /^([\w!#$%&'*+.^`|~-]+):[ \t]*(.*?)[ \t]*$/s;

/** An incremental HTTP/1.1 parser (RFC 9112), shared by `node:http` and `fetch`. */
export class HttpParser {
  maxHeadBytes = 16_384;
  readonly #kind: 'request' | 'response';
  readonly #listener: ParserListener;
  #input: Buffer = Buffer.alloc(0);
  #state: 'head' | 'body' | 'size' | 'chunk' | 'gap' | 'trailer' | 'stopped' = 'head';
  #left = 0;
  #trailers: string[] = [];

  constructor(kind: 'request' | 'response', listener: ParserListener) {
    this.#kind = kind;
    this.#listener = listener;
  }

  push(data: Uint8Array): void {
    this.#input = Buffer.concat([this.#input, Buffer.from(data.buffer, data.byteOffset, data.length)]);
    while (this.#state !== 'stopped' && this.#input.length > 0 && this.#step());
  }

  /** Whether a message has begun and is not complete. */
  get isInMessage(): boolean {
    return this.#state === 'head' ? /\S/.test(this.#input.toString('latin1')) : this.#state !== 'stopped';
  }

  /** The peer has closed the connection, which ends a body that has no length. */
  finish(): void {
    if (this.#state === 'body' && this.#left === Number.POSITIVE_INFINITY) this.#end();
  }

  #take(length: number): Buffer {
    const taken = this.#input.subarray(0, length);
    this.#input = this.#input.subarray(taken.length);
    return taken;
  }

  /** Returns false if more input is needed. */
  #step(): boolean {
    if (this.#state === 'body' || this.#state === 'chunk') {
      const chunk = this.#take(Math.min(this.#left, this.#input.length));
      this.#left -= chunk.length;
      this.#listener.onBody(chunk);
      if (this.#left === 0 && this.#state === 'chunk') this.#state = 'gap';
      else if (this.#left === 0) this.#end();
      return true;
    }
    const mark = this.#state === 'head' ? '\r\n\r\n' : '\r\n';
    const at = this.#input.indexOf(mark);
    if ((at < 0 ? this.#input.length : at) > this.maxHeadBytes) return this.#fail('HPE_HEADER_OVERFLOW');
    if (at < 0) return false;
    const text = this.#take(at + mark.length).toString('latin1', 0, at);
    return this.#state === 'head' ? this.#head(text) : this.#chunkLine(text);
  }

  #chunkLine(text: string): boolean {
    if (this.#state === 'gap') {
      if (text !== '') return this.#fail('HPE_STRICT');
      this.#state = 'size';
    } else if (this.#state === 'size') {
      if (!/^[\da-f]+(;|$)/i.test(text)) return this.#fail('HPE_INVALID_CHUNK_SIZE');
      this.#left = Number.parseInt(text, 16);
      this.#state = this.#left === 0 ? 'trailer' : 'chunk';
    } else if (text === '') this.#end();
    else this.#trailers.push(...(FIELD.exec(text)?.slice(1) ?? []));
    return true;
  }

  #head(text: string): boolean {
    const isResponse = this.#kind === 'response';
    const [first, ...lines] = text.replace(/^(\r\n)+/, '').split('\r\n');
    const line = isResponse ? parseStatusLine(first!) : parseRequestLine(first!);
    if (line === null) return this.#fail(isResponse ? 'HPE_INVALID_CONSTANT' : 'HPE_INVALID_METHOD');
    const fields = lines.map((field) => FIELD.exec(field)?.slice(1) ?? []);
    if (fields.some(({ length }) => length === 0)) return this.#fail('HPE_INVALID_HEADER_TOKEN');
    const valuesOf = (name: string) =>
      fields.filter(([each]) => each!.toLowerCase() === name).map(([, value]) => value!);
    const isChunked = /chunked$/i.test(valuesOf('transfer-encoding').join());
    const lengths = valuesOf('content-length');
    // A message states its length once, either with chunks or with one Content-Length.
    const isAmbiguous = lengths.length > (isChunked ? 0 : 1);
    if (isAmbiguous || lengths.some((length) => !/^\d+$/.test(length))) return this.#fail('HPE_INVALID_CONTENT_LENGTH');
    const kind = this.#listener.onHead({ line, raw: fields.flat() });
    this.#left = Number(lengths[0] ?? (isResponse ? Number.POSITIVE_INFINITY : 0));
    if (kind === 'upgrade') {
      this.#state = 'stopped';
      this.#listener.onUpgrade?.(this.#take(this.#input.length));
    } else if (kind === 'empty' || (isResponse && /^(1..|204|304)$/.test(line[1]))) this.#end();
    else if (isChunked) this.#state = 'size';
    else if (this.#left === 0) this.#end();
    else this.#state = 'body';
    return true;
  }

  #end(): void {
    this.#state = 'head';
    this.#listener.onEnd(this.#trailers.splice(0));
  }

  #fail(code: string): false {
    this.#state = 'stopped';
    this.#listener.onError(code);
    return false;
  }
}

/** Converts names and values in alternation to pairs. */
export function pairsOf(raw: readonly string[]): [string, string][] {
  return raw.flatMap((name, at) => (at % 2 === 0 ? [[name, raw[at + 1]!] as [string, string]] : []));
}
