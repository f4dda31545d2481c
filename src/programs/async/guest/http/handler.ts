// `node.http` receives each request, and returns each response, as a single segment.
import { copyToProgram } from '../../../os/data.ts';
import type { Endpoint } from '../../../os/net/endpoint.ts';
import { inspect } from '../console.ts';
import { type Content, readAll } from './body.ts';
import { type HeaderList, Headers, isWhole, Request, Response, sourceOf, takeBody } from './messages.ts';

export interface SentRequest {
  readonly method: string;
  readonly url: string;
  readonly body: Content;
  readonly $headers: HeaderList;
}

export interface SentResponse {
  readonly status: number;
  readonly body: Content;
  readonly $statusText: string;
  readonly $headers: HeaderList;
}

export function serveHttp(net: Endpoint, handler: (request: Request) => unknown): void {
  const respond = async ({ method, url, body, $headers }: SentRequest): Promise<SentResponse> => {
    const headers = new Headers($headers);
    headers.set('host', new URL(url).host);
    const response = await handler(new Request(url, { method, headers, body: sourceOf(body) }));
    if (!(response instanceof Response)) {
      throw new TypeError(`The handler of node.http returned ${inspect(response, 1)}. Expected a Response.`);
    }
    const content = method === 'HEAD' ? null : takeBody(response);
    return {
      status: response.status,
      body: isWhole(content) ? content : await readAll(content),
      $statusText: response.statusText,
      $headers: [...response.headers],
    };
  };
  net.serveHttp((connection) => {
    connection.listener = {
      onValue: (request) =>
        void respond(copyToProgram(request) as SentRequest).then((sent) => connection.send('HttpResponse', sent)),
      onWritable: () => connection.forget(),
      onError() {},
    };
  });
}
