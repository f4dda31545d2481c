import { AbortSignal } from '../events.ts';
import { FormData, multipartOf } from '../web/form-data.ts';
import {
  checkRequestInit,
  checkRequestMode,
  headerName,
  headerPairs,
  headerValue,
  isFieldText,
  parsedUrl,
  requestMethod,
  requestUrl,
} from './arguments.ts';
import { Blob, BodySource, type ByteStream, type Content, readAll, toBytes } from './body.ts';

export type HeaderList = readonly (readonly [name: string, value: string])[];
type HeadersInit = Iterable<readonly string[]> | Readonly<Record<string, unknown>>;

export const REDIRECT_STATUSES: readonly number[] = [301, 302, 303, 307, 308];

const immutableHeaders = new WeakSet<Headers>();

/** A program cannot change the headers of a response that it has fetched. */
export function withImmutableHeaders(response: Response): Response {
  immutableHeaders.add(response.headers);
  return response;
}

export class Headers {
  #list: HeaderList = [];

  constructor(init: HeadersInit = []) {
    for (const [name, value] of headerPairs(init)) this.append(name as string, value);
  }

  append(name: string, value: unknown): void {
    this.#change([...this.#list, [headerName(name), headerValue(value)]]);
  }

  set(name: string, value: unknown): void {
    this.#change([...this.#without(headerName(name)), [headerName(name), headerValue(value)]]);
  }

  delete(name: string): void {
    this.#change(this.#without(headerName(name)));
  }

