import { errorOf, report, type TestNode } from './cases.ts';

export default async function (node: TestNode) {
  let count = 0;
  node.http(async (request) => {
    const { pathname, search } = new URL(request.url);
    const [, route, status] = pathname.split('/');
    if (route === 'count') return new Response(String(++count));
    if (route === 'bytes') return new Response(await request.arrayBuffer());
    if (route === 'never') return new Promise(() => {});
    if (route === 'status') return new Response(null, { status: Number(status), headers: { location: '/echo' } });
    const { method, headers } = request;
    const seen = [method, search, headers.get('content-type'), headers.get('x-a'), await request.text()];
    return Response.json(seen, { status: 201, headers: { 'X-Reply': 'yes' } });
  });
  const at = (path: string) => node.options.origin + path;
  const summary = async (path: string, init?: RequestInit) => {
    const response = await fetch(at(path), init);
    const { status, ok, redirected, headers, url } = response;
    return [status, ok, redirected, new URL(url).pathname, headers.get('x-reply'), await response.text()];
  };
  await report(node, {
    get: () => summary('/echo?a=1#part', { headers: { 'X-A': ' b ' } }),
    post: () => summary('/echo', { method: 'post', body: 'héllo' }),
    form: () => summary('/echo', { method: 'PUT', body: new URLSearchParams({ a: 'b c' }) }),
    head: () => summary('/echo', { method: 'HEAD' }),
    request: async () => (await fetch(new Request(at('/echo'), { method: 'POST', body: 'x' }))).json(),
    bytes: async () => {
      const response = await fetch(at('/bytes'), { method: 'POST', body: new Uint8Array([0, 255, 128]) });
      return [response.headers.get('content-type'), ...new Uint8Array(await response.arrayBuffer())];
    },
    'each request is handled once': async () => {
      const counts = [];
      while (counts.length < 10) counts.push(await (await fetch(at('/count'))).text());
      return counts;
    },
    'error status': () => summary('/status/503'),
    'redirect as GET': () => summary('/status/302', { method: 'POST', body: 'x' }),
    'redirect with body': () => summary('/status/307', { method: 'POST', body: 'x' }),
    'manual redirect': () => summary('/status/302', { redirect: 'manual' }),
    'refused redirect': () => errorOf(() => fetch(at('/status/302'), { redirect: 'error' })),
    'body is read once': async () => {
      const response = await fetch(at('/echo'));
      const copy = response.clone();
      return [await response.json(), response.bodyUsed, await errorOf(() => response.text()), await copy.text()];
    },
    timeout: () => errorOf(() => fetch(at('/never'), { signal: AbortSignal.timeout(20) })),
    aborted: () => errorOf(() => fetch(at('/echo'), { signal: AbortSignal.abort() })),
    'relative URL': () => errorOf(() => fetch('/echo')),
    'GET with body': () => errorOf(() => fetch(at('/echo'), { body: 'x' })),
    headers: () => {
      const headers = new Headers({ B: '1', a: '2' });
      for (const name of ['b', 'set-cookie', 'set-cookie']) headers.append(name, '3');
      return [[...headers], headers.get('missing'), headers.getSetCookie()];
    },
  });
}
