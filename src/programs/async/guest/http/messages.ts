import { AbortSignal } from '../events.js';
import { FormData, multipartOf } from '../web/form-data.js';
import { Blob, BodySource, type ByteStream, type Content, readAll, toBytes } from './body.js';

export type HeaderList = readonly (readonly [name: string, value: string])[];
type HeadersInit = Iterable<readonly string[]> | Readonly<Record<string, unknown>>;

export class Headers {
  #list: HeaderList = [];

  constructor(init: HeadersInit = []) {
    const entries = Symbol.iterator in init ? (init as Iterable<readonly string[]>) : Object.entries(init);
    for (const [name, value] of entries) this.append(name!, value);
  }

  append(name: string, value: unknown): void {
    this.#list = [...this.#list, [normalized(name), String(value).trim()]];
  }

  set(name: string, value: unknown): void {
    this.delete(name);
    this.append(name, value);
  }

  delete(name: string): void {
    this.#list = this.#list.filter(([each]) => each !== normalized(name));
  }

  get(name: string): string | null {
    const values = this.#valuesOf(normalized(name));
    return values.length === 0 ? null : values.join(normalized(name) === 'cookie' ? '; ' : ', ');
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

function normalized(name: string): string {
  if (!/^[\w!#$%&'*+.^`|~-]+$/.test(name)) throw new TypeError(`"${name}" is an invalid header name.`);
  return String(name).toLowerCase();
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

  constructor(input: unknown, init: RequestInit = {}) {
    const base = input instanceof Request ? input : undefined;
    super(init.body ?? (base && sourceOf(takeBody(base))), init.headers ?? base?.headers);
    try {
      this.url = new URL(base?.url ?? String(input)).href;
    } catch {
      throw new TypeError(`Failed to parse URL from ${input}`);
    }
    const method = init.method ?? base?.method ?? 'GET';
    this.method = /^(delete|get|head|options|post|put)$/i.test(method) ? method.toUpperCase() : method;
    this.signal = init.signal ?? base?.signal ?? new AbortSignal();
    this.redirect = init.redirect ?? base?.redirect ?? 'follow';
    for (const [name, usual] of Object.entries(BROWSER_SETTINGS))
      Reflect.set(this, name, Reflect.get(init, name) ?? Reflect.get(base ?? {}, name) ?? usual);
    if (this.hasBody && ['GET', 'HEAD'].includes(this.method)) {
      throw new TypeError('Request with GET/HEAD method cannot have body.');
    }
    if (Symbol.asyncIterator in Object(init.body) && init.duplex === undefined)
      throw new TypeError('RequestInit: duplex option is required when sending a body.');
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
    this.ok = this.status < 300;
  }

  get [Symbol.toStringTag](): string {
    return 'Response';
  }

  clone(): Response {
    return Object.assign(new Response(this.clonedBody(), this), { url: this.url, redirected: this.redirected });
  }

  static json(value: unknown, init?: ResponseInit): Response {
    const response = new Response(sourceOf(JSON.stringify(value)), init);
    if (!response.headers.has('content-type')) response.headers.set('content-type', 'application/json');
    return response;
  }

  static redirect(url: unknown, status = 302): Response {
    return new Response(null, { status, headers: { location: new URL(String(url)).href } });
  }
}