  #without(name: string): HeaderList {
    return this.#list.filter(([each]) => each !== name);
  }

  #change(list: HeaderList): void {
    if (immutableHeaders.has(this)) throw new TypeError('immutable');
    this.#list = list;
  }

  get(name: string): string | null {
    const values = this.#valuesOf(headerName(name));
    return values.length === 0 ? null : values.join(headerName(name) === 'cookie' ? '; ' : ', ');
  }

  has(name: string): boolean {
    return this.get(name) !== null;
  }

  getSetCookie(): string[] {
    return this.#valuesOf('set-cookie');
  }

  #valuesOf(name: string): string[] {
    return this.#list.filter(([each]) => each === name).map(([, value]) => value);
  }

  *entries(): Generator<[string, string]> {
    for (const name of [...new Set(this.#list.map(([each]) => each))].sort()) {
      for (const value of name === 'set-cookie' ? this.getSetCookie() : [this.get(name)!]) yield [name, value];
    }
  }

  *keys(): Generator<string> {
    for (const [name] of this) yield name;
  }

  *values(): Generator<string> {
    for (const [, value] of this) yield value;
  }

  forEach(callback: (value: string, name: string, headers: Headers) => void): void {
    for (const [name, value] of this) callback(value, name, this);
  }

  get [Symbol.toStringTag](): string {
    return 'Headers';
  }

  [Symbol.iterator](): Generator<[string, string]> {
    return this.entries();
  }
}

/** Consumes the body of a request or response. */
export let takeBody: (message: Body) => Content | ByteStream;

export function isWhole(body: Content | ByteStream): body is Content {
  return body === null || typeof body === 'string' || body instanceof Uint8Array;
}

/** Wraps a received body, so that no content type is inferred from it. */
export function sourceOf(body: Content | ByteStream): BodySource | null {
  return body === null ? null : new BodySource(body);
}

class Body {
  readonly headers: Headers;
  readonly #source: BodySource | null;

  static {
    takeBody = (message) => message.#source?.take() ?? null;
  }

  constructor(body: unknown, headers: HeadersInit | undefined) {
    const [source, type] = body instanceof FormData ? multipartOf(body) : BodySource.of(body);
    this.headers = new Headers(headers);
    this.#source = source;
    if (type !== undefined && !this.headers.has('content-type')) this.headers.set('content-type', type);
  }

  get body(): ByteStream | null {
    return this.#source?.stream ?? null;
  }

  get bodyUsed(): boolean {
    return this.#source?.isUsed ?? false;
  }

  async bytes(): Promise<Uint8Array> {
    const body = takeBody(this);
    return isWhole(body) ? toBytes(body) : await readAll(body);
  }

  async arrayBuffer(): Promise<ArrayBufferLike> {
    const body = takeBody(this);
    return (isWhole(body) ? toBytes(body) : await readAll(body)).buffer;
  }

  async blob(): Promise<Blob> {
    return new Blob([await this.bytes()], { type: this.headers.get('content-type') ?? '' });
  }

  async text(): Promise<string> {
    const body = takeBody(this) ?? '';
    return typeof body === 'string' ? body : new TextDecoder().decode(isWhole(body) ? body : await readAll(body));
  }

  async json(): Promise<unknown> {
    return JSON.parse(await this.text());
  }

  protected get hasBody(): boolean {
    return this.#source !== null;
  }

  protected clonedBody(): BodySource | null {
    return this.#source?.clone() ?? null;
  }
}

export interface RequestInit {
  readonly method?: string;
  readonly headers?: HeadersInit;
  readonly body?: unknown;
  readonly signal?: AbortSignal | null;
  readonly redirect?: string;
  readonly duplex?: 'half';
  readonly cache?: string;
  readonly credentials?: string;
  readonly mode?: string;
  readonly keepalive?: boolean;
  readonly integrity?: string;
  readonly referrer?: string;
  readonly referrerPolicy?: string;
}

/** The settings of a request that mainly matter in a browser, and their defaults. */
const BROWSER_SETTINGS = {
  cache: 'default',
  credentials: 'same-origin',
  mode: 'cors',
  keepalive: false,
  integrity: '',
  referrer: 'about:client',
  referrerPolicy: '',
};

export class Request extends Body {
  readonly url: string;
  readonly method: string;
  readonly signal: AbortSignal;
  readonly redirect: string;
  readonly duplex = 'half';
  readonly destination = '';
  readonly isReloadNavigation = false;
  readonly isHistoryNavigation = false;
  declare readonly cache: string;
  declare readonly mode: string;

  constructor(input: unknown, given?: RequestInit | null) {
    const init = given ?? {};
    checkRequestInit(init);
    const base = input instanceof Request ? input : undefined;
    const headers = init.headers === undefined ? base?.headers : init.headers;
    super(init.body ?? (base && sourceOf(takeBody(base))), headers);
    this.url = base?.url ?? requestUrl(input);
    this.method = init.method === undefined ? (base?.method ?? 'GET') : requestMethod(init.method);
    this.signal = init.signal ?? base?.signal ?? new AbortSignal();
    this.redirect = init.redirect ?? base?.redirect ?? 'follow';
    for (const [name, usual] of Object.entries(BROWSER_SETTINGS))
      Reflect.set(this, name, Reflect.get(init, name) ?? Reflect.get(base ?? {}, name) ?? usual);
    checkRequestMode(this);
    if (this.hasBody && ['GET', 'HEAD'].includes(this.method)) {
      throw new TypeError('Request with GET/HEAD method cannot have body.');
    }
    if (!(Symbol.asyncIterator in Object(init.body))) return;
    if (init.keepalive) throw new TypeError('keepalive');
    if (init.duplex === undefined) throw new TypeError('RequestInit: duplex option is required when sending a body.');
  }

  get [Symbol.toStringTag](): string {
    return 'Request';
  }

  clone(): Request {
    return new Request(this, { body: this.clonedBody() });
  }
}

interface ResponseInit {
  readonly status?: number;
  readonly statusText?: string;
  readonly headers?: HeadersInit;
}

export class Response extends Body {
  readonly status: number;
  readonly statusText: string;
  readonly ok: boolean;
  url = '';
  redirected = false;
  type = 'default';

  constructor(body?: unknown, init?: ResponseInit | null) {
    super(body, init?.headers);
    this.status = init?.status ?? 200;
    if (this.status < 200 || this.status > 599) {
      throw new RangeError('init["status"] must be in the range of 200 to 599, inclusive.');
    }
    if (this.hasBody && [204, 205, 304].includes(this.status)) {
      throw new TypeError(`Response constructor: Invalid response status code ${this.status}`);
    }
    this.statusText = init?.statusText ?? '';
    if (!isFieldText(this.statusText)) throw new TypeError('Invalid statusText');
    this.ok = this.status < 300;
  }

  get [Symbol.toStringTag](): string {
    return 'Response';
  }

  clone(): Response {
    const copy = Object.assign(new Response(this.clonedBody(), this), { url: this.url, redirected: this.redirected });
    return immutableHeaders.has(this.headers) ? withImmutableHeaders(copy) : copy;
  }

  static json(value: unknown, init?: ResponseInit): Response {
    const text = JSON.stringify(value);
    if (text === undefined) throw new TypeError('Value is not JSON serializable');
    const response = new Response(sourceOf(text), init);
    if (!response.headers.has('content-type')) response.headers.set('content-type', 'application/json');
    return response;
  }

  static redirect(url: unknown, status = 302): Response {
    const location = parsedUrl(url).href;
    if (!REDIRECT_STATUSES.includes(Number(status))) throw new RangeError(`Invalid status code ${status}`);
    return withImmutableHeaders(new Response(null, { status, headers: { location } }));
  }
}
