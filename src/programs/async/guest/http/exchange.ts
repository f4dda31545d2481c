import { ReadableStream, type ReadableStreamDefaultController } from 'web-streams-polyfill';
import { copyToProgram } from '../../../os/data.ts';
import type { Endpoint } from '../../../os/net/endpoint.ts';
import { HttpLabeller } from '../../../os/net/http-labels.ts';
import { dotted } from '../../../os/net/names.ts';
import type { Connection } from '../../../os/net/tcp.ts';
import { Buffer } from '../buffer.ts';
import type { AbortSignal } from '../events.ts';
import { unsupported } from '../state.ts';
import { startTimer, stopTimer } from '../timers.ts';
import { type ByteStream, type Content, readAll, toBytes } from './body.ts';
import type { SentRequest, SentResponse } from './handler.ts';
import { isWhole } from './messages.ts';
import { type Head, HttpParser, pairsOf } from './parser.ts';

/**
 * The timeouts of Node's `fetch`. The response timeout applies to the head of a response and to each pause in its body.
 */
const CONNECT_TIMEOUT_US = 10_000_000;
const RESPONSE_TIMEOUT_US = 300_000_000;
/** How much of a body is taken from the socket before the program reads it. */
const READ_AHEAD_BYTES = 65_536;
const DEFAULT_HEADERS = { accept: '*/*', 'accept-language': '*', 'sec-fetch-mode': 'cors', 'user-agent': 'node' };

export type Outgoing = Omit<SentRequest, 'body'> & { readonly body: Content | ByteStream };
export type Incoming = Omit<SentResponse, 'body'> & { readonly body: Content | ByteStream };

/** The name and message of each error that Node's HTTP client raises itself. */
const CLIENT_ERRORS: Readonly<Record<string, readonly [name: string, message: string]>> = {
  UND_ERR_SOCKET: ['SocketError', 'other side closed'],
  UND_ERR_CONNECT_TIMEOUT: ['ConnectTimeoutError', 'Connect Timeout Error'],
  UND_ERR_HEADERS_TIMEOUT: ['HeadersTimeoutError', 'Headers Timeout Error'],
  UND_ERR_BODY_TIMEOUT: ['BodyTimeoutError', 'Body Timeout Error'],
};

const errorWith = (message: string, fields: object) => Object.assign(new Error(message), fields);

/**
 * One request of `fetch`, on a connection of its own. A node with a `node.http` handler receives the request as a single
 * segment. Any other node receives HTTP/1.1 on the URL's port.
 */
