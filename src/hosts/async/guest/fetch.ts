import type { NetStack } from '../../../os/net/stack.js';
import { inspect } from './console.js';
import type { AbortSignal } from './events.js';
import {
  type Content,
  contentOf,
  type HeaderList,
  Headers,
  Request,
  type RequestInit,
  Response,
  streamOf,
} from './http-messages.js';
import { unsupported } from './state.js';
import { startTimer, stopTimer } from './timers.js';

// Each request uses a separate connection, and is sent as a single segment.

/** The timeouts and other limits that Node's `fetch` applies. */
const CONNECT_TIMEOUT_US = 10_000_000;
const HEADERS_TIMEOUT_US = 300_000_000;
const MAX_REDIRECTS = 20;

interface SentRequest {
  readonly method: string;
  readonly url: string;
  readonly body: Content;
  readonly $headers: HeaderList;
}

interface SentResponse {
  readonly status: number;
  readonly body: Content;
  readonly $statusText: string;
  readonly $headers: HeaderList;
}

function networkError(code: string, detail: string): TypeError {
  return new TypeError('fetch failed', { cause: Object.assign(new Error(`${code} ${detail}`), { code }) });
}

export async function fetchOver(net: NetStack, input: unknown, init?: RequestInit): Promise<Response> {
  const request = new Request(input, init);
  const { method, url, signal, redirect } = request;
  let sent: SentRequest = { method, url: url.split('#')[0]!, body: contentOf(request), $headers: [...request.headers] };
  for (let redirects = 0; redirects <= MAX_REDIRECTS; redirects += 1) {
    const { status, body, $statusText, $headers } = await exchange(net, sent, signal);
    const response = new Response(streamOf(body), { status, statusText: $statusText, headers: $headers });
    const location = response.headers.get('location');
    if (location === null || ![301, 302, 303, 307, 308].includes(status) || redirect === 'manual') {
      return Object.assign(response, { url: sent.url, redirected: redirects > 0 });
    }
    if (redirect === 'error') break;
    sent = redirected(sent, status, location);
  }
  throw new TypeError('fetch failed', { cause: new Error('unexpected redirect, or too many redirects') });
}

function redirected(request: SentRequest, status: number, location: string): SentRequest {
  const url = new URL(location, request.url).href;
  const becomesGet = status === 303 ? request.method !== 'HEAD' : status < 303 && request.method === 'POST';
  if (!becomesGet) return { ...request, url };
  return { method: 'GET', url, body: null, $headers: request.$headers.filter(([name]) => !/^content-/.test(name)) };
}

function exchange(net: NetStack, request: SentRequest, signal: AbortSignal): Promise<SentResponse> {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const { protocol, hostname } = new URL(request.url);
    if (protocol !== 'http:' && protocol !== 'https:') unsupported(`fetch of a ${protocol} URL`);
    const peer = net.resolve(hostname);
    if (peer === null) throw networkError('ENOTFOUND', `${hostname}: no node has this name`);
    const finish = () => {
      stopTimer('Call', timer);
      signal.removeEventListener('abort', onAbort);
    };
    const fail = (reason: unknown) => {
      finish();
      connection.reset();
      reject(reason);
    };
    const onAbort = () => fail(signal.reason);
    const failAfter = (us: number, code: string) => startTimer('Call', us, () => fail(networkError(code, hostname)));
    let timer = failAfter(CONNECT_TIMEOUT_US, 'UND_ERR_CONNECT_TIMEOUT');
    signal.addEventListener('abort', onAbort);
    const connection = net.connect(peer, 'http', {
      onOpen() {
        stopTimer('Call', timer);
        timer = failAfter(HEADERS_TIMEOUT_US, 'UND_ERR_HEADERS_TIMEOUT');
        connection.send('HttpRequest', request);
      },
      onValue(response) {
        finish();
        connection.forget();
        resolve(response as SentResponse);
      },
      onReadable: () => fail(networkError('UND_ERR_SOCKET', 'other side closed')),
      onError: (code) => fail(networkError(code, hostname)),
    });
  });
}

/** Implements `node.http`. */
export function serveHttp(net: NetStack, handler: (request: Request) => unknown): void {
  const respond = async ({ method, url, body, $headers }: SentRequest): Promise<SentResponse> => {
    const headers = new Headers($headers);
    headers.set('host', new URL(url).host);
    const response = await handler(new Request(url, { method, headers, body: streamOf(body) }));
    if (!(response instanceof Response)) {
      throw new TypeError(`The handler of node.http returned ${inspect(response, 1)}. Expected a Response.`);
    }
    const content = method === 'HEAD' ? null : contentOf(response);
    return {
      status: response.status,
      body: content,
      $statusText: response.statusText,
      $headers: [...response.headers],
    };
  };
  net.servers.set('http', (connection) => {
    connection.listener = {
      onValue: (request) => void respond(request as SentRequest).then((sent) => connection.send('HttpResponse', sent)),
      onWritable: () => connection.forget(),
      onError() {},
    };
  });
}
