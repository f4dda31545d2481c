import type { Endpoint } from '../../../os/net/endpoint.ts';
import type { AbortSignal } from '../events.ts';
import { refuseOptions } from '../missing.ts';
import { unsupported } from '../state.ts';
import { hasCredentials } from './arguments.ts';
import { Exchange, type Incoming, type Outgoing } from './exchange.ts';
import { whyForbidden } from './forbidden.ts';
import {
  isWhole,
  REDIRECT_STATUSES,
  Request,
  type RequestInit,
  Response,
  sourceOf,
  takeBody,
  withImmutableHeaders,
} from './messages.ts';

/** The limit of Node's `fetch`. */
const MAX_REDIRECTS = 20;

export async function fetchOver(net: Endpoint, input: unknown, init?: RequestInit): Promise<Response> {
  const request = new Request(input, init);
  refuseOptions('fetch', init);
  refuseOptions('fetch', request);
  addImpliedHeaders(request);
  const { method, url, signal, redirect } = request;
  let sent: Outgoing = { method, url: url.split('#')[0]!, body: takeBody(request), $headers: [...request.headers] };
  for (let redirects = 0; redirects <= MAX_REDIRECTS; redirects += 1) {
    const { status, body, $statusText, $headers } = await exchange(net, sent, signal);
    const response = new Response(sourceOf(body), { status, statusText: $statusText, headers: $headers });
    const location = response.headers.get('location');
    if (location === null || !REDIRECT_STATUSES.includes(status) || redirect === 'manual') {
      return Object.assign(withImmutableHeaders(response), { url: sent.url, redirected: redirects > 0, type: 'basic' });
    }
    if (!isWhole(body)) void body.cancel().catch(() => {});
    // A stream cannot be sent again.
    if (redirect === 'error' || (status !== 303 && !isWhole(sent.body))) break;
    sent = redirected(sent, status, location);
  }
  throw new TypeError('fetch failed', { cause: new Error('unexpected redirect, or too many redirects') });
}

/** Node's `fetch` has no cache, but passes the request's cache mode on to the server. */
function addImpliedHeaders({ cache, mode, headers }: Request): void {
  const implied = {
    ...(mode !== 'cors' && { 'sec-fetch-mode': mode }),
    ...(cache === 'no-cache' && { 'cache-control': 'max-age=0' }),
    ...((cache === 'no-store' || cache === 'reload') && { pragma: 'no-cache', 'cache-control': 'no-cache' }),
  };
  for (const [name, value] of Object.entries(implied)) if (!headers.has(name)) headers.set(name, value);
}

function redirected(request: Outgoing, status: number, location: string): Outgoing {
  const target = URL.parse(location, request.url);
  if (target === null || !/^https?:$/.test(target.protocol) || hasCredentials(target))
    throw new TypeError('fetch failed', { cause: new Error('invalid location of a redirect') });
  const { href: url, origin } = target;
  const isSameOrigin = origin === new URL(request.url).origin;
  const $headers = request.$headers.filter(([name]) => isSameOrigin || !/^(authorization|cookie)$/.test(name));
  const becomesGet = status === 303 ? request.method !== 'HEAD' : status < 303 && request.method === 'POST';
  if (!becomesGet) return { ...request, url, $headers };
  return { method: 'GET', url, body: null, $headers: $headers.filter(([name]) => !/^content-/.test(name)) };
}

function exchange(net: Endpoint, request: Outgoing, signal: AbortSignal): Promise<Incoming> {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const { protocol, port } = new URL(request.url);
    if (protocol !== 'http:' && protocol !== 'https:') unsupported(`fetch of a ${protocol} URL`);
    const cause = whyForbidden(port, request.$headers);
    if (cause !== null) throw new TypeError('fetch failed', { cause });
    const pending = pendingRequests(net);
    const ending =
      <Value>(settle: (value: Value) => void) =>
      (value: Value) => {
        pending.delete(request);
        settle(value);
      };
    new Exchange(request, signal, ending(resolve), ending(reject)).start(net);
    pending.set(request, `${request.method} ${request.url}`);
  });
}

const requests = new WeakMap<Endpoint, Map<object, string>>();

/** The requests of a process that have no response yet, each with its method and URL. */
export function pendingRequests(net: Endpoint): Map<object, string> {
  if (!requests.has(net)) requests.set(net, new Map());
  return requests.get(net)!;
}