export class Exchange {
  readonly #request: Outgoing;
  readonly #url: URL;
  readonly #signal: AbortSignal;
  readonly #resolve: (response: Incoming) => void;
  readonly #reject: (reason: unknown) => void;
  #connection!: Connection;
  #target!: { readonly address: string; readonly port: number };
  #timer = 0;
  #isDone = false;
  #hasResponse = false;
  #body: ReadableStreamDefaultController<Uint8Array> | null = null;
  #onWritable: (() => void) | null = null;
  readonly #parser = new HttpParser('response', {
    onHead: (head) => this.#onHead(head),
    onBody: (chunk) => this.#isDone || this.#body!.enqueue(new Uint8Array(chunk)),
    onEnd: () => this.#hasResponse && this.#complete(),
    onError: (code) => this.#failWith(code),
  });

  constructor(
    request: Outgoing,
    signal: AbortSignal,
    resolve: (response: Incoming) => void,
    reject: (reason: unknown) => void,
  ) {
    this.#request = request;
    this.#url = new URL(request.url);
    this.#signal = signal;
    this.#resolve = resolve;
    this.#reject = reject;
  }

  start(net: Endpoint): void {
    const { hostname, port, protocol } = this.#url;
    const ip = net.resolveIp(hostname);
    if (ip === null) {
      const fields = { code: 'ENOTFOUND', syscall: 'getaddrinfo', hostname };
      const cause = errorWith(`getaddrinfo ENOTFOUND ${hostname}: no node has this name`, fields);
      throw new TypeError('fetch failed', { cause });
    }
    this.#target = { address: dotted(ip), port: Number(port || (protocol === 'https:' ? 443 : 80)) };
    this.#failAfter(CONNECT_TIMEOUT_US, 'UND_ERR_CONNECT_TIMEOUT');
    this.#signal.addEventListener('abort', this.#onAbort);
    this.#connection = net.connectHttp(
      { ip, port: this.#target.port },
      {
        onOpen: () => {
          this.#failAfter(RESPONSE_TIMEOUT_US, 'UND_ERR_HEADERS_TIMEOUT');
          const sent = this.#connection.remotePort === 'http' ? this.#sendWhole() : this.#sendBytes();
          sent.catch((cause) => this.#fail(new TypeError('fetch failed', { cause })));
        },
        onValue: (response) => {
          this.#finish();
          this.#connection.forget();
          this.#resolve(copyToProgram(response) as SentResponse);
        },
        onReadable: () => this.#receive(),
        onWritable: () => this.#onWritable?.(),
        onError: (code) => this.#failWith(code),
      },
    );
  }

  async #sendWhole(): Promise<void> {
    const { body } = this.#request;
    const content = isWhole(body) ? body : await readAll(body);
    if (content !== null && this.#declaredLength !== null) this.#checkLength(toBytes(content).length);
    this.#connection.send('HttpRequest', { ...this.#request, body: content });
  }

  get #declaredLength(): number | null {
    const header = this.#request.$headers.find(([name]) => name === 'content-length');
    return header === undefined ? null : Number.parseInt(header[1], 10);
  }

  /** Node rejects such a request or hangs, depending on the difference and on the chunks of the body. */
  #checkLength(length: number): void {
    if (length !== (this.#declaredLength ?? length))
      unsupported('fetch with a Content-Length that differs from the number of bytes in the body');
  }

  async #sendBytes(): Promise<void> {
    const { method, body, $headers } = this.#request;
    const { host, pathname, search } = this.#url;
    const content = isWhole(body) ? Buffer.from(toBytes(body)) : Buffer.alloc(0);
    if (isWhole(body) && body !== null) this.#checkLength(content.length);
    const fields = new Map(Object.entries({ host, connection: 'keep-alive', ...DEFAULT_HEADERS }));
    for (const [name, value] of $headers) if (name !== 'host') fields.set(name, value);
    const isChunked = !isWhole(body) && !fields.has('content-length');
    if (isChunked) fields.set('transfer-encoding', 'chunked');
    else if (isWhole(body) && (body !== null || /^(POST|PUT|PATCH)$/.test(method)))
      fields.set('content-length', String(content.length));
    const lines = [`${method} ${pathname}${search} HTTP/1.1`, ...[...fields].map((field) => field.join(': ')), '', ''];
    this.#connection.labeller = new HttpLabeller();
    await this.#write(Buffer.from(lines.join('\r\n'), 'latin1'), content);
    if (isWhole(body)) return;
    const reader = body.getReader();
    let length = 0;
    for (let step = await reader.read(); !step.done && !this.#isDone; step = await reader.read()) {
      const chunk = Buffer.from(step.value);
      length += chunk.length;
      if (length > (this.#declaredLength ?? length)) this.#checkLength(length);
      if (!isChunked) await this.#write(chunk);
      else if (chunk.length > 0) await this.#write(`${chunk.length.toString(16)}\r\n`, chunk, '\r\n');
    }
    if (isChunked) await this.#write('0\r\n\r\n');
    else if (!this.#isDone) this.#checkLength(length);
  }

  async #write(...parts: (string | Buffer)[]): Promise<void> {
    let rest = Buffer.concat(parts.map((part) => Buffer.from(part)));
    while (!this.#isDone) {
      rest = rest.subarray(this.#connection.write(rest));
      this.#connection.flush();
      if (rest.length === 0) return;
      await new Promise<void>((resolve) => {
        this.#onWritable = resolve;
      });
    }
  }

  #receive(): void {
    const connection = this.#connection;
    if (this.#isDone || (this.#body !== null && this.#body.desiredSize! <= 0)) return;
    if (connection.unreadBytes > 0) this.#parser.push(new Uint8Array(connection.read()));
    if (connection.isAtEnd) this.#parser.finish();
    if (this.#isDone) return;
    if (connection.isAtEnd) this.#failWith('UND_ERR_SOCKET');
    else if (this.#hasResponse) this.#failAfter(RESPONSE_TIMEOUT_US, 'UND_ERR_BODY_TIMEOUT');
  }

  #onHead({ line: [, code, $statusText], raw }: Head): 'empty' | undefined {
    const status = Number(code);
    if (status < 200 || this.#isDone) return 'empty';
    const $headers = pairsOf(raw);
    const encoding = $headers.find(([name]) => name.toLowerCase() === 'content-encoding')?.[1] ?? 'identity';
    if (encoding !== 'identity') unsupported(`fetch of a response with Content-Encoding: ${encoding}`);
    this.#hasResponse = true;
    const isEmpty = this.#request.method === 'HEAD' || [204, 205, 304].includes(status);
    this.#resolve({ status, $statusText, $headers, body: isEmpty ? null : this.#createBody() });
    return isEmpty ? 'empty' : undefined;
  }

  #createBody(): ByteStream {
    return new ReadableStream<Uint8Array>(
      {
        start: (controller) => {
          this.#body = controller;
        },
        // Defer the read, because the stream also calls `pull` from inside `enqueue`, and the parser is not re-entrant.
        pull: () => Promise.resolve().then(() => this.#receive()),
        cancel: () => {
          this.#finish();
          this.#connection.close();
        },
      },
      { highWaterMark: READ_AHEAD_BYTES, size: ({ length }) => length },
    );
  }

  #complete(): void {
    if (this.#isDone) return;
    this.#finish();
    this.#body?.close();
    this.#connection.close();
  }

  #failAfter(delayUs: number, code: string): void {
    stopTimer('Call', this.#timer);
    this.#timer = startTimer('Call', delayUs, () => this.#failWith(code));
  }

  #failWith(code: string): void {
    this.#fail(new TypeError(this.#hasResponse ? 'terminated' : 'fetch failed', { cause: this.#causeOf(code) }));
  }

  #causeOf(code: string): Error {
    const { address, port } = this.#target;
    const [name, message] = CLIENT_ERRORS[code] ?? [];
    if (message !== undefined) return errorWith(message, { name, code });
    if (code.startsWith('HPE_'))
      return errorWith('Response does not match the HTTP/1.1 protocol', { name: 'HTTPParserError', code });
    if (code !== 'ECONNREFUSED') return errorWith(`read ${code}`, { code, syscall: 'read' });
    return errorWith(`connect ${code} ${address}:${port}`, { code, syscall: 'connect', address, port });
  }

  readonly #onAbort = (): void => this.#fail(this.#signal.reason);

  #fail(reason: unknown): void {
    if (this.#isDone) return;
    this.#finish();
    if (this.#connection.remotePort === 'http') this.#connection.reset();
    else this.#connection.close();
    this.#body?.error(reason);
    this.#reject(reason);
  }

  #finish(): void {
    this.#isDone = true;
    stopTimer('Call', this.#timer);
    this.#signal.removeEventListener('abort', this.#onAbort);
  }
}
