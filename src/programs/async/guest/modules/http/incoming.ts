import { Readable } from 'node:stream';
import type { Callback } from '../errors.ts';
import type { Socket } from '../net/socket.ts';

type Fields = Record<string, string | string[] | undefined>;

/** If one of these header fields is repeated, Node keeps only its first value. */
const SINGLE = new RegExp(
  '^(age|authorization|content-(length|type)|etag|expires|from|host|if-(un)?modified-since|last-modified|location|' +
    'max-forwards|proxy-authorization|referer|retry-after|server|user-agent)$',
);

function distinct(raw: readonly string[]): Record<string, string[]> {
  const fields: Record<string, string[]> = Object.create(null);
  for (let at = 0; at < raw.length; at += 2) {
    const name = raw[at]!.toLowerCase();
    fields[name] = [...(fields[name] ?? []), raw[at + 1]!];
  }
  return fields;
}

function joined(raw: readonly string[]): Fields {
  const join = (name: string, values: string[]) =>
    name === 'set-cookie' ? values : SINGLE.test(name) ? values[0] : values.join(name === 'cookie' ? '; ' : ', ');
  return Object.fromEntries(Object.entries(distinct(raw)).map(([name, values]) => [name, join(name, values)]));
}

// Frameworks replace the prototypes of messages, and read members whose names start with an underscore. The classes of
// `node:http` therefore have no private members.
export class IncomingMessage extends Readable {
  socket: Socket;
  client: Socket;
  httpVersion: string | null = null;
  httpVersionMajor: number | null = null;
  httpVersionMinor: number | null = null;
  method: string | null = null;
  url = '';
  statusCode: number | null = null;
  statusMessage: string | null = null;
  headers: Fields = {};
  rawHeaders: string[] = [];
  trailers: Fields = {};
  rawTrailers: string[] = [];
  complete = false;
  aborted = false;
  upgrade = false;
  _consuming = false;
  _abortController: AbortController | null = null;
  /** Set when the exchange is over, after which the end of the connection aborts nothing. */
  _isReleased = false;

  constructor(socket: Socket) {
    super();
    this.socket = socket;
    this.client = socket;
  }

  get connection(): Socket {
    return this.socket;
  }

  set connection(socket: Socket) {
    this.socket = socket;
  }

  get signal(): AbortSignal {
    this._abortController ??= new AbortController();
    if (this.aborted || (this.socket?.destroyed && !this._isReleased)) this._abortController.abort();
    return this._abortController.signal;
  }

  get headersDistinct(): Fields {
    return distinct(this.rawHeaders);
  }

  get trailersDistinct(): Fields {
    return distinct(this.rawTrailers);
  }

  override _read(): void {
    this._consuming = true;
    if (!this.complete && this.socket?.readable) this.socket.resume();
  }

  override _destroy(error: Error | null, done: Callback): void {
    if (!this.readableEnded || !this.complete) {
      this.aborted = true;
      this.emit('aborted');
      this._abortController?.abort();
      this.socket?.destroy(this.statusCode === null ? undefined : (error ?? undefined));
    }
    process.nextTick(done, this.listenerCount('error') > 0 ? error : null);
  }

  setTimeout(ms: number, listener?: () => void): this {
    if (listener) this.on('timeout', listener);
    this.socket.setTimeout(ms);
    return this;
  }
}

export function setHead<Message extends IncomingMessage>(
  message: Message,
  httpVersion: string,
  raw: string[],
): Message {
  const version = { httpVersion, httpVersionMajor: 1, httpVersionMinor: Number(httpVersion[2]) };
  return Object.assign(message, version, { headers: joined(raw), rawHeaders: raw });
}

/** Adds to the body, and stops reading from the socket while the program does not keep up. */
export function pushBody(message: IncomingMessage, chunk: Buffer): void {
  if (!message.push(chunk)) message.socket.pause();
}

export function endBody(message: IncomingMessage, trailers: string[]): void {
  Object.assign(message, { complete: true, trailers: joined(trailers), rawTrailers: trailers }).push(null);
  if (message.socket.isPaused()) message.socket.resume();
}

export function wantsClose({ headers, httpVersion }: IncomingMessage): boolean {
  const connection = String(headers.connection);
  return httpVersion === '1.0' ? !/keep-alive/i.test(connection) : /close/i.test(connection);
}
